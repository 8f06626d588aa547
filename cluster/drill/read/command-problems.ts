/** Defines the commands available to drills, and validates commands and fault targets. */
import { z } from 'zod';
import { backupName } from '../../api/backups.ts';
import { commands, isCommandName } from '../../api/commands.ts';
import { faultTarget } from '../../api/faults.ts';
import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import { beyondOperators } from '../acts/act.ts';
import type { Path } from '../every-check.ts';
import { resolveText } from '../names.ts';
import { nearestFirst, type PathProblem } from './problem.ts';
import { argumentProblems } from './stand-ins.ts';

interface Placed {
  readonly path: Path;
  /** The names in the cast. */
  readonly names: readonly string[];
}

/** Drills must not control other drills, access other ensembles, or use the user's files or identity. */
const beyondDrills =
  /^(drill|tree|identity|instance|connection)\.|^backup\.(import|compare|copy)$|^recovery\.(read|vouch)$|^(moment|work)\./;

/** A drill schedules its faults through `method`. */
const ownMethod = /^faultSchedule\./;

const ownBackup = { backup: backupName.nullable().default(null) };
/** Restricted inputs for commands that normally accept any file path. */
const withoutFiles: ReadonlyMap<string, z.ZodObject> = new Map([
  ['backup.take', z.object({})],
  ['backup.verify', z.object({ backup: backupName })],
  ['backup.plan', commands['backup.plan'].input.extend(ownBackup)],
  ['backup.restore', commands['backup.restore'].input.extend(ownBackup)],
  ['recovery.planRefounding', commands['recovery.planRefounding'].input.extend({ backup: backupName })],
  ['recovery.refound', commands['recovery.refound'].input.extend({ backup: backupName })],
]);

/**
 * Drill files are shared and their steps run without confirmation, so every available command must be
 * confined to the run's own ensemble.
 */
export const commandsInDrills: readonly (readonly [string, { readonly input: z.ZodType }])[] = Object.entries(
  commands,
)
  .filter(([name]) => !beyondDrills.test(name) && !ownMethod.test(name))
  .map(([name, { input }]) => [name, { input: withoutFiles.get(name) ?? input }]);

export function commandProblems({
  path,
  names,
  command,
  with: args,
  byOperator = false,
}: Placed & {
  readonly command: string;
  readonly with: unknown;
  readonly byOperator?: boolean;
}): readonly PathProblem[] {
  const place = [...path, 'command'];
  const known = commandsInDrills
    .map(([name]) => name)
    .filter((name) => !byOperator || !beyondOperators.has(name));
  if (!isCommandName(command))
    return [
      {
        path: place,
        reason: drillMessages.unknownCommand({ command }),
        possible: nearestFirst(command, known),
      },
    ];
  const input = commandsInDrills.find(([name]) => name === command)?.[1].input;
  if (input === undefined) {
    const reason = drillMessages.commandOutsideEnsemble({ command });
    return [{ path: place, reason, possible: known }];
  }
  if (!known.includes(command))
    return [{ path: place, reason: drillMessages.commandNotForOperators({ command }), possible: known }];
  return input instanceof z.ZodObject
    ? argumentProblems(input, args, { path: [...path, 'with'], names })
    : [];
}

export function targetProblems({
  path,
  names,
  target,
}: Placed & { readonly target: string }): readonly PathProblem[] {
  const members = new Map(names.map((name, at) => [name, at + 1]));
  const parsed = faultTarget.safeParse(resolveText(target, members, null));
  // Undefined variables are reported separately.
  if (parsed.success || target.includes('$')) return [];
  return [
    {
      path: [...path, 'target'],
      reason: drillMessages.invalidTarget({ target }),
    },
  ];
}
