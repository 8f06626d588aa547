"""A pytest plugin that runs kazoo's test suite against an externally managed ensemble.

It replaces the cluster that kazoo's harness would start with the addresses in SERVERS.
Requests to stop or start a server, and test outcomes, are sent as JSON lines
to the controller listening on CONTROL_PORT.
"""

import json
import os
import socket

from kazoo.testing import harness


class Controller:
    def __init__(self, port):
        self.lines = socket.create_connection(("127.0.0.1", port)).makefile("rw")

    def send(self, **message):
        """Blocks until the controller has handled the message."""
        self.lines.write(json.dumps(message) + "\n")
        self.lines.flush()
        self.lines.readline()


class Server:
    def __init__(self, controller, member, address):
        self.controller = controller
        self.member = member
        self.address = address
        self.client_port = int(address.split(":")[1])
        self.running = True

    def run(self):
        if not self.running:
            self.controller.send(kind="start", member=self.member)
        self.running = True

    def stop(self):
        if self.running:
            self.controller.send(kind="stop", member=self.member)
        self.running = False


class Cluster(list):
    def start(self):
        for server in self:
            server.run()


controller = Controller(int(os.environ["CONTROL_PORT"]))
addresses = os.environ["SERVERS"].split(",")
cluster = Cluster(Server(controller, index + 1, address) for index, address in enumerate(addresses))
harness.get_global_cluster = lambda: cluster


def pytest_runtest_logreport(report):
    """pytest reports setup, call and teardown separately. A failure in any phase fails the test."""
    if report.when == "call" or report.outcome != "passed":
        controller.send(
            kind="outcome",
            test=report.nodeid.split("kazoo/tests/")[-1],
            outcome=report.outcome,
            seconds=round(report.duration, 2),
            why=str(report.longrepr)[-2000:] if report.outcome != "passed" else "",
        )
