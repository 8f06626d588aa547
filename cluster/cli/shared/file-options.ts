/** The options with which a command reads ZooKeeper's files, and those that select a point in time. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import type { LogLocator } from '#api/history/log.ts';
import type { CopiesSelection } from '#api/outage/data-copies.ts';
import { ok, type Result } from '#base/result.ts';
import { parseTimestamp } from '#base/timestamp.ts';
import type { InstanceClient } from './instance-client.ts';
import { collect, parseZxid } from './option-values.ts';
import { type CliFailure, type FormatOptions, usageFailure } from './outcome.ts';

export interface PointInTimeOptions {
  readonly upTo?: LogLocator;
  readonly before?: LogLocator;
}

export interface FileOptions extends PointInTimeOptions, FormatOptions {
  readonly dir?: readonly string[];
  readonly logs?: readonly string[];
  readonly survivor?: string;
}

function parseTime(text: string): number {
  const timeMs = parseTimestamp(text);
  if (timeMs !== null) return timeMs;
  throw new InvalidArgumentError(
    'Expected a time with its zone, such as 2026-03-01T14:05:00Z or 2026-03-01T23:05+09:00.',
  );
}

function parsePoint(text: string): LogLocator {
  return /\d[-:]\d/.test(text)
    ? { kind: 'time', timeMs: parseTime(text) }
    : { kind: 'zxid', zxid: parseZxid(text) };
}

export function withPointInTimeOptions(command: Command): Command {
  return command
    .addOption(
      new Option('--up-to <zxid|time>', 'use the state just after this transaction or time')
        .argParser(parsePoint)
        .conflicts('before'),
    )
    .option('--before <zxid|time>', 'use the state just before this transaction or time', parsePoint);
}

/** With `hasPast`, the point in time can also be one of the local ensemble. */
export function withFileOptions(
  command: Command,
  { hasPast = false, conflicts = ['backup', 'connection', 'data'] } = {},
): Command {
  const help = "read ZooKeeper's dataDir, an archive, a snapshot or a backup; can be repeated";
  command
    .addOption(new Option('--dir <path>', help).argParser(collect).conflicts(conflicts))
    .option('--logs <path>', "with --dir: ZooKeeper's dataLogDir, if it differs from dataDir", collect)
    .option('--survivor <copy>', 'with --dir: the copy or history to read if the copies have diverged');
  return withPointInTimeOptions(command).hook('preAction', () => {
    requireOption(command, 'dir', ['logs', 'survivor', ...(hasPast ? [] : ['upTo', 'before'])]);
  });
}

/** Raises a usage error if one of `dependants` is given without the option `required`. */
export function requireOption(
  command: Command,
  required: string,
  dependants: readonly string[],
  detail = '',
): void {
  const isGiven = (name: string) => command.getOptionValue(name) !== undefined;
  const given = command.options.find(
    (option) => dependants.includes(option.attributeName()) && isGiven(option.attributeName()),
  );
  if (given !== undefined && !isGiven(required))
    command.error(`${given.long}${detail} requires --${required}`);
}

export function selectionOf({ survivor, upTo, before }: Omit<FileOptions, 'dir' | 'logs'>): CopiesSelection {
  const at = upTo ?? before;
  return { survivor: survivor ?? null, limit: at === undefined ? null : { at, isInclusive: at === upTo } };
}

export const hasPointInTime = ({ upTo, before }: PointInTimeOptions): boolean =>
  (upTo ?? before) !== undefined;

/** The inclusive zxid limit on the local ensemble, or null without one. It need not be the zxid of a transaction. */
export async function resolvePoint(
  { send }: Pick<InstanceClient, 'send'>,
  { upTo, before }: PointInTimeOptions,
): Promise<Result<string | null, CliFailure>> {
  const at = upTo ?? before;
  if (at === undefined) return ok(null);
  if (at.kind === 'zxid') return ok(String(BigInt(at.zxid) - (at === upTo ? 0n : 1n)));
  const found = await send('history.locate', { at, isInclusive: at === upTo });
  return found.ok ? ok(found.value.zxid) : found;
}

export const noRemoteHistory = usageFailure(
  'A connection gives access only to the current tree.',
  'Omit --backup, --up-to and --before, or read a backup or a data directory with --dir instead of --connection.',
);
