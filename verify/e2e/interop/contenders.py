"""Queues kazoo clients for locks and an election, prints who acquires them, and waits for the end of its input."""
import os
import sys
import threading
import time

from kazoo.client import KazooClient


def contend(recipe, path, name):
    client = KazooClient(hosts=sys.argv[1], timeout=30)
    client.start()
    client.ensure_path(path)
    client.sync(path)
    before = len(client.get_children(path))
    contender = getattr(client, recipe)(path, name)
    held = threading.Event()

    def hold():
        print("holds", path, name)
        held.set()
        threading.Event().wait()

    def run():
        if recipe == "Election":
            contender.run(hold)
        elif contender.acquire():
            hold()

    threading.Thread(target=run, daemon=True).start()
    while len(client.get_children(path)) == before:
        time.sleep(0.01)
    return held


for recipe, path in (("Lock", "/kazoo/mutex"), ("Election", "/kazoo/primary")):
    contend(recipe, path, "a").wait()
    contend(recipe, path, "b")
    contend(recipe, path, "c")
contend("ReadLock", "/kazoo/shared", "a").wait()
contend("ReadLock", "/kazoo/shared", "b").wait()
contend("WriteLock", "/kazoo/shared", "c")
contend("ReadLock", "/kazoo/shared", "d")
print("ready")
sys.stdin.read()
os._exit(0)
