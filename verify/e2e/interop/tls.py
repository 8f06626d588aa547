"""Authenticates kazoo clients with the x509 scheme, including the x509 superuser."""

import sys

from kazoo.client import KazooClient
from kazoo.exceptions import NoAuthError
from kazoo.security import make_acl

PATH = "/tls-kazoo"


def main(servers, plain, authority, client_pem, root):
    zk, superuser = (
        KazooClient(hosts=servers, use_ssl=True, ca=authority, certfile=file, keyfile=file) for file in (client_pem, root)
    )
    zk.start()
    zk.create(PATH, b"secret", acl=[make_acl("auth", "", all=True)])
    identity = zk.get_acls(PATH)[0][0].id
    print("acl", identity.scheme, identity.id)
    anonymous = KazooClient(hosts=plain)
    anonymous.start()
    try:
        anonymous.get(PATH)
    except NoAuthError:
        print("anonymous refused")
    superuser.start()
    print("super read", superuser.get(PATH)[0].decode())
    for client in (zk, anonymous, superuser):
        client.stop()
        client.close()


main(*sys.argv[1:])
