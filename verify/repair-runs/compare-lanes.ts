/** Compares every lane of the timeline with the kazoo clients' own record and with the members' files. */

import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { LogEntryView } from '#api/history/log.ts';
import type { ClientLane, ClientSpan, Lanes, MemberSpan, TimeRange } from '#api/history/timeline.ts';
import { notableWaitMs } from '#engine/observation/traffic-report.ts';
import type { Send } from './compare-catch-up.ts';
import { recordedWaits, spansFreeze, toleranceMs } from './compare-clients.ts';
import type { WitnessEvent } from './witnesses.ts';

interface Evidence {
  readonly record: readonly WitnessEvent[];
  readonly memberAt: (port: number | undefined) => number | undefined;
  /** The times in which the witnesses were suspended. */
  readonly freezes: readonly TimeRange[];
  /** Clients other than the witnesses have written. */
  readonly hasOtherWriters: boolean;
  /** There are more clients than lanes, so a witness may share its lane. */
  readonly hasCrowd: boolean;
  /** A fault has changed a clock, so the times in the files prove nothing. */
  readonly hasWrongClock: boolean;
}

/** A statement, and whether the evidence agrees with it. */
type Check = readonly [statement: string, agrees: boolean];

/** A holder learns of its lock from a watch, and may have to reconnect first. */
const lockNoticeMs = 3_000;
/** A lane joins the acknowledged writes that are at most this far apart. */
const writePauseMs = 1_000;
/** A member on a busy machine does not return a full page in time. */
const entriesReadMax = 200;

const within = (span: TimeRange, range: TimeRange, marginMs = toleranceMs) =>
  range.fromMs >= span.fromMs + marginMs && range.toMs <= span.toMs - marginMs;
const overlaps = (span: TimeRange, { fromMs, toMs }: TimeRange, marginMs = toleranceMs) =>
  fromMs - marginMs < span.toMs && toMs + marginMs > span.fromMs;
const instant = (atMs: number): TimeRange => ({ fromMs: atMs, toMs: atMs });
const rangeOf = ({ atMs, fromMs = atMs }: WitnessEvent): TimeRange => ({ fromMs, toMs: atMs });
const textOf = ({ fromMs, toMs }: TimeRange) => `${Math.round(fromMs)} to ${Math.round(toMs)}`;

/** Returns the lanes, the number of comparisons, and a line for each disagreement. */
export async function compareLanes(send: Send, evidence: Evidence) {
  const { record } = evidence;
  // A lane may show the last event of the record a moment later.
  const range = { fromMs: record[0]?.atMs ?? 0, toMs: (record.at(-1)?.atMs ?? 0) + toleranceMs };
  const parts = await readExactly(send, range);
  const { members, engine } = await send('ensemble.read', {});
  const spansOf = (id: number) =>
    parts.flatMap((part) => part.members.find(({ member }) => member === id)?.spans ?? []);
  const checks = [...checkWrites(parts, evidence)];
  for (const session of new Set(record.map((event) => event.session))) {
    const spans = parts.flatMap(({ clients }) => clients.flatMap((lane) => spansOfSession(lane, session)));
    const events = record.filter((event) => event.session === session);
    const hasOwnLane = ({ clients }: Lanes) =>
      clients.some((lane) => spansOfSession(lane, session).length > 0);
    if (evidence.hasCrowd && !parts.every(hasOwnLane)) continue;
    for (const [statement, agrees] of checkClient(spans, events, evidence))
      checks.push([`${events[0]?.name} (${session}) ${statement}`, agrees]);
  }
  const ids = new Set(parts.flatMap((part) => part.members.map(({ member }) => member)));
  const leaderships = [...ids].flatMap((id) =>
    spansOf(id).flatMap((span) => (span.state === 'leader' ? { id, ...span } : [])),
  );
  // A rebuild writes the first entries of its logs itself, in a term that has no leader.
  const rebuiltTerms = (await send('timeline.read', { after: 0 })).flatMap(({ kind, facts }) =>
    kind === 'rebuildFinished' && engine !== 'zookeeper' ? Number(facts['term']) : [],
  );
  for (const member of members) {
    const { entries } = await send('log.read', { member: member.id, from: null, count: entriesReadMax });
    const logged = entries.filter(
      ({ timeMs, term }) => timeMs !== null && !rebuiltTerms.includes(term) && within(range, instant(timeMs)),
    );
    const own = [
      ...checkTerms(member, entries, spansOf(member.id)),
      ...(evidence.hasWrongClock ? [] : checkLeaders(logged, leaderships)),
      ...(evidence.hasWrongClock ? [] : await checkAbsences(send, member.id, spansOf(member.id))),
    ];
    for (const [statement, agrees] of own) checks.push([`member ${member.id} ${statement}`, agrees]);
  }
  const problems = checks.flatMap(([statement, agrees]) => (agrees ? [] : `not true: ${statement}`));
  return { lanes: parts, count: checks.length, problems };
}

/** A lane continues with its client's later sessions. */
function spansOfSession(lane: ClientLane, session: string | undefined): readonly ClientSpan[] {
  const sessions = [{ session: lane.session, atMs: 0 }, ...(lane.laterSessions ?? [])];
  const index = sessions.findIndex((it) => it.session === session);
  const fromMs = sessions[index]?.atMs ?? Number.POSITIVE_INFINITY;
  const toMs = sessions[index + 1]?.atMs ?? Number.POSITIVE_INFINITY;
  return lane.spans.flatMap((span) =>
    span.toMs > fromMs && span.fromMs < toMs
      ? { ...span, fromMs: Math.max(fromMs, span.fromMs), toMs: Math.min(toMs, span.toMs) }
      : [],
  );
}

/** Divides the range until no span has been merged. */
async function readExactly(send: Send, { fromMs, toMs }: TimeRange): Promise<readonly Lanes[]> {
  const lanes = await send('lanes.read', { failure: null, fromMs, toMs, clients: 50 });
  if (!lanes.isCoarse) return [lanes];
  const middleMs = (fromMs + toMs) / 2;
  return [
    ...(await readExactly(send, { fromMs, toMs: middleMs })),
    ...(await readExactly(send, { fromMs: middleMs, toMs })),
  ];
}

function checkWrites(
  parts: readonly Lanes[],
  { record, hasOtherWriters, freezes }: Evidence,
): readonly Check[] {
  const spans = parts.flatMap(({ writes }) => writes);
  const inState = (state: string) => spans.filter((span) => span.state === state);
  // The request of a write is recorded just before its result.
  const writes = record.flatMap(({ kind, session }, index) =>
    kind === 'created' || kind === 'ephemeral' || kind === 'deleted'
      ? record
          .slice(0, index)
          .filter((it) => it.kind === 'answered' && it.session === session)
          .slice(-1)
          .map(rangeOf)
      : [],
  );
  const unmarked = writes.filter(
    (write) =>
      !inState('acknowledged').some((span) =>
        overlaps(span, spansFreeze(write, freezes) ? write : instant(write.toMs)),
      ),
  );
  const hasWrites = (span: TimeRange) =>
    Array.from(
      { length: Math.floor((span.toMs - span.fromMs) / writePauseMs) },
      (_, i) => span.fromMs + i * writePauseMs,
    ).every((fromMs) =>
      writes.some(({ toMs }) => overlaps({ fromMs, toMs: fromMs + writePauseMs }, instant(toMs))),
    );
  return [
    [`every write is shown as acknowledged (${unmarked.slice(0, 3).map(textOf)})`, unmarked.length === 0],
    ...inState('stopped').map(
      (span): Check => [
        `no write was both sent and acknowledged from ${textOf(span)}`,
        // A stop ends with an acknowledgement, whose time the lane rounds to a millisecond.
        !writes.some((write) => within({ ...span, toMs: span.toMs - 1 }, write, 0)),
      ],
    ),
    ...(hasOtherWriters ? [] : inState('acknowledged')).map(
      (span): Check => [`writes were acknowledged from ${textOf(span)}`, hasWrites(span)],
    ),
  ];
}

function checkClient(
  spans: readonly ClientSpan[],
  events: readonly WitnessEvent[],
  { memberAt, freezes }: Evidence,
): readonly Check[] {
  const served = spans.filter(({ state }) => state === 'served');
  const expiry = spans.find(({ state }) => state === 'expired');
  const prompt = events
    .filter(({ kind, atMs, fromMs = 0 }) => kind === 'answered' && atMs - fromMs < notableWaitMs)
    .map(rangeOf);
  const lockedAtMs = events.find(({ kind }) => kind === 'locked')?.atMs;
  const held = spans.filter(({ lock }) => lock?.isHeld);
  const memberOf = ({ fromMs, toMs }: TimeRange) =>
    memberAt(events.findLast(({ kind, atMs }) => kind === 'connected' && atMs <= (fromMs + toMs) / 2)?.port);
  return [
    ['has a lane', spans.length > 0],
    [
      'has expired only if the lane says so',
      (expiry !== undefined) === events.some(({ kind }) => kind === 'expired'),
    ],
    ...recordedWaits(events, expiry?.fromMs ?? Number.POSITIVE_INFINITY)
      .filter((wait) => wait.toMs - wait.fromMs > 2 * toleranceMs && !spansFreeze(wait, freezes))
      .map(
        (wait): Check => [
          `is not shown as served from ${textOf(wait)}`,
          !served.some((span) => overlaps(span, wait, -toleranceMs)),
        ],
      ),
    ...spans
      .filter(({ state }) => state === 'waiting' || state === 'expired')
      .map(
        (span): Check => [
          `got no prompt response from ${textOf(span)}`,
          !prompt.some((request) => within(span, request)),
        ],
      ),
    ...served
      .filter(({ fromMs, toMs }) => toMs - fromMs > 2 * toleranceMs)
      .map(
        (span): Check => [
          `was on member ${span.member} from ${textOf(span)}`,
          memberOf(span) === span.member,
        ],
      ),
    lockedAtMs === undefined
      ? [
          'never held the lock',
          !held.some(({ state, fromMs, toMs }) => state === 'served' && toMs - fromMs > lockNoticeMs),
        ]
      : [
          `held the lock at ${Math.round(lockedAtMs)}`,
          held.some((span) => overlaps(span, instant(lockedAtMs))),
        ],
  ];
}

/** Each term that has written to the log has one leader in the lanes, and nothing was logged before its election. */
function checkLeaders(
  entries: readonly LogEntryView[],
  leaderships: readonly (MemberSpan & { readonly id: number })[],
): readonly Check[] {
  return [...new Set(entries.map(({ term }) => term))].map((term): Check => {
    const lastMs = entries.findLast((entry) => entry.term === term)?.timeMs ?? 0;
    const own = leaderships.filter((span) => span.term === term);
    return [
      `has entries of term ${term}, which a lane shows a leader for by ${lastMs}`,
      own.some(({ fromMs }) => fromMs <= lastMs + toleranceMs),
    ];
  });
}

function checkTerms(
  { report }: MemberView,
  entries: readonly LogEntryView[],
  spans: readonly MemberSpan[],
): readonly Check[] {
  const runs = report?.logTerms ?? [];
  const isInRun = ({ index, term }: LogEntryView) =>
    index < (runs[0]?.from ?? 0) ||
    index > (runs.at(-1)?.to ?? Number.POSITIVE_INFINITY) ||
    runs.some((run) => run.term === term && run.from <= index && index <= run.to);
  const last = entries.at(-1);
  return [
    [
      `has the terms ${JSON.stringify(runs)} in its log (${entries.find((it) => !isInRun(it))?.index})`,
      entries.every(isInRun),
    ],
    [
      `ends in the term of its last entry, ${last?.term}`,
      last === undefined || spans.findLast(({ term }) => term !== null)?.term === last.term,
    ],
  ];
}

/** A process that is down or suspended writes nothing to its process log. */
async function checkAbsences(
  send: Send,
  member: number,
  spans: readonly MemberSpan[],
): Promise<readonly Check[]> {
  const checks: Check[] = [];
  for (const span of spans.filter(({ state }) => state === 'down' || state === 'paused')) {
    const { entries } = await send('processLog.read', {
      members: [member],
      since: span.fromMs + 2 * toleranceMs,
      direction: 'newer',
      limit: 50,
    });
    // The supervisor adds a line for a start that it has refused.
    const lines = entries.filter(
      ({ at, text }) => within(span, instant(at), 2 * toleranceMs) && !text.includes('Cannot start: '),
    );
    checks.push([`was ${span.state} from ${textOf(span)} (${lines[0]?.text})`, lines.length === 0]);
  }
  return checks;
}
