"""A pytest plugin: kazoo's own tests against an ensemble that somebody else has started.

kazoo's harness starts ZooKeeper itself. This hands it running servers instead, asks their owner to stop and start
them when a test wants that, and tells the owner how each test went. The owner listens at CONTROL_PORT for lines of
JSON; SERVERS are the addresses.
"""

import json
import os
import socket

from kazoo.testing import harness


class Owner:
    def __init__(self, port):
        self.lines = socket.create_connection(("127.0.0.1", port)).makefile("rw")

    def tell(self, **fact):
        """Says it, and waits until it is done."""
        self.lines.write(json.dumps(fact) + "\n")
        self.lines.flush()
        self.lines.readline()


class Server:
    def __init__(self, owner, member, address):
        self.owner = owner
        self.member = member
        self.address = address
        self.client_port = int(address.split(":")[1])
        self.running = True

    def run(self):
        if not self.running:
            self.owner.tell(kind="start", member=self.member)
        self.running = True

    def stop(self):
        if self.running:
            self.owner.tell(kind="stop", member=self.member)
        self.running = False


class Cluster(list):
    def start(self):
        for server in self:
            server.run()


owner = Owner(int(os.environ["CONTROL_PORT"]))
addresses = os.environ["SERVERS"].split(",")
cluster = Cluster(Server(owner, at + 1, address) for at, address in enumerate(addresses))
harness.get_global_cluster = lambda: cluster


def pytest_runtest_logreport(report):
    """Three reports a test; a test is what its worst one says."""
    if report.when == "call" or report.outcome != "passed":
        owner.tell(
            kind="outcome",
            test=report.nodeid.split("kazoo/tests/")[-1],
            outcome=report.outcome,
            seconds=round(report.duration, 2),
            why=str(report.longrepr)[-2000:] if report.outcome != "passed" else "",
        )
