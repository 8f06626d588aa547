/** The table of AdminServer commands. */
import { processCommands, serviceCommands } from '../../zk/admin/commands.ts';
import {
  type AdminCommand,
  answered,
  type CommandContext,
  failed,
  notServing,
  type Outcome,
} from './admin-command.ts';
import { restoreCommand } from './restore-command.ts';
import { snapshotCommand } from './snapshot-command.ts';

const questions: readonly AdminCommand[] = [
  ...processCommands.map(
    ({ names, answer }): AdminCommand => ({
      names,
      method: 'GET',
      effect: 'read',
      run: ({ facts }) => answered(answer(facts)),
    }),
  ),
  ...serviceCommands.map(
    ({ names, answer }): AdminCommand => ({
      names,
      method: 'GET',
      effect: 'read',
      run: ({ facts }) => (facts.service === null ? notServing : answered(answer(facts.service, facts))),
    }),
  ),
];

const resets: readonly AdminCommand[] = [
  {
    names: ['connection_stat_reset', 'crst'],
    method: 'GET',
    effect: 'write',
    run: ({ member }) => {
      if (!member.serving) return notServing;
      member.clients.resetStats();
      return answered({});
    },
  },
  {
    // There is nothing to reset: Muster keeps no connection statistics for observers.
    names: ['observer_connection_stat_reset', 'orst'],
    method: 'GET',
    effect: 'write',
    run: ({ member }) => (member.serving ? answered({}) : notServing),
  },
  {
    names: ['stat_reset', 'srst'],
    method: 'GET',
    effect: 'write',
    run: ({ member }) => {
      if (!member.serving) return notServing;
      member.vitals.reset();
      return answered({});
    },
  },
  { names: ['set_trace_mask', 'stmk'], method: 'GET', effect: 'write', run: setTraceMask },
];

export const adminCommands: readonly AdminCommand[] = [
  ...questions,
  ...resets,
  restoreCommand,
  snapshotCommand,
];

function setTraceMask({ request, monitoring }: CommandContext): Outcome {
  const asked = request.query.get('traceMask');
  if (asked === undefined) return failed(200, 'setTraceMask requires long traceMask argument');
  const mask = /^[+-]?\d{1,19}$/.test(asked) ? BigInt(asked) : null;
  if (mask === null || BigInt.asIntN(64, mask) !== mask) {
    return failed(200, `setTraceMask requires long traceMask argument, got ${asked}`);
  }
  monitoring.traceMask = mask;
  return answered({ tracemask: mask });
}
