/** Health rules for client overload and mass session expiry. */

import type { HealthContext } from './context.ts';
import { isLossy } from './links.ts';
import { type HealthRule, statelessRule } from './rule.ts';

/**
 * Threshold for queued requests × p99 latency in seconds. Either factor alone is normal, with high throughput
 * or large writes. For comparison, 12 clients with 32 requests in flight each score about 12.
 */
const overloadScoreMin = 100;
const latencyMinMs = 500;
const waitingMin = 20;

/** Requires a leader: without one, requests queue at any load, and `noLeader` is reported instead. */
export const overloadRule = statelessRule(({ reporting, leader }) =>
  reporting.flatMap((member) => {
    const { id, report } = member;
    const { unanswered, outstanding, latencyP99Ms, requestsPerSecond, busiest } = report;
    // Requests can remain outstanding after their clients disconnect.
    const waiting = Math.max(unanswered, outstanding);
    if (leader === null || report.leader !== leader.id || latencyP99Ms === null) return [];
    // A lossy link to the leader delays requests at any load.
    if (isLossy(member, leader.id)) return [];
    const isHeavy = waiting >= waitingMin && (waiting * latencyP99Ms) / 1_000 >= overloadScoreMin;
    if (latencyP99Ms < latencyMinMs || !isHeavy) return [];
    return [
      {
        kind: 'overload',
        member: id,
        waiting,
        latencyP99Ms: Math.round(latencyP99Ms),
        perSecond: requestsPerSecond,
        clients: busiest,
      },
    ];
  }),
);

/** Expiries within this window must reach both the minimum count and the minimum share. */
const expiryWindowMs = 30_000;
const expiredMin = 3;
const expiredShareMin = 0.2;
/** A restored session expires within the default maximum session timeout of 40 s. The rest allows for its report. */
const restoredExpiryMs = 45_000;

/**
 * The sessions that had no connection when the ensemble served again after all members were down. Their clients may
 * have ended meanwhile, so their expiry is no evidence of a problem.
 */
type RestoredSessions = 'awaitingLeader' | { readonly count: number; readonly untilMs: number };

const noRestoredSessions = { count: 0, untilMs: 0 };

function restoredSessions(
  before: RestoredSessions,
  { members, reporting, leader, nowMs }: HealthContext,
): RestoredSessions {
  if (members.every(({ process, report }) => process.kind !== 'up' || report === null))
    return 'awaitingLeader';
  if (before !== 'awaitingLeader') return nowMs < before.untilMs ? before : noRestoredSessions;
  if (!leader?.report.serving) return before;
  const connections = reporting.reduce((sum, { report }) => sum + report.connections, 0);
  return { count: Math.max(0, leader.report.sessions - connections), untilMs: nowMs + restoredExpiryMs };
}

interface Expiry {
  /** The last `sessionsExpired` value of each member. */
  readonly counted: ReadonlyMap<number, number>;
  readonly recent: readonly { readonly atMs: number; readonly sessions: number }[];
  readonly restored: RestoredSessions;
}

/** Each member counts only the sessions that it expired as leader, so the increments are summed. */
export const sessionExpiryRule: HealthRule<Expiry> = {
  initialState: { counted: new Map(), recent: [], restored: noRestoredSessions },
  nextState: ({ counted, recent, restored: restoredBefore }, context) => {
    const { reporting, nowMs } = context;
    const current = new Map(reporting.map(({ id, report }) => [id, report.sessionsExpired]));
    let newlyExpired = 0;
    // A member's first sample, or a counter reset by a restart, only sets the baseline.
    for (const [id, count] of current) newlyExpired += Math.max(0, count - (counted.get(id) ?? count));
    let restored = restoredSessions(restoredBefore, context);
    if (restored !== 'awaitingLeader') {
      const expected = Math.min(newlyExpired, restored.count);
      newlyExpired -= expected;
      restored = { ...restored, count: restored.count - expected };
    }
    const inWindow = recent.filter(({ atMs }) => nowMs - atMs < expiryWindowMs);
    return {
      restored,
      counted: new Map([...counted, ...current]),
      recent: newlyExpired > 0 ? [...inWindow, { atMs: nowMs, sessions: newlyExpired }] : inWindow,
    };
  },
  reasons: ({ leader, nowMs }, { recent }) => {
    const counts = recent.filter(({ atMs }) => nowMs - atMs < expiryWindowMs);
    const expired = counts.reduce((sum, { sessions: count }) => sum + count, 0);
    const left = leader?.report.sessions ?? 0;
    if (expired < expiredMin || expired < expiredShareMin * (expired + left)) return [];
    return [{ kind: 'sessionsExpiring', expired, withinMs: expiryWindowMs, left }];
  },
};
