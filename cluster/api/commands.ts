/**
 * The table of API commands. Types, validation, read-only access, client timeouts and the drill reference are all
 * derived from it.
 */

import type { z } from 'zod';
import type { DisplayText } from '../base/i18n/message.ts';
import { fail, ok, type Result } from '../base/result.ts';
import { archiveCommands } from './archive.ts';
import { backupCommands } from './backup-commands.ts';
import { connectionCommands } from './connections.ts';
import { drillCommands } from './drill-commands.ts';
import { ensembleCommands } from './ensemble-commands.ts';
import { faultCommands } from './fault-commands.ts';
import { wordCommands } from './four-letter-words.ts';
import { historyCommands } from './history-commands.ts';
import { instanceCommands } from './instances.ts';
import { processLogCommands } from './process-logs.ts';
import { recordingCommands } from './recording.ts';
import { recoveryCommands } from './recovery-commands.ts';
import { remoteStatusCommands } from './remote-status.ts';
import { serverFileCommands } from './server-files.ts';
import { sessionCommands } from './sessions.ts';
import { treeBrowsingCommands } from './tree-browsing-commands.ts';
import { remoteTreeCommands } from './tree-remote-commands.ts';
import { localizeProblem } from './validation.ts';
import { workloadCommands } from './workload-commands.ts';
import { znodeCommands } from './znode-commands.ts';
import { znodeDataCommands } from './znode-data-commands.ts';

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

/** The server abandons most operations after 5 s and reports that; only a lost response takes longer. */
const defaultTimeoutMs = 15_000;

export const commands = {
  ...ensembleCommands,
  ...wordCommands,
  ...faultCommands,
  ...recoveryCommands,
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
  ...drillCommands,
  ...instanceCommands,
  ...archiveCommands,
  ...serverFileCommands,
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
