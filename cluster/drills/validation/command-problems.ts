/** Defines the commands available to drills, and validates commands and fault targets. */
import { z } from 'zod';
import { commandDescription, commands, isCommandName } from '#api/commands.ts';
import { faultTarget } from '#api/faults/definition/settings.ts';
import { backupName } from '#api/recovery/backups.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { drillPropertiesOf } from '../command-properties.ts';
import { deleteLogsCommand } from '../drill-steps.ts';
import type { Path } from '../list-checks.ts';
import { resolveText } from '../variables.ts';
import { argumentProblems } from './argument-problems.ts';
import { nearestFirst, type PathProblem } from './problem.ts';

interface StepContext {
  readonly path: Path;
  /** The names of the roles. */
  readonly names: readonly string[];
}

const backupByName = { backup: backupName.nullable().default(null) };
/** Restricted inputs for commands that normally accept any file path. */
const restrictedInputs: ReadonlyMap<string, z.ZodObject> = new Map([
  ['backup.take', z.object({})],
  [
    'tree.pack',
    z.object({
      from: z.object({}).default({}).describe('A drill exports only the current tree.'),
      path: commands['tree.pack'].input.shape.path.default('/'),
      name: z.literal('tree.jsonl').default('tree.jsonl').describe('The name of the temporary file.'),
    }),
  ],
  ['backup.verify', z.object({ backup: backupName })],
  ['backup.plan', commands['backup.plan'].input.extend(backupByName)],
  ['backup.restore', commands['backup.restore'].input.extend(backupByName)],
  ['recovery.planRebuild', commands['recovery.planRebuild'].input.extend({ backup: backupName })],
  ['recovery.rebuild', commands['recovery.rebuild'].input.extend({ backup: backupName })],
]);

/**
 * Drill files are shared and their steps run without confirmation, so every available command must be
 * confined to the run's own ensemble.
 */
export const commandsInDrills: readonly (readonly [string, { readonly input: z.ZodType }])[] = [
  ...Object.entries(commands)
    .filter(([name]) => drillPropertiesOf(name).isScriptable)
    .map(([name, { input }]) => [name, { input: restrictedInputs.get(name) ?? input }] as const),
  [deleteLogsCommand.name, deleteLogsCommand],
];

export function commandProblems({
  path,
  names,
  command,
  with: args,
  byOperator = false,
}: StepContext & {
  readonly command: string;
  readonly with: unknown;
  readonly byOperator?: boolean;
}): readonly PathProblem[] {
  const commandPath = [...path, 'command'];
  const allowed = commandsInDrills
    .map(([name]) => name)
    .filter((name) => !byOperator || !drillPropertiesOf(name).isForbiddenToOperators);
  if (!isCommandName(command) && command !== deleteLogsCommand.name)
    return [
      {
        path: commandPath,
        reason: drillMessages.unknownCommand({ command }),
        possible: nearestFirst(command, allowed),
      },
    ];
  const input = commandsInDrills.find(([name]) => name === command)?.[1].input;
  if (input === undefined) {
    const reason = drillMessages.commandOutsideEnsemble({ command });
    return [{ path: commandPath, reason, possible: allowed }];
  }
  if (!allowed.includes(command))
    return [
      { path: commandPath, reason: drillMessages.commandNotForOperators({ command }), possible: allowed },
    ];
  return input instanceof z.ZodObject
    ? argumentProblems(input, args, { path: [...path, 'with'], names })
    : [];
}

export function targetProblems({
  path,
  names,
  target,
}: StepContext & { readonly target: string }): readonly PathProblem[] {
  const members = new Map(names.map((name, index) => [name, index + 1]));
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

export function describeDrillCommand(name: string): string {
  return name === deleteLogsCommand.name ? deleteLogsCommand.description : commandDescription(name);
}
