/** Keeps what each client has experienced over time, and builds the lanes of the worst affected and of the groups. */

import { type ClientLane, type ClientSpan, returnMsMax, type TimeRange } from '#api/history/timeline.ts';
import { clientWaits, isSlowRequest } from '#api/timeline/interruptions.ts';
import { take } from '#base/take.ts';
import type { EnsembleTimeline } from '#features/shared/timeline/ensemble-timeline.ts';
import { linkSessions } from '#features/shared/timeline/session-chains.ts';
import { joinEqual, overlay, RangeSet, Track, totalMs } from '#features/shared/timeline/spans.ts';
import { timelineMessages as messages } from '#i18n/messages/timeline.en.ts';
import { hasMissedPromotion, LockHolders, type LockPlace } from './lock-holders.ts';
import type { ObservedSession } from './observed-client.ts';
import { endedSessionsMax, type Interruption, isDisconnected } from './session-history.ts';

const changesPerClientMax = 200;

interface ClientRecord {
  readonly session: ObservedSession;
  readonly openedAtMs: number;
  readonly members: Track<{ readonly member: number | null }>;
  readonly locks: Track<LockPlace>;
  readonly waits: RangeSet;
  /** The waits that may have begun later, because their member was not running. */
  readonly possibleWaits: RangeSet;
  /** The waits in which its connection was lost or cut. In the others, only a response was late. */
  readonly disconnections: RangeSet;
}

interface ReadOptions {
  readonly count: number;
  readonly ensemble: EnsembleTimeline;
  readonly hidesLoads?: boolean;
}

/** The times in which a member was suspended or did not report. */
type Silences = (member: number) => readonly (TimeRange & Pick<ClientSpan, 'state'>)[];

export class ClientLanes {
  readonly locks = new LockHolders((id, lock, atMs) => this.#live.get(id)?.locks.set(atMs, lock));
  readonly #live = new Map<string, ClientRecord>();
  /** As in the history of the sessions, the closed ones do not displace those that have expired. */
  readonly #closed = new Set<ClientRecord>();
  readonly #expired = new Set<ClientRecord>();
  /** A client that was affected before this time is no longer kept, so a group may have been worse than it shows. */
  #forgottenUntilMs = Number.NEGATIVE_INFINITY;

  /** Call for each new connection of a session. */
  connected(session: ObservedSession): void {
    const { openedAtMs } = session.connection;
    const record: ClientRecord = this.#live.get(session.id) ?? {
      session,
      openedAtMs,
      members: new Track<{ member: number | null }>(changesPerClientMax, { member: null }),
      locks: new Track<LockPlace>(changesPerClientMax, null),
      waits: new RangeSet(changesPerClientMax),
      possibleWaits: new RangeSet(changesPerClientMax),
      disconnections: new RangeSet(changesPerClientMax),
    };
    this.#live.set(session.id, record);
    record.members.set(openedAtMs, { member: session.member });
  }

  interrupted({ session, fromMs, toMs, isUpperBound, move }: Interruption): void {
    const record = this.#live.get(session.id);
    if (record === undefined || fromMs >= toMs) return;
    (isUpperBound ? record.possibleWaits : record.waits).add({ fromMs, toMs });
    // The end of a connection can be reported after its successor.
    if (move !== null || session.cutAtMs !== null || toMs === session.connection.openedAtMs)
      record.disconnections.add({ fromMs, toMs });
  }

  /** Each session comes with the ephemeral znodes that it had. */
  ended(sessions: ReadonlyMap<ObservedSession, readonly string[]>): void {
    for (const [{ id, end }] of sessions) {
      const record = this.#live.get(id);
      if (record === undefined) continue;
      this.#live.delete(id);
      const kept = end?.kind === 'closed' ? this.#closed : this.#expired;
      kept.add(record);
      for (const oldest of take(kept, kept.size - endedSessionsMax)) {
        kept.delete(oldest);
        const affectedUntilMs =
          kept === this.#expired ? oldest.session.end?.atMs : oldest.waits.ranges.at(-1)?.toMs;
        this.#forgottenUntilMs = Math.max(this.#forgottenUntilMs, affectedUntilMs ?? this.#forgottenUntilMs);
      }
    }
    for (const [{ id, end }, paths] of [...sessions].sort(
      ([a], [b]) => (a.end?.atMs ?? 0) - (b.end?.atMs ?? 0),
    ))
      for (const path of paths) this.locks.release(path, id, end?.atMs ?? 0);
  }

  /** When the last client whose session has expired in the range has opened a new one soon after, or 0. */
  returnedAtMs(range: TimeRange): number {
    const expired = [...this.#expired].filter(
      ({ session }) => endOf(session) >= range.fromMs && endOf(session) <= range.toMs,
    );
    if (expired.length === 0) return 0;
    const later = [...this.#live.values(), ...this.#closed].filter(
      ({ openedAtMs }) => openedAtMs >= range.fromMs && openedAtMs <= range.toMs + returnMsMax,
    );
    const chains = linkSessions([...expired, ...later].filter((record) => !isOwn(record)));
    const returns = chains.flatMap(
      ([first, second]) => (first.session.end?.kind !== 'closed' && second) || [],
    );
    return returns.reduce((last, { openedAtMs }) => Math.max(last, openedAtMs), 0);
  }

  /** `count` applications get a lane of their own. The clients of a load fault would reveal that fault in a drill. */
  read(range: TimeRange, { count, ensemble, hidesLoads = false }: ReadOptions): readonly ClientLane[] {
    this.locks.flush();
    const silences = silencesIn(range, ensemble);
    const all = [...this.#live.values(), ...this.#expired, ...this.#closed]
      .filter(({ openedAtMs, session }) => openedAtMs < range.toMs && endOf(session) > range.fromMs)
      .filter(({ session }) => !hidesLoads || session.role !== 'load')
      .map((record) => ({ ...record, spans: spansOf(record, range, { silences, gaps: ensemble.gaps }) }));
    const ranked = linkSessions(all.filter((record) => !isOwn(record)))
      .map((chain) => {
        const [{ session }, ...later] = chain;
        const spans = chain.flatMap(({ spans }, index) =>
          until(spans, chain[index + 1]?.openedAtMs ?? range.toMs),
        );
        const laterSessions = later.map(({ session, openedAtMs, isPresumed }) => ({
          session: session.id,
          atMs: openedAtMs,
          isPresumed,
        }));
        return { session, laterSessions, spans, harm: harmOf(spans, range) };
      })
      .sort((a, b) => a.harm.reduce((order, value, i) => order || (b.harm[i] ?? 0) - value, 0));
    const own = all.filter(isOwn);
    const group = (
      kind: 'others' | 'muster',
      clients: readonly Pick<ClientLane, 'spans'>[],
      count = clients.length,
    ): ClientLane[] => {
      if (clients.length === 0) return [];
      const forgotten = [{ fromMs: range.fromMs, toMs: this.#forgottenUntilMs }];
      const spans = overlay(worstOf(clients.flatMap((it) => it.spans)), forgotten, unknownIfServed);
      return [{ kind, session: null, name: messages[kind]({ count }), count, spans: joinEqual(spans) }];
    };
    return [
      ...ranked.slice(0, count).map(
        ({ session: { id, name }, laterSessions, spans }): ClientLane => ({
          kind: 'client',
          session: id,
          ...(laterSessions.length > 0 && { laterSessions }),
          name,
          count: 1,
          spans: joinEqual(spans),
        }),
      ),
      ...group('others', ranked.slice(count)),
      ...group('muster', own, countClients(own)),
    ];
  }
}

const endOf = ({ end }: ObservedSession) => end?.atMs ?? Number.POSITIVE_INFINITY;

const isOwn = ({ session: { role } }: ClientRecord) => role === 'workload' || role === 'load';

/** Muster's own clients have no names, but each replaces a lost session with a new one. */
function countClients(records: readonly ClientRecord[]): number {
  const lost = records.filter(({ session: { end } }) => end !== null && end.kind !== 'closed');
  const lostAtMs = Math.min(...lost.map(({ session }) => session.connection.closedAtMs ?? endOf(session)));
  return (
    records.length - Math.min(lost.length, records.filter(({ openedAtMs }) => openedAtMs > lostAtMs).length)
  );
}

const until = (spans: readonly ClientSpan[], endMs: number) =>
  spans.flatMap((span) => (span.fromMs < endMs ? { ...span, toMs: Math.min(span.toMs, endMs) } : []));

const waiting = () => ({ state: 'waiting', member: null }) as const;
const unknownIfServed = (_: TimeRange, { state }: ClientSpan): Partial<ClientSpan> =>
  state === 'served' ? { state: 'unknown', member: null } : {};

function silencesIn(range: TimeRange, ensemble: EnsembleTimeline): Silences {
  const known = new Map<number, ReturnType<Silences>>();
  return (member) => {
    const silences =
      known.get(member) ??
      ensemble
        .memberSpans(member, range)
        .filter(({ state }) => state === 'paused' || state === 'unknown')
        .map((span) => ({ ...span, state: span.state === 'paused' ? 'waiting' : 'unknown' }) as const);
    known.set(member, silences);
    return silences;
  };
}

function spansOf(
  { session, members, locks, waits, possibleWaits, disconnections }: ClientRecord,
  range: TimeRange,
  { silences, gaps }: { readonly silences: Silences; readonly gaps: RangeSet },
): readonly ClientSpan[] {
  const { end, unserved, connection } = session;
  const life = { fromMs: range.fromMs, toMs: Math.min(range.toMs, endOf(session)) };
  const served = { state: 'served', count: 1, lock: null } as const;
  const connected = members
    .spans(life)
    .flatMap((span) =>
      overlay<ClientSpan, ReturnType<Silences>[number]>(
        [{ ...served, ...span }],
        silences(span.member ?? 0),
        ({ state }) => ({ state, member: null }),
      ),
    );
  const from = (fromMs: number | null | undefined) =>
    typeof fromMs === 'number' ? [{ ...life, fromMs }] : [];
  const forgottenUntilMs = Math.max(waits.forgottenUntilMs, possibleWaits.forgottenUntilMs);
  const uncertain = [[{ ...life, toMs: forgottenUntilMs }], gaps.ranges, possibleWaits.ranges];
  // A client that closes its session waits for nothing afterwards.
  const present = connection.isClosing ? null : unserved;
  const certainFromMs = present?.isUpperBound ? connection.closedAtMs : present?.fromMs;
  let spans: readonly ClientSpan[] = connected;
  for (const ranges of [...uncertain, from(present?.fromMs)]) spans = overlay(spans, ranges, unknownIfServed);
  for (const ranges of [waits.ranges, from(certainFromMs)]) spans = overlay(spans, ranges, waiting);
  const isLost = present !== null && (isDisconnected(session) || end !== null);
  const lost = [...disconnections.ranges, ...(isLost ? from(present.fromMs) : [])];
  const slow = clientWaits(spans, life).filter(
    (wait) => !lost.some(({ fromMs, toMs }) => fromMs < wait.toMs && toMs > wait.fromMs),
  );
  spans = overlay(spans, slow, (_, { state }) => (state === 'waiting' ? { isSlow: true as const } : {}));
  if (session.isSilent) spans = overlay(spans, from(present?.fromMs), () => ({ isSilent: true as const }));
  const places = locks.spans(life).flatMap((place) => {
    const missed = lost.filter(
      ({ fromMs, toMs }) =>
        hasMissedPromotion(place.promotedAtMs, fromMs) && Number(place.promotedAtMs) < toMs,
    );
    return overlay([place], missed, () => ({ isHeld: false }));
  });
  spans = overlay(spans, places, ({ path, isHeld }) => ({ lock: { path, isHeld } }));
  if (end === null || end.kind === 'closed' || end.atMs >= range.toMs) return spans;
  return [...spans, { ...served, state: 'expired', member: null, fromMs: end.atMs, toMs: range.toMs }];
}

/** The criteria by which one client is worse affected than another, the most important first. */
function harmOf(spans: readonly ClientSpan[], range: TimeRange): readonly number[] {
  const hasHeld = spans.some(({ lock }) => lock?.isHeld);
  const hasExpired = spans.some(({ state }) => state === 'expired');
  return [
    Number(hasExpired) + Number(hasExpired && hasHeld),
    totalMs(clientWaits(spans, range).filter((wait) => !isSlowRequest(wait))),
    totalMs(spans.filter(({ state }) => state === 'waiting')),
    Number(hasHeld) + Number(spans.some(({ lock }) => lock !== null)),
    totalMs(spans),
  ];
}

/** An expired session is shown only while no other is left, because its client usually opens a new one. */
function worstOf(spans: readonly ClientSpan[]): readonly ClientSpan[] {
  const changes = spans
    .flatMap(({ state, isSlow, fromMs, toMs }) => [
      { atMs: fromMs, state: isSlow ? ('slow' as const) : state, change: 1 },
      { atMs: toMs, state: isSlow ? ('slow' as const) : state, change: -1 },
    ])
    .sort((a, b) => a.atMs - b.atMs);
  const counts = { waiting: 0, slow: 0, unknown: 0, served: 0, expired: 0 };
  const worst: ClientSpan[] = [];
  for (const [index, { atMs, state: changed, change }] of changes.entries()) {
    counts[changed] += change;
    const toMs = changes[index + 1]?.atMs ?? atMs;
    const state = (['waiting', 'slow', 'unknown', 'served', 'expired'] as const).find((it) => counts[it] > 0);
    if (state === undefined || toMs === atMs) continue;
    const shown = state === 'slow' ? ({ state: 'waiting', isSlow: true } as const) : { state };
    worst.push({ ...shown, count: counts[state], member: null, lock: null, fromMs: atMs, toMs });
  }
  return worst;
}
