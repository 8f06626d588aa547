"""A service on kazoo that opens a new client after each expiry. `testing/recovery-programs/variants.ts` gives its steps."""

import logging
import os
import random
import string
import sys
import threading
import time

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import BadVersionError, KazooException, NodeExistsError

connect, naming, pause_min, pause_max, is_versioned, *steps = sys.argv[1:]
logging.disable()


def random_word():
    return "".join(random.choices(string.ascii_lowercase, k=7))


def say(text):
    os.write(1, f"{text}\n".encode())


def register(client, path, name, ephemeral=True):
    try:
        client.retry(client.create, f"{path}/{name}", ephemeral=ephemeral)
    except NodeExistsError:
        say("registered already")


def repeat(action, path, owner):
    version = None
    while True:
        time.sleep(random.uniform(int(pause_min), int(pause_max)) / 1000)
        if current is not owner and action != "writeForEver":
            return
        try:
            if action == "read":
                current.get(path)
                continue
            if version is None:
                version = current.get(path)[1].version if is_versioned == "true" else -1
            written = current.set(path, b"alive", version).version
            version = written if is_versioned == "true" else -1
        except BadVersionError:
            say("conflict")
            version = None
        except KazooException:
            version = None


def run_step(client, action, path, name):
    client.retry(client.ensure_path, path)
    if action == "watchData":
        client.DataWatch(path, lambda data, stat: say(f"setting {data}"))
    elif action == "watchChildren":
        client.ChildrenWatch(path, lambda children: say(f"list {children}"))
    elif action.startswith("register"):
        again = f"{name}-{random_word()}" if action == "registerAgain" else name
        register(client, path, again, ephemeral=action != "registerPersistent")
    else:
        threading.Thread(target=repeat, args=(action, path, client), daemon=True).start()


own_word = random_word()
for expiries in range(1000):
    is_lost = threading.Event()
    retry = {"max_tries": -1, "max_delay": 0.5}
    current = KazooClient(connect, timeout=4, connection_retry=retry, command_retry=retry)
    current.add_listener(lambda state, is_lost=is_lost: is_lost.set() if state == KazooState.LOST else None)
    current.start(timeout=120)
    suffix = {"fixed": "main", "pid": os.getpid(), "perProcess": own_word, "perSession": random_word()}[naming]
    for action, path, first, last in (step.split(":") for step in steps):
        if int(first) <= expiries <= int(last):
            run_step(current, action, path, f"worker-{suffix}")
    say(f"READY {expiries}")
    is_lost.wait()
    current.stop()
    current.close()
