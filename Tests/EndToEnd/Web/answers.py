"""Checks the responses of the JSON API against its OpenAPI document, more strictly than a client would."""

import functools
import re
from urllib.parse import urlsplit

import jsonschema_rs

# The headers that the document must declare. The others are for browsers, caches and proxies.
API_HEADERS = re.compile("bandera-.*|idempot.*|etag|link|location|retry-after|www-authenticate|x-request-id")


def strict(part):
    """A part of the document in which objects have no undeclared members, and enums no undeclared values."""
    if isinstance(part, list):
        return [strict(one) for one in part]
    if not isinstance(part, dict):
        return part
    made = {name: one["anyOf"][0] if name.startswith("Extensible") else strict(one) for name, one in part.items()}
    if made.get("type") == "object" and "properties" in made:
        made.setdefault("additionalProperties", False)
    return made


class API:
    """The operations of the document, and those that have succeeded."""

    def __init__(self, document):
        self.document = document
        self.components = strict(document["components"])
        self.operations = {
            one["operationId"]: (verb.upper(), path, one)
            for path, verbs in document["paths"].items()
            for verb, one in verbs.items()
        }
        # A path with a word comes before one with a variable in its place.
        self.routes = [
            (verb, re.compile(re.sub(r"\{\w+\}", "[^/]*", path)), name)
            for name, (verb, path, _) in sorted(self.operations.items(), key=lambda item: item[1][1].count("{"))
        ]
        self.succeeded = set()

    @functools.cache
    def validator(self, reference):
        schema = {"$ref": reference, "components": self.components}
        return jsonschema_rs.Draft202012Validator(schema, validate_formats=True)

    def problems(self, value, schema):
        """What is wrong with a value; `schema` refers to a component."""
        errors = self.validator(schema["$ref"]).iter_errors(value)
        return [f"/{'/'.join(map(str, error.instance_path))}: {error.message[:300]}" for error in errors]

    def check(self, response, stream=False, **_):
        """A response hook of `requests`. It ignores other doors, and the errors of proxies."""
        verb = response.request.method
        _, root, path = urlsplit(response.url).path.partition("/api/v1/")
        if not root or "bandera-node" not in response.headers or verb in ("HEAD", "OPTIONS") or path in ("", "openapi.json"):
            return
        name = next((name for one, route, name in self.routes if one == verb and route.fullmatch(f"/{path}")), None)
        assert name or not response.ok, f"{verb} /{path} is not in the OpenAPI document"
        if name:
            problems = self.problems_of(response, self.operations[name][2]["responses"], stream)
            assert not problems, f"{name} ({response.status_code}) does not match the OpenAPI document: {problems[:5]}"
            if response.status_code < 300:
                self.succeeded.add(name)

    def problems_of(self, response, responses, stream):
        declared = responses.get(str(response.status_code))
        if not declared:
            return ["the status is not declared"]
        if "$ref" in declared:
            declared = self.components["responses"][declared["$ref"].rpartition("/")[2]]
        known = {name.lower() for name in declared.get("headers", {})}
        headers = {name.lower() for name in response.headers if API_HEADERS.fullmatch(name.lower())}
        problems = [f"the header {name} is not declared" for name in headers - known]
        media = response.headers.get("content-type", "").partition(";")[0]
        # Any answer can be followed as a stream, and a file can be YAML.
        if stream or not re.search("[/+]json$", media):
            return problems
        if media not in declared.get("content", {}):
            return [*problems, f"{media} is not declared"]
        return problems + self.problems(response.json(), declared["content"][media]["schema"])
