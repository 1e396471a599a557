"""Six tickets, each assigned to the author of the next one. Their testers are neither authors nor assignees.

Person `n` is in team `n`, and has person `n - 1` as a boss.
"""

from tests.support.definitions import typed, uid

TICKETS = 6
CLASSES = {
    "DeskTeam": typed(name="text", size="int"),
    "DeskPerson": typed(name="text", team="DeskTeam", boss="DeskPerson"),
    "DeskTicket": typed(number="int", topic="text", author="DeskPerson", assignee="DeskPerson", tester="DeskPerson"),
}


def fill(client):
    for name, properties in CLASSES.items():
        client.schema.create_class({"class": name, "properties": properties})
    for n in range(2 * TICKETS):
        client.data_object.create({"name": f"team {n}", "size": n}, "DeskTeam", uid(n))
        values = {"name": f"person {n}", "team": link("DeskTeam", n)}
        if n:
            values["boss"] = link("DeskPerson", n - 1)
        client.data_object.create(values, "DeskPerson", uid(n), vector=[1, n])
    for n in range(TICKETS):
        people = {"author": n, "assignee": (n + 1) % TICKETS, "tester": n + TICKETS}
        links = {name: link("DeskPerson", number) for name, number in people.items()}
        client.data_object.create({"number": n, "topic": "all", **links}, "DeskTicket", uid(n), vector=[1, n])


def link(name, number):
    return [{"beacon": f"weaviate://localhost/{name}/{uid(number)}"}]


def person(reference, *fields):
    """Select fields of the person that a reference leads to."""
    return f"{reference} {{ ... on DeskPerson {{ {' '.join(fields)} }} }}"


TEAM = "team { ... on DeskTeam { name } }"
AUTHOR_AND_ASSIGNEE = [person("author", "name"), person("assignee", TEAM)]


def tickets(client, *fields):
    """Return a query of all tickets. Their uuids put them in the order of their numbers."""
    return client.query.get("DeskTicket", list(fields))


def team_of(number):
    """Return what `TEAM` selects from a person."""
    return {"team": [{"name": f"team {number}"}]}


def authors_and_assignees():
    """Return the right rows for `AUTHOR_AND_ASSIGNEE`."""
    return [{"author": [{"name": f"person {n}"}], "assignee": [team_of((n + 1) % TICKETS)]} for n in range(TICKETS)]
