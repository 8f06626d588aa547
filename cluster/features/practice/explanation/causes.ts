/** The causes of a failure, and the sentence that says what happened. */

import type { EngineName } from '../../../api/engine/engines.ts';
import type { Fault, FaultRecord } from '../../../api/faults/faults.ts';
import { findingText, membersOf } from '../../../api/findings/findings.ts';
import type { HealthReason } from '../../../api/findings/health.ts';
import type { TimelineEvent } from '../../../api/history/timeline.ts';
import { asTitle, type DisplayText, isDisplayText, joinText } from '../../../i18n/message.ts';
import { explanationMessages as messages } from '../../../i18n/messages/explanation.en.ts';
import { faultEffect } from './fault-effects.ts';

/**
 * How well each kind explains a failure. Muster has observed an exit, a pause or a fault itself. A symptom, such as
 * a health finding, is named only without one of those.
 */
const strengths = { exit: 2, pause: 2, fault: 2, symptom: 1, unknown: 0 } as const;

export interface Cause {
  readonly kind: keyof typeof strengths;
  readonly atMs: number;
  readonly members: readonly number[];
  readonly fault?: Fault;
  /** The member that led at that time. */
  readonly leader?: number | null;
  /** Lower case and without a period. `who` names the members. */
  readonly text: (who: { readonly who: DisplayText }) => DisplayText;
}

export const isObservedCause = ({ kind }: Cause): boolean => strengths[kind] === strengths.exit;

/** Null unless the event reports that a process has exited or was paused. */
export function processCause({ kind, member, atMs, facts }: TimelineEvent): Cause | null {
  const subject = { atMs, members: member === null ? [] : [member] };
  if (kind === 'memberPaused') return { ...subject, kind: 'pause', text: messages.paused };
  if (kind === 'memberKilled') return { ...subject, kind: 'exit', text: messages.killed };
  if (kind === 'memberStopped') return { ...subject, kind: 'exit', text: messages.stopped };
  return kind === 'memberCrashed' ? { ...subject, kind: 'exit', text: (who) => crashText(who, facts) } : null;
}

function crashText(who: { readonly who: DisplayText }, { reason, signal, exitCode }: TimelineEvent['facts']) {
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
  if (client !== undefined)
    return { kind: 'fault', atMs, members: [], fault, text: () => faultEffect(fault, client.name) };
  if (fault.kind === 'pause') return { kind: 'pause', atMs, members, text: messages.paused };
  return { kind: 'fault', atMs, members, fault, text: ({ who }) => faultEffect(fault, who) };
}

export function findingCause(finding: HealthReason, atMs: number, engine: EngineName): Cause {
  return { kind: 'symptom', atMs, members: membersOf(finding), text: () => findingText(finding, engine) };
}

/** The observed causes in their order, or else the first symptom. */
export function namedCauses(causes: readonly Cause[]): readonly Cause[] {
  const strongest = Math.max(...causes.map(({ kind }) => strengths[kind]));
  return causes
    .filter(({ kind }) => strengths[kind] === strongest)
    .slice(0, strongest === strengths.exit ? undefined : 1)
    .toSorted((a, b) => a.atMs - b.atMs);
}

/** Names two causes at most, the earliest first. */
export function describeCauses(causes: readonly Cause[]): DisplayText {
  const [first = '', second, ...others] = namedCauses(causes).map(({ members, text, leader = null }) =>
    text({ who: nameMembers(members, leader) }),
  );
  const named = second === undefined ? first : messages.twoCauses({ first, second });
  const cause = others.length === 0 ? named : messages.moreCauses({ causes: named, count: others.length });
  return asTitle(messages.cause({ cause }));
}

export function nameMembers(members: readonly number[], leader: number | null): DisplayText {
  const [member] = members;
  if (members.length !== 1) return messages.members({ members: joinText(members, ', ') });
  return member === leader ? messages.leader({ member }) : messages.member({ member });
}
