"""An upsert of one object meets other writers, expired objects and a server that is down."""

import pytest

import weaviate
from tests.support.cluster import Asked
from tests.support.expiring_classes import DAY, create, store, uuid_of
from tests.support.stand_ins import URL, UUID, ScriptedLocalMode, answer
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateConnectionError

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")


class Shop(ScriptedLocalMode):
    """Local mode that records the methods of writes. It first runs the next function of `meanwhile`, if any.

    That function may return the response.
    """

    def __init__(self):
        super().__init__()
        self.other = weaviate.Client(URL, transport=self.local)
        self.meanwhile, self.writes = [], []
        config = weaviate.Config(retry=weaviate.Retry(base=0.001))
        self.client = weaviate.Client(URL, transport=self, additional_config=config)

    def script(self, request, send):
        if Asked.of(request).is_write:
            self.writes.append(request.method)
            if self.meanwhile and (response := self.meanwhile.pop(0)()):
                return response
        return send(request)

    def save(self):
        self.client.data_object.replace({"name": "mine"}, "Product", UUID, upsert=True)

    def create(self):
        self.other.data_object.create({"name": "other"}, "Product", UUID)

    def delete(self):
        self.other.data_object.delete(UUID, "Product")

    def name(self):
        return self.other.data_object.get_by_id(UUID, class_name="Product")["properties"]["name"]


def nothing():
    pass


def refuse():
    raise WeaviateConnectionError("connection refused")


def test_a_new_object_takes_two_requests_and_a_stored_one_takes_one():
    shop = Shop()

    shop.save()
    shop.save()

    assert shop.writes == ["PUT", "POST", "PUT"]


def test_an_object_that_another_caller_has_just_created_is_replaced():
    shop = Shop()
    shop.meanwhile = [nothing, shop.create]

    shop.save()

    assert (shop.name(), shop.writes) == ("mine", ["PUT", "POST", "PUT"])


def test_an_object_that_another_caller_creates_and_deletes_again_is_created():
    shop = Shop()
    shop.meanwhile = [nothing, shop.create, shop.delete]

    shop.save()

    assert (shop.name(), shop.writes) == ("mine", ["PUT", "POST", "PUT", "POST"])


def test_only_the_internal_error_of_older_servers_for_a_missing_object_leads_to_a_creation():
    shop = Shop()
    missing, other = ({"error": [{"message": text}]} for text in (f"no object with id '{UUID}'", "disk failure"))
    shop.meanwhile = [lambda: answer(500, other), lambda: answer(500, missing)]

    with pytest.raises(UnexpectedStatusCodeException, match="disk failure"):
        shop.save()
    shop.save()

    assert (shop.name(), shop.writes) == ("mine", ["PUT", "PUT", "POST"])


def test_it_does_not_wait_for_a_server_that_is_down():
    shop = Shop()
    shop.meanwhile = [refuse] * 10

    with pytest.raises(WeaviateConnectionError):
        shop.save()

    assert shop.writes == ["PUT"] * 3


def test_only_true_and_false_say_whether_to_create(client):
    with pytest.raises(TypeError, match="upsert must be bool"):
        client.data_object.replace({}, "Product", UUID, upsert="no")


def test_an_object_that_has_not_expired_is_replaced_without_a_delete():
    shop = Shop()
    memory = create(shop.other, "_creationTimeUnix", DAY)
    store(shop.other, memory, [0])

    shop.client.data_object.replace(memory(uuid=uuid_of(0), n=9), vector=[1, 0], upsert=True)

    assert shop.writes == ["PUT"]
