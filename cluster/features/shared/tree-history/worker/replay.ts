/** What the history needs from the files of an engine: states, and the transactions that follow each of them. */
import { statSync } from 'node:fs';
import type { LogOperation } from '#api/history/log.ts';
import { epochOf } from '#api/history/log-ranges.ts';
import type { SessionIdMapper } from '#engine/store/snapshot-file/file-format.ts';
import type { Tree } from '#engine/store/tree.ts';

export interface Transaction {
  readonly zxid: number;
  readonly index: number;
  /** Null for an entry without a time, such as the first one of a term. */
  readonly timeMs: number | null;
  readonly operation: LogOperation;
  /** 0 for an operation of the servers. */
  readonly session: number | bigint;
  readonly origin: number;
  readonly isRecovery?: boolean;
}

/** How far a piece is needed: up to a moment, beyond a time, or with neither as a whole. */
export interface Goal {
  readonly moment?: number;
  readonly timeMs?: number;
}

export interface Replay {
  /** The zxid of the first state. It is above that of a fuzzy snapshot. */
  readonly first: number;
  readonly firstIndex: number;
  /** A restore replaces the tree. */
  readonly tree: Tree;
  readonly toOriginalId?: SessionIdMapper;
  /** Applies the committed transactions up to `to`, as far as the files have them, and yields each one afterwards. */
  advance(to: number): Promise<Iterable<Transaction>>;
  /**
   * Applies the transactions that are far before a goal, and returns the replay of the rest. Only a replay whose logs
   * show what is committed has this. It can also stop at the goal, because it needs no later digest.
   */
  skipTowards?(goal: Goal, options: { readonly to: number; readonly pause: Pause }): Promise<Replay>;
  /** Whether the files show no other tree for the last transaction. */
  isConfirmed(): boolean;
  /** Recomputes what the servers keep outside their transactions. */
  refresh?(): void;
}

/** Lets more urgent work run. */
export type Pause = () => Promise<unknown>;

/** A snapshot, a backup or the empty tree of a new ensemble. */
export interface Base {
  /** Changes if the files of the state change. */
  readonly key: string;
  readonly zxid: number;
  /** About when it was written. A search for a time begins there. */
  readonly writtenAtMs: number;
  /** Each reads other files, and returns null or throws `UnusableFile` if they are unusable. */
  readonly readers: readonly ((pause: Pause) => Promise<Replay | null>)[];
}

/** The files of the servers were replaced. Their last transaction was `afterZxid` at `atMs`, or at an unknown time if that is 0. */
export interface Replacement {
  readonly kind: 'restore' | 'recovery';
  readonly afterZxid: number;
  readonly atMs: number;
}

export interface HistoryFiles {
  /** Oldest first. */
  readonly bases: readonly Base[];
  /** The last transaction that is known to be committed. */
  readonly last: number;
  readonly replacements: readonly Replacement[];
}

/**
 * How many of a log's consecutive zxids are known to be committed. A committed transaction commits all that precede it
 * in the log, and all earlier ones of its epoch.
 */
export function countCommitted(zxids: readonly number[], committed: readonly number[]): number {
  const ends = new Map(committed.toSorted((a, b) => a - b).map((zxid) => [epochOf(zxid), zxid]));
  return zxids.findLastIndex((zxid) => zxid <= (ends.get(epochOf(zxid)) ?? -1)) + 1;
}

/**
 * Servers take their snapshots at different zxids, and one series is enough. So each group, in order of preference,
 * adds only the states that are older than all before. Returns them oldest first.
 */
export function selectBases<State extends { readonly zxid: number }>(
  groups: readonly (readonly State[])[],
): readonly State[] {
  const selected: State[] = [];
  for (const state of groups.flatMap((states) => states.toSorted((a, b) => b.zxid - a.zxid)))
    if (state.zxid < (selected.at(-1)?.zxid ?? Number.POSITIVE_INFINITY)) selected.push(state);
  return selected.reverse();
}

/** A large snapshot takes seconds to write, and holds the state of its start. */
export function startOfWriting(file: string): number {
  const { birthtimeMs = 0, mtimeMs = 0 } = statSync(file, { throwIfNoEntry: false }) ?? {};
  return Math.min(birthtimeMs || mtimeMs, mtimeMs);
}
