"""One host in each region, with delay and loss between them.

A host is a network namespace without a name, whose only way out is a TUN device. A process carries the packets from
device to device, so the kernel needs neither netem nor a firewall, and TCP retransmits for real.
"""

import contextlib
import ctypes
import fcntl
import heapq
import itertools
import multiprocessing
import os
import random
import select
import socket
import statistics
import struct
import subprocess
import time

# CL has no node.
HOSTS = ["MX", "CO", "AR", "CL"]
ROUND_TRIPS_MS = {"MX CO": 40, "CO AR": 50, "MX AR": 70, "CL AR": 10, "CL CO": 60, "CL MX": 80}

CLONE_NEWNET = 0x40000000
TUNSETIFF = 0x400454CA
IFF_TUN_NO_PI = 0x1001
libc = ctypes.CDLL(None, use_errno=True)


def address(host):
    """An address of the range that RFC 2544 reserves for benchmarks."""
    return f"198.18.0.{HOSTS.index(host) + 1}"


def checked(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def current_namespace():
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


class Network(contextlib.AbstractContextManager):
    def __init__(self):
        self.outside = current_namespace()
        self.namespaces = {}
        self.devices = {host: self.add(host) for host in HOSTS}
        # The percentage of lost packets, by sender and receiver; shared with the router.
        self.loss = {pair: multiprocessing.RawValue("i") for pair in itertools.permutations(HOSTS, 2)}
        self.router = multiprocessing.get_context("fork").Process(target=self.route, daemon=True)
        self.router.start()

    def __exit__(self, *_):
        self.router.kill()
        self.router.join()
        for descriptor in [*self.devices.values(), *self.namespaces.values()]:
            os.close(descriptor)

    @contextlib.contextmanager
    def on(self, host):
        """Sockets and processes that this thread creates meanwhile belong to the host."""
        checked(libc.setns(self.namespaces[host], CLONE_NEWNET))
        try:
            yield
        finally:
            checked(libc.setns(self.outside, CLONE_NEWNET))

    def drop(self, host, others=HOSTS, percent=100):
        """Silently drops packets between a host and others, both ways."""
        for other in set(others) - {host}:
            self.loss[host, other].value = self.loss[other, host].value = percent

    def heal(self):
        for loss in self.loss.values():
            loss.value = 0

    def round_trip(self, host, other):
        """Measures the median seconds until a connection to a closed port is refused."""
        times = []
        for _ in range(9):
            with self.on(host), socket.socket() as probe:
                start = time.monotonic()
                probe.connect_ex((address(other), 9))
                times.append(time.monotonic() - start)
        return statistics.median(times)

    def add(self, host):
        checked(libc.unshare(CLONE_NEWNET))
        self.namespaces[host] = current_namespace()
        with self.on(host):
            device = os.open("/dev/net/tun", os.O_RDWR)
            fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", b"wan", IFF_TUN_NO_PI))
            commands = f"link set lo up\naddress add {address(host)}/24 dev wan\nlink set wan up\n"
            subprocess.run(["ip", "-batch", "-"], input=commands, text=True, check=True)
        return device

    def route(self):
        # A busy machine must not lengthen the links.
        with contextlib.suppress(PermissionError):
            os.nice(-10)
        senders = {device: host for host, device in self.devices.items()}
        receivers = {socket.inet_aton(address(host)): host for host in HOSTS}
        delays = {pair: ms / 2000 for hosts, ms in ROUND_TRIPS_MS.items() for pair in itertools.permutations(hosts.split())}
        under_way = []
        order = itertools.count()
        while True:
            wait = max(0, under_way[0][0] - time.monotonic()) if under_way else None
            for device in select.select(senders, [], [], wait)[0]:
                packet = os.read(device, 65536)
                pair = senders[device], receivers.get(packet[16:20])
                if pair in delays and random.randrange(100) >= self.loss[pair].value:
                    heapq.heappush(under_way, (time.monotonic() + delays[pair], next(order), pair[1], packet))
            while under_way and under_way[0][0] <= time.monotonic():
                _, _, receiver, packet = heapq.heappop(under_way)
                os.write(self.devices[receiver], packet)
