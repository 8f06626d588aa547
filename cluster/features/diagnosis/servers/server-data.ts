/** What one server's data files hold, compared with those of the others. */
import type { EvidenceLine } from '../../../api/outage-diagnosis.ts';

/** The transactions of another copy that this one does not have. Those that were never committed do not count. */
export interface Lack {
  readonly transactions: number;
  /** The transactions that change znodes. */
  readonly writes: number;
  /** They all continue this copy's own history. */
  readonly isContinuation: boolean;
  /** The files prove that both copies have committed transactions of their own. */
  readonly isDiverged: boolean;
}

export interface ServerData {
  readonly kind: 'data';
  /** Those of another file of its server. */
  readonly file: string;
  readonly label: string;
  readonly evidence: EvidenceLine;
  /** The files and folders in the input that hold it. */
  readonly paths: readonly string[];
  /** False if some of its files were not copied or could not be read. */
  readonly isWhole: boolean;
  /** 0 without transactions. */
  readonly lastZxid: number;
  /** The zxid with which it votes, which can be the start of a later epoch. */
  readonly votedZxid: number;
  readonly hasLogs: boolean;
  readonly hasValidSnapshot: boolean;
  /** ZooKeeper loads the correct tree up to `lastZxid`, once `invalidFiles` are gone and `epochs` are written. */
  readonly isLoadable: boolean;
  /** Why ZooKeeper would load an incorrect tree without an error. */
  readonly wrongTree: { readonly isGap: boolean; readonly text: string } | null;
  /** As a leader, it could send a follower an incomplete list of transactions. */
  readonly hasFlawedLogs: boolean;
  /** Empty logs and unreadable snapshots. */
  readonly invalidFiles: readonly string[];
  readonly epochs: { readonly current: number; readonly accepted: number; readonly needRepair: boolean };
  /** The first snapshot and the first log that a start needs. Null if there are no older files. */
  readonly needed: { readonly snapshot: number; readonly log: number } | null;
  readonly snapshotBytes: number;
  /** A valid record that exceeds the default `jute.maxbuffer`. */
  readonly oversized: { readonly file: string; readonly bytes: number } | null;
  readonly lacks: Map<ServerData, Lack>;
}

/** Copies that could not be compared are never taken to include each other. */
const unknownLack: Lack = {
  transactions: Number.POSITIVE_INFINITY,
  writes: 0,
  isContinuation: false,
  isDiverged: false,
};

export const lackOf = (data: ServerData, other: ServerData): Lack => data.lacks.get(other) ?? unknownLack;

export const includes = (data: ServerData, other: ServerData): boolean =>
  lackOf(data, other).transactions === 0;
