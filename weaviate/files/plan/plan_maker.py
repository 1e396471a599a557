"""Surveys the columns of a source, and makes the plans of an import or an update. It does no I/O."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from types import MappingProxyType
from typing import Any

from weaviate._core.definitions import ABOUT, data_type_of, has_tenants, omit, properties_by_name
from weaviate._core.uuids import is_uuid
from weaviate._server.catalog import ClassLookUp
from weaviate.files.dialect import NewColumn
from weaviate.files.options.import_request import ImportRequest
from weaviate.files.plan.column_targets import find_targets, property_target
from weaviate.files.plan.formats import ColumnFormats
from weaviate.files.plan.import_plan import ImportPlan
from weaviate.files.plan.row_edits import RowEdits
from weaviate.files.rows import Layout, Survey
from weaviate.files.values.cell_survey import CellSurvey
from weaviate.files.values.column_names import UUID_COLUMN, ColumnFinder, ColumnNames
from weaviate.files.values.column_survey import ColumnSurvey, survey_rows
from weaviate.files.values.conversions import DATABASE_NULL, NUMBER_TYPES, TEXT_TYPES
from weaviate.types import JsonObject


class PlanMaker:
    """Makes the plans for one class and tenant. Each step puts a new one in the place of `plan`.

    First the values are surveyed. Then `decide` chooses the targets. Both are repeated when a stream has new columns.
    """

    def __init__(self, layout: Layout, request: ImportRequest, found: ClassLookUp) -> None:
        null = None if "null" in layout.applied_options else request.options.get("null")
        edits = RowEdits(layout.dialect.paths_among(request.roles.all_columns()), null, layout.names)
        is_hidden = found.definition is None and found.may_exist
        is_checked = request.is_strict or request.row_names is not None
        # A class that can't be read, or a typed class that the server lacks, may have a text for such a column.
        sees_all = not (layout.is_cut or is_hidden or request.row_names)
        detection = layout.dialect.detection(request.options.get("detect_types"), sees_all=sees_all)
        self._columns: dict[str, ColumnSurvey] = {}
        self.plan = ImportPlan(
            layout=layout,
            request=request,
            found=found,
            edits=edits,
            formats=ColumnFormats(layout, request),
            classes=tuple(_adapted(layout.classes, request)),
            names=ColumnNames((), {}, request.roles),
            is_hidden=is_hidden,
            is_closed=request.policy.doubts_new_properties and is_checked and found.definition is not None,
            detects=detection.detects,
            proves_types=detection.proves,
        )
        self.use_class(found.definition)
        for name in self._names():
            self._column(name)

    def survey(self) -> Survey:
        """Return the survey that a source fills before the first write."""
        return self.plan.edits.survey(self._column)

    def add_rows(self, rows: Sequence[Any]) -> None:
        """Survey later rows, which have their edits."""
        survey_rows(rows, self._column)

    def _column(self, name: str) -> ColumnSurvey:
        if name not in self._columns:
            self._columns[name] = _new_survey(self.plan, name)
        return self._columns[name]

    def use_class(self, definition: JsonObject | None) -> None:
        """Plan with this definition from the server, or without one. That of an export has further properties."""
        properties = properties_by_name(self.plan.classes[0] if self.plan.classes else {})
        properties |= properties_by_name(definition or {})
        self.plan = replace(self.plan, definition=definition, properties=MappingProxyType(properties))
        self._name_columns()

    def use_late_class(self, definition: JsonObject | None) -> None:
        """Do as `use_class` after rows were sent, which had only integers. Auto-schema makes those a `number`."""
        self.use_class(definition)
        own = {name for name, item in self.plan.properties.items() if item["dataType"] != ["number"]}
        self.plan = replace(self.plan, inferred=self.plan.inferred - own)

    def use_visibility(self, *, may_exist: bool) -> None:
        """Record whether the class may exist, in case the plan has no definition of it."""
        self.plan = replace(self.plan, is_hidden=self.plan.definition is None and may_exist)

    def refuse_index(self, names: Iterable[str]) -> None:
        """Leave out those of these columns that are levels of a dataframe's index."""
        refused = self.plan.refused_index | set(self.plan.layout.index).intersection(names)
        self.plan = replace(self.plan, refused_index=refused)

    def _names(self) -> list[str]:
        """Return the names of the columns seen so far. If there are none yet, return the source's declared names."""
        names = list[object](self._columns)
        if not names and self.plan.layout.names:
            names = [*self.plan.layout.names, *self.plan.edits.paths]
        return [name for name in names if isinstance(name, str)]

    def _name_columns(self) -> None:
        plan = self.plan
        roles, paths = plan.request.roles, plan.edits.found_paths
        given = [name for name in self._names() if name not in plan.refused_index]
        if given:  # a column is not in the rows any more if all of its nested values have moved
            emptied = [name for name in roles.all_columns() if any(path.startswith(f"{name}.") for path in paths)]
            given += [name for name in emptied if name not in given]
        dialect = plan.layout.dialect
        names = ColumnNames(given, plan.properties, roles, paths, tidy=dialect.new_name, sees_class=not plan.is_hidden)
        if given:
            dialect.check_named(names, given)
        self.plan = replace(plan, names=names, columns=MappingProxyType(dict(self._columns)))

    def decide(self, layout: Layout | None = None) -> ImportPlan:
        """Choose the targets of all columns, for the source's newest `layout`. Raises `FileError` if one is unclear."""
        plan = self.plan = replace(
            self.plan, layout=layout or self.plan.layout, columns=MappingProxyType(dict(self._columns))
        )
        self.refuse_index(name for name in plan.layout.index if not _index_fits(plan, name))
        self._name_columns()
        plan = self.plan
        key = plan.columns.get(plan.names.uuid or "")
        if key:  # its survey may have begun before the spelling of its name was known
            key.mark_as_key()
        strings = {name: found for name in plan.columns if (found := _strings_of(plan, name))}
        plan.formats.decimals.decide(plan.layout, list(strings.values()))
        plan.formats.decide([cells for name in strings if (cells := plan.columns[name].cells)])
        derives_uuids = key is not None and key.first is not None and not is_uuid(key.first)
        plan = replace(plan, strings=MappingProxyType(strings), derives_uuids=derives_uuids)
        targets = MappingProxyType({name: tuple(find_targets(plan, name)) for name in plan.columns})
        self.plan = replace(plan, targets=targets, drops_database_null=_has_database_nulls(plan, strings.values()))
        return self.plan

    def fix_types(self) -> ImportPlan:
        """Record the new properties as `inferred`, and freeze their data types so that later rows can't change them."""
        plan = self.plan
        inferred = set(plan.inferred)
        for name, target in plan.new_properties().items():
            if target.name and target.name not in plan.properties:
                inferred.add(target.name)
                plan.columns[name].fix_type(is_known=target.definition is not None)
        shared = plan.layout.shared
        self.plan = replace(plan, inferred=frozenset(shared.share_inferred(inferred) if shared else inferred))
        return self.plan


def _new_survey(plan: ImportPlan, name: str) -> ColumnSurvey:
    """Return a survey that collects only what the class does not tell about a column, such as a new property's type."""
    if not plan.names.is_renamed(name) and any(map(ColumnFinder([name]).matches, plan.names.roles.renamed)):
        # The plan meets this column only now, and `rename` spells it in another way.
        plan = replace(plan, names=ColumnNames([name], plan.properties, plan.request.roles))
    names = plan.names
    is_key = names.may_be_uuid(name)
    is_chosen = name == names.uuid or (name == UUID_COLUMN and plan.request.uuid is None)
    may_be_vector = bool(names.vectors_of(name) or names.default_vectors_of(name))
    drops_uuids = is_chosen and not names.is_renamed(name)
    column = ColumnSurvey(is_key=is_key, drops_uuids=drops_uuids, may_be_vector=may_be_vector)
    if names.vectors_of(name) or name.startswith(ABOUT):
        return column
    known = plan.known_property(name)
    data_type = data_type_of(known) if known else None
    test = {"int": _is_whole, "uuid": is_uuid}.get(data_type or "") if name in plan.layout.index else None
    new = NewColumn(
        name=name,
        options=plan.request.options,
        known=known,
        data_type=data_type,
        is_index=name in plan.layout.index,
        is_key_part=plan.is_among(name, plan.request.key_parts),
        is_embedded=plan.is_among(name, plan.request.embedded_names),
        sees_all=plan.creates_class and not plan.layout.is_cut,
        proves=plan.proves_types,
    )
    return plan.layout.dialect.survey(replace(column, test=test), new)


def _strings_of(plan: ImportPlan, name: str) -> CellSurvey | None:
    """Return the survey of a column's strings if they are candidates for parsing as other types, or else None.

    A vector column or an excluded column is never a candidate. In CSV and Excel files, the other data columns are.
    In other sources, a column is a candidate only if its property is numeric, and this import has not inferred that
    type.
    """
    column = plan.columns[name]
    if plan.names.is_excluded(name):
        return None
    if column.strings is None or not plan.properties:
        return column.cells
    target = plan.names.property_of(name) or ""
    is_number = target in plan.properties and data_type_of(plan.properties[target]) in NUMBER_TYPES
    return column.strings if is_number and target not in plan.inferred else None


def _index_fits(plan: ImportPlan, name: str) -> bool:
    """Return True if a level of a dataframe's index can be stored as a property without making a row fail."""
    target = plan.names.property_of(name)
    values = plan.columns[name].values
    others = {plan.names.property_of(other) for other in plan.columns if other != name}
    if name == plan.names.roles.uuid or values is None:
        return True
    if target is None or target in others or (len(values.kinds) > 1 and values.kind != "text"):
        return False
    known = plan.properties.get(target)
    found = (values.definition() or {}).get("dataType")
    return known is None or known["dataType"] in (["text"], found) or plan.columns[name].test is not None


def _has_database_nulls(plan: ImportPlan, cells: Collection[CellSurvey]) -> bool:
    r"""Return True if the cell \N means null in text columns too, as it does in database dumps."""
    if not cells or plan.request.options.get("null") == "":
        return False
    with_nulls = (each.name for each in cells if DATABASE_NULL in each.null_lines)
    is_proven = any(property_target(plan, name).data_type not in TEXT_TYPES for name in with_nulls)
    return plan.layout.dialect.drops_database_null(plan.columns, is_proven=is_proven)


def _is_whole(value: Any) -> bool:
    return type(value) is int or (isinstance(value, float) and value.is_integer())


def _adapted(classes: Sequence[JsonObject], request: ImportRequest) -> list[JsonObject]:
    """Return the classes of an export, adapted to the class name, tenant and renamed properties of an import."""
    if not classes:
        return []
    class_name, tenant = request.class_name, request.tenant
    renamed = request.roles.resolved(properties_by_name(classes[0]), ()).renamed
    exported = classes[0]["class"]
    found: list[JsonObject] = []
    for item in [classes[0], *(other for other in classes[1:] if other["class"] != class_name)]:
        is_imported_class = not found
        properties = [
            each
            | {
                "name": renamed.get(name, name) if is_imported_class else name,
                "dataType": [class_name if kind == exported else kind for kind in each["dataType"]],
            }
            for name, each in properties_by_name(item).items()
        ]
        definition = item | {"class": class_name if is_imported_class else item["class"], "properties": properties}
        if tenant is None and has_tenants(item):
            definition = omit(definition, "multiTenancyConfig")
        elif tenant is not None and not has_tenants(classes[0]):
            definition["multiTenancyConfig"] = {"enabled": True}
        found.append(definition)
    return found
