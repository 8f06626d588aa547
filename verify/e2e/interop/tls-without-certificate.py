"""A kazoo TLS client that trusts the ensemble's CA but has no client certificate."""

import sys

from kazoo.client import KazooClient
from kazoo.exceptions import InvalidACLError
from kazoo.security import make_acl

PATH = "/tls-without-certificate"


def main(servers, authority):
    zk = KazooClient(hosts=servers, use_ssl=True, ca=authority)
    zk.start()
    zk.create(PATH, b"open")
    print("read", zk.get(PATH)[0].decode())
    try:
        zk.create(PATH + "/own", acl=[make_acl("auth", "", all=True)])
    except InvalidACLError:
        print("no identity")
    zk.delete(PATH)
    zk.stop()
    zk.close()


main(*sys.argv[1:])
