"""A new class gets the types that the cells of a CSV file prove."""

STOCK = "name,price,fresh,delivered\nTea,9.5,true,3/25/2024\nRice,10.5,false,4/3/2024\nSalt,100,true,1/2/2024\n"


def test_a_sort_by_price_finds_the_highest_price(client, make_class, tmp_path):
    name = make_class()
    client.schema.delete_class(name)
    (tmp_path / "stock.csv").write_text(STOCK)

    client.batch.import_objects(tmp_path / "stock.csv", name)

    query = client.query.get(name, ["price", "fresh", "delivered"]).with_sort({"path": ["price"], "order": "desc"})
    assert query.do()["data"]["Get"][name][0] == {"price": 100, "fresh": True, "delivered": "2024-01-02T00:00:00Z"}
