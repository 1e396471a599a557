"""Send the requests of `AsyncClient` with aiohttp. Retries and authentication work as with any transport.

python examples/aiohttp_transport.py                          # a server inside this process
python examples/aiohttp_transport.py http://localhost:8080    # a running Weaviate
"""

import asyncio
import sys

import aiohttp
from yarl import URL

import weaviate
from weaviate.connect import Deadline, Request, Response
from weaviate.exceptions import WeaviateConnectionError
from weaviate.local import serve


class AiohttpTransport:
    def __init__(self, url: str) -> None:
        self.url = url
        self.session: aiohttp.ClientSession | None = None

    async def send(self, request: Request, deadline: Deadline) -> Response:
        self.session = self.session or aiohttp.ClientSession()
        target = URL(self.url + request.target, encoded=True)
        timeout = aiohttp.ClientTimeout(deadline.remaining(), sock_connect=deadline.connect, sock_read=deadline.read)
        headers = dict(request.headers)
        try:
            async with self.session.request(
                request.method, target, headers=headers, data=request.content, timeout=timeout, allow_redirects=False
            ) as response:
                headers = {name.lower(): value for name, value in response.headers.items()}
                return Response(response.status, headers, await response.read())
        except (aiohttp.ClientError, TimeoutError) as error:
            raise WeaviateConnectionError(f"{request.method} {request.template} failed: {error!r}") from error

    async def close(self) -> None:
        if self.session is not None:
            await self.session.close()


async def main(url: str) -> None:
    async with weaviate.AsyncClient(url, transport=AiohttpTransport(url)) as client:
        print("Weaviate", (await client.get_meta())["version"])


if __name__ == "__main__":
    if sys.argv[1:] in ([], [":memory:"]):
        with serve(grpc_port=None) as server:
            asyncio.run(main(server.url))
    else:
        asyncio.run(main(sys.argv[1]))
