/** The lanes that the polls of a remote ensemble support: the state of each server, and whether writes were possible. */

import { isDeepStrictEqual } from 'node:util';
import type { CommandInput } from '#api/commands.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { eventText } from '#api/history/events.ts';
import type { LaneMark, Lanes } from '#api/history/timeline.ts';
import { healthAgeMsMax } from '#api/remote/connection-rules.ts';
import type { DataLoss, RemoteHealth, RemoteServerStatus } from '#api/remote/remote-status.ts';
import { majorityOf } from '#base/majority.ts';
import { queryTimeoutMs } from '#control/drivers/zookeeper/queries/read-word.ts';
import {
  EnsembleTimeline,
  type MemberState,
  unknownMember,
} from '#features/shared/timeline/ensemble-timeline.ts';
import { readObservedLanes } from '#features/shared/timeline/observed-failure.ts';
import type { Availability } from '#features/shared/timeline/write-lane.ts';
import { asSentence, asTitle } from '#i18n/message.ts';
import { openingMessages } from '#i18n/messages/opening.en.ts';
import { epochOf } from '../server-stats.ts';
import { dataLossText } from './data-loss-text.ts';

const availabilities: Readonly<Record<RemoteHealth['level'], Availability>> = {
  healthy: 'available',
  degraded: 'available',
  unverified: 'available',
  noLeader: 'stopped',
  noQuorum: 'stopped',
  unreachable: 'unknown',
  unknown: 'unknown',
};

const roles: Readonly<Record<string, MemberState['state']>> = {
  leader: 'leader',
  standalone: 'leader',
  follower: 'follower',
  observer: 'learner',
  'read-only': 'electing',
};

/** A disturbance after a longer quiet time begins another failure. */
const quietMsMin = 60_000;
const lossesMax = 20;
/** The loss of the session prompts a poll, so an exit that is found later has not caused it. */
const explainedWithinMs = 2_000;
/** A leader checks its quorum twice per tick. This covers a `tickTime` of up to twice the default. */
const tickMsMax = 2_000;

type PolledHealth = Pick<RemoteHealth, 'level' | 'total' | 'unknownReason'>;

interface LastLeader {
  readonly id: number;
  readonly term: number | null;
  readonly atMs: number;
}

export class PolledTimeline {
  readonly #lanes = new EnsembleTimeline(healthAgeMsMax);
  #term: number | null = null;
  /** The last response of a leader, until a later epoch has begun. */
  #leader: LastLeader | null = null;
  /** The leader that does not answer while its followers keep their role. */
  #silentLeader: { readonly id: number; readonly sinceMs: number } | null = null;
  #hadMajority = true;
  /** Keeper and Muster's own members keep their clients connected for a while without a leader. */
  #isApache = true;
  /** When Muster's session lost its connection, and to which server, until a poll has shown why. */
  #sessionLoss: { readonly atMs: number; readonly address: string } | null = null;
  /** When Muster's session was granted again. It is null while there is no session, and 0 before the first loss. */
  #sessionReturnedAtMs: number | null = 0;
  #losses: readonly DataLoss[] = [];
  /** The loss that nobody has accepted. */
  dataLoss: DataLoss | null = null;

  /** The start of the present stop of the writes. */
  get stoppedAtMs(): number | null {
    const { writes, observedAtMs } = this.#lanes;
    if (writes.latest !== 'stopped' || observedAtMs === null) return null;
    return (
      writes.stops({ fromMs: observedAtMs, toMs: observedAtMs + 1 }, observedAtMs + 1)[0]?.fromMs ?? null
    );
  }

  /** A loss stays on the timeline after it is accepted. */
  followLoss(open: DataLoss | null): void {
    this.dataLoss = open;
    if (open !== null)
      this.#losses = [...this.#losses.filter(({ atMs }) => atMs !== open.atMs), open].slice(-lossesMax);
  }

  sessionLost(atMs: number, address: string): void {
    this.#sessionLoss = { atMs, address };
    this.#sessionReturnedAtMs = null;
  }

  /** A server grants a session that may write only while it has a leader with a quorum. */
  sessionReturned(atMs: number): void {
    this.#sessionReturnedAtMs = atMs;
  }

  /** A change has happened at an unknown time since the previous poll, unless Muster's session has noticed it. */
  update(servers: readonly RemoteServerStatus[], health: PolledHealth, atMs: number): void {
    const lanes = this.#lanes;
    const isObserved = health.unknownReason === undefined;
    for (const { state } of servers)
      if (state.kind === 'answered') this.#isApache = state.product === 'zookeeper' && !state.isMuster;
    const epochs = servers.flatMap(({ state }) => (state.kind === 'answered' && epochOf(state)) || []);
    // A synchronized follower reports a zxid of the previous epoch until the first new transaction.
    const term = epochs.length === 0 ? null : Math.max(...epochs);
    const states = servers.map((server) => ({
      id: server.number,
      value: isObserved ? stateOf(server, term) : unknownMember,
    }));
    const lost = this.#followLeader(servers, term);
    const onset = isObserved ? this.#onsetOf(servers, { leader: lost?.id, atMs }) : null;
    const state = this.#availabilityOf(servers, health, {
      lostLeader: lost?.id,
      afterMs: onset?.afterMs ?? 0,
    });
    const observe = (sinceMs: number, writes: Availability, shown: typeof states) => {
      // Until its poll had timed out, the leader was shown with its last response.
      const wasShown = lost !== null && lanes.stateOf(lost.id)?.state === 'leader';
      const lostMs = wasShown ? Math.min(Math.max(lost.atMs, onset?.afterMs ?? 0), sinceMs) : sinceMs;
      lanes.observe({
        atMs,
        writes: { state: writes, sinceMs: lostMs },
        voters: { count: health.total, excluded: [] },
        members: new Map(
          shown.map(({ id, value }) => [id, { value, sinceMs: id === lost?.id ? lostMs : sinceMs }]),
        ),
      });
    };
    const previousMs = lanes.observedAtMs;
    const isUnchanged = state === lanes.writes.latest && (term === this.#term || state !== 'available');
    const returnedAtMs = this.#sessionReturnedAtMs ?? 0;
    const hasReturned = !isUnchanged && state === 'available' && returnedAtMs > (previousMs ?? atMs);
    if (previousMs !== null && atMs - previousMs <= healthAgeMsMax) {
      const isKnown = ({ id, value }: (typeof states)[number]) =>
        isDeepStrictEqual(value, lanes.stateOf(id)) || (onset?.isExact && value.state === 'unreachable');
      const changedAfterMs = onset?.isExact ? onset.afterMs : Math.max(previousMs, onset?.afterMs ?? 0);
      const isProven = isUnchanged || (onset?.isExact && state === 'stopped');
      this.#confirmSilence(servers, { state, lost, atMs });
      observe(
        changedAfterMs,
        isProven ? state : 'unknown',
        states.map((it) => (isKnown(it) ? it : { ...it, value: unknownMember })),
      );
    }
    observe(hasReturned ? Math.min(atMs, returnedAtMs) : atMs, state, states);
    this.#term = term;
  }

  /** Servers keep their roles for a while after a failure, so their health alone can overstate the service. */
  #availabilityOf(
    servers: readonly RemoteServerStatus[],
    { level, total, unknownReason }: PolledHealth,
    { lostLeader, afterMs }: { readonly lostLeader: number | undefined; readonly afterMs: number },
  ): Availability {
    const { writes } = this.#lanes;
    const mayLackLeader =
      lostLeader !== undefined ||
      servers.some((it) => it.standing === 'probableLeader' && it.state.kind === 'unreachable');
    const majorityMs = lastMajorityMs(servers, total);
    const mayLackMajority = majorityMs !== null && level !== 'healthy' && level !== 'degraded';
    if (mayLackMajority && this.#hadMajority && writes.latest === 'available')
      writes.set(Math.max(majorityMs, afterMs), 'unknown');
    this.#hadMajority = majorityMs === null;
    const isDoubtful = availabilities[level] === 'unknown' || mayLackLeader || mayLackMajority;
    if (!isDoubtful || availabilities[level] === 'stopped') return availabilities[level];
    const down = servers.filter((it) => isRefused(it) && !it.isObserver && it.standing !== 'probableLeader');
    const cannotServe =
      down.some(({ number }) => number === lostLeader) || total - down.length < majorityOf(total);
    return cannotServe && this.#sessionReturnedAtMs === null && unknownReason === undefined
      ? 'stopped'
      : 'unknown';
  }

  /**
   * A leader that does not answer may be unreachable only from this computer. Once its followers have given it up
   * too, writes are known to have been stopped since its first unanswered poll.
   */
  #confirmSilence(
    servers: readonly RemoteServerStatus[],
    {
      state,
      lost,
      atMs,
    }: { readonly state: Availability; readonly lost: LastLeader | null; readonly atMs: number },
  ): void {
    const isSilent = (id: number) =>
      servers.some(
        (it) => it.number === id && it.state.kind === 'unreachable' && it.state.problem === 'silent',
      );
    const known = this.#silentLeader;
    if (known !== null && isSilent(known.id) && state !== 'unknown')
      this.#lanes.writes.set(known.sinceMs, 'stopped');
    this.#silentLeader =
      lost !== null && isSilent(lost.id) && state === 'unknown'
        ? (known ?? { id: lost.id, sinceMs: Math.max(lost.atMs, atMs - queryTimeoutMs) })
        : null;
  }

  /**
   * Dates the exit of a server by the loss of Muster's session. The exit of the session's own server closes the
   * connection at once. On Apache ZooKeeper, so does that of the leader, and a leader that has lost its followers closes
   * it at its next tick. A server that does not answer closes nothing, so the session is then no evidence.
   */
  #onsetOf(
    servers: readonly RemoteServerStatus[],
    { leader, atMs }: { readonly leader: number | undefined; readonly atMs: number },
  ): { readonly afterMs: number; readonly isExact: boolean } | null {
    const loss = this.#sessionLoss;
    const failed = servers.filter(
      ({ number, state }) =>
        state.kind === 'unreachable' && this.#lanes.stateOf(number)?.state !== 'unreachable',
    );
    if (loss === null || failed.length === 0) return null;
    this.#sessionLoss = null;
    const hasTimedOut = failed.some(
      ({ state }) => state.kind === 'unreachable' && state.problem === 'silent',
    );
    if (atMs - loss.atMs > explainedWithinMs || hasTimedOut) return null;
    const isExact = failed.some(
      ({ number, address }) => address === loss.address || (this.#isApache && number === leader),
    );
    if (isExact) return { afterMs: loss.atMs, isExact };
    return this.#isApache ? { afterMs: loss.atMs - tickMsMax, isExact } : null;
  }

  /** Returns the last leader if it is unreachable and no successor is known. */
  #followLeader(servers: readonly RemoteServerStatus[], term: number | null) {
    const leader = servers.find((server) => stateOf(server, term).state === 'leader');
    if (leader?.atMs != null) this.#leader = { id: leader.number, term, atMs: leader.atMs };
    else if ((term ?? 0) > (this.#leader?.term ?? 0)) this.#leader = null;
    const last = this.#leader;
    return servers.some(({ number, state }) => number === last?.id && state.kind === 'unreachable')
      ? last
      : null;
  }

  read(input: CommandInput<'lanes.read'>, events: readonly EnsembleEvent[], nowMs: number): Lanes {
    // A restart between two polls changes no state.
    const otherMarks = events.flatMap((event): LaneMark[] => {
      const { kind, atMs, member } = event;
      if (kind !== 'memberRestarted' || member === null) return [];
      const text = eventText(event, 'zookeeper');
      return [
        { kind: 'fault', atMs, members: [member], label: asTitle(text), text: asSentence(text), by: null },
      ];
    });
    // The lanes do not show a loss that precedes their start.
    const { fromMs: startMs } = this.#lanes.recorded(nowMs);
    const lossMarks = this.#losses
      .filter(({ atMs }) => atMs > startMs)
      .map((loss): LaneMark => {
        const label = loss.isRestore ? openingMessages.restoredMark : openingMessages.wentBackMark;
        return { kind: 'fault', atMs: loss.atMs, members: [], label, text: asSentence(label), by: null };
      });
    return readObservedLanes(this.#lanes, input, {
      known: ({ fromMs }) => ({
        // A later failure does not hide a loss that has not been accepted.
        consequences: this.#losses
          .filter(({ atMs }) => atMs >= fromMs || atMs === this.dataLoss?.atMs)
          .map((loss) => ({
            severity: 'data',
            text: dataLossText(loss),
            reason: loss.isRestore ? undefined : openingMessages.olderFiles,
          })),
        remaining: this.dataLoss === null ? [] : [openingMessages.stillLost],
      }),
      engine: 'zookeeper',
      nowMs,
      quietMsMin,
      hasReports: false,
      otherMarks: [...otherMarks, ...lossMarks],
    });
  }
}

/** Returns the last time at which a quorum was observed. Null if the quorum is not lost, or the time is unknown. */
function lastMajorityMs(servers: readonly RemoteServerStatus[], total: number): number | null {
  const lastSeen = servers
    .filter(({ state }) => state.kind === 'unreachable' || state.kind === 'notServing')
    .filter(({ isObserver, standing }) => !isObserver && (standing ?? 'unconfirmed') === 'unconfirmed')
    .map(({ lastKnown }) => lastKnown?.atMs ?? null)
    .sort((a, b) => (a ?? 0) - (b ?? 0));
  return lastSeen[total - majorityOf(total)] ?? null;
}

/** A refused connection proves that the server is down. Otherwise only this computer may have lost it. */
const isRefused = ({ state }: RemoteServerStatus) =>
  state.kind === 'unreachable' && state.problem === 'refused';

function stateOf(server: RemoteServerStatus, term: number | null): MemberState {
  const { state, standing } = server;
  if (standing === 'probableLeader' && !isRefused(server)) return unknownMember;
  if (state.kind === 'unreachable') return { ...unknownMember, state: 'unreachable' };
  if (state.kind === 'notServing') return { ...unknownMember, state: 'electing' };
  const role = (state.kind === 'answered' && roles[state.mode]) || 'unknown';
  return { state: role, term: role === 'electing' || role === 'unknown' ? null : term, condition: null };
}
