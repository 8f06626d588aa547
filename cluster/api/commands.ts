/**
 * The table of API commands. Types, validation, read-only access, client timeouts and the drill reference are all
 * derived from it.
 */

import type { z } from 'zod';
import { fail, ok, type Result } from '#base/result.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillCommands } from './drills/drill-commands.ts';
import { ensembleCommands } from './ensemble/ensemble-commands.ts';
import { wordCommands } from './ensemble/four-letter-words.ts';
import { instanceCommands } from './ensemble/instances.ts';
import { serverFileCommands } from './ensemble/server-files.ts';
import { terminalCommands } from './ensemble/terminal.ts';
import { clientTestCommands } from './faults/application-tests.ts';
import { faultCommands } from './faults/fault-commands.ts';
import { accountCommands } from './history/accounts.ts';
import { historyCommands } from './history/history-commands.ts';
import { observedSessionCommands } from './history/observed-sessions.ts';
import { processLogCommands } from './history/process-logs.ts';
import { recordingCommands } from './history/recording.ts';
import { laneCommands } from './history/timeline.ts';
import { incidentCommands } from './outage/incidents.ts';
import { rehearsalCommands } from './outage/rehearsal.ts';
import { defaultTimeoutMs } from './protocol.ts';
import { archiveCommands } from './recovery/archive.ts';
import { backupCommands } from './recovery/backup-commands.ts';
import { lostWritesCommands } from './recovery/lost-writes.ts';
import { nextStepCommands } from './recovery/next-step.ts';
import { recoveryCommands } from './recovery/recovery-commands.ts';
import { connectionCommands } from './remote/connections.ts';
import { remoteStatusCommands } from './remote/remote-status.ts';
import { clientCommands } from './traffic/clients.ts';
import { requestCommands } from './traffic/requests.ts';
import { sessionCommands } from './tree/sessions.ts';
import { treeBrowsingCommands } from './tree/tree-browsing-commands.ts';
import { treeHistoryCommands } from './tree/tree-history.ts';
import { remoteTreeCommands } from './tree/tree-remote-commands.ts';
import { znodeCommands } from './tree/znode-commands.ts';
import { znodeDataCommands } from './tree/znode-data-commands.ts';
import { localizeProblem } from './validation.ts';
import { workloadCommands } from './workload/workload-commands.ts';

/** How drills treat a command. */
export interface DrillProperties {
  /**
   * A drill file may run the command. Drill files are shared and run without confirmation, so the command must not
   * control other drills, access other ensembles, or use the user's files or identity.
   */
  readonly isScriptable?: true;
  /** The command would let the operator see or undo the injected faults, or interfere with the run. */
  readonly isForbiddenToOperators?: true;
  /** The command changes a ZooKeeper server's files, and that change must not also count as an action in a shell. */
  readonly changesServerFiles?: true;
  /** Whether a drill counts the command as an operator's action. By default, writes are counted. */
  readonly isScored?: boolean;
}

interface CommandDeclaration {
  readonly description: string;
  /** A read-only console may run only `read` commands, which leave the ensemble and its files unchanged. */
  readonly access: 'read' | 'write';
  /** The build removes this field from the console if it is written on one line. */
  readonly drill?: DrillProperties;
  /** How long clients wait for the response, if the default is too short. */
  readonly timeoutMinutes?: number;
  readonly input: z.ZodType;
  readonly output: z.ZodType;
}

export const commands = {
  ...ensembleCommands,
  ...wordCommands,
  ...faultCommands,
  ...clientTestCommands,
  ...recoveryCommands,
  ...nextStepCommands,
  ...lostWritesCommands,
  ...workloadCommands,
  ...backupCommands,
  ...treeBrowsingCommands,
  ...treeHistoryCommands,
  ...remoteTreeCommands,
  ...historyCommands,
  ...processLogCommands,
  ...znodeDataCommands,
  ...znodeCommands,
  ...sessionCommands,
  ...recordingCommands,
  ...accountCommands,
  ...laneCommands,
  ...observedSessionCommands,
  ...clientCommands,
  ...requestCommands,
  ...drillCommands,
  ...instanceCommands,
  ...archiveCommands,
  ...serverFileCommands,
  ...terminalCommands,
  ...rehearsalCommands,
  ...incidentCommands,
  ...connectionCommands,
  ...remoteStatusCommands,
} as const satisfies Record<string, CommandDeclaration>;

type Commands = typeof commands;
export type CommandName = keyof Commands;
export type CommandInput<Name extends CommandName> = z.infer<Commands[Name]['input']>;
export type CommandOutput<Name extends CommandName> = z.infer<Commands[Name]['output']>;

/** `commands` with the types tied to the name, for code that is generic in it. */
const contract: {
  readonly [Name in CommandName]: Omit<CommandDeclaration, 'input' | 'output'> & {
    readonly input: z.ZodType<CommandInput<Name>>;
    readonly output: z.ZodType<CommandOutput<Name>>;
  };
} = commands;

export function parseInput<Name extends CommandName>(
  name: Name,
  input: unknown,
): Result<CommandInput<Name>, DisplayText> {
  const parsed = contract[name].input.safeParse(input);
  return parsed.success ? ok(parsed.data) : fail(localizeProblem(parsed.error));
}

export function parseOutput<Name extends CommandName>(
  name: Name,
  output: unknown,
): Result<CommandOutput<Name>, DisplayText> {
  const parsed = contract[name].output.safeParse(output);
  return parsed.success ? ok(parsed.data) : fail(localizeProblem(parsed.error));
}

/** Whether `name` is a command; own properties only, so that `constructor` is not one. */
export function isCommandName(name: string): name is CommandName {
  return Object.hasOwn(commands, name);
}

export function isWriteCommand(name: CommandName): boolean {
  return contract[name].access === 'write';
}

export function declaredDrillProperties(name: CommandName): DrillProperties | undefined {
  return contract[name].drill;
}

export function commandTimeoutMs(name: CommandName): number {
  const { timeoutMinutes } = contract[name];
  return timeoutMinutes === undefined ? defaultTimeoutMs : timeoutMinutes * 60_000;
}

export function commandDescription(name: string): string {
  return isCommandName(name) ? contract[name].description : '';
}
