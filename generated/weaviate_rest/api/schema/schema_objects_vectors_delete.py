# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation


def build(class_name: str, vector_index_name: str) -> Operation[None]:
    return Operation(
        operation_id="schema.objects.vectors.delete",
        method="DELETE",
        path="/schema/{className}/vectors/{vectorIndexName}/index",
        path_values={"className": class_name, "vectorIndexName": vector_index_name},
        query={},
        headers={},
        body=None,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
