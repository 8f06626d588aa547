"""Creates sequential znodes in a loop and records errors and connection state changes.

Each input line prints a JSON report and resets the longest pause. The line "stop" ends the run.
"""

import json
import sys
import threading
import time

from kazoo.client import KazooClient


def main(servers, folder):
    states = []
    zk = KazooClient(hosts=servers, timeout=10)
    zk.start()
    zk.add_listener(lambda state: states.append(str(state)))
    zk.ensure_path(folder)
    written = []
    failures = []
    metrics = {"pause_ms": 0}
    stopping = threading.Event()

    def write():
        last = time.monotonic()
        while not stopping.is_set():
            number = len(written)
            try:
                written.append(zk.create(folder + "/n-", str(number).encode(), sequence=True))
            except Exception as failure:  # any exception fails the test
                failures.append(repr(failure))
                return
            now = time.monotonic()
            metrics["pause_ms"] = max(metrics["pause_ms"], (now - last) * 1000)
            last = now

    writing = threading.Thread(target=write)
    writing.start()
    print("writing")
    for line in sys.stdin:
        if line.strip() == "stop":
            break
        report(written, states, failures, metrics)
        metrics["pause_ms"] = 0
    stopping.set()
    writing.join()
    report(written, states, failures, metrics)
    check(zk, folder, written)
    zk.stop()
    zk.close()


def report(written, states, failures, metrics):
    summary = {"written": len(written), "states": list(states), "failures": list(failures)}
    print("report", json.dumps(dict(summary, pauseMs=round(metrics["pause_ms"]))))


def check(zk, folder, written):
    """Checks that each znode was created exactly once, in order, with its number as data."""
    zk.sync(folder)
    names = sorted(zk.get_children(folder))
    expected = ["n-%010d" % number for number in range(len(written))]
    print("names as expected", names == expected)
    print("responses as expected", written == [folder + "/" + name for name in expected])
    wrong = [name for name in names if zk.get(folder + "/" + name)[0] != str(int(name[2:])).encode()]
    print("wrong data", wrong)


main(sys.argv[1], sys.argv[2])
