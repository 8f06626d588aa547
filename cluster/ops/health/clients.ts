/** The members are well, and their clients are not: too much is asked, or many sessions expire. */
import { atSight, type Judge } from './judge.ts';
import { isLossy } from './links.ts';

/**
 * Requests that wait at one member, times the seconds that the slowest take: many short waits are throughput, few
 * long ones are large writes. Twelve clients with 32 requests each under way come to 12.
 */
const burdenMin = 100;
const latencyMinMs = 500;
const waitingMin = 20;

/** Without a leader nobody is answered, however little is asked: that has its own name. */
export const load = atSight(({ reporting, leader }) =>
  reporting.flatMap((member) => {
    const { id, report } = member;
    const { unanswered, outstanding, latencyP99Ms, requestsPerSecond, busiest } = report;
    // Clients that gave up leave behind what they asked for.
    const waiting = Math.max(unanswered, outstanding);
    if (leader === null || report.leader !== leader.id || latencyP99Ms === null) return [];
    // Then requests wait however few they are.
    if (isLossy(member, leader.id)) return [];
    const isHeavy = waiting >= waitingMin && (waiting * latencyP99Ms) / 1_000 >= burdenMin;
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

/** Sessions that expire within this time: so many, and so large a part of all. */
const expiryWindowMs = 30_000;
const expiredMin = 3;
const expiredShareMin = 0.2;

interface Expiry {
  /** What each member has counted. */
  readonly counted: ReadonlyMap<number, number>;
  readonly recent: readonly { readonly atMs: number; readonly sessions: number }[];
}

/** Leaders count them, each its own. */
export const sessions: Judge<Expiry> = {
  start: { counted: new Map(), recent: [] },
  remember: ({ counted, recent }, { reporting, nowMs }) => {
    const now = new Map(reporting.map(({ id, report }) => [id, report.sessionsExpired]));
    let more = 0;
    // One that is seen for the first time, or started again, has a count of its own past.
    for (const [id, count] of now) more += Math.max(0, count - (counted.get(id) ?? count));
    const kept = recent.filter(({ atMs }) => nowMs - atMs < expiryWindowMs);
    return {
      counted: new Map([...counted, ...now]),
      recent: more > 0 ? [...kept, { atMs: nowMs, sessions: more }] : kept,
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
