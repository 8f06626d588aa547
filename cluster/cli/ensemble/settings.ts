/** Ensemble options of `up` and `settings`. An omitted option keeps its saved value. */
import { type Command, InvalidArgumentError } from 'commander';
import type { SettingsUpdate } from '#api/ensemble/settings.ts';
import { parseDurationMs } from '#base/duration.ts';
import { integerParser, type OnOff, parseOnOff, withoutUndefined } from '../shared/option-values.ts';
import { muster } from '../shared/wording.ts';
import {
  type ClientOptions,
  clientSettingsUpdate,
  identitySettingsUpdate,
  withClientOptions,
} from './client-options.ts';

export interface SettingsOptions extends ClientOptions {
  readonly elections?: 'automatic' | 'manual';
  readonly preVote?: OnOff;
  readonly checkQuorum?: OnOff;
  readonly linearizableReads?: OnOff;
  readonly slowDisk?: number | null;
  readonly snapshotEvery?: number;
  readonly snapshotBytes?: number;
  readonly snapshotsKept?: number;
  readonly logKept?: number;
}

export function withSettingsOptions(command: Command): Command {
  command
    .optionsGroup('Ensemble settings (saved in the data folder):')
    .option('--elections <mode>', `automatic, or manual (only with \`${muster()} campaign\`)`, parseElections)
    .option('--pre-vote <on|off>', 'run a pre-vote round before each election', parseOnOff)
    .option('--check-quorum <on|off>', 'make a leader step down when it loses quorum', parseOnOff)
    .option('--linearizable-reads <on|off>', 'perform an implicit sync before every read', parseOnOff)
    .option(
      '--slow-disk <ms|off>',
      "transfer leadership if the leader's fsync p99 stays above this",
      parseMillisecondsOrOff,
    )
    .option(
      '--snapshot-every <entries>',
      'entries between snapshots, at least 100',
      integerParser({ min: 100 }),
    )
    .option(
      '--snapshot-bytes <bytes>',
      'log bytes that also trigger a snapshot, at least 1048576',
      integerParser({ min: 1_048_576 }),
    )
    .option('--snapshots-kept <count>', 'snapshots to retain, 1 to 100', integerParser({ min: 1, max: 100 }))
    .option('--log-kept <entries>', 'log entries to retain before a snapshot', integerParser({ min: 0 }));
  return withClientOptions(command);
}

export function settingsUpdate(options: SettingsOptions): SettingsUpdate {
  const { elections, preVote, checkQuorum, linearizableReads, slowDisk } = options;
  const { snapshotEvery, snapshotBytes, snapshotsKept, logKept } = options;
  return {
    ...withoutUndefined({ elections, preVote, checkQuorum, linearizableReads, slowDiskMs: slowDisk }),
    snapshots: withoutUndefined({
      everyEntries: snapshotEvery,
      everyBytes: snapshotBytes,
      kept: snapshotsKept,
      logEntriesKept: logKept,
    }),
    clients: clientSettingsUpdate(options),
    identities: identitySettingsUpdate(options),
  };
}

function parseElections(text: string): 'automatic' | 'manual' {
  if (text === 'automatic' || text === 'manual') return text;
  throw new InvalidArgumentError('Expected "automatic" or "manual".');
}

function parseMillisecondsOrOff(text: string): number | null {
  if (text === 'off') return null;
  const value = /^[0-9]+(\.[0-9]+)?$/.test(text) ? Number(text) : parseDurationMs(text);
  if (value !== null && value > 0) return value;
  throw new InvalidArgumentError('Expected a number of milliseconds or "off".');
}
