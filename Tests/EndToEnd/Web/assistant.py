"""The official MCP client, configured as the page about coding assistants says."""

import json
import os
import re
from contextlib import asynccontextmanager, contextmanager
from pathlib import Path
from string import Template

import httpx2
from anyio.from_thread import start_blocking_portal
from mcp import Client, StdioServerParameters
from mcp.client.streamable_http import streamable_http_client

PAGE = (Path(__file__).parents[3] / "Sources/Documentation/Clients/Assistants.md").read_text()
STDIO, HTTP, ARGUMENTS, RESULT = re.findall(r"```json\n(.*?)```", PAGE, re.S)


class Assistant:
    """Calls tools synchronously."""

    def __init__(self, portal, client):
        self.portal, self.client = portal, client

    def tools(self):
        return self.portal.call(self.client.list_tools).tools

    def text(self, tool, /, **arguments):
        """What the model receives."""
        result = self.portal.call(self.client.call_tool, tool, arguments)
        (block,) = result.content
        assert result.is_error == ("error" in json.loads(block.text))
        return block.text

    def result(self, tool, /, **arguments):
        return json.loads(self.text(tool, **arguments))

    def data(self, tool, /, **arguments):
        result = self.result(tool, **arguments)
        assert "error" not in result, result["error"]
        return result["data"]

    def error(self, tool, /, **arguments):
        return self.result(tool, **arguments)["error"]


@asynccontextmanager
async def open_client(server, mode):
    async with httpx2.AsyncClient(headers=server.get("headers"), timeout=60, trust_env=False) as http:
        if "url" in server:
            transport = streamable_http_client(server["url"], http_client=http)
        else:
            transport = StdioServerParameters(**server)
        async with Client(transport, mode=mode, read_timeout_seconds=60) as client:
            yield client


@contextmanager
def connect(transport, token, mode="auto", **variables):
    """Connects over `stdio` or `http`. The mode `legacy` begins with a handshake."""
    text = Template({"stdio": STDIO, "http": HTTP}[transport]).substitute(os.environ, ASSISTANT_TOKEN=token, **variables)
    opening = open_client(json.loads(text)["mcpServers"]["bandera"], mode)
    with start_blocking_portal() as portal, portal.wrap_async_context_manager(opening) as client:
        yield Assistant(portal, client)
