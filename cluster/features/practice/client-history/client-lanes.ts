/** Keeps what each client has experienced over time, and builds the lanes of the worst affected and of the groups. */

import type { ClientLane, ClientSpan, TimeRange } from '../../../api/history/lanes.ts';
import { take } from '../../../base/take.ts';
import { laneMessages as messages } from '../../../i18n/messages/lanes.en.ts';
import type { EnsembleLanes } from '../../shared/lanes/ensemble-lanes.ts';
import { joinEqual, overlay, RangeSet, Track, totalMs } from '../../shared/lanes/spans.ts';
import { LockHolders } from './lock-holders.ts';
import { endedSessionsMax, type Interruption, type ObservedSession } from './session-history.ts';

const changesPerClientMax = 200;

interface ClientRecord {
  readonly session: ObservedSession;
  readonly openedAtMs: number;
  readonly members: Track<{ readonly member: number | null }>;
  readonly locks: Track<NonNullable<ClientSpan['lock']>>;
  readonly waits: RangeSet;
  /** The waits that may have begun later, because their member was not running. */
  readonly possibleWaits: RangeSet;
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
      locks: new Track<NonNullable<ClientSpan['lock']>>(changesPerClientMax, null),
      waits: new RangeSet(changesPerClientMax),
      possibleWaits: new RangeSet(changesPerClientMax),
    };
    this.#live.set(session.id, record);
    record.members.set(openedAtMs, { member: session.member });
  }

  interrupted({ session, fromMs, toMs, isUpperBound }: Interruption): void {
    const record = this.#live.get(session.id);
    if (fromMs < toMs) (isUpperBound ? record?.possibleWaits : record?.waits)?.add({ fromMs, toMs });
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
    for (const [{ end }, paths] of [...sessions].sort(([a], [b]) => (a.end?.atMs ?? 0) - (b.end?.atMs ?? 0)))
      for (const path of paths) this.locks.set(path, null, end?.atMs ?? 0);
  }

  /** `count` applications get a lane of their own. */
  read(range: TimeRange, count: number, ensemble: EnsembleLanes): readonly ClientLane[] {
    this.locks.flush();
    const silences = silencesIn(range, ensemble);
    const all = [...this.#live.values(), ...this.#expired, ...this.#closed]
      .filter(({ openedAtMs, session }) => openedAtMs < range.toMs && endOf(session) > range.fromMs)
      .map((record) => ({ ...record, spans: spansOf(record, range, { silences, gaps: ensemble.gaps }) }));
    const isOwn = ({ session: { role } }: ClientRecord) => role === 'workload' || role === 'load';
    const ranked = all
      .filter((record) => !isOwn(record))
      .map((record) => ({ ...record, harm: harmOf(record.spans) }))
      .sort((a, b) => a.harm.reduce((order, value, i) => order || (b.harm[i] ?? 0) - value, 0));
    const group = (kind: 'others' | 'muster', clients: typeof all): ClientLane[] => {
      if (clients.length === 0) return [];
      const forgotten = [{ fromMs: range.fromMs, toMs: this.#forgottenUntilMs }];
      const spans = overlay(worstOf(clients.flatMap((it) => it.spans)), forgotten, unknownIfServed);
      const size = { count: clients.length };
      return [{ kind, session: null, name: messages[kind](size), ...size, spans: joinEqual(spans) }];
    };
    return [
      ...ranked.slice(0, count).map(
        ({ session: { id, name }, spans }): ClientLane => ({
          kind: 'client',
          session: id,
          name,
          count: 1,
          spans: joinEqual(spans),
        }),
      ),
      ...group('others', ranked.slice(count)),
      ...group('muster', all.filter(isOwn)),
    ];
  }
}

const endOf = ({ end }: ObservedSession) => end?.atMs ?? Number.POSITIVE_INFINITY;

const waiting = () => ({ state: 'waiting', member: null }) as const;
const unknownIfServed = (_: TimeRange, { state }: ClientSpan): Partial<ClientSpan> =>
  state === 'served' ? { state: 'unknown', member: null } : {};

function silencesIn(range: TimeRange, ensemble: EnsembleLanes): Silences {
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
  { session, members, locks, waits, possibleWaits }: ClientRecord,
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
  spans = overlay(spans, locks.spans(life), ({ path, isHeld }) => ({ lock: { path, isHeld } }));
  if (end === null || end.kind === 'closed' || end.atMs >= range.toMs) return spans;
  return [...spans, { ...served, state: 'expired', member: null, fromMs: end.atMs, toMs: range.toMs }];
}

/** The criteria by which one client is worse affected than another, the most important first. */
function harmOf(spans: readonly ClientSpan[]): readonly number[] {
  const hasHeld = spans.some(({ lock }) => lock?.isHeld);
  const hasExpired = spans.at(-1)?.state === 'expired';
  return [
    Number(hasExpired) + Number(hasExpired && hasHeld),
    totalMs(spans.filter(({ state }) => state === 'waiting')),
    Number(hasHeld) + Number(spans.some(({ lock }) => lock !== null)),
    totalMs(spans),
  ];
}

/** An expired session is shown only while no other is left, because its client usually opens a new one. */
function worstOf(spans: readonly ClientSpan[]): readonly ClientSpan[] {
  const changes = spans
    .flatMap(({ state, fromMs, toMs }) => [
      { atMs: fromMs, state, change: 1 },
      { atMs: toMs, state, change: -1 },
    ])
    .sort((a, b) => a.atMs - b.atMs);
  const counts = { waiting: 0, unknown: 0, served: 0, expired: 0 };
  const worst: ClientSpan[] = [];
  for (const [index, { atMs, state: changed, change }] of changes.entries()) {
    counts[changed] += change;
    const toMs = changes[index + 1]?.atMs ?? atMs;
    const state = (['waiting', 'unknown', 'served', 'expired'] as const).find((it) => counts[it] > 0);
    if (state !== undefined && toMs > atMs)
      worst.push({ state, count: counts[state], member: null, lock: null, fromMs: atMs, toMs });
  }
  return worst;
}
