/** Command handlers for other instances and saved connections. Every console provides them. */

import { serverMessages } from '../base/i18n/messages/server.en.ts';
import { fail } from '../base/result.ts';
import { apiFailure } from './failures.ts';
import type { Handlers } from './handlers.ts';
import type { ConsoleConnections, ConsoleNeighbours } from './ports.ts';

export function connectionHandlers(connections: ConsoleConnections, neighbours: ConsoleNeighbours) {
  return {
    'instance.list': () => neighbours.list(),
    'connection.list': () => connections.list(),
    'connection.save': (input) => connections.save(input),
    'connection.forget': (input) => connections.forget(input),
    'connection.try': (input) => connections.attempt(input),
    'connection.open': (input) => connections.open(input),
    'connection.close': (input) => connections.close(input),
    'connection.protect': async () => fail(apiFailure('refused', serverMessages.remoteOnly)),
  } satisfies Handlers;
}
