"""Simulated users for experiments and guarded releases."""

import secrets

BATCH = 1000


def user(key, flag=None, variant=None, events=(), **attributes):
    """A unit that is exposed to `flag`, if there is one. Without `variant`, the node finds the arm.

    An event is a name, or a name and a value. Events count only for `flag`, if there is one.
    """
    scope = {"flag": flag} if flag else {}
    pairs = [(event, None) if isinstance(event, str) else event for event in events]
    return {
        "context": {"targetingKey": key, **attributes},
        "exposures": [scope | ({"variant": variant} if variant else {})] if flag else [],
        "events": [{"name": name} | scope | ({} if value is None else {"value": value}) for name, value in pairs],
    }


def send(client, environment, units):
    """Reports units with a server_sdk client. `environment` is the path or URL of the environment."""
    units = list(units)
    for first in range(0, len(units), BATCH):
        body = {"id": secrets.randbits(52), "units": units[first : first + BATCH]}
        assert client.change("POST", f"{environment}/observations", body) == {"dropped": 0}
