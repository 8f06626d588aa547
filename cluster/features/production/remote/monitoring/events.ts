/** Derives events, such as elections and restarts, from consecutive polls. */

import type { RemoteHealth } from '#api/remote/remote-status.ts';
import type { NewEvent } from '#control/supervisor/event-history.ts';
import { type PolledServer, packetRate } from '../server-poller.ts';
import { epochOf, servingStats } from '../server-stats.ts';
import { leaderOf } from './health.ts';
import { ownServers } from './identify.ts';

export interface Observation {
  readonly servers: readonly PolledServer[];
  readonly health: Omit<RemoteHealth, 'sinceMs'>;
  readonly atMs: number;
  /** The zxids before and after the data has gone back, if this poll has found that. */
  readonly decrease: { readonly from: string; readonly to: string } | null;
}

/** After a longer pause between polls, events state the period in which they happened. */
const pauseMsMin = 15_000;

/** Whether the event reports the initial health of a serving ensemble, or its confirmation by the session probes. */
export const isFirstAssessment = ({ kind, level, facts: { before } }: NewEvent): boolean =>
  kind === 'healthChanged' && level === 'info' && (before === null || before === 'unverified');

export class EventDetector {
  #before: Observation | null = null;
  /** The last known leader. Fields are null if the polled servers did not reveal them. */
  #leader: { readonly number: number | null; readonly epoch: number | null } | null = null;
  /** While the epoch of the last election is unknown, the first higher one belongs to that election. */
  #epochBeforeElection = 0;
  #leaderlessSinceMs: number | null = null;
  /** The servers that have refused a connection since they last answered. While one starts, polls can time out. */
  readonly #stopped = new Set<number>();

  next(now: Observation): readonly NewEvent[] {
    const before = this.#before;
    this.#before = now;
    const elections = this.#leaderEvents(now);
    const members = now.servers.flatMap((server, index) => {
      const previous = before?.servers[index];
      const context = { isElection: elections.length > 0, wasStopped: this.#stopped.has(server.number) };
      const event = previous === undefined ? null : memberEvent(previous, server, context);
      if (server.state.kind !== 'unreachable') this.#stopped.delete(server.number);
      else if (server.state.problem === 'refused') this.#stopped.add(server.number);
      return event === null
        ? []
        : [{ ...event, member: server.number, facts: { ...event.facts, address: server.address } }];
    });
    const events = [...members, ...elections, ...zxidEvents(now), ...healthEvents(before, now)];
    const withinMs = now.atMs - (before?.atMs ?? now.atMs);
    if (withinMs < pauseMsMin) return events;
    return events.map((event) => ({ ...event, facts: { ...event.facts, withinMs } }));
  }

  #leaderEvents({ servers, health, atMs }: Observation): readonly NewEvent[] {
    const known = this.#leader;
    const serving = ownServers(servers).flatMap((server) => servingStats(server) ?? []);
    if (serving.some(({ mode }) => mode === 'standalone')) return [];
    if (serving.length === 0) {
      // If no server responds, the failure may be between this machine and the ensemble.
      const isLeaderless =
        (health.level === 'noQuorum' && !health.unresponsive) || health.level === 'noLeader';
      if (!isLeaderless || this.#leaderlessSinceMs !== null) return [];
      this.#leaderlessSinceMs = atMs;
      return known === null
        ? []
        : [{ kind: 'leaderLost', level: 'warn', member: known.number, facts: { term: known.epoch } }];
    }
    const leader = leaderOf(servers);
    const epochs = serving.flatMap((stats) => epochOf(stats) ?? []);
    const reported = epochs.length === 0 ? null : Math.max(...epochs);
    const lostAtMs = this.#leaderlessSinceMs;
    this.#leaderlessSinceMs = null;
    // A follower reports the previous epoch until the first transaction of the new one.
    const isNewEpoch =
      reported !== null &&
      known?.epoch != null &&
      (leader === null ? reported > known.epoch : reported !== known.epoch);
    const isNewLeader = leader !== null && known?.number != null && leader.number !== known.number;
    if (lostAtMs !== null && leader !== null && leader.number === known?.number && reported === known.epoch) {
      const facts = { term: reported, withoutLeaderMs: atMs - lostAtMs };
      return [{ kind: 'leaderResumed', level: 'info', member: leader.number, facts }];
    }
    const isElected = lostAtMs !== null || isNewEpoch || isNewLeader;
    const isEpochCurrent = leader !== null || isNewEpoch || (known === null && !isElected);
    if (isElected || isEpochCurrent)
      this.#leader = { number: leader?.number ?? null, epoch: isEpochCurrent ? reported : null };
    else if (known?.epoch === null && reported !== null && reported > this.#epochBeforeElection)
      this.#leader = { number: null, epoch: reported };
    if (!isElected) return [];
    this.#epochBeforeElection = reported ?? 0;
    const facts = {
      term: this.#leader?.epoch ?? null,
      // The start of an outage is unknown if it preceded the first poll.
      withoutLeaderMs: lostAtMs === null || known === null ? null : atMs - lostAtMs,
      before: known?.number ?? null,
      address: leader?.address ?? null,
    };
    return [{ kind: 'leaderElected', level: 'info', member: leader?.number ?? null, facts }];
  }
}

function zxidEvents({ servers, decrease }: Observation): readonly NewEvent[] {
  if (decrease === null) return [];
  const facts = { zxid: decrease.to, zxidBefore: decrease.from };
  return [{ kind: 'zxidDecreased', level: 'error', member: leaderOf(servers)?.number ?? null, facts }];
}

function memberEvent(
  before: PolledServer,
  now: PolledServer,
  { isElection, wasStopped }: { readonly isElection: boolean; readonly wasStopped: boolean },
): Omit<NewEvent, 'member'> | null {
  const was = before.state;
  const is = now.state;
  if (is.kind === 'unreachable')
    return was.kind === 'unreachable' || was.kind === 'unknown'
      ? null
      : { kind: 'memberUnreachable', level: 'error', facts: { problem: is.words } };
  // A refused connection means that no process was listening. Other failures may be in the network.
  if (was.kind === 'unreachable')
    return { kind: wasStopped ? 'memberStarted' : 'memberReachable', level: 'info', facts: {} };
  if (servingStats(before) !== null && servingStats(now) === null)
    return { kind: 'electionStarted', level: 'warn', facts: {} };
  if (before.sample === null || now.sample === null || before.sample === now.sample) return null;
  // Each election resets the counters of `srvr`, but not this one of `mntr` (ZooKeeper 3.6 and later).
  const [bytesBefore, bytes] = [before.sample, now.sample].map(({ metrics }) =>
    metrics.get('zk_bytes_received_count'),
  );
  const isReset = packetRate(before.sample, now.sample) === null;
  const isRestarted =
    bytesBefore !== undefined && bytes !== undefined
      ? bytes < bytesBefore
      : isReset && !isElection && servingStats(before) !== null;
  return isRestarted ? { kind: 'memberRestarted', level: 'warn', facts: {} } : null;
}

const eventLevels = {
  healthy: 'info',
  unverified: 'info',
  unknown: 'info',
  degraded: 'warn',
  noLeader: 'error',
  noQuorum: 'error',
  unreachable: 'error',
} as const;

function healthEvents(before: Observation | null, { health }: Observation): readonly NewEvent[] {
  const { level, working, total, unresponsive } = health;
  const isSame =
    level === before?.health.level &&
    working === before.health.working &&
    unresponsive === before.health.unresponsive;
  if (level === 'unknown' || isSame) return [];
  // A server still reports its role for a moment after the others have failed.
  if (level === 'unverified' && before !== null && working < before.health.working) return [];
  const facts = {
    level,
    before: before?.health.level ?? null,
    working,
    total,
    ...(unresponsive && { unresponsive }),
  };
  return [{ kind: 'healthChanged', level: eventLevels[level], member: null, facts }];
}
