"""A client for server-sent events."""

from cluster import Client


class Stream:
    """An open event stream. `last_id` resumes after that event."""

    def __init__(self, address, last_id=None, client=None):
        headers = {"Accept": "text/event-stream"}
        if last_id:
            headers["Last-Event-ID"] = last_id
        self.response = (client or Client()).get(address, headers=headers, stream=True, timeout=20)
        assert self.response.status_code == 200
        assert self.response.headers["content-type"] == "text/event-stream"
        self.lines = self.response.iter_lines(chunk_size=1, decode_unicode=True)

    def next_event(self):
        """Reads the next event that has data, and returns its fields."""
        event = {}
        while (line := next(self.lines)) or "data" not in event:
            name, _, value = line.partition(":")
            event[name] = value.removeprefix(" ")
        return event

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.response.close()
