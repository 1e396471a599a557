"""An embedding model as the vectorizer of local mode. It runs on ONNX Runtime, which is much smaller than PyTorch."""

import json
import logging
import os
from collections import defaultdict
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any, Literal

from weaviate._core.imports import optional_package

DEFAULT_MODEL = "Xenova/all-MiniLM-L6-v2"
"""The default model. Never change it: stored vectors are comparable only with vectors from the same model."""

_WEIGHTS = ("onnx/model.onnx", "model.onnx")
_SETTINGS = ("tokenizer_config.json", "modules.json", "sentence_bert_config.json", "1_Pooling/config.json")
_FILES = (*(f"{name}*" for name in _WEIGHTS), "tokenizer.json", *_SETTINGS)  # large models continue in model.onnx_data
_POOLING_FILES = ("modules.json", "1_Pooling/config.json")
_PROBE_SECONDS = 3
_POOLING_KEYS = {"cls_token": "cls", "mean_tokens": "mean"}
_POOLED = "sentence_embedding"
_MOST_TOKENS = 512
_TOKENS_PER_RUN = 4096


class ModelVectorizer:
    """A vectorizer that runs an embedding model, for semantic search. It needs the extra "model".

    * `model`: the name of a model on Hugging Face, or a folder. It must have the files "tokenizer.json" and
      "onnx/model.onnx" or "model.onnx". It is downloaded once. The default is a 90 MB model for English.
    * `pooling`: how token vectors are combined into one vector. The default comes from the model's files, or is "mean".

    The model runs in this process, and texts are not sent anywhere. Long texts are truncated to 512 tokens, unless the
    model's files give another number. Raises `OSError` if the model can't be downloaded, and `ValueError` if it can't
    be used.

    A downloaded model stays in the Hugging Face cache (`HF_HOME`), and then works offline. Files that the cache lacks
    are downloaded. Without a network, you get an `OSError` if the cache lacks the model's settings, unless you pass
    `pooling`. If the vectorizer can't tell whether a file is missing, it logs a warning and uses the cached files.
    """

    def __init__(
        self, model: str | os.PathLike[str] = DEFAULT_MODEL, *, pooling: Literal["mean", "cls"] | None = None
    ) -> None:
        self.model = os.fspath(model)
        # ONNX Runtime reports its use to Microsoft, unless this is set before it is imported.
        os.environ.setdefault("ORT_DISABLE_TELEMETRY", "1")
        runtime, tokenizers = _package("onnxruntime"), _package("tokenizers")
        folder = _model_folder(model, needs_pooling=pooling is None)
        weights = _weights(folder)
        if weights is None:
            raise ValueError(
                f"the model {self.model!r} must have the files tokenizer.json and onnx/model.onnx: "
                f"use a model in the format ONNX, such as {DEFAULT_MODEL!r}"
            )
        options = runtime.SessionOptions()
        options.add_session_config_entry("session.intra_op.allow_spinning", "0")  # idle threads would use the CPU
        try:
            self._tokenizer = _tokenizer(tokenizers, folder)
            self._session = runtime.InferenceSession(str(weights), options, providers=["CPUExecutionProvider"])
        except Exception as error:  # the errors of both libraries have no other base class
            raise ValueError(f"can't read the model in {folder}: {error}") from error
        outputs = [each.name for each in self._session.get_outputs()]
        self._output = _POOLED if _POOLED in outputs and pooling is None else outputs[0]
        self._pooling = None if self._output == _POOLED else pooling or _pooling(folder)
        if self._pooling not in (None, "mean", "cls"):
            raise ValueError(
                f"the model {self.model!r} needs {self._pooling!r}, but only the poolings 'mean' and 'cls' are "
                "supported: pass a function that runs the model as vectorizer="
            )

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self.model!r})"

    def __call__(self, texts: Sequence[str]) -> list[list[float]]:
        """Return a normalized vector (Euclidean length 1) for each text."""
        if isinstance(texts, str):
            raise TypeError("texts must be a list, str was given: use .vector(text) for one text")
        tokens: list[list[int]] = [self._tokenizer.encode(text).ids for text in texts]
        # Texts with the same number of tokens run together, so no time is spent on padding.
        by_length: defaultdict[int, list[int]] = defaultdict(list)
        for index, ids in enumerate(tokens):
            by_length[len(ids)].append(index)
        vectors: dict[int, list[float]] = {}
        for length, indexes in by_length.items():
            step = _TOKENS_PER_RUN // (length + 1) + 1
            for start in range(0, len(indexes), step):
                part = indexes[start : start + step]
                vectors.update(zip(part, self._run([tokens[index] for index in part]), strict=True))
        return [vectors[index] for index in range(len(tokens))]

    def vector(self, text: str) -> list[float]:
        """Return the vector of one text."""
        return self([text])[0]

    def _run(self, tokens: list[list[int]]) -> list[list[float]]:
        numpy = _package("numpy")
        ids = numpy.array(tokens, dtype=numpy.int64)
        inputs = {"input_ids": ids, "attention_mask": numpy.ones_like(ids), "token_type_ids": numpy.zeros_like(ids)}
        wanted = {each.name for each in self._session.get_inputs()}
        [vectors] = self._session.run([self._output], {name: inputs[name] for name in wanted & inputs.keys()})
        if vectors.ndim == 3:
            vectors = vectors[:, 0] if self._pooling == "cls" else vectors.mean(axis=1)
        lengths = numpy.linalg.norm(vectors, axis=1, keepdims=True)
        return list((vectors / numpy.where(lengths > 0, lengths, 1)).tolist())


def _package(name: str) -> Any:
    return optional_package(name, "an embedding model", "model")


def _model_folder(model: str | os.PathLike[str], *, needs_pooling: bool) -> Path:
    """Return the local folder of a model, and download the model from Hugging Face if it is not cached."""
    folder = Path(model).expanduser()
    if folder.is_dir():
        return folder
    if not isinstance(model, str) or model.startswith(".") or folder.is_absolute():
        raise FileNotFoundError(f"{folder} is not a folder: give the folder of a model, or its name on Hugging Face")
    download = _package("huggingface_hub").snapshot_download
    cached = None
    with suppress(OSError, ValueError):
        folder = Path(download(model, allow_patterns=list(_FILES), local_files_only=True))
        if _weights(folder):
            cached = folder
    try:
        folder = cached or Path(download(model, allow_patterns=list(_FILES)))
    except Exception as error:  # includes the errors of its HTTP library
        reason = str(error).strip().partition("\n")[0]
        raise OSError(
            f"can't download the model {model!r} from Hugging Face: check the network and the name, which looks like "
            f"{DEFAULT_MODEL!r}, or give a folder ({reason})"
        ) from error
    if _weights(folder) and _unknown_settings(model, folder):
        _complete(model, folder, needs_pooling=needs_pooling)
    return folder


def _unknown_settings(model: str, folder: Path) -> list[str]:
    """Return the files of settings that are not cached, and that the model may have. Other programs fetch only some."""
    if model == DEFAULT_MODEL:  # its settings are the defaults
        return []
    if listed := _listed_files(folder):
        return [name for name in _SETTINGS if name in listed and not (folder / name).is_file()]
    look_up = _package("huggingface_hub").try_to_load_from_cache
    return [name for name in _SETTINGS if look_up(model, name, revision=folder.name) is None]


def _listed_files(folder: Path) -> list[str]:
    """Return all files of a cached revision, from the list that newer versions of huggingface_hub keep, or []."""
    try:
        return list(_settings(folder.parent.parent / "trees" / f"{folder.name}.json")["files"])
    except OSError, ValueError, KeyError, TypeError:
        return []


def _complete(model: str, folder: Path, *, needs_pooling: bool) -> None:
    """Download the missing settings of a cached revision. The cache also remembers which ones don't exist.

    If that fails, a folder that may be a whole download is used as it is: many models have only some of these files.
    """
    hub = _package("huggingface_hub")
    try:
        # Without a network, a download retries for up to a minute. This request fails at once.
        url = hub.hf_hub_url(model, "tokenizer.json", revision=folder.name)
        probe = hub.get_session().head(url, timeout=_PROBE_SECONDS)
        if probe.status_code >= 500:  # as from a proxy that has no network
            probe.raise_for_status()
        hub.snapshot_download(model, revision=folder.name, allow_patterns=list(_FILES))
        for name in _unknown_settings(model, folder):
            try:
                hub.hf_hub_download(model, name, revision=folder.name)
            except hub.errors.HfHubHTTPError as error:
                if getattr(error.response, "status_code", None) != 404:
                    raise
    except Exception as error:  # includes the errors of its HTTP library
        problem = (
            f"the model {model!r} may be only partly in the cache, and its other files can't be downloaded from "
            f"Hugging Face: load it once with a network. To use the files as they are, give the folder {folder}"
        )
        if needs_pooling and _lacks_settings(folder):
            raise OSError(problem) from error
        logging.getLogger("weaviate").warning(problem)


def _lacks_settings(folder: Path) -> bool:
    """Return True if a folder has no settings at all, or lacks those of a pooling that the model is known to have."""
    if listed := _listed_files(folder):
        return any(name in listed and not (folder / name).is_file() for name in _POOLING_FILES)
    has_pooling = any(each.get("path") == "1_Pooling" for each in _settings(folder / "modules.json"))
    expected = ["1_Pooling/config.json"] if has_pooling else _SETTINGS
    return not any((folder / name).is_file() for name in expected)


def _weights(folder: Path) -> Path | None:
    """Return the path of a model's ONNX file, or None if that file or `tokenizer.json` is missing."""
    found = (folder / name for name in _WEIGHTS if (folder / name).is_file())
    return next(found, None) if (folder / "tokenizer.json").is_file() else None


def _settings(path: Path) -> Any:
    return json.loads(path.read_bytes()) if path.is_file() else {}


def _tokenizer(tokenizers: Any, folder: Path) -> Any:
    """Load a model's tokenizer, set to truncate texts to the model's maximum length and not to pad them.

    The length in `tokenizer.json` is ignored, because it is the length that was used for training.
    """
    length = _settings(folder / "sentence_bert_config.json").get("max_seq_length") or min(
        _settings(folder / "tokenizer_config.json").get("model_max_length", _MOST_TOKENS), _MOST_TOKENS
    )
    truncation = {"direction": "Right", "max_length": length, "strategy": "LongestFirst", "stride": 0}
    settings = _settings(folder / "tokenizer.json") | {"truncation": truncation, "padding": None}
    tokenizer = tokenizers.Tokenizer.from_str(json.dumps(settings))
    return tokenizer.compile() if hasattr(tokenizer, "compile") else tokenizer  # new in tokenizers 1.0


def _pooling(folder: Path) -> str:
    """Describe a model's pooling and any extra layers, from its sentence-transformers configuration.

    Examples of results are "cls" and "mean and Dense". The default is "mean".
    """
    settings = _settings(folder / "1_Pooling" / "config.json")
    modes: list[str] = []
    for key, value in settings.items():
        if key == "pooling_mode" and value:  # the value names the mode
            modes.append(str(value))
        elif key.startswith("pooling_mode") and value:  # one flag for each mode
            modes.append(key.removeprefix("pooling_mode_"))
    layers = [each["type"].rpartition(".")[2] for each in _settings(folder / "modules.json")]
    steps = [_POOLING_KEYS.get(mode, mode) for mode in modes] or ["mean"]
    return " and ".join(steps + [name for name in layers if name not in ("Transformer", "Pooling", "Normalize")])
