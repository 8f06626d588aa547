/** The causes of a failure, and the sentence that says what happened. */

import type { EngineName } from '#api/engine/engines.ts';
import type { ChangeKind } from '#api/ensemble/changes.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import type { Fault, FaultRecord } from '#api/faults/faults.ts';
import { findingText, membersOf } from '#api/findings/findings.ts';
import type { HealthReason } from '#api/findings/health.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { Operation } from '#features/shared/timeline/ensemble-timeline.ts';
import { nameMembers } from '#features/shared/timeline/member-names.ts';
import { asTitle, type DisplayText, isDisplayText, joinText, termText, uniqueTexts } from '#i18n/message.ts';
import { accountMessages } from '#i18n/messages/account.en.ts';
import { accountCausesMessages as messages } from '#i18n/messages/account-causes.en.ts';
import { openingMessages } from '#i18n/messages/opening.en.ts';
import { timelineMessages } from '#i18n/messages/timeline.en.ts';
import type { ObservedSession } from '../client-history/observed-client.ts';
import { hasTimedOutDisconnected } from '../client-history/session-history.ts';

/**
 * How well each kind explains a failure. Muster has observed an exit, a pause, a fault or damaged data itself. A symptom, such as
 * a health finding, is named only without one of those.
 */
const strengths = { exit: 2, pause: 2, fault: 2, damage: 2, symptom: 1, unknown: 0 } as const;

type Phrase = (subject: { readonly who: DisplayText; readonly count: number }) => DisplayText;

export interface Cause {
  readonly kind: keyof typeof strengths;
  readonly atMs: number;
  readonly members: readonly number[];
  readonly fault?: Fault;
  /** Symptoms with the same topic are one cause, such as a slow disk on several members. */
  readonly topic?: string;
  /** The name of the client that the fault targets. */
  readonly client?: DisplayText | undefined;
  /** The member that led at that time. */
  readonly leader?: number | null;
  /** Lower case and without a period. `who` names the members, and `count` is their number. */
  readonly text: Phrase;
  /** Replaces `text` outside the headline, for example to add an error message. */
  readonly detail?: Phrase;
  /** A few words for its mark on the timeline. */
  readonly label?: Phrase;
}

export const isObservedCause = ({ kind }: Cause): boolean => strengths[kind] === strengths.exit;

export function pauseCause(
  members: readonly number[],
  atMs: number,
  detail: Phrase = messages.pausedBySignal,
): Cause {
  return { kind: 'pause', atMs, members, text: messages.paused, detail, label: timelineMessages.paused };
}

export function stopCause(members: readonly number[], atMs: number): Cause {
  return { kind: 'exit', atMs, members, text: messages.stopped, label: timelineMessages.stopped };
}

/** The stop of a member that is a step of a membership change. */
export function changeCause(stop: Cause, change: ChangeKind): Cause {
  if (change === 'remove') return { ...stop, text: messages.removed, label: timelineMessages.removed };
  return change === 'replace' ? { ...stop, text: messages.stoppedForReplacement } : stop;
}

/** Null unless the finding is that of a data directory which is gone or cannot be used. */
export function directoryCause(finding: HealthReason, atMs: number): Cause | null {
  if (finding.kind !== 'directoryRefused' || finding.problem === 'givenUp') return null;
  const text = finding.problem === 'missing' ? messages.directoryMissing : messages.directoryUnusable;
  return { kind: 'damage', atMs, members: [finding.member], text, label: timelineMessages.noData };
}

/** Null unless the event reports that a process has exited or was paused. */
export function processCause({ kind, member, atMs, facts }: EnsembleEvent): Cause | null {
  const members = member === null ? [] : [member];
  if (kind === 'memberPaused') return pauseCause(members, atMs);
  if (kind === 'memberStopped') return stopCause(members, atMs);
  if (kind !== 'memberKilled' && kind !== 'memberCrashed') return null;
  const isKilled =
    kind === 'memberKilled' || (facts['signal'] === 'SIGKILL' && !isDisplayText(facts['reason']));
  return {
    kind: 'exit',
    atMs,
    members,
    text: isKilled ? messages.killed : messages.wentDown,
    detail: kind === 'memberKilled' ? messages.killedBySignal : (who) => crashText(who, facts),
    label: isKilled ? timelineMessages.killed : timelineMessages.down,
  };
}

/** A ZooKeeper server exits when it cannot write, and has no space to log the reason. */
export function onFullVolume(exit: Cause): Cause {
  return exit.text === messages.wentDown ? { ...exit, topic: 'diskFull', text: messages.diskFull } : exit;
}

function crashText(who: { readonly who: DisplayText }, { reason, signal, exitCode }: EnsembleEvent['facts']) {
  if (isDisplayText(reason)) return messages.failed({ ...who, reason });
  if (typeof signal === 'string') return messages.signalled({ ...who, signal });
  return typeof exitCode === 'number' ? messages.exited({ ...who, code: exitCode }) : messages.ended(who);
}

/** Null for a kill or a stop, because the exit of the process is the cause. */
export function faultCause({
  request: { fault },
  members,
  client,
  injectedAtMs: atMs,
}: FaultRecord): Cause | null {
  if (fault.kind === 'kill' || fault.kind === 'stop' || members.length === 0) return null;
  if (fault.kind === 'pause') return pauseCause(members, atMs);
  const isCut = fault.kind === 'partition' || (fault.kind === 'client' && fault.mode === 'cut');
  const label: Phrase = ({ who }) =>
    isCut
      ? timelineMessages.cutOff({ who: client?.name ?? who })
      : timelineMessages.fault({ fault: termText(fault.kind), who: client?.name ?? who });
  const text: Phrase = ({ who, count }) =>
    faultCatalogue[fault.kind].account(fault, { who: client?.name ?? who, count });
  return {
    kind: 'fault',
    atMs,
    members: client === undefined ? members : [],
    fault,
    client: client?.name,
    text,
    label,
  };
}

export function findingCause(finding: HealthReason, atMs: number, engine: EngineName): Cause {
  const text = () => findingText(finding, engine);
  return { kind: 'symptom', atMs, members: membersOf(finding), topic: finding.kind, text };
}

/** A member reports these problems itself, instead of a health finding. */
const reportedProblems: Partial<Record<EnsembleEvent['kind'], Phrase>> = {
  diskFull: messages.diskFull,
  diskFailing: messages.diskFailing,
  fenced: messages.fenced,
  diverged: messages.diverged,
};

/** Null unless a member reports a problem of its own with this event. */
export function reportedCause({ kind, atMs, member }: EnsembleEvent): Cause | null {
  const text = reportedProblems[kind];
  return text === undefined || member === null
    ? null
    : { kind: 'symptom', atMs, members: [member], topic: kind, text };
}

/** It is named only if nothing else has failed, or until the operation has replaced the tree. */
export function operationCause(operation: Operation, atMs: number): Cause {
  const isRestore = operation === 'restore';
  return {
    kind: 'symptom',
    atMs,
    members: [],
    text: () => (isRestore ? accountMessages.restoreBegunCause : accountMessages.recoveryCause),
    label: () => (isRestore ? timelineMessages.restore : timelineMessages.recovery),
  };
}

/** Whether a symptom or an unexplained change adds to those of a failure. The first one with its topic is kept for each member. */
export function isNewSymptom(cause: Cause, earlier: readonly Cause[]): boolean {
  const alike = earlier.filter(({ kind }) => kind === cause.kind);
  if (alike.length === 0) return true;
  const isNamed = (member: number) => alike.some(({ members }) => members.includes(member));
  return cause.topic !== undefined && cause.topic === alike[0]?.topic && !cause.members.every(isNamed);
}

/** An expiry while every member is healthy begins when the ensemble last heard from its client. */
export function expiryCause(session: ObservedSession): Cause {
  const { name: client, unserved, end, isSilent } = session;
  const cause = { kind: 'symptom', members: [], text: () => accountMessages.expiryCause } as const;
  if (unserved === null || unserved.isUpperBound || !(isSilent || hasTimedOutDisconnected(session)))
    return { ...cause, atMs: end?.atMs ?? 0 };
  return {
    ...cause,
    atMs: Math.min(unserved.fromMs, end?.atMs ?? unserved.fromMs),
    client,
    detail: () => (isSilent ? openingMessages.silenceCause : openingMessages.disconnectionCause)({ client }),
    label: () => (isSilent ? openingMessages.silenceMark : openingMessages.disconnectionMark)({ client }),
  };
}

/** A cause can be reported this long after its first symptom. */
const reportDelayMsMax = 2_000;

/** The observed causes in their order, or else the symptoms. A cause does not replace a much earlier symptom. */
export function namedCauses(causes: readonly Cause[]): readonly Cause[] {
  const strongest = Math.max(...causes.map(({ kind }) => strengths[kind]));
  const named = causes.filter(({ kind }) => strengths[kind] === strongest);
  const earlier = causes.filter(
    ({ kind, atMs }) => kind === 'symptom' && named.every((cause) => cause.atMs - atMs > reportDelayMsMax),
  );
  return [...earlier, ...named].sort((a, b) => a.atMs - b.atMs);
}

const subjectOf = ({ members, leader = null }: Cause) => ({
  who: nameMembers(members, [leader]),
  count: members.length,
});

/** The name of a client keeps its spelling at the beginning of a text. */
function titleOf(text: DisplayText, first: Cause | undefined): DisplayText {
  return first?.client !== undefined && String(text).startsWith(String(first.client)) ? text : asTitle(text);
}

export function describeCause(cause: Cause): DisplayText {
  return titleOf(messages.cause({ cause: (cause.detail ?? cause.text)(subjectOf(cause)) }), cause);
}

export function labelOf(cause: Cause): DisplayText {
  const { label, members } = cause;
  const who = nameMembers(members);
  const symptom =
    members.length === 0
      ? timelineMessages.failure
      : timelineMessages.fault({ fault: timelineMessages.failure, who });
  return titleOf(label?.({ who, count: members.length }) ?? symptom, cause);
}

/** What has happened, without the members to which it has happened. */
const wordsOf = ({ text }: Cause) => String(text({ who: '', count: 1 }));
const effectOf = (cause: Cause) => cause.topic ?? wordsOf(cause);

export const isSameEffect = (a: Cause, b: Cause): boolean => wordsOf(a) === wordsOf(b);

const hitsLeader = ({ members, leader = null }: Cause) => leader !== null && members.includes(leader);

/** Names each effect once, with all its members. Of more than two effects, one that has hit a leader is kept. */
export function headlineOf(causes: readonly Cause[]): DisplayText {
  const named = namedCauses(causes);
  const [first = [], ...later] = [...new Set(named.map(effectOf))].map((effect) =>
    named.filter((cause) => effectOf(cause) === effect),
  );
  const membersIn = (group: readonly Cause[]) =>
    [...new Set(group.flatMap((cause) => cause.members))].sort((a, b) => a - b);
  const phraseOf = (group: readonly Cause[]): DisplayText => {
    const members = membersIn(group);
    const leaders = group.filter(hitsLeader).map(({ leader = null }) => leader);
    const next = group.findIndex((cause) => hitsLeader(cause) && cause.leader !== leaders[0]);
    if (next > 0 && group[0]?.topic === undefined) {
      const later = [...new Set(group.slice(next).flatMap((cause) => cause.members))];
      const who =
        later.length === 1
          ? messages.successor({ member: later[0] })
          : nameMembers(later, [group[next]?.leader ?? null]);
      return messages.thenAlso({ first: phraseOf(group.slice(0, next)), who });
    }
    const isRepeated = group !== first && members.length > 1 && members.join() === membersIn(first).join();
    const who = isRepeated ? messages.sameMembers : nameMembers(members, leaders);
    // The text of a finding names its own members.
    return joinText(uniqueTexts(group.map(({ text }) => text({ who, count: members.length }))), '; ');
  };
  const sentenceOf = (cause: DisplayText) => titleOf(messages.cause({ cause }), first[0]);
  const second = later.find((group) => group.some(hitsLeader)) ?? later[0];
  if (second === undefined) return sentenceOf(phraseOf(first));
  const both = messages.twoCauses({ first: phraseOf(first), second: phraseOf(second) });
  return sentenceOf(
    later.length === 1 ? both : messages.moreCauses({ causes: both, count: later.length - 1 }),
  );
}

/** Equal for two runs of an experiment, whichever members had the roles. Empty if no cause was observed. */
export function signatureOf(causes: readonly Cause[]): string {
  return causes
    .filter(isObservedCause)
    .map((cause) => `${effectOf(cause)} ${cause.members.length} ${hitsLeader(cause)}`)
    .sort()
    .join();
}
