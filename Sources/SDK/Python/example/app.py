"""A search service whose ranking depends on a flag, and whose errors let a guardrail roll the flag back.

Run it with the variables of .bandera/env:

    gunicorn --preload --workers 2 --threads 4 --bind 127.0.0.1:8000 app:app
"""

import os

from flask import Flask, Request, request

import bandera
from bandera.middleware import WSGIMiddleware

SEARCH = bandera.Flag[bandera.JSON](os.environ.get("FLAG", "new_search"), None)

app = Flask(__name__)

# With --preload this runs once. Each worker starts with these flags, and opens its own connection.
flags = bandera.Client.from_environment()
try:
    flags.wait_until_ready()
except bandera.Error as error:
    app.logger.warning("Starting without flags: %s", error)

# Sets the user of each request, and reports the request's latency and any error for each flag that it reads.
app.wsgi_app = WSGIMiddleware(  # type: ignore[method-assign]
    app.wsgi_app, flags, lambda environ: {"targetingKey": Request(environ, populate_request=False).args.get("user")}
)


def find(query: str, variant: str | None) -> list[str]:
    """Stands in for a search engine. FAIL_VARIANT names a variant that is broken."""
    if variant is not None and variant == os.environ.get("FAIL_VARIANT"):
        raise RuntimeError(f"the variant {variant} is broken")
    return [f"{query} by {'meaning' if variant == 'semantic' else 'words'}"]


@app.get("/search")
def search() -> tuple[dict[str, object], int]:
    """Answers with the results for a user."""
    ranking = flags.details(SEARCH)
    answer: dict[str, object] = {"variant": ranking.variant, "revision": ranking.revision}
    try:
        return answer | {"results": find(request.args.get("q", "flags"), ranking.variant)}, 200
    except RuntimeError as error:
        return answer | {"error": str(error)}, 500
