"""Who a kazoo client may be: a SASL user, the super user, a user with a password, and nobody."""

import sys
import threading

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import AuthFailedError, NoAuthError
from kazoo.security import make_acl, make_digest_acl

PATH = "/identity-kazoo"
PATIENCE_S = 20


def main(servers):
    known = KazooClient(hosts=servers, sasl_options=sasl("secret"))
    known.start()
    known.create(PATH, b"mine", acl=[make_acl("auth", "", all=True)])
    print("acl", known.get_acls(PATH)[0][0].id.scheme, known.get_acls(PATH)[0][0].id.id)

    stranger = KazooClient(hosts=servers)
    stranger.start()
    try:
        stranger.get(PATH)
    except NoAuthError:
        print("stranger refused")
    stranger.add_auth("digest", "super:test")
    print("super", stranger.get(PATH)[0].decode())
    stranger.set_acls(PATH, [make_digest_acl("ann", "pass", all=True)])

    ann = KazooClient(hosts=servers, auth_data=[("digest", "ann:pass")])
    ann.start()
    print("ann", ann.get(PATH)[0].decode())
    ann.delete(PATH)

    try:
        ann.add_auth("kerberos", "ann")
    except AuthFailedError:
        print("unknown scheme refused")

    guessing = KazooClient(hosts=servers, sasl_options=sasl("guessed"))
    # It is connected for a moment before it logs in: `start` may see that moment or miss it.
    lost = threading.Event()
    guessing.add_listener(lambda state: lost.set() if state == KazooState.LOST else None)
    guessing.start_async()
    lost.wait(PATIENCE_S)
    print("connected with a wrong password", guessing.connected)
    for zk in (known, stranger, ann, guessing):
        zk.stop()
        zk.close()
    print("closed")


def sasl(password):
    return {"mechanism": "DIGEST-MD5", "username": "bob", "password": password}


main(*sys.argv[1:])
