/** What each client went through during one failure. */

import { affectedClientsMax, type FailureSummary } from '#api/history/accounts.ts';
import { durationText } from '#base/duration-text.ts';
import { notableWaitMs, type WaitStart } from '#engine/observation/traffic-report.ts';
import { isContender } from '#features/shared/inspect/session-name.ts';
import { type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { accountMessages as messages } from '#i18n/messages/account.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { type Interruption, isDisconnected } from '../client-history/session-history.ts';
import { shortList } from '../client-history/session-text.ts';
import type { Delay } from './client-consequences.ts';
import { groupClients, heldLocks, type Impact, impactText, type Row, waitText } from './client-groups.ts';

/** Each check can read every session. */
const returnsCheckedMax = 50;

/** A session that is currently without service, and the start of that wait. */
export interface Wait {
  readonly session: ObservedSession;
  readonly start: WaitStart;
}

export class ClientImpact {
  readonly #impacts = new Map<ObservedSession, Impact>();
  /** The sessions whose links a fault has cut. */
  readonly #cutOff = new WeakSet<ObservedSession>();
  /** Whether any client had a session during the failure. */
  hadClients = false;
  /** The start of the first wait that has ended in an expiry. */
  expiringSinceMs = Number.POSITIVE_INFINITY;
  /** The end of the last wait, or the last expiry. */
  affectedUntilMs = 0;

  /** A client has lost its connection or its session. */
  get hadDisconnects(): boolean {
    return [...this.#impacts.values()].some(({ reconnections, end }) => reconnections > 0 || end !== null);
  }

  /** The number of applications that have lost an ephemeral znode. */
  get losses(): number {
    return [...this.#impacts].filter(
      ([{ role }, { end }]) => role === 'application' && (end?.loss?.ephemerals.count ?? 0) > 0,
    ).length;
  }

  /** The sessions that the failure has ended. */
  get ended(): readonly ObservedSession[] {
    return [...this.#impacts].flatMap(([session, { end }]) => (end === null ? [] : session));
  }

  /** One sentence for the locks that were lost, and one for the other ephemeral znodes, without those of the workload. */
  get lossTexts(): readonly DisplayText[] {
    const holders = this.#endedApplications.filter((session) => heldLocks(session).length > 0);
    const locks = [...new Set(holders.flatMap(heldLocks))];
    const clients = shortList(uniqueTexts(holders.map(({ name }) => name)));
    return [
      ...(locks.length === 0
        ? []
        : [messages.holdersLost({ clients, count: locks.length, paths: shortList(locks) })]),
      ...this.ephemeralNotes(() => false).map(({ text }) => text),
    ];
  }

  /** The ephemeral znodes other than those of locks. They are back only if each one is known to be. */
  ephemeralNotes(
    hasReturned: (path: string, sinceMs: number) => boolean,
  ): NonNullable<FailureSummary['notes']> {
    const ends = this.#endedApplications.flatMap(({ end }) =>
      end?.loss ? { ...end.loss, atMs: end.atMs } : [],
    );
    const lost = ends.flatMap(({ ephemerals, atMs }) =>
      ephemerals.paths.flatMap((path) => (isContender(path) ? [] : { path, atMs })),
    );
    const count = ends.reduce((sum, { ephemerals, locks }) => sum + ephemerals.count - locks.length, 0);
    const [first] = lost;
    if (first === undefined) return [];
    const isBack =
      lost.length === count &&
      count <= returnsCheckedMax &&
      lost.every(({ path, atMs }) => hasReturned(path, atMs));
    return [
      {
        text: (isBack ? messages.ephemeralsBack : messages.ephemeralsLost)({ count, path: first.path }),
        isLoss: !isBack,
      },
    ];
  }

  get #endedApplications(): readonly ObservedSession[] {
    return this.ended.filter(({ role }) => role === 'application' || role === 'example');
  }

  add({ session, move, toMs, ...start }: Interruption): void {
    this.affectedUntilMs = Math.max(this.affectedUntilMs, toMs);
    if (session.cutAtMs !== null) this.#cutOff.add(session);
    const impact = withWait(this.#impactOn(session), start, toMs);
    this.#set(
      session,
      move === null
        ? impact
        : {
            ...impact,
            lastMember: move.to,
            reconnections: impact.reconnections + 1,
            ...(impact.reconnections === 0 && { firstMember: move.from }),
          },
    );
  }

  addExpiry(session: ObservedSession): void {
    const { end, unserved } = session;
    if (unserved?.isUpperBound === false)
      this.expiringSinceMs = Math.min(this.expiringSinceMs, unserved.fromMs);
    this.affectedUntilMs = Math.max(this.affectedUntilMs, end?.atMs ?? 0);
    this.#set(session, { ...withWait(this.#impactOn(session), unserved, end?.atMs ?? 0), end });
  }

  /** `waiting` are the sessions that this failure has left without service until now. */
  describe({
    waiting,
    nowMs,
    count,
  }: {
    readonly waiting: readonly Wait[];
    readonly nowMs: number;
    readonly count: number;
  }) {
    const impacts = new Map(this.#impacts);
    for (const { session, start } of waiting)
      impacts.set(session, {
        ...withWait(this.#impactOn(session), start, nowMs),
        isWaiting: true,
      });
    const rows = [...impacts].map(([session, impact]): Row => ({ ...impact, session })).sort(byImportance);
    const clients = rows.slice(0, count).map(({ session: { id, name, role }, ...impact }) => ({
      session: id,
      name,
      role,
      ...impact,
      text: impactText(impact),
      outcome: impactText({ ...impact, withoutServiceMs: 0 }),
    }));
    const unaffected = this.hadClients
      ? messages.unaffected({ duration: durationText(notableWaitMs) })
      : messages.noClients;
    const delays = rows.flatMap(({ session, end, withoutServiceMs, firstMember, reconnections }): Delay[] => {
      const isSlow =
        reconnections === 0 &&
        !this.#cutOff.has(session) &&
        !waiting.some((it) => it.session === session && (isDisconnected(session) || it.start.isUpperBound));
      return end === null && withoutServiceMs >= notableWaitMs
        ? [{ session, member: firstMember, durationMs: withoutServiceMs, isSlow }]
        : [];
    });
    return {
      delays,
      clients,
      clientGroups: groupClients(rows, count),
      clientCount: rows.length,
      answer: rows.length === 0 ? unaffected : summarize(rows),
    };
  }

  #impactOn(session: ObservedSession): Impact {
    const { member } = session;
    return (
      this.#impacts.get(session) ?? {
        firstMember: member,
        lastMember: member,
        reconnections: 0,
        withoutServiceMs: 0,
        isUpperBound: false,
        isWaiting: false,
        end: null,
      }
    );
  }

  #set(session: ObservedSession, impact: Impact): void {
    if (this.#impacts.size < affectedClientsMax || this.#impacts.has(session))
      this.#impacts.set(session, impact);
  }
}

function withWait(impact: Impact, start: WaitStart | null, toMs: number): Impact {
  if (start === null || toMs - start.fromMs <= impact.withoutServiceMs) return impact;
  return { ...impact, withoutServiceMs: toMs - start.fromMs, isUpperBound: start.isUpperBound };
}

/** Applications come first, and among them those that have lost most. */
function byImportance(a: Row, b: Row): number {
  const rank = (row: Row) =>
    (row.session.role === 'application' ? 3 : 0) +
    Number(row.end !== null) +
    Math.min(1, heldLocks(row).length);
  return rank(b) - rank(a) || b.withoutServiceMs - a.withoutServiceMs;
}

function summarize(rows: readonly Row[]): DisplayText {
  const counted = (message: typeof messages.someExpired, matches: (row: Row) => boolean) => {
    const count = rows.filter(matches).length;
    return count === 0 ? [] : [message({ count })];
  };
  const expired = counted(messages.someExpired, ({ end }) => end !== null);
  const locks = [...new Set(rows.filter(({ session }) => session.role !== 'workload').flatMap(heldLocks))];
  const longest = rows.reduce((a, b) => (b.withoutServiceMs > a.withoutServiceMs ? b : a));
  return joinText(
    [
      ...(expired.length === 0 ? [messages.noneExpired] : expired),
      ...(locks.length === 0 ? [] : [messages.locksLost({ count: locks.length, paths: shortList(locks) })]),
      ...counted(messages.someWaiting, ({ isWaiting }) => isWaiting),
      ...counted(messages.someMoved, ({ firstMember, lastMember }) => firstMember !== lastMember),
      ...(longest.withoutServiceMs === 0 ? [] : [messages.longestOfAll({ duration: waitText(longest) })]),
      ...(rows.length < affectedClientsMax ? [] : [messages.tooManyClients({ count: affectedClientsMax })]),
    ],
    ' ',
  );
}
