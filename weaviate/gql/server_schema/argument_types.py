"""The arguments that every class has in `Get`, `Aggregate` and `Explore`, and the scalars of their values.

`owner` is the class whose name is part of the names of the types, or "_" for types that all classes share.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING, Any, TypeAlias, cast

from graphql import (
    BooleanValueNode,
    FloatValueNode,
    GraphQLArgument,
    GraphQLBoolean,
    GraphQLEnumType,
    GraphQLError,
    GraphQLFloat,
    GraphQLInputField,
    GraphQLInputObjectType,
    GraphQLInt,
    GraphQLList,
    GraphQLNonNull,
    GraphQLScalarType,
    GraphQLString,
    IntValueNode,
    ListValueNode,
    ObjectValueNode,
    StringValueNode,
    ValueNode,
    print_ast,
)

from weaviate.gql.argument_checker import WHERE_OPERATORS

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    from weaviate.gql.server_schema.server_features import ServerFeatures

# Custom scalars. The server's own ones accept every value and replace what they can't read by zero or nothing; these
# raise instead.

Check = Callable[[Any], bool]

_SHORT = 60


def text_or_list(name: str) -> GraphQLScalarType:
    """Return the type of `valueText`, `valueString` and `valueDate`: a string or a list of strings."""
    return _value_or_list(name, "a string", _is_text)


def int_or_list(name: str) -> GraphQLScalarType:
    """Return the type of `valueInt`: an integer of up to 64 bits, or a list of integers."""
    return _value_or_list(name, "a 64-bit integer", _is_int)


def float_or_list(name: str) -> GraphQLScalarType:
    """Return the type of `valueNumber`: a number or a list of numbers."""
    return _value_or_list(name, "a number", _is_number)


def boolean_or_list(name: str) -> GraphQLScalarType:
    """Return the type of `valueBoolean`: a boolean or a list of booleans."""
    return _value_or_list(name, "a boolean", _is_boolean)


def vector_scalar(name: str) -> GraphQLScalarType:
    """Return the type of a vector, or of a multi-vector: a list of vectors of one length."""
    return _scalar(name, "a list of numbers, or a list of such lists of one length", _is_vector)


def vector_per_target(name: str) -> GraphQLScalarType:
    """Return the type of `vectorPerTarget`: one or more vectors for each named vector."""
    return _scalar(name, "an object of named vectors and their vectors", _is_vector_per_target)


def weights(name: str) -> GraphQLScalarType:
    """Return the type of `weights`: one or more weights for each named vector."""
    return _scalar(name, "an object of named vectors and their weights", _is_weights)


def anything(name: str) -> GraphQLScalarType:
    """Return a type for results of an unknown type."""
    return _scalar(name, "a value", lambda _value: True)


def _is_text(value: Any) -> bool:
    return isinstance(value, str)


def _is_boolean(value: Any) -> bool:
    return isinstance(value, bool)


def _is_int(value: Any) -> bool:
    return type(value) is int and -(2**63) <= value < 2**63


def _is_number(value: Any) -> bool:
    return type(value) is float or type(value) is int


def _is_vector(value: Any) -> bool:
    return _is_list_of(_is_number, value) or (
        _is_list_of(partial(_is_list_of, _is_number), value) and len(set(map(len, value))) == 1
    )


def _is_vector_per_target(value: Any) -> bool:
    return _is_object_of(lambda entry: _is_vector(entry) or _is_list_of(_is_vector, entry), value)


def _is_weights(value: Any) -> bool:
    return _is_object_of(lambda entry: _is_number(entry) or _is_list_of(_is_number, entry), value)


def _is_list_of(check: Check, value: Any) -> bool:
    return isinstance(value, list) and all(map(check, cast("Iterable[Any]", value)))


def _is_object_of(check: Check, value: Any) -> bool:
    return isinstance(value, dict) and all(map(check, cast("Mapping[str, Any]", value).values()))


def _value_or_list(name: str, kind: str, check: Check) -> GraphQLScalarType:
    return _scalar(name, f"{kind}, or a list of them", lambda value: check(value) or _is_list_of(check, value))


def _scalar(name: str, kind: str, check: Check) -> GraphQLScalarType:
    def parse_value(value: Any) -> Any:
        if not check(value):
            raise GraphQLError(f"expected {kind}")
        return value

    def parse_literal(node: ValueNode, _variables: dict[str, Any] | None = None) -> Any:
        value = _read(node)
        if not check(value):
            raise GraphQLError(f"expected {kind}, found {_shortened(print_ast(node))}", node)
        return value

    return GraphQLScalarType(name, parse_value=parse_value, parse_literal=parse_literal)


def _shortened(text: str) -> str:
    return text if len(text) <= _SHORT else f"{text[: _SHORT - 3]}..."


def _read(node: ValueNode) -> Any:
    """Return the value of a literal. Variables are refused, because the server ignores them."""
    match node:
        case IntValueNode():
            return int(node.value)
        case FloatValueNode():
            return float(node.value)
        case StringValueNode() | BooleanValueNode():
            return node.value
        case ListValueNode():
            return [_read(entry) for entry in node.values]
        case ObjectValueNode():
            return {field.name.value: _read(field.value) for field in node.fields}
        case _:
            raise GraphQLError(f"{node.kind.replace('_', ' ')} is not allowed here", node)


InputType: TypeAlias = (
    GraphQLScalarType | GraphQLEnumType | GraphQLInputObjectType | GraphQLList[Any] | GraphQLNonNull[Any]
)
Arguments = dict[str, GraphQLArgument]
InputFields = dict[str, InputType]

STRINGS = GraphQLList(GraphQLString)
FLOATS = GraphQLList(GraphQLFloat)
BOOLEANS = GraphQLList(GraphQLBoolean)
INTS = GraphQLList(GraphQLInt)

TENANT = GraphQLArgument(GraphQLString)
_COMBINATIONS = ("average", "manualWeights", "minimum", "relativeScore", "sum")


def enum(name: str, values: Iterable[str]) -> GraphQLEnumType:
    """Return an enum whose values are their names."""
    return GraphQLEnumType(name, {value: value for value in values})


FUSION = enum("FusionEnum", ("rankedFusion", "relativeScoreFusion"))
COMBINATION = enum("targetCombinationEnum", _COMBINATIONS)
WEIGHTS = weights("Weights")
VECTOR_PER_TARGET = vector_per_target("VectorPerTarget")


def input_object(name: str, fields: InputFields) -> GraphQLInputObjectType:
    """Return an input type with these fields."""
    return GraphQLInputObjectType(name, {field: GraphQLInputField(type_) for field, type_ in fields.items()})


def get_arguments(owner: str, features: ServerFeatures) -> Arguments:
    """Return the arguments of every class in `Get`."""
    path = f"GetObjects{owner}"
    order = enum(f"{path}SortInpObjTypeEnum", ("asc", "desc"))
    strategy = enum(f"{path}GroupInpObjTypeEnum", ("closest", "merge"))
    count = GraphQLNonNull(GraphQLInt)
    bm25: InputFields = {"query": GraphQLString, "properties": STRINGS}
    if features.since(1, 30):
        bm25["searchOperator"] = _search_operator(path, features)
    types: InputFields = {
        "after": GraphQLString,
        "autocut": GraphQLInt,
        "limit": GraphQLInt,
        "offset": GraphQLInt,
        "where": _where(path, features),
        "sort": GraphQLList(input_object(f"{path}SortInpObj", {"path": STRINGS, "order": order})),
        "nearVector": _near_vector(path, features, with_targets=True),
        "nearObject": _near_object(path, features, with_targets=True),
        "bm25": input_object(f"{path}HybridGetBm25InpObj", bm25),
        "hybrid": _hybrid_of_get(owner, features),
        "group": input_object(f"{path}GroupInpObj", {"type": strategy, "force": GraphQLNonNull(GraphQLFloat)}),
        "groupBy": input_object(
            f"{path}GroupByInpObj", {"path": GraphQLNonNull(STRINGS), "groups": count, "objectsPerGroup": count}
        ),
    }
    return {name: GraphQLArgument(type_) for name, type_ in types.items()}


def aggregate_arguments(owner: str, features: ServerFeatures) -> Arguments:
    """Return the arguments of every class in `Aggregate`."""
    path = f"AggregateObjects{owner}"
    types: InputFields = {
        "groupBy": STRINGS,
        "limit": GraphQLInt,
        "objectLimit": GraphQLInt,
        "where": _where(path, features),
        "nearVector": _near_vector(path, features, with_targets=False),
        "nearObject": _near_object(path, features, with_targets=False),
        "hybrid": _hybrid_of_aggregate(owner, features),
    }
    return {name: GraphQLArgument(type_) for name, type_ in types.items()}


def explore_arguments(features: ServerFeatures) -> Arguments:
    """Return the arguments of `Explore`, except those of modules."""
    vector = vector_scalar("ExploreNearVectorInpObjNearVectorVectorScalar") if features.since(1, 29) else FLOATS
    near_vector = input_object("ExploreNearVectorInpObj", {"vector": GraphQLNonNull(vector), **distances()})
    return {
        "limit": GraphQLArgument(GraphQLInt),
        "offset": GraphQLArgument(GraphQLInt),
        "nearVector": GraphQLArgument(near_vector),
        "nearObject": GraphQLArgument(_near_object("Explore", features, with_targets=False)),
    }


def consistency_level(owner: str) -> GraphQLArgument:
    """Return the argument `consistencyLevel` of replicated classes."""
    return GraphQLArgument(enum(f"{owner}ConsistencyLevelEnum", ("ALL", "ONE", "QUORUM")))


def near_text(path: str, fields: InputFields) -> GraphQLInputObjectType:
    """Return the type of `nearText`, with more fields for `Get` and `Aggregate`."""
    return input_object(
        f"{path}NearTextInpObj",
        {
            "concepts": GraphQLNonNull(STRINGS),
            "certainty": GraphQLFloat,
            "distance": GraphQLFloat,
            "moveTo": _move(f"{path}MoveTo"),
            "moveAwayFrom": _move(f"{path}MoveAwayFrom"),
            **fields,
        },
    )


def distances() -> InputFields:
    """Return the fields that all vector searches have."""
    return {"certainty": GraphQLFloat, "distance": GraphQLFloat, "targetVectors": STRINGS}


def targets(prefix: str) -> InputFields:
    """Return the field `targets`, which combines several named vectors."""
    fields: InputFields = {"targetVectors": STRINGS, "combinationMethod": COMBINATION, "weights": WEIGHTS}
    return {"targets": input_object(f"{prefix}TargetInpObj", fields)}


def _where(path: str, features: ServerFeatures) -> GraphQLInputObjectType:
    operators = [name for name in WHERE_OPERATORS if name != "ContainsNone" or features.since(1, 33)]
    common: InputFields = {
        "operator": enum(f"{path}WhereOperatorEnum", operators),
        "path": STRINGS,
        "valueInt": int_or_list(f"Int{path}"),
        "valueNumber": float_or_list(f"Float{path}"),
        "valueBoolean": boolean_or_list(f"Boolean{path}"),
        "valueString": text_or_list(f"TextString{path}"),
        "valueText": text_or_list(f"Text{path}"),
        "valueDate": text_or_list(f"TextDate{path}"),
        "valueGeoRange": _geo_range(f"{path}WhereGeoRange"),
    }
    fields = {name: GraphQLInputField(type_) for name, type_ in common.items()}
    operands = GraphQLInputObjectType(f"{path}WhereOperandsInpObj", lambda: fields)
    fields["operands"] = GraphQLInputField(GraphQLList(operands))
    return GraphQLInputObjectType(f"{path}WhereInpObj", fields)


def _geo_range(prefix: str) -> GraphQLInputObjectType:
    number = GraphQLNonNull(GraphQLFloat)
    position = input_object(f"{prefix}GeoCoordinatesInpObj", {"latitude": number, "longitude": number})
    distance = input_object(f"{prefix}DistanceInpObj", {"max": number})
    return input_object(
        f"{prefix}InpObj", {"geoCoordinates": GraphQLNonNull(position), "distance": GraphQLNonNull(distance)}
    )


def _vector(path: str, features: ServerFeatures) -> GraphQLScalarType | GraphQLList[GraphQLScalarType]:
    return vector_scalar(f"{path}NearVectorVectorScalar") if features.since(1, 29) else FLOATS


def _near_vector(path: str, features: ServerFeatures, *, with_targets: bool) -> GraphQLInputObjectType:
    vector = _vector(path, features)
    fields = distances()
    if features.since(1, 26):
        fields |= {"vector": vector, "vectorPerTarget": VECTOR_PER_TARGET}
        fields |= _targets_if(with_targets, f"{path}nearVector")
    else:
        fields["vector"] = GraphQLNonNull(vector)
    return input_object(f"{path}NearVectorInpObj", fields)


def _near_object(path: str, features: ServerFeatures, *, with_targets: bool) -> GraphQLInputObjectType:
    fields: InputFields = {"id": GraphQLString, "beacon": GraphQLString, **distances()}
    fields |= _targets_if(with_targets and features.since(1, 26), f"{path}nearObject")
    return input_object(f"{path}NearObjectInpObj", fields)


def _targets_if(wanted: bool, prefix: str) -> InputFields:
    return targets(prefix) if wanted else {}


def _search_operator(path: str, features: ServerFeatures) -> GraphQLInputObjectType:
    values = ("And", "AndCross", "Or") if features.since(1, 39) else ("And", "Or")
    operator = enum(f"{path}SearchesOperator", values)
    return input_object(f"{path}Searches", {"operator": operator, "minimumOrTokensMatch": GraphQLInt})


def _hybrid_of_get(owner: str, features: ServerFeatures) -> GraphQLInputObjectType:
    path = f"{owner}SubSearch"
    fields: InputFields = {"fusionType": FUSION, "vector": FLOATS, **_hybrid(path, path, features, with_targets=True)}
    fields |= _targets_if(features.since(1, 26), f"{path}hybrid")
    return input_object(f"GetObjects{owner}HybridInpObj", fields)


def _hybrid_of_aggregate(owner: str, features: ServerFeatures) -> GraphQLInputObjectType:
    path = f"{owner}HybridSubSearch"
    fields: InputFields = {"vector": _vector(path, features)}
    fields |= _hybrid(path, f"{path}Searches", features, with_targets=False)
    return input_object(f"AggregateObjects{owner}HybridInpObj", fields)


def _hybrid(path: str, searches: str, features: ServerFeatures, *, with_targets: bool) -> InputFields:
    fields: InputFields = {
        "query": GraphQLString,
        "alpha": GraphQLFloat,
        "properties": STRINGS,
        "targetVectors": STRINGS,
    }
    if features.since(1, 25):
        search: InputFields = {
            "nearText": near_text(searches, {}),
            "nearVector": _near_vector(searches, features, with_targets=with_targets),
        }
        fields["searches"] = GraphQLList(input_object(f"{searches}SearchesInpObj", search))
    if features.since(1, 27):
        fields["maxVectorDistance"] = GraphQLFloat
    if features.since(1, 30):
        fields["bm25SearchOperator"] = _search_operator(path, features)
    return fields


def _move(prefix: str) -> GraphQLInputObjectType:
    objects = input_object(f"{prefix}MovementObjectsInpObj", {"id": GraphQLString, "beacon": GraphQLString})
    return input_object(
        prefix, {"concepts": STRINGS, "objects": GraphQLList(objects), "force": GraphQLNonNull(GraphQLFloat)}
    )
