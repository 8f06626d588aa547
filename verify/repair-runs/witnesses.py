"""Kazoo clients that hold a lock and watches, write, and print their own record as JSON lines until stdin closes.

If the second argument is not 0, that many clients only keep a session.
"""

import json
import logging
import os
import sys
import threading
import time

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import KazooException

logging.disable(logging.CRITICAL)
output = threading.Lock()
stopping = threading.Event()
is_booking = True


def now():
    return time.time() * 1000


class Witness(KazooClient):
    def __init__(self, name, timeout, locks=False, writes=False, keeps_books=False, works=True):
        retry = {"max_tries": -1, "delay": 0.1, "max_delay": 0.5}
        super().__init__(sys.argv[1], timeout=timeout, connection_retry=retry)
        self.name, self.writes, self.keeps_books, self.works = name, writes, keeps_books, works
        self.session = self.registered = None
        self.is_watching = False
        self.add_listener(self.state_changed)
        self.start(60)
        self.thread = threading.Thread(target=self.work, daemon=True)
        self.thread.start()
        if locks:
            threading.Thread(target=self.hold_lock, daemon=True).start()

    def record(self, kind, **fields):
        with output:
            print(json.dumps({"name": self.name, "session": self.session, "kind": kind, "atMs": now(), **fields}), flush=True)

    def state_changed(self, state):
        # Kazoo does not restore its watches after a reconnection.
        self.is_watching = False
        if state == KazooState.CONNECTED:
            self.session = str(self._session_id % 2**64)
            self.record("connected", port=self._connection._socket.getpeername()[1])
        else:
            self.record("expired" if state == KazooState.LOST else "disconnected")

    def _call(self, request, result):
        """Records every request, including those of the lock recipe."""
        started, session = now(), self.session
        succeed, fail = result.set, result.set_exception

        def succeeded(value=None):
            self.record("answered", fromMs=started)
            if type(request).__name__ == "Create":
                self.record("ephemeral" if request.flags & 1 else "created", path=value)
            if type(request).__name__ == "Delete":
                self.record("deleted", path=request.path)
            if getattr(request, "watcher", None):
                self.record("watch", path=request.path)
            succeed(value)

        def failed(error):
            self.record("failed", fromMs=started, session=session, path=getattr(request, "path", ""))
            fail(error)

        result.set, result.set_exception = succeeded, failed
        return super()._call(request, result)

    def hold_lock(self):
        holder = None
        while not stopping.wait(0.1):
            try:
                if self.connected and holder != self.session and self.Lock("/witness/lock", self.name).acquire():
                    holder = self.session
                    self.record("locked")
            except KazooException as error:
                self.record("error", path=repr(error))

    def work(self):
        serial = 0
        while self.works and not stopping.wait(0.2):
            try:
                if not self.connected:
                    continue
                if self.registered != self.session:
                    self.registered = self.session
                    self.create(f"/witness/{self.name}-{self.session}", ephemeral=True)
                if not self.is_watching:
                    self.is_watching = True
                    self.exists("/witness/config", watch=lambda event: None)
                if self.writes:
                    serial += 1
                    self.create(f"/ledger/{self.name}-{serial}")
                if self.keeps_books and is_booking:
                    self.write_book(serial)
            except KazooException as error:
                self.record("error", path=repr(error))

    def write_book(self, serial):
        """Each znode is written once, so the tree shows which writes it lacks."""
        page, kind = divmod(serial, 4)
        value = f"订单 {serial} " + "x" * (serial * 37 % 400)
        operations = [
            [("create", f"/books/new/{page}")],
            [("setData", f"/books/keys/{page}")],
            [("delete", f"/books/old/{page}")],
            [("create", f"/books/new/{page}-a"), ("create", f"/books/new/{page}-b")],
        ][kind]
        target = self.transaction() if len(operations) > 1 else self
        outcome = "unanswered"
        try:
            for operation, path in operations:
                if operation == "delete":
                    target.delete(path)
                else:
                    (target.set if operation == "setData" else target.create)(path, value.encode())
            if target is self or not any(isinstance(result, Exception) for result in target.commit()):
                outcome = "booked"
        finally:
            for operation, path in operations:
                self.record(outcome, operation=operation, path=path, value=None if operation == "delete" else value)


crowd = [Witness(f"crowd-{number}", 20, works=False) for number in range(int(sys.argv[2]))]
if crowd:
    crowd[0].record("ready")
witnesses = crowd or [
    Witness("worker-a", 4, locks=True, writes=True),
    Witness("worker-b", 6, locks=True),
    Witness("writer", 15, writes=True, keeps_books=True),
    Witness("idle", 4),
]
for line in sys.stdin:
    is_booking = line != "pause\n"
stopping.set()
deadline = time.time() + 30
while time.time() < deadline and not all(it.connected and not it.thread.is_alive() for it in witnesses):
    time.sleep(0.1)
is_connected = all(it.connected for it in witnesses)
for witness in witnesses:
    witness.remove_listener(witness.state_changed)
    witness.stop()
os._exit(0 if is_connected else 1)
