/** The options of `up` that say how the ensemble behaves; what is left out stays as the data folder has it. */
import { type Command, InvalidArgumentError } from 'commander';
import type { SettingsUpdate } from '../api/settings.ts';
import { parseDurationMs } from '../base/duration.ts';
import {
  type ClientOptions,
  clientSettingsUpdate,
  identitySettingsUpdate,
  withClientOptions,
} from './client-options.ts';
import { type OnOff, parseOnOff, parseWhole, withoutUndefined } from './option-values.ts';

/** As commander collects them. */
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

/** Adds the options. They are kept in the data folder, for the next start as well. */
export function withSettingsOptions(command: Command): Command {
  command
    .optionsGroup('How the ensemble behaves (kept in the data folder):')
    .option('--elections <how>', 'automatic, or manual: only `muster campaign` elects', parseElections)
    .option('--pre-vote <on|off>', 'ask whether an election could be won before starting one', parseOnOff)
    .option('--check-quorum <on|off>', 'a leader without a majority steps down', parseOnOff)
    .option('--linearizable-reads <on|off>', 'every read as if a sync came before it', parseOnOff)
    .option(
      '--slow-disk <ms|off>',
      'a leader whose fsync p99 stays above this hands over',
      parseMillisecondsOrOff,
    )
    .option('--snapshot-every <entries>', 'entries between two snapshots, from 100', parseWhole({ min: 100 }))
    .option(
      '--snapshot-bytes <bytes>',
      'bytes of log between two snapshots, from 1048576: whichever comes first',
      parseWhole({ min: 1_048_576 }),
    )
    .option('--snapshots-kept <count>', 'snapshots kept, from 1', parseWhole({ min: 1, max: 100 }))
    .option('--log-kept <entries>', 'entries kept in the log behind a snapshot', parseWhole({ min: 0 }));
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
  throw new InvalidArgumentError('Elections are "automatic" or "manual".');
}

function parseMillisecondsOrOff(text: string): number | null {
  if (text === 'off') return null;
  const value = /^[0-9]+(\.[0-9]+)?$/.test(text) ? Number(text) : parseDurationMs(text);
  if (value !== null && value > 0) return value;
  throw new InvalidArgumentError('It is a number of milliseconds, or "off".');
}
