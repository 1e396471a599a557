"""Follows the recipe "Change the embedding model". Each of its sections starts from the project of the tutorial."""

import json
import re
import runpy

from tests.docs import projects
from tests.support.stand_ins import answer, serving
from tests.support.tools import run_python

RECIPE = projects.RECIPES / "change-the-model.md"


def steps_of(heading, folder):
    """Return the files and the commands of a section."""
    section = folder / "section.md"
    section.write_text(RECIPE.read_text().split(f"\n## {heading}\n")[1].partition("\n## ")[0])
    return list(projects.steps(section))


def start_project(folder):
    for file in [*projects.files(projects.TUTORIAL), *steps_of("Write questions", folder)]:
        projects.save(file, folder)
    run_python("-m", "weaviate_codegen.cli", cwd=folder, check=True)


def follow_section(heading, folder, url=""):
    for step in steps_of(heading, folder):
        if isinstance(step, projects.File):
            projects.save(step, folder)
        else:
            projects.run(step, folder, WEAVIATE_URL=url)


def create_articles(client, folder, module, **settings):
    """Store the articles of the tutorial in its class, but with a vectorizer module."""
    [definition] = runpy.run_path(folder / "schema.py")["SCHEMA"]
    client.schema.apply(definition | {"vectorizer": module, "moduleConfig": {module: settings}})
    pattern = r'slug="(?P<slug>.+?)", title="(?P<title>.+?)", section="(?P<section>.+?)"'
    rows = [match.groupdict() | {"wordCount": 900} for match in re.finditer(pattern, (folder / "main.py").read_text())]
    client.batch.import_objects(rows, "Article", uuid="slug")


def serving_vectors(model):
    """Serve a model as the module text2vec-transformers expects it."""

    def respond(request):
        if request.method == "GET":
            return answer(200, {})
        text = json.loads(request.content)["text"]
        vector = model.vector(text)
        return answer(200, {"text": text, "vector": vector, "dims": len(vector)})

    return serving(respond)
