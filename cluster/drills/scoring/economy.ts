/** Compares the operator's actions with the drill's reference solution. */

import type { OperatorAction } from '#api/drills/drills.ts';
import { isScoredCommand } from '../command-properties.ts';
import type { Roles } from '../observation.ts';
import type { RunRecord } from './run-record.ts';

interface Economy {
  /** The number of actions beyond the drill's allowance. */
  readonly excess: number;
  /** The actions without a counterpart in the reference solution. There are at least `excess` of them. */
  readonly unmatched: readonly OperatorAction[];
  /** Disrupted healthy members that the reference solution does not touch. */
  readonly blast: readonly number[];
}

interface ReferenceCommand {
  readonly command: string;
  readonly with: Readonly<Record<string, unknown>>;
}

export function compareWithReference(record: RunRecord): Economy {
  const { drill, roles, autopilot, actions, injectedAtMs } = record;
  const script = autopilot ? (drill.autopilot?.steps ?? []) : drill.operators.reference;
  // Without a reference, any action may be a part of the repair.
  if (!autopilot && script.length === 0) return { excess: 0, unmatched: [], blast: [] };
  const commands = script.flatMap((step) => ('command' in step && isScoredCommand(step.command) ? step : []));
  const touched = new Set(
    [...roles].filter(([name]) => JSON.stringify(commands).includes(`"$${name}"`)).map(([, id]) => id),
  );
  // Rejected commands changed nothing.
  const executed = actions.filter(({ atMs, outcome }) => outcome === 'done' && atMs >= (injectedAtMs ?? 0));
  const blast = new Set(executed.flatMap(({ disturbed }) => disturbed).filter((id) => !touched.has(id)));
  const counted = executed.filter((action, index) => isCounted(action, executed.slice(0, index)));
  const unmatched = withoutCounterparts(counted, commands, roles);
  const mitigation = unmatched.find((action) => isMitigation(action, record));
  const allowance = commands.length + drill.operators.extraActions + (mitigation === undefined ? 0 : 1);
  return {
    excess: Math.max(0, counted.length - allowance),
    unmatched: unmatched.filter((action) => action !== mitigation),
    blast: [...blast],
  };
}

/**
 * Removes, for each command, the action of that command with the most equal arguments. Of repeated actions it
 * removes the last, because the earlier ones did not end the incident.
 */
function withoutCounterparts(
  actions: readonly OperatorAction[],
  commands: readonly ReferenceCommand[],
  roles: Roles,
): readonly OperatorAction[] {
  const resolve = (value: unknown) => [...roles].find(([name]) => value === `$${name}`)?.[1] ?? value;
  const remaining = new Set(actions);
  for (const { command, with: expected } of commands) {
    const equalArguments = ({ input }: OperatorAction) =>
      Object.entries(input ?? {}).filter(([name, value]) => resolve(expected[name]) === value).length;
    const counterpart = [...remaining]
      .filter((action) => action.command === command)
      .sort((a, b) => equalArguments(a) - equalArguments(b))
      .at(-1);
    if (counterpart !== undefined) remaining.delete(counterpart);
  }
  return [...remaining];
}

/** A stop and the following start are one restart. Changes that only a shell can make are listed, but free. */
function isCounted(
  { command, members: [member] }: OperatorAction,
  earlier: readonly OperatorAction[],
): boolean {
  if (command !== 'member.start') return !command.startsWith('shell.');
  const last = earlier.findLast(
    (action) => action.command.startsWith('member.') && action.members[0] === member,
  );
  return last?.command !== 'member.stop' && last?.command !== 'member.kill';
}

/** Before the diagnosis, it is good practice to start, restart or resume a member that does not work. */
function isMitigation(
  { command, atMs, disturbed, unsafe }: OperatorAction,
  { diagnoses, decision }: RunRecord,
): boolean {
  const isDiagnosed = [...diagnoses, decision].some(
    (answer) => answer?.right === true && answer.atMs <= atMs,
  );
  return command.startsWith('member.') && disturbed.length + unsafe.length === 0 && !isDiagnosed;
}
