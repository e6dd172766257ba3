"""The reader of HTTP responses, compared with the standard library's client."""

import http.client
import io
import socket
from contextlib import closing

import pytest

from bandera._network.messages import Incoming, MessageError

OK = b"HTTP/1.1 200 OK\r\n"
CHUNKED = OK + b"Transfer-Encoding: Chunked\r\n\r\n"
FRAMED = [
    OK + b"content-LENGTH:  2 \r\nA: b\r\n c\r\n\r\nab",
    OK + b"Content-Length: 1\r\nContent-Length: 1\r\nConnection: Close\r\n\r\na",
    CHUNKED + b"A;name=value\r\n0123456789\r\n2\r\n\r\n\r\n0\r\nTrailer: 1\r\n\r\n",
    b"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 204\r\n\r\n",
    b"HTTP/1.0 503 \xe9\nContent-Length: 0\n\n",
]


def read(data, buffer_size=8192, bytes_max=100):
    response = Incoming(io.BufferedReader(io.BytesIO(data), buffer_size))
    return response.status, response.read(bytes_max), response.is_reusable


@pytest.mark.parametrize("data", [*FRAMED, OK + b"\r\nuntil the end"], ids=range(6))
def test_agrees_with_the_standard_library(data):
    with socket.create_server(("127.0.0.1", 0)) as server, closing(http.client.HTTPConnection(*server.getsockname())) as client:
        client.request("GET", "/")
        with server.accept()[0] as peer:
            peer.sendall(data)
            peer.shutdown(socket.SHUT_WR)
            response = client.getresponse()
            assert read(data) == read(data, 1) == (response.status, response.read(), client.sock is not None)


def test_a_response_that_is_cut_anywhere_is_no_response():
    for data in FRAMED:
        for size in range(len(data)):
            with pytest.raises(ConnectionError):
                read(data[:size])


@pytest.mark.parametrize(
    "data",
    [
        b"SSH-2.0\r\n",
        b"x" * 70_000,
        b"HTTP/1.1 100 Continue\r\n\r\n" * 9,
        OK + b"A: b\r\n" * 20_000,
        OK + b"no colon\r\n\r\n",
        OK + b"Content-Length: -1\r\n\r\n",
        OK + b"Content-Length: 1\r\nContent-Length: 2\r\n\r\nab",
        OK + b"Transfer-Encoding: gzip\r\n\r\n",
        CHUNKED + b"0x1\r\na\r\n",
        CHUNKED + b"1\r\nab\r\n",
    ],
    ids=range(10),
)
def test_a_malformed_or_endless_response_is_rejected(data):
    with pytest.raises(MessageError):
        read(data)


def test_a_long_body_is_cut_and_ends_the_connection():
    assert read(FRAMED[0], bytes_max=1) == (200, b"a", False)
