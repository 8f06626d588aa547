/** Command handlers for other instances and saved connections. Every console provides them. */

import { fail } from '#base/result.ts';
import { serverMessages } from '#i18n/messages/server.en.ts';
import { apiFailure } from './failures.ts';
import type { Handlers } from './handlers.ts';
import type { ConsoleConnections, LocalInstances } from './ports.ts';

export function connectionHandlers(connections: ConsoleConnections, localInstances: LocalInstances) {
  return {
    'instance.list': () => localInstances.list(),
    'connection.list': () => connections.list(),
    'connection.health': (input) => connections.health(input),
    'connection.lastBackup': (input) => connections.lastBackup(input),
    'connection.tryHosts': (input) => connections.testHosts(input),
    'connection.save': (input) => connections.save(input),
    'connection.forget': (input) => connections.remove(input),
    'connection.passphrases': (input) => connections.passphrases(input),
    'connection.try': (input) => connections.test(input),
    'connection.open': (input) => connections.open(input),
    'connection.close': (input) => connections.close(input),
    'remote.read': async () => fail(apiFailure('refused', serverMessages.remoteOnly)),
    'remote.dismissLoss': remoteOnly,
    'connection.protect': remoteOnly,
    'connection.collectLogs': remoteOnly,
    'remoteBackup.list': remoteOnly,
    'remoteBackup.take': remoteOnly,
    'remoteBackup.cancel': remoteOnly,
  } satisfies Handlers;
}

const remoteOnly = async () => fail(apiFailure('refused', serverMessages.remoteOnly));
