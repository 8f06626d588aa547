"""Kazoo clients over TLS with certificates of their own: the x509 scheme, and the super user of its kind."""

import sys

from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
from kazoo.security import make_acl

PATH = "/tls-kazoo"


def main(servers, plain, authority, own, root):
    zk, superuser = (
        KazooClient(hosts=servers, use_ssl=True, ca=authority, certfile=file, keyfile=file) for file in (own, root)
    )
    zk.start()
    zk.create(PATH, b"secret", acl=[make_acl("auth", "", all=True)])
    identity = zk.get_acls(PATH)[0][0].id
    print("acl", identity.scheme, identity.id)
    stranger = KazooClient(hosts=plain)
    stranger.start()
    try:
        stranger.get(PATH)
    except NoAuthError:
        print("stranger refused")
    superuser.start()
    print("super read", superuser.get(PATH)[0].decode())
    for client in (zk, stranger, superuser):
        client.stop()
        client.close()


main(*sys.argv[1:])
