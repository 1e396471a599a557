"""Draws the vectors of an export with plotly, as a 2D map on which similar objects are near each other."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Protocol, TypeAlias, TypedDict

from weaviate._core.arguments import check_minimum, check_type, count_text
from weaviate._core.definitions import UNNAMED, section
from weaviate._core.imports import optional_package
from weaviate._objects.arrow_columns import ArrowColumns
from weaviate.display.html_tables import value_html
from weaviate.types import JsonObject
from weaviate.version import install_command

if TYPE_CHECKING:
    from weaviate._scan.object_reader import ObjectReader

Figure: TypeAlias = Any
"""A `plotly.graph_objects.Figure`. The package plotly has no type information."""

_COLORS = 10
"""The number of colors that plotly has before it repeats them."""
_GRAY = "#b0b0b0"
_HOVER_LINES = 8
_MOST_SVG_POINTS = 2000


class Reducer(Protocol):
    """An algorithm with the interface of scikit-learn, such as `TSNE()` or `umap.UMAP()`."""

    def fit_transform(self, vectors: Any, /) -> Any:
        """Return two coordinates for each row of a numpy array."""


class VectorMap:
    """Collects the objects of an export, and draws them."""

    def __init__(
        self, reader: ObjectReader, color: str | None, vector: str | None, limit: int, reducer: Reducer | None
    ) -> None:
        try:
            self._numpy = optional_package("numpy")
            self._plotly = optional_package("plotly.graph_objects")
        except ImportError as error:
            raise ImportError(f"plot needs the packages plotly and numpy: {install_command('plot')}") from error
        check_minimum(limit, "limit", 1)
        if reducer is not None and not hasattr(reducer, "fit_transform"):
            raise TypeError(f"reducer must have fit_transform, as TSNE() of scikit-learn has, {reducer!r} was given")
        self._color = None if color is None else check_type(color, str, "color")
        self._reader, self._vector, self._limit, self._reducer = reader, vector, limit, reducer
        self._objects: list[JsonObject] = []
        self._vectors: list[Any] = []
        self._without_vector = 0
        self.is_full = False
        reader.include_vectors()

    def add(self, objects: Sequence[JsonObject], columns: ArrowColumns) -> None:
        """Collect the objects that have a vector. Set `is_full` if there are more such objects than the limit."""
        self._check_color(columns)
        name = self._vector_name(columns)
        for item in objects:
            packed = columns.packed_vector(item, name)
            if packed is None:
                self._without_vector += 1
            elif len(self._objects) == self._limit:
                self.is_full = True
                return
            else:  # a multi-vector is shown by its mean
                rows = [packed] if isinstance(packed, bytes) else packed
                self._vectors.append(self._numpy.mean([self._numpy.frombuffer(row, "<f4") for row in rows], axis=0))
                self._objects.append(item)

    def figure(self) -> Figure:
        """Return the map. Raises `ValueError` if there is no vector."""
        if not self._objects:
            raise ValueError(
                f"no object of {self._reader.name} has a vector: import them with vector=, or use a vectorizer"
                if self._without_vector
                else f"this export of {self._reader.name} is empty, or was read already: call export again"
            )
        # An export has no order, and the same data should give the same picture.
        order = sorted(range(len(self._objects)), key=lambda index: self._objects[index]["id"])
        objects = [self._objects[index] for index in order]
        places = self._places([self._vectors[index] for index in order])
        scatter = self._plotly.Scatter if len(objects) <= _MOST_SVG_POINTS else self._plotly.Scattergl
        traces = [
            scatter(
                x=places[group["rows"], 0].tolist(),
                y=places[group["rows"], 1].tolist(),
                name=group["name"],
                mode="markers",
                marker={"size": 9 if len(objects) <= 300 else 5, "opacity": 0.8, **group["marker"]},
                showlegend=bool(group["name"]),
                legendrank=2 if group["marker"].get("color") == _GRAY else 1,
                hovertext=[_hover_text(objects[row]) for row in group["rows"]],
                hoverinfo="text",
            )
            for group in _groups(objects, self._color)
            if group["rows"]
        ]
        return self._plotly.Figure(traces, self._layout())

    def _check_color(self, columns: ArrowColumns) -> None:
        names = [each["name"] for each in columns.properties]
        if self._color is not None and self._color not in names:
            raise ValueError(f"color={self._color!r} is not a property of this export: use one of {names}")

    def _vector_name(self, columns: ArrowColumns) -> str:
        names = list(columns.vectors)
        if not names:
            raise ValueError("this export has begun without vectors: call plot on a new one, or pass vectors=True")
        if self._vector is None and len(names) == 1:
            return names[0]
        name = self._vector or UNNAMED
        if name not in names:
            advice = "leave it out" if names == [UNNAMED] else f"use one of {sorted(filter(None, names))}"
            raise ValueError(f"vector={self._vector!r} is not the name of a vector of this export: {advice}")
        return name

    def _places(self, vectors: list[Any]) -> Any:
        """Return two coordinates for each vector."""
        numpy = self._numpy
        if len(lengths := {len(vector) for vector in vectors}) > 1:
            raise ValueError(f"the vectors have different lengths, {sorted(lengths)}: export one kind with where=")
        matrix = numpy.array(vectors, dtype=float)
        if self._reducer is None:
            return _principal_components(numpy, matrix)
        places = numpy.asarray(self._reducer.fit_transform(matrix))
        if places.shape != (len(vectors), 2):
            raise ValueError(f"the reducer returned the shape {places.shape}: create it with n_components=2")
        return places

    def _layout(self) -> dict[str, Any]:
        title = f"{self._reader.name}: {'a sample of ' if self.is_full else ''}{count_text(len(self._objects))}"
        if self._without_vector and not self.is_full:
            title += f", and {self._without_vector:,} without a vector"
        axis = {"showticklabels": False, "zeroline": False}  # only distances have a meaning
        return {
            "title": {"text": value_html(title)},
            "legend": {"title": {"text": value_html(self._color)}, "itemsizing": "constant"},
            "template": "plotly_white",
            "xaxis": axis,
            "yaxis": {**axis, "scaleanchor": "x"},
            "hoverlabel": {"align": "left"},
            "margin": {"l": 20, "r": 20, "t": 50, "b": 20},
        }


def _principal_components(numpy: Any, matrix: Any) -> Any:
    """Project the rows of a matrix onto the two directions with the highest variance (PCA)."""
    centered = matrix - matrix.mean(axis=0)
    if len(centered) < centered.shape[1]:  # both matrix products give the same result, so use the smaller
        variances, axes = numpy.linalg.eigh(centered @ centered.T)
        places = (axes * numpy.sqrt(variances.clip(0)))[:, :-3:-1]
    else:
        places = centered @ numpy.linalg.eigh(centered.T @ centered)[1][:, :-3:-1]
    return numpy.pad(places, ((0, 0), (0, 2 - places.shape[1])))


class _ColorGroup(TypedDict):
    name: str
    rows: list[int]
    marker: dict[str, Any]


def _groups(objects: Sequence[JsonObject], color: str | None) -> list[_ColorGroup]:
    """Group the objects by the property `color`, with one color for each of the most frequent values.

    Other values are gray. A numeric property with more distinct values than colors gets a continuous color scale.
    """
    if color is None:
        return [_ColorGroup(name="", rows=list(range(len(objects))), marker={})]
    values = [section(item, "properties").get(color) for item in objects]
    known = {row: value for row, value in enumerate(values) if value not in (None, "", [])}
    rows = [row for row in range(len(values)) if row not in known]
    missing = _ColorGroup(name="(no value)", rows=rows, marker={"color": _GRAY, "symbol": "circle-open"})
    if all(isinstance(value, (int, float)) for value in known.values()) and len(set(known.values())) > _COLORS:
        bar = {"title": {"text": value_html(color)}, "len": 0.8, "y": 0, "yanchor": "bottom"}
        scale = {"color": list(known.values()), "colorscale": "Viridis", "colorbar": bar}
        return [missing, _ColorGroup(name="", rows=list(known), marker=scale)]
    by_value: dict[str, list[int]] = {}
    for row, value in known.items():
        by_value.setdefault(str(value), []).append(row)
    ranked = [by_value[key] for key in sorted(by_value, key=lambda key: (-len(by_value[key]), key))]
    frequent = [_ColorGroup(name=value_html(values[rows[0]], 30), rows=rows, marker={}) for rows in ranked[:_COLORS]]
    rare = [row for rows in ranked[_COLORS:] for row in rows]
    # Gray points are drawn first, so that they cover no others.
    return [_ColorGroup(name="(other)", rows=rare, marker={"color": _GRAY}), missing, *frequent]


def _hover_text(item: JsonObject) -> str:
    shown = [*list(section(item, "properties").items())[:_HOVER_LINES], ("id", item["id"])]
    return "<br>".join(f"<b>{value_html(name)}</b>: {value_html(value, 70)}" for name, value in shown)
