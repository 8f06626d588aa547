"""A kazoo client over TLS that has no certificate: it trusts the ensemble's authority, and proves nothing."""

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
        print("nobody")
    zk.delete(PATH)
    zk.stop()
    zk.close()


main(*sys.argv[1:])
