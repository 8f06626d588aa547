/**
 * The table of API commands. Types, validation, read-only access, client timeouts and the drill reference are all
 * derived from it.
 */

import type { z } from 'zod';
import { fail, ok, type Result } from '../base/result.ts';
import type { DisplayText } from '../i18n/message.ts';
import { archiveCommands } from './archive.ts';
import { backupCommands } from './commands/backup-commands.ts';
import { drillCommands } from './commands/drill-commands.ts';
import { ensembleCommands } from './commands/ensemble-commands.ts';
import { faultCommands } from './commands/fault-commands.ts';
import { historyCommands } from './commands/history-commands.ts';
import { recoveryCommands } from './commands/recovery-commands.ts';
import { treeBrowsingCommands } from './commands/tree-browsing-commands.ts';
import { remoteTreeCommands } from './commands/tree-remote-commands.ts';
import { workloadCommands } from './commands/workload-commands.ts';
import { znodeCommands } from './commands/znode-commands.ts';
import { znodeDataCommands } from './commands/znode-data-commands.ts';
import { connectionCommands } from './connections.ts';
import { explanationCommands } from './explanations.ts';
import { wordCommands } from './four-letter-words.ts';
import { incidentCommands } from './incidents.ts';
import { instanceCommands } from './instances.ts';
import { nextStepCommands } from './next-step.ts';
import { processLogCommands } from './process-logs.ts';
import { defaultTimeoutMs } from './protocol.ts';
import { recordingCommands } from './recording.ts';
import { rehearsalCommands } from './rehearsal.ts';
import { remoteStatusCommands } from './remote-status.ts';
import { serverFileCommands } from './server-files.ts';
import { sessionCommands } from './sessions.ts';
import { terminalCommands } from './terminal.ts';
import { localizeProblem } from './validation.ts';

interface CommandDeclaration {
  readonly description: string;
  /** A read-only console may run only `read` commands, which leave the ensemble and its files unchanged. */
  readonly access: 'read' | 'write';
  /** Whether a drill counts it as an operator action. By default, writes are counted. */
  readonly isScored?: boolean;
  /** How long clients wait for the response, if the default is too short. */
  readonly timeoutMinutes?: number;
  readonly input: z.ZodType;
  readonly output: z.ZodType;
}

export const commands = {
  ...ensembleCommands,
  ...wordCommands,
  ...faultCommands,
  ...recoveryCommands,
  ...nextStepCommands,
  ...workloadCommands,
  ...backupCommands,
  ...treeBrowsingCommands,
  ...remoteTreeCommands,
  ...historyCommands,
  ...processLogCommands,
  ...znodeDataCommands,
  ...znodeCommands,
  ...sessionCommands,
  ...recordingCommands,
  ...explanationCommands,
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

export function isScoredCommand(name: string): boolean {
  return !isCommandName(name) || (contract[name].isScored ?? isWriteCommand(name));
}

export function commandTimeoutMs(name: CommandName): number {
  const { timeoutMinutes } = contract[name];
  return timeoutMinutes === undefined ? defaultTimeoutMs : timeoutMinutes * 60_000;
}

export function commandDescription(name: string): string {
  return isCommandName(name) ? contract[name].description : '';
}
