"""A Weaviate of the future: .proto files with more fields, and a stand-in that describes itself and takes messages.

Its messages are read and written by the protobuf package, so they are a check of ours.
"""

import json
import subprocess
import sys
from contextlib import contextmanager

from google.protobuf import descriptor_pb2, json_format, message_factory
from weaviate_codegen.installed import newest_snapshot

from tests.support.web_servers import QuietHandler, WebServer, running

SNAPSHOT = json.loads(newest_snapshot("messages").read_text())
INSTALLED = SNAPSHOT["facts"]
ADDITIONS = {
    "AggregateReplyAggregationsAggregationNumber.deviation": "90 double?",
    "AggregateRequest.exact": "90 bool",
    "AggregateRequestAggregationNumber.deviation": "90 bool",
    "BM25.fuzzy": "90 bool",
    "Boost.seed": "90 uint32",
    "Filters.ignoreCase": "90 bool",
    "FiltersOperator.OPERATOR_NOT_LIKE": "90",
    "GenerativeAcme.baseUrl": "3 string?",
    "GenerativeAcme.model": "1 string?",
    "GenerativeAcme.stop": "2 TextArray",
    "GenerativeAcmeMetadata.usage": "1 GenerativeAcmeMetadataUsage",
    "GenerativeAcmeMetadataUsage.totalTokens": "1 int64?",
    "GenerativeMetadata.acme": "90 GenerativeAcmeMetadata kind",
    "GenerativeOllama.seeds": "90 [int64]",
    "GenerativeProvider.acme": "90 GenerativeAcme kind",
    "Highlight.method": "2 SampleMethod",
    "Highlight.text": "1 string",
    "MetadataRequest.chance": "90 bool",
    "MetadataResult.chance": "90 float",
    "MetadataResult.chancePresent": "91 bool",
    "MetadataResult.highlights": "92 [Highlight]",
    "NearVector.probes": "90 uint32?",
    "Rerank.top": "90 uint32",
    "Sample.among": "1 [Filters]",
    "Sample.method": "2 SampleMethod",
    "Sample.rate": "3 float amount",
    "Sample.shares": "4 {float}",
    "Sample.size": "5 uint32 amount",
    "Sample.token": "6 bytes",
    "SampleMethod.SAMPLE_METHOD_ROUND_ROBIN": "1",
    "SampleMethod.SAMPLE_METHOD_UNSPECIFIED": "0",
    "SearchReply.totalHits": "90 uint64",
    "SearchRequest.ef": "90 uint32?",
    "SearchRequest.sample": "91 Sample",
    "SelectionMMR.window": "90 uint32",
}
ARTICLE = {
    "class": "Article",
    "properties": [{"name": "title", "dataType": ["text"]}, {"name": "price", "dataType": ["number"]}],
}


def write_proto(folder, facts):
    """Write the definitions that a description of messages stands for, and return their folder."""
    members, enums, methods = {}, {}, []
    for place, fact in facts.items():
        owner, _, name = place.partition(".")
        words = fact.split()
        if not name:
            request, reply = (word.replace("[", "stream ").strip("]") for word in words)
            methods.append(f"rpc {owner}({request}) returns ({reply});")
        elif len(words) == 1:
            enums.setdefault(owner, {})[int(fact)] = f"{name} = {fact};"
        else:
            members.setdefault(owner, []).append((name, *words, "")[:4])
    used = {field[2].strip("[]{}?") for fields in members.values() for field in fields}
    lines = ['syntax = "proto3"; package weaviate.v1; import "google/protobuf/struct.proto";']
    lines.append(f"service Weaviate {{ {' '.join(methods)} }}")
    for name, values in enums.items():  # each in a scope of its own, because some share the names of values
        lines.append(f"message of{name} {{ enum {name} {{ {' '.join(values[key] for key in sorted(values))} }} }}")
    for name in sorted({*members, *(each for each in used if each[0].isupper())} - enums.keys()):
        groups = {}
        for field, number, kind, group in members.get(name, ()):
            groups[group] = f"{groups.get(group, '')} {_type(kind, enums)} {field} = {number};"
        body = " ".join(f"oneof {group} {{{text} }}" if group else text for group, text in groups.items())
        lines.append(f"message {name} {{{body} }}")
    (folder / "v1").mkdir(parents=True)
    (folder / "v1" / "weaviate.proto").write_text("\n".join(lines))
    return folder


def _type(kind, enums):
    inner = kind.strip("[]{}?")
    name = {"json": "google.protobuf.Struct", "null": "google.protobuf.NullValue"}.get(inner, inner)
    name = f"of{name}.{name}" if name in enums else name
    return {"]": f"repeated {name}", "}": f"map<string, {name}>", "?": f"optional {name}"}.get(kind[-1], name)


def protoc(folder, *options):
    subprocess.run(
        [sys.executable, "-m", "grpc_tools.protoc", f"-I{folder}", *options, "v1/weaviate.proto"], check=True
    )


def swagger():
    """A small document with one operation that Weaviate has, and two that no real server will get."""

    def operation(name, summary):
        schema = {"$ref": "#/definitions/Meta"}
        return {"operationId": name, "summary": summary, "responses": {"200": {"schema": schema}}}

    motto = {"type": "string", "description": 'What the server """says\\'}
    body = {"name": "body", "in": "body", "required": True, "schema": {"$ref": "#/definitions/Meta"}}
    paths = {
        "/meta": {"get": operation("meta.get", "")},
        "/meta/acme": {"put": operation("meta.acme", "") | {"parameters": [body]}},
        "/search/acme25": {"get": operation("search.acme25", 'Find """words\\')},
    }
    meta = {"type": "object", "properties": {"version": {"type": "string"}, "motto": motto}}
    return {
        "swagger": "2.0",
        "info": {"version": "1.99.2"},
        "basePath": "/v1",
        "paths": paths,
        "definitions": {"Meta": meta},
    }


class NewerServer(WebServer):
    """Keeps the `messages` that it gets, and answers each with `reply`. Both are in protobuf's JSON form."""

    def __init__(self, proto):
        super().__init__(_Handler)
        protoc(proto, "--include_imports", f"-o{proto / 'descriptors'}")
        self.types = message_factory.GetMessages(
            descriptor_pb2.FileDescriptorSet.FromString((proto / "descriptors").read_bytes()).file
        )
        self.proto = proto
        self.reset()

    def reset(self):
        self.messages, self.reply, self.version, self.graphql_queries = [], {}, "1.99.2", 0


class _Handler(QuietHandler):
    def do_GET(self):
        meta = {"version": self.server.version, "modules": {"generative-acme": {}, "reranker-cohere": {}}}
        pages = {"meta": meta, "search/acme25": meta, "swagger.json": swagger(), ".well-known/ready": {}}
        found = (pages | {"schema": {"classes": [ARTICLE]}, "schema/Article": ARTICLE}).get(self.path[4:])
        self.answer_json(404 if found is None else 200, found or {})

    def do_POST(self):
        server, body = self.server, self.read_body()
        if self.path == "/v1/graphql":
            server.graphql_queries += 1
            self.answer_json(422, {"error": [{"message": "graphql api is disabled"}]})
            return
        name = f"weaviate.v1.{self.path.rpartition('/')[2]}"
        server.messages.append(json_format.MessageToDict(server.types[f"{name}Request"].FromString(body)))
        reply = json_format.ParseDict(server.reply, server.types[f"{name}Reply"]())
        self.answer(200, reply.SerializeToString(), ("content-type", "application/proto"))


@contextmanager
def newer_server(folder):
    """Run a server with `ADDITIONS`, whose definitions are written to a folder."""
    with running(NewerServer(write_proto(folder, INSTALLED | ADDITIONS))) as server:
        yield server
