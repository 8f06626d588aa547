"""A kazoo client that reads in read-only mode without quorum, and writes once quorum is restored."""

import sys
import time

from kazoo.client import KazooClient, KeeperState
from kazoo.exceptions import NotReadOnlyCallError

PATH = "/read-only-kazoo"


def main(servers):
    zk = KazooClient(hosts=servers, timeout=30, read_only=True)
    zk.start()
    zk.create(PATH, b"kept")
    print("connected")
    wait_for_state(zk, KeeperState.CONNECTED_RO)
    print("reading", zk.get(PATH)[0].decode())
    try:
        zk.set(PATH, b"")
    except NotReadOnlyCallError:
        print("refused")
    wait_for_state(zk, KeeperState.CONNECTED)
    print("writing", zk.retry(zk.set, PATH, b"").version)
    zk.stop()
    zk.close()


def wait_for_state(zk, state):
    while zk.client_state != state:
        time.sleep(0.01)


main(*sys.argv[1:])
