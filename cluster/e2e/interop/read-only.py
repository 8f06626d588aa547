"""A kazoo client that may be read-only: it reads on without a quorum, and writes again once there is one."""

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
    until(zk, KeeperState.CONNECTED_RO)
    print("reading", zk.get(PATH)[0].decode())
    try:
        zk.set(PATH, b"")
    except NotReadOnlyCallError:
        print("refused")
    until(zk, KeeperState.CONNECTED)
    print("writing", zk.retry(zk.set, PATH, b"").version)
    zk.stop()
    zk.close()


def until(zk, state):
    while zk.client_state != state:
        time.sleep(0.01)


main(*sys.argv[1:])
