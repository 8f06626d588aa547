"""A service that registers itself with an ephemeral znode. Without --fixed, it does that only at startup."""

import argparse
import threading

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import ConnectionLoss, NodeExistsError, SessionExpiredError

parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("connection_string")
parser.add_argument("--fixed", action="store_true", help="register again after every reconnection")
options = parser.parse_args()

client = KazooClient(options.connection_string, timeout=6)
must_register = threading.Event()
must_register.set()


def state_changed(state):
    # A listener must not block, so the main thread sends the request.
    if state == KazooState.CONNECTED:
        must_register.set()


if options.fixed:
    client.add_listener(state_changed)
client.start()

while must_register.wait():
    must_register.clear()
    try:
        client.create("/services/orders/worker-1", ephemeral=True, makepath=True)
        print("The worker has registered.", flush=True)
    except NodeExistsError:
        print("The worker is still registered.", flush=True)
    except (ConnectionLoss, SessionExpiredError):
        print("The registration was interrupted.", flush=True)
