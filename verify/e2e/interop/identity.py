"""Connects with kazoo as a SASL user, the superuser, a digest user and an anonymous client."""

import sys
import threading

from kazoo.client import KazooClient, KazooState
from kazoo.exceptions import AuthFailedError, NoAuthError
from kazoo.security import make_acl, make_digest_acl

PATH = "/identity-kazoo"
TIMEOUT_S = 20


def main(servers):
    bob = KazooClient(hosts=servers, sasl_options=sasl("secret"))
    bob.start()
    bob.create(PATH, b"mine", acl=[make_acl("auth", "", all=True)])
    print("acl", bob.get_acls(PATH)[0][0].id.scheme, bob.get_acls(PATH)[0][0].id.id)

    anonymous = KazooClient(hosts=servers)
    anonymous.start()
    try:
        anonymous.get(PATH)
    except NoAuthError:
        print("anonymous refused")
    anonymous.add_auth("digest", "super:test")
    print("super", anonymous.get(PATH)[0].decode())
    anonymous.set_acls(PATH, [make_digest_acl("ann", "pass", all=True)])

    ann = KazooClient(hosts=servers, auth_data=[("digest", "ann:pass")])
    ann.start()
    print("ann", ann.get(PATH)[0].decode())
    ann.delete(PATH)

    try:
        ann.add_auth("kerberos", "ann")
    except AuthFailedError:
        print("unknown scheme refused")

    wrong_password = KazooClient(hosts=servers, sasl_options=sasl("guessed"))
    # The client is briefly connected before SASL fails, so a blocking `start` would race with the failure.
    lost = threading.Event()
    wrong_password.add_listener(lambda state: lost.set() if state == KazooState.LOST else None)
    wrong_password.start_async()
    lost.wait(TIMEOUT_S)
    print("connected with a wrong password", wrong_password.connected)
    for zk in (bob, anonymous, ann, wrong_password):
        zk.stop()
        zk.close()
    print("closed")


def sasl(password):
    return {"mechanism": "DIGEST-MD5", "username": "bob", "password": password}


main(*sys.argv[1:])
