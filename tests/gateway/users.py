"""Three users of a real server without GraphQL. Each may read one class, and the names are easy to mistake."""

import httpx

from tests.support.servers import with_roles

CLASSES = {"ann": "SalaryAnn", "ben": "SalaryBen", "cem": "SalaryCem"}
SETTINGS = with_roles({user: user for user in ("root", *CLASSES)}) | {"DISABLE_GRAPHQL": "true"}


def create(url):
    """Give each user a class with one object, and a role for it."""
    with httpx.Client(base_url=f"{url}/v1", headers={"authorization": "Bearer root"}, timeout=60) as root:
        for user, name in CLASSES.items():
            permissions = [
                {"action": "read_collections", "collections": {"collection": name}},
                {"action": "read_data", "data": {"collection": name}},
            ]
            root.post("/objects", json={"class": name, "properties": {f"bonus_{user}": user}}).raise_for_status()
            root.post("/authz/roles", json={"name": user, "permissions": permissions}).raise_for_status()
            root.post(f"/authz/users/{user}/assign", json={"roles": [user], "userType": "db"}).raise_for_status()


def queries(user):
    """Return queries of a user, each with a text that its response must contain."""
    name = CLASSES[user]
    other = next(each for each in CLASSES.values() if each != name)
    return [
        (f"{{Get {{{name} {{bonus_{user}}}}}}}", f'[{{"bonus_{user}":"{user}"}}]'),
        (f"{{Get {{{name}(offset: 5) {{bonus_{user}}}}}}}", f'"{name}":[]'),
        (f"{{Get {{{name} {{bonus_xy}}}}}}", "Cannot query field 'bonus_xy'"),
        (f"{{Get {{{other}(limit: 0) {{bonus_xy}}}}}}", "error"),
        ("{Get {Salary(limit: 0) {bonus_xy}}}", "error"),
        ('{__type(name: "GetObjectsObj") {fields {name}}}', name),
    ]


def foreign_names(user, query, response):
    """Return the names of other users that a response has and its query has not."""
    names = [each for other, name in CLASSES.items() if other != user for each in (name, f"bonus_{other}")]
    return [name for name in names if name in response and name not in query]
