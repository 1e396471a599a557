"""`ModelVectorizer` runs ONNX models. The one made here looks up the vector of each word, and needs no download."""

import hashlib
import json
import math
import os
import sys

import onnx
import pytest

import weaviate
from tests.local.processes import run, serving
from tests.support.tools import run_python
from tests.support.web_servers import QuietHandler, WebServer, running
from weaviate.local import ModelVectorizer

pytestmark = pytest.mark.large_package

WORDS = {"[UNK]": (0, 0), "sea": (3, 0), "ocean": (3, 1), "bread": (0, 4)}
TOKENIZER = {
    "version": "1.0",
    "truncation": {"max_length": 1, "strategy": "LongestFirst", "stride": 0},
    "added_tokens": [],
    "pre_tokenizer": {"type": "Whitespace"},
    "model": {"type": "WordLevel", "unk_token": "[UNK]", "vocab": {word: at for at, word in enumerate(WORDS)}},
}
OFFLINE = {"HF_HUB_OFFLINE": "1"}


def write_model(folder, files=(), more_outputs=""):
    numbers = ", ".join(str(number) for vector in WORDS.values() for number in vector)
    network = onnx.parser.parse_model(f"""
        <ir_version: 8, opset_import: ["": 13]>
        words (int64[texts, tokens] input_ids) => (float[texts, tokens, 2] last_hidden_state {more_outputs})
        <float[4, 2] table = {{{numbers}}}> {{
            last_hidden_state = Gather(table, input_ids)
            sentence_embedding = ReduceMax<axes = [1], keepdims = 0>(last_hidden_state)
        }}""")
    for name, content in {"tokenizer.json": TOKENIZER, **dict(files)}.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(json.dumps(content))
    onnx.save(network, folder / "model.onnx")
    return folder


def direction(x, y):
    return pytest.approx([x / math.hypot(x, y), y / math.hypot(x, y)])


def nearest(client, concept):
    client.batch.import_objects([{"title": "bread"}, {"title": "sea"}], "Article")
    query = client.query.get("Article", ["title"]).with_near_text({"concepts": [concept]})
    return [row["title"] for row in query.do()["data"]["Get"]["Article"]]


def test_a_client_searches_with_a_model(tmp_path):
    with weaviate.Client(":memory:", vectorizer=ModelVectorizer(write_model(tmp_path))) as client:
        assert nearest(client, "ocean") == ["sea", "bread"]


def test_many_texts_of_different_lengths_keep_their_order(tmp_path):
    vectors = ModelVectorizer(write_model(tmp_path))(["sea", "sea bread", "bread", "unknown"] * 1000)

    assert vectors == [[1, 0], direction(3, 4), [0, 1], [0, 0]] * 1000


@pytest.mark.parametrize(
    ("files", "expected"),
    [
        ({}, (3, 8)),
        ({"1_Pooling/config.json": {"pooling_mode_cls_token": True, "pooling_mode_mean_tokens": False}}, (3, 0)),
        ({"1_Pooling/config.json": {"pooling_mode": "cls"}}, (3, 0)),
        ({"sentence_bert_config.json": {"max_seq_length": 2}}, (3, 4)),
        ({"tokenizer_config.json": {"model_max_length": 2}}, (3, 4)),
        ({"tokenizer_config.json": {"model_max_length": 1e30}}, (3, 8)),
    ],
)
def test_the_files_of_a_model_give_its_pooling_and_length(tmp_path, files, expected):
    assert ModelVectorizer(write_model(tmp_path, files)).vector("sea bread bread") == direction(*expected)


@pytest.mark.parametrize(("pooling", "expected"), [(None, (3, 4)), ("cls", (3, 0)), ("mean", (3, 8))])
def test_a_network_pools_by_itself_unless_a_pooling_is_given(tmp_path, pooling, expected):
    folder = write_model(tmp_path, more_outputs=", float[texts, 2] sentence_embedding")

    assert ModelVectorizer(folder, pooling=pooling).vector("sea bread bread") == direction(*expected)


@pytest.mark.parametrize(
    ("files", "message"),
    [
        ({"modules.json": [{"type": "sentence_transformers.models.Dense"}]}, "needs 'mean and Dense'"),
        ({"1_Pooling/config.json": {"pooling_mode_lasttoken": True}}, "needs 'lasttoken'"),
        ({"onnx/model.onnx": "damaged"}, "can't read the model in"),
    ],
)
def test_a_model_that_would_give_wrong_vectors_is_refused(tmp_path, files, message):
    with pytest.raises(ValueError, match=message):
        ModelVectorizer(write_model(tmp_path, files))


def test_errors_name_what_is_missing(tmp_path, monkeypatch):
    with pytest.raises(ValueError, match="use a model in the format ONNX"):
        ModelVectorizer(tmp_path)
    with pytest.raises(FileNotFoundError, match="nowhere is not a folder"):
        ModelVectorizer(tmp_path / "nowhere")
    with pytest.raises(TypeError, match=r"use \.vector\(text\)"):
        ModelVectorizer(write_model(tmp_path))("sea")
    monkeypatch.setitem(sys.modules, "onnxruntime", None)
    with pytest.raises(ImportError, match=r"pip install .*\[model\]"):
        ModelVectorizer(tmp_path)


def test_the_command_serves_the_hashing_vectorizer():
    with serving("--vectorizer", "hashing") as served, weaviate.Client(served.url) as client:
        assert nearest(client, "the sea") == ["sea", "bread"]


COMMIT = "0" * 40


def cache_weights_and_tokenizer(cache):
    """Fill a cache as another program does that needs no settings, and return the model's folder."""
    cached = cache / "models--tests--words"
    write_model(cached / "snapshots" / COMMIT)
    (cached / "refs").mkdir()
    (cached / "refs" / "main").write_text(COMMIT)
    return cached


class Hub(QuietHandler):
    """Has the pooling of the model, as Hugging Face would."""

    def do_GET(self):
        content = b'{"pooling_mode_cls_token": true}'
        digest = hashlib.sha1(content).hexdigest()
        if "/tree/" in self.path:
            self.answer_json(
                200, [{"type": "file", "path": "1_Pooling/config.json", "size": len(content), "oid": digest}]
            )
        else:
            self.answer(200, content, ("x-repo-commit", COMMIT), ("etag", digest))

    do_HEAD = do_GET


def embed_with_cache(cache, environment, pooling=None):
    model = f"ModelVectorizer('tests/words', pooling={pooling!r})"
    program = f"from weaviate.local import ModelVectorizer; print({model}.vector('sea bread'))"
    places = {"HF_HOME": str(cache), "HF_HUB_CACHE": str(cache), "HF_HUB_DISABLE_TELEMETRY": "1"}
    timeout = {"HF_HUB_ETAG_TIMEOUT": "60"}  # the stand-in is on this machine, whatever the environment says
    return run_python("-c", program, env=os.environ | places | timeout | environment)


@pytest.mark.tools
def test_a_partly_cached_model_gets_its_missing_files_once(tmp_path):
    cache_weights_and_tokenizer(tmp_path)

    with running(WebServer(Hub)) as hub:
        online = embed_with_cache(tmp_path, {"HF_ENDPOINT": hub.url, "HF_HUB_OFFLINE": "0"})

    assert online.stdout == embed_with_cache(tmp_path, OFFLINE).stdout == "[1.0, 0.0]\n", online.stderr


@pytest.mark.tools
@pytest.mark.parametrize("modules", [None, '[{"path": "1_Pooling", "type": "models.Pooling"}]'])
def test_a_partly_cached_model_is_an_error_without_a_network(tmp_path, modules):
    cached = cache_weights_and_tokenizer(tmp_path)
    if modules:
        (cached / "snapshots" / COMMIT / "modules.json").write_text(modules)

    assert "OSError: the model 'tests/words' may be only partly in" in embed_with_cache(tmp_path, OFFLINE).stderr


@pytest.mark.tools
def test_a_partly_cached_model_with_a_given_pooling_needs_no_network(tmp_path):
    cache_weights_and_tokenizer(tmp_path)

    assert embed_with_cache(tmp_path, OFFLINE, "cls").stdout == "[1.0, 0.0]\n"


@pytest.mark.tools
def test_a_download_that_left_no_list_of_files_loads_without_a_network(tmp_path):
    (cache_weights_and_tokenizer(tmp_path) / "snapshots" / COMMIT / "tokenizer_config.json").write_text("{}")

    done = embed_with_cache(tmp_path, OFFLINE)

    assert json.loads(done.stdout) == pytest.approx([0.6, 0.8])
    assert "may be only partly in the cache" in done.stderr


@pytest.mark.tools
def test_a_whole_model_does_not_wait_for_a_hub_that_is_down(tmp_path):
    (cache_weights_and_tokenizer(tmp_path) / "snapshots" / COMMIT / "tokenizer_config.json").write_text("{}")
    requests = []

    class Down(QuietHandler):
        def do_GET(self):
            requests.append(self.path)
            self.close_connection = True

        do_HEAD = do_GET

    with running(WebServer(Down)) as hub:
        done = embed_with_cache(tmp_path, {"HF_ENDPOINT": hub.url, "HF_HUB_OFFLINE": "0"})

    assert json.loads(done.stdout) == pytest.approx([0.6, 0.8])
    assert len([path for path in requests if "tests/words" in path]) == 1


def test_a_list_of_files_that_an_older_library_ignores_shows_a_missing_pooling(tmp_path, monkeypatch):
    cached = cache_weights_and_tokenizer(tmp_path)
    folder = cached / "snapshots" / COMMIT
    (folder / "tokenizer_config.json").write_text("{}")
    (cached / "trees").mkdir()
    (cached / "trees" / f"{COMMIT}.json").write_text(json.dumps({"files": {"1_Pooling/config.json": {}}}))

    def offline(*_, **__):
        raise ConnectionError

    monkeypatch.setattr("huggingface_hub.snapshot_download", lambda *_, **__: str(folder))
    monkeypatch.setattr("huggingface_hub.get_session", offline)

    with pytest.raises(OSError, match="may be only partly in the cache"):
        ModelVectorizer("tests/words")


@pytest.mark.tools
def test_the_command_serves_a_downloaded_model_without_a_network(tmp_path):
    known_to_be_absent = cache_weights_and_tokenizer(tmp_path) / ".no_exist" / COMMIT
    (known_to_be_absent / "1_Pooling").mkdir(parents=True)
    for name in "tokenizer_config.json", "modules.json", "sentence_bert_config.json", "1_Pooling/config.json":
        (known_to_be_absent / name).touch()

    with (
        serving("--model", "tests/words", env=OFFLINE | {"HF_HUB_CACHE": str(tmp_path)}) as served,
        weaviate.Client(served.url) as client,
    ):
        assert nearest(client, "ocean") == ["sea", "bread"]


@pytest.mark.tools
def test_the_command_says_in_one_line_that_a_download_failed(tmp_path):
    done = run("--port", "0", "--model", "tests/words", env=OFFLINE | {"HF_HUB_CACHE": str(tmp_path)})

    [line] = done.stderr.splitlines()
    assert done.returncode == 1
    assert "can't download the model 'tests/words' from Hugging Face" in line
