/** What an application has held and done during one round. All times are wall-clock times. */

import { assert } from '#base/assert.ts';
import { sequenceOf } from '#base/lock-recipes.ts';
import { parentPath } from '#base/path.ts';
import type { RequestKind, TracedRequest } from '#engine/observation/traced-requests.ts';
import type { ConnectionReport } from '#engine/observation/traffic-report.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import {
  ephemeralKey,
  findOwnQueues,
  type OwnQueue,
  siblingsKey,
  type ZnodeRole,
  ZnodeRoles,
} from '../../client-history/recovery-rules.ts';
import { coveredKinds, kindsOf, type WatchKind } from '../../client-history/watch-kinds.ts';
import { append, exactKey } from './keys.ts';
import { addEvent, type PathHistory } from './path-history.ts';
import { addUse, type Use, type Uses, usesMax } from './uses.ts';

/** Requests that are closer together than this count as one occurrence. */
export const occurrenceMs = 250;
/** Beyond this, a request is recorded only together with those to its siblings. */
const exactActivitiesMax = 20_000;
const checksumsMax = 100_000;
const sentPerActivityMax = 10_000;
const failuresMax = { keys: 20_000, perKey: 10_000 };

export type HoldingKind = ZnodeRole | 'watcher';

export interface SessionState {
  readonly id: string;
  /** A test of one client also sees the other applications, which can take over its work. */
  readonly isTested: boolean;
  readonly isConnected: boolean;
  readonly timeoutMs: number;
  readonly ephemerals: readonly string[];
  /** The paths with their `watchBits`. */
  readonly watched: ReadonlyMap<string, number>;
}

export interface SessionQueue extends OwnQueue {
  readonly key: string;
  readonly session: string;
}

export interface Sample {
  readonly atMs: number;
  /** The number of connected sessions. Only their znodes and watches are counted. */
  readonly connected: number;
  readonly counts: ReadonlyMap<string, number>;
  /** The watches that `counts` omits: the client may have removed them, or has one of a kind that covers them. */
  readonly spare: ReadonlyMap<string, number>;
  readonly ownQueues: readonly SessionQueue[];
  /** A session without a connection still has ephemeral znodes. */
  readonly hasAbandonedZnodes: boolean;
}

export interface Holding {
  readonly kind: HoldingKind;
  /** Null for an ephemeral znode. */
  readonly watch: WatchKind | null;
  /** The paths at the time of the highest count, once for each session. */
  readonly paths: readonly string[];
  /** The session of each of those paths. */
  readonly sessions: readonly string[];
}

export interface Sent {
  readonly atMs: number;
  readonly session: string;
}

/** The requests of one kind to the children of one parent that have had the same error. */
export interface Failure {
  readonly kind: RequestKind;
  readonly siblings: string;
  /** The name of ZooKeeper's error, or `failed` for a `multi`. */
  readonly error: string;
  /** The latest occurrences, each with its number of requests. */
  readonly sent: (Sent & { readonly path: string; count: number })[];
}

type Held = Pick<Use, 'path' | 'session'> & Pick<Holding, 'watch'>;

/** The requests of one occurrence. */
export interface Burst {
  readonly atMs: number;
  count: number;
  /** The number of those requests that have `overlaps`, and the highest such value. */
  overlapping: number;
  depth: number;
  /** The session of the last such request. */
  session?: string;
}

/** How often the application has sent one request after Muster fired its watches. */
export interface Reaction extends Pick<TracedRequest, 'kind' | 'path'> {
  readonly total: number;
  /** The highest count of one instance, and the session of each of those requests. */
  readonly most: number;
  readonly sessions: readonly string[];
}

export interface Activity {
  readonly kind: RequestKind;
  readonly path: string;
  /** The key that it shares with the requests to its siblings. */
  readonly siblings: string;
  readonly occurrences: number[];
  readonly bursts: Burst[];
  readonly bySession: Map<string, number[]>;
  /** The first requests, each by itself. It has all of them unless `count` is higher than its length. */
  readonly sent: Sent[];
  count: number;
  /** The number of different paths under this key, not counting their numbers and UUIDs. */
  paths: number;
}

/** Several instances can lose a reply at once. A client notices a loss only after most of its session timeout. */
const simultaneousMs = 1_000;

export interface LostReply {
  readonly request: TracedRequest;
  readonly session: string;
  readonly atMs: number;
  /** The later sequential creates of the session under that parent, up to the first one with the same data. */
  readonly later: TracedRequest[];
  /** The session has deleted the znode before it created the next one. */
  isRemoved: boolean;
  /** The replies that were lost long after this one, because the fault was undone late on an overloaded machine. */
  laterLosses: number;
}

export interface ProcessEnd {
  readonly instance: number;
  readonly atMs: number;
  readonly code: number | null;
  readonly signal: string | null;
  /** Why the process is started again: because of `--restart`, or because it has refused to start. */
  readonly restart: 'always' | 'refusedStart' | null;
}

/** The part of a record whose values are replaced. */
interface State {
  readonly ends: readonly ProcessEnd[];
  /** The paths of the latest sample, by their key. */
  readonly present: ReadonlyMap<string, readonly string[]>;
  /** When each sequential znode of the latest sample was first seen. */
  readonly seenAtMs: ReadonlyMap<string, number>;
  readonly lostReply: LostReply | null;
  readonly sessionTimeoutMs: number;
  /** The longest timeout that a client has asked for, or else the granted one. */
  readonly requestedTimeoutMs: number;
  readonly connectedAtMs: number | null;
  /** Null until the application has given the signal that it has started, and without such a signal. */
  readonly readyAtMs: number | null;
  readonly faultAtMs: number | null;
  /** When Muster has expired the sessions of the recovered application. */
  readonly secondFaultAtMs: number | null;
  /** The last time at which the application did something new, or held more than ever before. */
  readonly changedAtMs: number;
  /** The last time at which something happened to which the application may have to react. */
  readonly disturbedAtMs: number;
}

/**
 * Only the methods change a record, and these invariants hold:
 * - `connectedAtMs`, `readyAtMs` and the times of the faults are set once,
 *   and `changedAtMs` and `disturbedAtMs` never decrease.
 * - The key of an activity's siblings precedes its own key, and both are in the order of their first requests.
 */
export class RunRecord {
  readonly startedAtMs: number;
  readonly samples: Sample[] = [];
  readonly holdings = new Map<string, Holding>();
  readonly activities = new Map<string, Activity>();
  readonly failures = new Map<string, Failure>();
  readonly uses: Uses = new Map();
  /** The keys of what the tested sessions have held or done. */
  readonly tested = new Set<string>();
  /** The first answered request of each kind, in the order of their occurrence. */
  readonly firstRequests = new Map<RequestKind, { readonly path: string; readonly atMs: number }>();
  /** The keys of the sequential creates that a session has sent twice with the same data. */
  readonly repeatedData = new Set<string>();
  readonly history: PathHistory = new Map();
  /** The instance of each session, as far as it is known. */
  readonly instances = new Map<string, number>();
  /** The watches whose events have repeatedly caused more requests than in the control. */
  readonly repeatedReactions: { readonly path: string; readonly reaction: Reaction }[] = [];
  #state: { -readonly [Name in keyof State]: State[Name] };
  #mostConnected = 0;
  #previous: readonly SessionState[] = [];
  readonly #checksums = new Set<string>();
  readonly #roles = new ZnodeRoles();
  /** The kinds of watches that the run has had on each path, as `watchBits`. */
  readonly #watchedBefore = new Map<string, number>();

  constructor(startedAtMs: number) {
    this.startedAtMs = startedAtMs;
    this.#state = {
      ends: [],
      present: new Map(),
      seenAtMs: new Map(),
      lostReply: null,
      sessionTimeoutMs: 0,
      requestedTimeoutMs: 0,
      connectedAtMs: null,
      readyAtMs: null,
      faultAtMs: null,
      secondFaultAtMs: null,
      changedAtMs: startedAtMs,
      disturbedAtMs: startedAtMs,
    };
  }

  get state(): State {
    return this.#state;
  }

  markDisturbed(atMs: number): void {
    this.#state.disturbedAtMs = Math.max(this.#state.disturbedAtMs, atMs);
  }

  /** Every instance has given the signal that it has started. */
  markReady(atMs: number): void {
    this.#state.readyAtMs ??= atMs;
    this.#markChanged(atMs);
  }

  markFault(atMs: number): void {
    assert(this.#state.faultAtMs === null, 'the fault of a round begins twice');
    this.#state.faultAtMs = atMs;
  }

  markSecondFault(atMs: number): void {
    assert(this.#state.secondFaultAtMs === null, 'the second fault of a round begins twice');
    this.#state.secondFaultAtMs = atMs;
  }

  addEnd(end: ProcessEnd): void {
    this.#state.ends = [...this.#state.ends, end];
    if (end.restart !== null) this.markDisturbed(end.atMs);
  }

  addSession(
    { timeoutMs, requestedTimeoutMs = timeoutMs }: Pick<ConnectionReport, 'timeoutMs' | 'requestedTimeoutMs'>,
    atMs: number,
  ): void {
    this.#state.requestedTimeoutMs = Math.max(this.#state.requestedTimeoutMs, requestedTimeoutMs);
    this.#state.connectedAtMs ??= atMs;
    this.#state.sessionTimeoutMs = Math.max(this.#state.sessionTimeoutMs, timeoutMs);
  }

  addSample(sessions: readonly SessionState[], atMs: number): void {
    this.#addSessionEnds(sessions, atMs);
    const connected = sessions.filter(({ isConnected }) => isConnected);
    const { present, spare } = this.#addHoldings(connected, atMs);
    if (connected.length > this.#mostConnected) this.#markChanged(atMs);
    this.#mostConnected = Math.max(this.#mostConnected, connected.length);
    // The znodes of a session that its client has given up disappear later, and the client may have to react to that.
    const hasAbandonedZnodes = sessions.some(
      (it) => it.isTested && !it.isConnected && it.ephemerals.length > 0,
    );
    if (hasAbandonedZnodes) this.markDisturbed(atMs);
    const sequential = connected.flatMap(({ ephemerals }) =>
      ephemerals.filter((it) => sequenceOf(it) !== null),
    );
    this.#state.seenAtMs = new Map(sequential.map((path) => [path, this.#state.seenAtMs.get(path) ?? atMs]));
    const withSpare = [...spare].map(
      ([key, paths]) => [key, [...(present.get(key) ?? []), ...paths]] as const,
    );
    this.#state.present = new Map([...present, ...withSpare]);
    this.samples.push({
      atMs,
      connected: connected.length,
      counts: lengthsOf(present),
      spare: lengthsOf(spare),
      ownQueues: connected.flatMap(({ id: session, ephemerals }) =>
        findOwnQueues(ephemerals, this.#roles).map((it) => ({ ...it, session, key: ephemeralKey(it.first) })),
      ),
      hasAbandonedZnodes,
    });
  }

  #addSessionEnds(sessions: readonly SessionState[], atMs: number): void {
    const live = new Set(sessions.map(({ id }) => id));
    const ended = this.#previous.filter(({ id }) => !live.has(id));
    // A sample comes late, and must not put a deletion after the create that has followed it.
    const present = new Set(ended.length === 0 ? [] : sessions.flatMap(({ ephemerals }) => ephemerals));
    for (const { id: session, ephemerals } of ended)
      for (const path of ephemerals.filter((it) => !present.has(it)))
        addEvent(this.history, { atMs, session, request: 'sessionEnd', path, result: 'ok' });
    this.#previous = sessions;
  }

  /** Returns the paths of the sessions by their keys. */
  #addHoldings(connected: readonly SessionState[], atMs: number) {
    const held = new Map<string, Held[]>();
    const spare = new Map<string, string[]>();
    for (const state of connected) {
      const { id: session, watched, ephemerals, isTested } = state;
      if (isTested) this.addSession(state, atMs);
      const add = (key: string, path: string, watch: WatchKind | null) => {
        if (isTested) this.tested.add(key);
        append(held, key, { path, session, watch });
        addUse(this.uses, { kind: watch ?? 'ephemeral', key, path, session }, atMs);
      };
      for (const path of ephemerals) add(ephemeralKey(path), path, null);
      for (const [path, bits] of watched) {
        this.#roles.addWatch(path, { watched, owned: () => ephemerals });
        const own = (bits & watchBits.checked) === 0 ? kindsOf(bits) : [];
        const before = (this.#watchedBefore.get(path) ?? 0) | bits;
        if (this.#watchedBefore.size < usesMax) this.#watchedBefore.set(path, before);
        for (const kind of coveredKinds(bits)) {
          if (own.includes(kind)) add(siblingsKey(kind, path), path, kind);
          else if ((before & watchBits[kind]) !== 0) append(spare, siblingsKey(kind, path), path);
        }
      }
    }
    const present = new Map<string, readonly string[]>();
    for (const [key, items] of held) {
      const paths = items.map(({ path }) => path);
      present.set(key, paths);
      const most = this.holdings.get(key)?.paths.length ?? 0;
      if (paths.length < most) continue;
      if (paths.length > most && this.tested.has(key)) this.#markChanged(atMs);
      const watch = items[0]?.watch ?? null;
      const kind = watch === null ? this.#roles.of(paths[0] ?? '') : 'watcher';
      this.holdings.set(key, { kind, watch, paths, sessions: items.map(({ session }) => session) });
    }
    return { present, spare };
  }

  #markChanged(atMs: number): void {
    this.#state.changedAtMs = Math.max(this.#state.changedAtMs, atMs);
  }

  addRequest(request: TracedRequest, session: Pick<SessionState, 'id' | 'isTested'>, atMs: number): void {
    const { kind, path, outcome, error } = request;
    const result = outcome === 'lost' ? outcome : (error ?? (outcome === 'answered' ? 'ok' : 'failed'));
    addEvent(this.history, {
      atMs,
      session: session.id,
      request: kind,
      path,
      result: request.partResult ?? result,
    });
    const siblings = siblingsKey(kind, path);
    // A missing znode is one of the two answers to `exists`, and not an error.
    if (
      session.isTested &&
      result !== 'ok' &&
      result !== 'lost' &&
      !(outcome === 'answered' && kind.startsWith('exists'))
    )
      this.#addFailure({ kind, siblings, error: result }, { atMs, session: session.id, path });
    if (outcome === 'nodeExists' || outcome === 'refused') return;
    addUse(this.uses, { kind, key: siblings, path, session: session.id }, atMs);
    if (session.isTested) {
      if (!this.tested.has(siblings)) this.#markChanged(atMs);
      if (!this.firstRequests.has(kind)) this.firstRequests.set(kind, { path, atMs });
    }
    const exact = exactKey(kind, path);
    const isNewPath = !this.activities.has(exact);
    const hasRoom = this.activities.size < exactActivitiesMax || !isNewPath;
    for (const key of hasRoom ? [siblings, exact] : [siblings]) {
      const activity: Activity = this.activities.get(key) ?? {
        kind,
        path,
        siblings,
        occurrences: [],
        bursts: [],
        bySession: new Map(),
        sent: [],
        count: 0,
        paths: 0,
      };
      const own = activity.bySession.get(session.id) ?? [];
      for (const times of [activity.occurrences, own])
        if (atMs - (times.at(-1) ?? -occurrenceMs) >= occurrenceMs) times.push(atMs);
      activity.bySession.set(session.id, own);
      addToBurst(activity, request, session.id);
      if (activity.count < sentPerActivityMax) activity.sent.push({ atMs, session: session.id });
      activity.count += 1;
      if (isNewPath) activity.paths += 1;
      this.activities.set(key, activity);
      if (session.isTested) this.tested.add(key);
    }
    this.#followSequential(request, session.id);
    if (outcome !== 'lost') return;
    this.#state.lostReply ??= {
      request,
      session: session.id,
      atMs,
      later: [],
      isRemoved: false,
      laterLosses: 0,
    };
    if (atMs - this.#state.lostReply.atMs >= simultaneousMs) this.#state.lostReply.laterLosses += 1;
  }

  #addFailure(subject: Omit<Failure, 'sent'>, request: Sent & { readonly path: string }): void {
    const key = `${subject.error} ${subject.siblings}`;
    if (this.failures.size >= failuresMax.keys && !this.failures.has(key)) return;
    const failure = this.failures.get(key) ?? { ...subject, sent: [] };
    this.failures.set(key, failure);
    const { sent } = failure;
    const last = sent.at(-1);
    const isSame = last?.session === request.session && request.atMs - last.atMs < occurrenceMs;
    if (isSame) last.count += 1;
    else if (sent.push({ ...request, count: 1 }) > failuresMax.perKey) sent.shift();
  }

  #followSequential(request: TracedRequest, session: string): void {
    const { kind, path, checksum } = request;
    const { lostReply } = this.#state;
    const lost = lostReply?.session === session ? lostReply : null;
    if (kind === 'delete' && path === lost?.request.path && lost.later.length === 0) lost.isRemoved = true;
    if (kind !== 'create-sequential' || this.#checksums.size >= checksumsMax) return;
    const sent = `${session} ${checksum} ${parentPath(path)}`;
    if (this.#checksums.has(sent)) this.repeatedData.add(siblingsKey(kind, path));
    this.#checksums.add(sent);
    const isAwaited = lost?.request.kind === kind && lost.later.at(-1)?.checksum !== lost.request.checksum;
    if (isAwaited && parentPath(path) === parentPath(lost.request.path)) lost.later.push(request);
  }

  /** The record up to now, which later additions leave unchanged. */
  copy(): RunRecord {
    const { samples, ...rest } = this;
    // The samples are immutable, and can be large.
    const copy = Object.assign(new RunRecord(this.startedAtMs), structuredClone(rest), {
      samples: [...samples],
    });
    copy.#state = structuredClone(this.#state);
    return copy;
  }

  samplesIn(fromMs: number, toMs: number): readonly Sample[] {
    return this.samples.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
  }
}

function addToBurst(
  { occurrences, bursts }: Activity,
  { overlaps = 0 }: TracedRequest,
  session: string,
): void {
  const index = occurrences.length - 1;
  const burst = bursts[index] ?? { atMs: Number(occurrences[index]), count: 0, overlapping: 0, depth: 0 };
  burst.count += 1;
  burst.overlapping += Math.sign(overlaps);
  burst.depth = Math.max(burst.depth, overlaps);
  if (overlaps > 0) burst.session = session;
  bursts[index] = burst;
}

const lengthsOf = (lists: ReadonlyMap<string, readonly string[]>): ReadonlyMap<string, number> =>
  new Map([...lists].map(([key, paths]) => [key, paths.length]));

/** The default of `maxSessionTimeout`. */
const usualTimeoutMaxMs = 40_000;

/** The session timeout that a client has in production, where no test shortens it. */
export const fullTimeoutMs = ({
  timeoutMs,
  requestedTimeoutMs = timeoutMs,
}: Pick<ConnectionReport, 'timeoutMs' | 'requestedTimeoutMs'>): number =>
  Math.max(timeoutMs, Math.min(requestedTimeoutMs, usualTimeoutMaxMs));
