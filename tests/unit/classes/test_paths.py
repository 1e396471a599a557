"""Properties behind references and in nested objects, and `has_words`."""

import dataclasses
import runpy
from pathlib import Path
from types import SimpleNamespace

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from weaviate.classes import require
from weaviate.exceptions import QueryValueError, WeaviateGraphQLError

DATA = Path(__file__).parents[2] / "data" / "typing"


def generated(folder, schema, *options):
    codegen(["classes", *options, f"--schema={DATA / schema}.schema.json", f"--out={folder / schema}.py"])
    return SimpleNamespace(**runpy.run_path(f"{folder / schema}.py", run_name=folder.name))


@pytest.fixture(scope="module", params=[[], ["--strict"]], ids=["loose", "strict"])
def desk(request, tmp_path_factory):
    """The classes of a service, and a client with two tickets. The first has a comment."""
    desk = generated(tmp_path_factory.mktemp("desk"), "service", *request.param)
    with weaviate.Client(":memory:", vectorizer=weaviate.local.HashingVectorizer()) as desk.client:
        desk.client.schema.create(DATA / "service.schema.json")
        meta = desk.TicketMeta(channel="mail", browser="Lynx")
        desk.first = desk.Ticket(subject="The printer is on fire", tags=["vip"], meta=meta)
        for item in desk.first, desk.Ticket(subject="Fire"):
            desk.client.data_object.create(item)
        desk.client.data_object.create(desk.Comment(text="Thanks", ticket=[desk.first]))
        assert desk.verify(desk.client) == []
        yield desk


def test_has_words_matches_texts_with_all_of_them(desk):
    for where in desk.Ticket.subject.has_words("fire printer"), desk.Ticket.tags.has_words("vip"):
        assert [hit.uuid for hit in desk.client.query.get(desk.Ticket).with_where(where).do()] == [desk.first.uuid]


def test_the_uuid_behind_a_reference_is_a_filter(desk):
    where = desk.Comment.ticket.on(desk.Ticket).uuid == desk.first.uuid

    assert [hit.text for hit in desk.client.query.get(desk.Comment).with_where(where).do()] == ["Thanks"]


def test_equality_of_a_reference_names_that_filter(desk, tmp_path):
    contact = generated(tmp_path, "names").Contact  # it has a property uuid

    with pytest.raises(TypeError, match=r"or \.on\(Ticket\)\.uuid == uuid"):
        _ = desk.Comment.ticket == desk.first.uuid
    with pytest.raises(TypeError, match=r"or \.on\(Contact\)\.additional\.id == uuid"):
        _ = contact.friend == desk.first.uuid
    assert contact.friend.on(contact).uuid.path() == ["friend", "Contact", "uuid"]


def test_a_nested_property_is_selected_alone_also_behind_a_reference(desk):
    (comment,) = desk.client.query.get(desk.Comment, [desk.Comment.ticket.on(desk.Ticket).meta.channel]).do()

    assert comment.ticket[0].meta.to_dict() == {"channel": "mail"}


def test_a_result_class_takes_a_nested_property(desk):
    @dataclasses.dataclass
    class Hit:
        channel: str = require(desk.Ticket.meta.channel)

    assert desk.client.query.get(desk.Ticket).with_bm25("printer").into(Hit).do() == [Hit("mail")]


def test_local_mode_says_which_servers_filter_by_a_nested_property(desk):
    for model, meta in (desk.Ticket, desk.Ticket.meta), (desk.Comment, desk.Comment.ticket.on(desk.Ticket).meta):
        with pytest.raises(WeaviateGraphQLError, match=r"1\.38 on with WEAVIATE_PREVIEW_NESTED_FILTERING=true"):
            desk.client.query.get(model).with_where(meta.channel == "mail").do()


@pytest.mark.parametrize(
    "use", [lambda text: text.desc(), lambda text: text.length, lambda text: text.agg, lambda text: text.boost(2)]
)
def test_what_no_server_does_with_a_nested_property_is_refused(desk, use):
    with pytest.raises(QueryValueError, match=r"meta\.channel is in a nested object"):
        use(desk.Ticket.meta.channel)


def test_a_misspelled_nested_property_gets_a_hint(desk):
    with pytest.raises(AttributeError, match="meta has no nested property 'chanel', did you mean 'channel'"):
        _ = desk.Ticket.meta.chanel


def test_name_is_a_nested_property_only_in_a_strict_module(tmp_path):
    loose, strict = generated(tmp_path, "names").Contact.card, generated(tmp_path, "names", "--strict").Contact.card

    assert (loose.name, loose.path(), loose.kind.path()) == ("card", ["card"], ["card.kind"])
    assert (strict.name.path(), strict.places.zip_code.path()) == (["card.name"], ["card.places.zipCode"])
