/** Commands about other ensembles, which every console answers: their part of the tables of commands. */
import type { CommandInput, CommandOutput } from '../api/commands.ts';
import type { connectionCommands } from '../api/connections.ts';
import type { instanceCommands } from '../api/instances.ts';
import { fail } from '../base/result.ts';
import { apiFailure } from './failures.ts';
import type { ConsoleConnections, ConsoleNeighbours, Outcome } from './ports.ts';

type Name = keyof typeof connectionCommands | keyof typeof instanceCommands;

interface Elsewhere {
  readonly neighbours: ConsoleNeighbours;
  readonly connections: ConsoleConnections;
}

export const elsewhereHandlers: {
  readonly [Each in Name]: (input: CommandInput<Each>, elsewhere: Elsewhere) => Outcome<CommandOutput<Each>>;
} = {
  'instance.list': (_input, { neighbours }) => neighbours.list(),
  'connection.list': (_input, { connections }) => connections.list(),
  'connection.save': (input, { connections }) => connections.save(input),
  'connection.forget': (input, { connections }) => connections.forget(input),
  'connection.try': (input, { connections }) => connections.attempt(input),
  'connection.open': (input, { connections }) => connections.open(input),
  'connection.close': (input, { connections }) => connections.close(input),
  'connection.protect': async () =>
    fail(apiFailure('refused', 'Muster runs this ensemble itself: there is no connection to protect.')),
};
