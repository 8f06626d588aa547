/** What is known about the servers of the copies apart from their data files: their settings and their text logs. */
import { readFileSync } from 'node:fs';
import type { IndexRange } from '#api/history/log.ts';
import { parseProperties } from '#base/properties.ts';
import type { Copy } from '#zookeeper-files/input/group-copies.ts';

export interface ServerFacts {
  readonly id: Copy['myid'];
  /** The result of `leaderTimeoutOf`. */
  readonly leaderTimeoutMs: number | undefined;
  /** It runs with `forceSync=no`, and so acknowledges what is only in the page cache. */
  readonly skipsFsync: boolean;
  /** The zxids that its log is known to have had at some time. */
  readonly logged: readonly number[];
  /** The transactions that it had logged, and no longer had at a later start. */
  readonly lost: readonly IndexRange[];
}

export interface ProtocolFacts {
  /** The zxids that a client has seen, or that a server has reported while serving. They were committed. */
  readonly seen: readonly number[];
  /** The ids of the proposals that may have been acknowledged, according to an earlier comparison. */
  readonly doubted: readonly string[];
  readonly servers: readonly ServerFacts[];
}

export const noFacts: ProtocolFacts = { seen: [], doubted: [], servers: [] };

/** ZooKeeper's default. */
const defaultTickMs = 3_000;

/**
 * The time after which a leader without a quorum has stepped down. It drops a follower after `syncLimit` ticks, and
 * counts its followers twice in each tick.
 */
export function leaderTimeoutOf(setting: (name: string) => string | undefined): number | undefined {
  return (Number(setting('syncLimit')) + 0.5) * (Number(setting('tickTime')) || defaultTickMs) || undefined;
}

/** The facts about the server of a copy, including those in the `zoo.cfg` that was copied with it. */
export function factsAbout({ myid: id, files }: Copy, { servers }: ProtocolFacts): readonly ServerFacts[] {
  const configured = files
    .filter(({ kind }) => kind === 'configuration')
    .map(({ path }) => {
      const settings = parseProperties(readFileSync(path, 'latin1'));
      const leaderTimeoutMs = leaderTimeoutOf((name) => settings.get(name));
      return { id, leaderTimeoutMs, skipsFsync: settings.get('forceSync') === 'no', logged: [], lost: [] };
    });
  return [...servers.filter((it) => it.id === id), ...configured];
}
