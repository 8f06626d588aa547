"""A client that stays open while the tree is restored. Usage: across_restore.py CONNECT_STRING"""
import sys

from kazoo.client import KazooClient
from kazoo.retry import KazooRetry

retry = KazooRetry(max_tries=-1, max_delay=0.5, deadline=50)
client = KazooClient(sys.argv[1], timeout=30, connection_retry=retry.copy())
client.start(timeout=50)
client.create("/kazoo-lock", ephemeral=True)
session, seen = client.client_id[0], client.last_zxid
print("ready")

sys.stdin.readline()
path, stat = retry(client.create, "/kazoo-after", include_data=True)
print("after", client.client_id[0] != session, stat.czxid > seen, client.exists("/kazoo-lock"))
client.stop()
