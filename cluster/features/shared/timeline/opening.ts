/**
 * The first three lines of every account: the worst consequence, its reason, and the present state. A local failure,
 * a drill and a connection differ only in the evidence that they pass.
 *
 * The invariant is that each line is a function of the whole record of the failure, and never of its latest event.
 * The record only grows, and the consequences have a fixed order, so a later event can replace the headline only
 * with a worse one. Every loss that the headline does not state is returned in `otherLosses`. Evidence that forgets
 * an observation, or a sentence that is derived from the injected fault instead of the states, would break this.
 */
import { type AccountOpening, type MemberSpan, severities, type WriteSpan } from '#api/history/timeline.ts';
import { boundsText, type Interruption, longestOf, sumOf } from '#api/timeline/interruptions.ts';
import { asTitle, type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { openingMessages as messages } from '#i18n/messages/opening.en.ts';
import { nameMembers } from './member-names.ts';
import { groupByState, type MemberRecord, reasonOfStop, reasonWithoutStop } from './reasons.ts';

export interface Consequence {
  readonly severity: AccountOpening['severity'];
  readonly text: DisplayText;
  /** What explains it, apart from the states of the members. */
  readonly reason?: DisplayText | undefined;
}

export interface Evidence extends MemberRecord {
  /** The lane of the writes during the failure. */
  readonly writes: readonly WriteSpan[];
  readonly stops: readonly Interruption[];
  /** What has happened to the data and to the clients. Among equal severities, the first is the worst. */
  readonly consequences: readonly Consequence[];
  /** The reason if the states of the members give none. */
  readonly cause: DisplayText;
  /** The states show only that members went down, and the cause says why. */
  readonly explainsExits?: boolean;
  /** Every member works again, and no fault is active. */
  readonly isOver: boolean;
  /** The remaining work that the states of the members do not show. */
  readonly remaining: readonly DisplayText[];
  /** The members of which `remaining` says more than their states. */
  readonly described?: readonly number[];
}

/** Of many stops, the account explains the longest with different reasons. */
const stopReasonsMax = 2;

export function openAccount(evidence: Evidence): AccountOpening {
  const { stops, cause, isOver, writes } = evidence;
  const ongoing = !isOver && writes.at(-1)?.state === 'stopped' ? stops.at(-1) : undefined;
  const longestFirst = stops.toSorted((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs));
  const explained = longestFirst.map((stop) => reasonOfStop(evidence, stop));
  const withoutStop = stops.length === 0 ? reasonWithoutStop(evidence) : null;
  const service: Consequence =
    stops.length === 0
      ? { severity: 'degraded', text: continuedText(evidence, withoutStop) }
      : { severity: 'writes', text: stopText(evidence, ongoing) };
  const [worst = service, ...others] = [...evidence.consequences, service].sort(
    (a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity),
  );
  const ofStops = explained
    .toSorted((a, b) => Number(b.lacksMajority) - Number(a.lacksMajority))
    .filter(({ text }, index, all) => all.findIndex((it) => String(it.text) === String(text)) === index)
    .slice(0, stopReasonsMax)
    .flatMap(({ text, needsCause }) => (needsCause || evidence.explainsExits ? [cause, text] : text));
  const reasons = [
    ...(worst.reason === undefined ? [] : [worst.reason]),
    ...ofStops,
    ...(withoutStop?.text === undefined ? [] : [withoutStop.text]),
  ];
  return {
    severity: worst.severity,
    headline: worst.text,
    reason: reasons.length === 0 ? cause : joinText(uniqueTexts(reasons), ' '),
    state: joinText(stateSentences(evidence, ongoing !== undefined), ' '),
    isResolved: isOver && evidence.remaining.length === 0,
    otherLosses: others.flatMap(({ severity, text }) =>
      severity === 'data' || severity === 'session' ? text : [],
    ),
    stoppedAtMs: ongoing?.spans.find(({ state }) => state === 'stopped')?.fromMs ?? null,
  };
}

function stopText(evidence: Evidence, ongoing: Interruption | undefined): DisplayText {
  const { stops } = evidence;
  const stop = ongoing ?? longestOf(stops);
  const { members = [], leader = null } = stop === undefined ? {} : reasonOfStop(evidence, stop);
  const who = nameMembers(members, [leader]);
  if (ongoing !== undefined)
    return members.length === 0 ? messages.stopping : messages.stoppingSince({ who });
  const duration = boundsText(sumOf(stops));
  if (stops.length > 1) return messages.stoppedOften({ count: stops.length, duration });
  return members.length === 0 ? messages.stopped({ duration }) : messages.stoppedWhen({ duration, who });
}

function continuedText(
  { writes, members }: Evidence,
  reason: ReturnType<typeof reasonWithoutStop> | null,
): DisplayText {
  const absent = reason?.members ?? [];
  const who = nameMembers(absent);
  if (writes.some(({ state }) => state === 'unknown'))
    return absent.length === 0 ? messages.unobserved : messages.unobservedWithout({ who });
  if (absent.length > 0) return messages.continuedWithout({ who });
  const impaired = members.flatMap(({ member, spans }) => (spans.some(troubleOf) ? member : []));
  return impaired.length === 0
    ? messages.continued
    : messages.continuedImpaired({ who: nameMembers(impaired), count: impaired.length });
}

/** Null for a member that works. */
function troubleOf({ state, condition }: MemberSpan) {
  if (state === 'leader' || state === 'follower' || state === 'learner') return condition;
  return state === 'electing' ? (condition ?? state) : state;
}

function stateSentences(evidence: Evidence, isStopped: boolean): readonly DisplayText[] {
  const { members, writes, stops, isOver, remaining, described = [], range } = evidence;
  const served = stops.length > 0 ? [messages.writesBack] : [];
  if (isOver)
    return [...served, ...(remaining.length === 0 ? [messages.over] : [messages.ensembleOver]), ...remaining];
  const troubled = groupByState(
    members.flatMap(({ member, spans }) => {
      const last = spans.at(-1);
      const state = last === undefined || last.toMs < range.toMs ? null : troubleOf(last);
      if (described.includes(member)) return [];
      // While nobody leads, a member without a leader needs no repair of its own.
      return state === null || (isStopped && state === 'electing') ? [] : { member, state };
    }),
  );
  const isCut = evidence.networks.some(({ toMs }) => toMs >= range.toMs);
  // Without a group that has a majority, every member counts as cut off.
  const named = troubled.filter(({ state }) => state !== 'cutOff' || !isStopped || !isCut);
  const troubles = [
    ...named.map(({ state, members: ids }) =>
      asTitle(messages.still({ who: nameMembers(ids), count: ids.length, state: messages[state] })),
    ),
    ...(isCut && named.every(({ state }) => state !== 'cutOff') ? [messages.stillCut] : []),
  ];
  const isUnknown = (writes.at(-1)?.state ?? 'unknown') === 'unknown';
  const service = isStopped
    ? messages.writesStopped
    : isUnknown
      ? messages.writesUnknown
      : (served[0] ?? messages.writesWork);
  const work = [...troubles, ...remaining];
  return [service, ...(work.length > 0 || isStopped || isUnknown ? work : [messages.notOver])];
}
