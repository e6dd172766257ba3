"""Validation against an OpenAPI document."""

from urllib.parse import quote

from jsonschema import Draft202012Validator
from referencing import Registry
from referencing.jsonschema import DRAFT202012


class Document:
    def __init__(self, document):
        self.paths = document["paths"]
        self.registry = Registry().with_resource("document:", DRAFT202012.create_resource(document))

    def check(self, value, *place):
        """Validates a value against the schema at a place of the document."""
        names = [name.replace("~", "~0").replace("/", "~1") for name in place]
        schema = {"$ref": f"document:#/{quote('/'.join(names))}"}
        Draft202012Validator(schema, registry=self.registry).validate(value)
