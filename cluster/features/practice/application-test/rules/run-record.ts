/** What an application has held and done during one round. All times are wall-clock times. */

import { sequenceOf } from '../../../../base/lock-recipes.ts';
import { parentPath } from '../../../../base/path.ts';
import type { RequestKind, TracedRequest } from '../../../../engine/observation/traced-requests.ts';
import { watchBits } from '../../../../engine/observation/watched-paths.ts';
import { ephemeralKind, exactKey, type HoldingKind, siblingsKey } from './keys.ts';

/** Requests that are closer together than this count as one occurrence. */
const occurrenceMs = 250;
/** Beyond this, a request is recorded only together with those to its siblings. */
const exactActivitiesMax = 20_000;
const fillingPerOccurrenceMin = 5;
const checksumsMax = 100_000;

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

/** Several sequential znodes of one session under one parent. */
export interface OwnSiblings {
  readonly key: string;
  readonly session: string;
  readonly count: number;
  readonly first: string;
  readonly last: string;
}

export interface Sample {
  readonly atMs: number;
  /** The number of connected sessions. Only their znodes and watches are counted. */
  readonly connected: number;
  readonly counts: ReadonlyMap<string, number>;
  /** The watches that the client may have removed, which `counts` omits. */
  readonly checked: ReadonlyMap<string, number>;
  readonly ownSiblings: readonly OwnSiblings[];
}

export interface Holding {
  readonly kind: HoldingKind;
  /** The paths at the time of the highest count, once for each session. */
  paths: readonly string[];
}

export interface Activity {
  readonly kind: RequestKind;
  readonly path: string;
  /** The key that it shares with the requests to its siblings. */
  readonly siblings: string;
  readonly occurrences: number[];
  readonly bySession: Map<string, number[]>;
  count: number;
}

export interface LostReply {
  readonly request: TracedRequest;
  readonly session: string;
  readonly atMs: number;
  /** The later sequential creates of the session under that parent, up to the first one with the same data. */
  readonly later: TracedRequest[];
  /** The session has deleted the znode before it created the next one. */
  isRemoved: boolean;
}

export interface ProcessEnd {
  readonly instance: number;
  readonly atMs: number;
  readonly code: number | null;
  readonly signal: string | null;
  readonly isRestarted: boolean;
}

export class RunRecord {
  readonly startedAtMs: number;
  readonly samples: Sample[] = [];
  readonly holdings = new Map<string, Holding>();
  readonly activities = new Map<string, Activity>();
  /** The keys of what the tested sessions have held or done. */
  readonly tested = new Set<string>();
  /** The first answered request of each kind, in the order of their occurrence. */
  readonly firstRequests = new Map<RequestKind, { readonly path: string; readonly atMs: number }>();
  /** The keys of the sequential creates that a session has sent twice with the same data. */
  readonly repeatedData = new Set<string>();
  /** The latest ephemeral znode under each key of a registration whose create was answered with NodeExists. */
  readonly existing = new Map<string, string>();
  readonly ends: ProcessEnd[] = [];
  /** The paths of the latest sample, by their key. */
  present: ReadonlyMap<string, readonly string[]> = new Map();
  /** When each sequential znode of the latest sample was first seen. */
  seenAtMs: ReadonlyMap<string, number> = new Map();
  lostReply: LostReply | null = null;
  connectedAtMs: number | null = null;
  sessionTimeoutMs = 0;
  /** The last time at which the application did something new, or held more than ever before. */
  changedAtMs: number;
  /** The last time at which something happened to which the application may have to react. */
  disturbedAtMs: number;
  #mostConnected = 0;
  readonly #checksums = new Set<string>();

  constructor(startedAtMs: number) {
    this.startedAtMs = startedAtMs;
    this.changedAtMs = startedAtMs;
    this.disturbedAtMs = startedAtMs;
  }

  addSession({ timeoutMs }: Pick<SessionState, 'timeoutMs'>, atMs: number): void {
    this.connectedAtMs ??= atMs;
    this.sessionTimeoutMs = Math.max(this.sessionTimeoutMs, timeoutMs);
  }

  addSample(sessions: readonly SessionState[], atMs: number): void {
    const connected = sessions.filter(({ isConnected }) => isConnected);
    const present = new Map<string, string[]>();
    const checked = new Map<string, string[]>();
    for (const session of connected) {
      if (session.isTested) this.addSession(session, atMs);
      const add = (kind: HoldingKind, path: string) => {
        const key = siblingsKey(kind, path);
        if (!this.holdings.has(key)) this.holdings.set(key, { kind, paths: [] });
        if (session.isTested) this.tested.add(key);
        append(present, key, path);
      };
      for (const path of session.ephemerals) add(ephemeralKind(path), path);
      for (const [path, bits] of session.watched) {
        if ((bits & watchBits.checked) === 0) add('watcher', path);
        else append(checked, siblingsKey('watcher', path), path);
      }
    }
    for (const [key, paths] of present) {
      const holding = this.holdings.get(key);
      if (holding === undefined || paths.length < holding.paths.length) continue;
      if (paths.length > holding.paths.length && this.tested.has(key)) this.changedAtMs = atMs;
      holding.paths = paths;
    }
    if (connected.length > this.#mostConnected) this.changedAtMs = atMs;
    this.#mostConnected = Math.max(this.#mostConnected, connected.length);
    // The znodes of a session that its client has given up disappear later, and the client may have to react to that.
    if (sessions.some((it) => it.isTested && !it.isConnected && it.ephemerals.length > 0))
      this.disturbedAtMs = atMs;
    const sequential = connected.flatMap(({ ephemerals }) => ephemerals.filter(isSequential));
    this.seenAtMs = new Map(sequential.map((path) => [path, this.seenAtMs.get(path) ?? atMs]));
    const withChecked = [...checked].map(
      ([key, paths]) => [key, [...(present.get(key) ?? []), ...paths]] as const,
    );
    this.present = new Map([...present, ...withChecked]);
    this.samples.push({
      atMs,
      connected: connected.length,
      counts: lengthsOf(present),
      checked: lengthsOf(checked),
      ownSiblings: connected.flatMap(ownSiblingsOf),
    });
  }

  addRequest(request: TracedRequest, session: Pick<SessionState, 'id' | 'isTested'>, atMs: number): void {
    const { kind, path, outcome } = request;
    if (outcome === 'nodeExists' && kind === 'create-ephemeral')
      this.existing.set(siblingsKey('registration', path), path);
    if (outcome === 'nodeExists' || outcome === 'refused') return;
    const siblings = siblingsKey(kind, path);
    if (session.isTested) {
      if (this.#isFilling(request, siblings) || !this.tested.has(siblings)) this.changedAtMs = atMs;
      if (!this.firstRequests.has(kind)) this.firstRequests.set(kind, { path, atMs });
    }
    const exact = exactKey(kind, path);
    const hasRoom = this.activities.size < exactActivitiesMax || this.activities.has(exact);
    for (const key of hasRoom ? [siblings, exact] : [siblings]) {
      const activity: Activity = this.activities.get(key) ?? {
        kind,
        path,
        siblings,
        occurrences: [],
        bySession: new Map(),
        count: 0,
      };
      const own = activity.bySession.get(session.id) ?? [];
      for (const times of [activity.occurrences, own])
        if (atMs - (times.at(-1) ?? -occurrenceMs) >= occurrenceMs) times.push(atMs);
      activity.bySession.set(session.id, own);
      activity.count += 1;
      this.activities.set(key, activity);
      if (session.isTested) this.tested.add(key);
    }
    this.#followSequential(request, session.id);
    if (outcome === 'lost')
      this.lostReply ??= { request, session: session.id, atMs, later: [], isRemoved: false };
  }

  /** An application that creates znodes quickly, and deletes none, has not finished its start. */
  #isFilling({ kind, path }: TracedRequest, key: string): boolean {
    const creates = kind === 'create' ? this.activities.get(key) : undefined;
    if (creates === undefined || this.activities.has(siblingsKey('delete', path))) return false;
    return creates.count > fillingPerOccurrenceMin * creates.occurrences.length;
  }

  #followSequential(request: TracedRequest, session: string): void {
    const { kind, path, checksum } = request;
    const lost = this.lostReply?.session === session ? this.lostReply : null;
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
    return Object.assign(new RunRecord(this.startedAtMs), structuredClone(rest), { samples: [...samples] });
  }

  samplesIn(fromMs: number, toMs: number): readonly Sample[] {
    return this.samples.filter(({ atMs }) => atMs >= fromMs && atMs <= toMs);
  }
}

const isSequential = (path: string): boolean => sequenceOf(path) !== null;

const lengthsOf = (lists: ReadonlyMap<string, readonly string[]>): ReadonlyMap<string, number> =>
  new Map([...lists].map(([key, paths]) => [key, paths.length]));

function append(lists: Map<string, string[]>, key: string, path: string): void {
  const list = lists.get(key);
  if (list === undefined) lists.set(key, [path]);
  else list.push(path);
}

function ownSiblingsOf({ id: session, ephemerals }: SessionState): readonly OwnSiblings[] {
  const byParent = new Map<string, string[]>();
  const ordered = ephemerals
    .filter(isSequential)
    .sort((a, b) => Number(sequenceOf(a)) - Number(sequenceOf(b)));
  for (const path of ordered) append(byParent, parentPath(path), path);
  return [...byParent.values()].flatMap(([first = '', ...others]) => {
    const last = others.at(-1);
    const key = siblingsKey(ephemeralKind(first), first);
    return last === undefined ? [] : { key, session, count: others.length + 1, first, last };
  });
}
