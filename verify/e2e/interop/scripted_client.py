"""Executes the lines of request-mix.ts with kazoo. Usage: scripted_client.py CONNECT"""
import logging
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException

VALUE = b'private-value'


def ignore(_event):
    pass


def execute(client, command, path, argument):
    watch = ignore if argument == '1' else None
    if command == 'get':
        client.get(path, watch)
    elif command == 'exists':
        client.exists(path, watch)
    elif command == 'children':
        client.get_children(path, watch)
    elif command == 'sync':
        client.sync(path)
    elif command == 'create':
        client.create(path, VALUE, ephemeral=bool(int(argument) & 1), sequence=bool(int(argument) & 2))
    elif command == 'set':
        client.set(path, VALUE, int(argument))
    elif command == 'delete':
        client.delete(path, int(argument))
    elif command == 'multi':
        transaction = client.transaction()
        transaction.set_data(path, VALUE)
        transaction.create(argument, VALUE)
        transaction.commit()
    elif command == 'burst':
        # Kazoo wakes its thread through a socket, which blocks if several hundred requests wait.
        for _ in range(int(argument) // 100):
            for reply in [client.get_async(path) for _ in range(100)]:
                reply.wait()
    elif command == 'login':
        client.add_auth('digest', argument)
    elif command == 'print':
        print(argument)
    else:
        sys.exit(f'unknown command {command}')


logging.disable(logging.CRITICAL)
zk = KazooClient(sys.argv[1], timeout=20, connection_retry={'max_tries': -1, 'max_delay': 0.5})
zk.start(60)
for line in sys.stdin:
    try:
        execute(zk, *line.split())
    except KazooException:
        pass
zk.stop()
