/** Builds the sequence diagram of a failure from the members' events and those that the supervisor saw. */

import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import type { Diagram, DiagramRow, Lifeline } from '#api/history/accounts.ts';
import { type RecordedStep, termOf } from '#engine/observation/observed-step.ts';
import { explainStep } from '#features/practice/lab/explain-step.ts';
import type { DisplayText } from '#i18n/message.ts';
import { accountCausesMessages as messages } from '#i18n/messages/account-causes.en.ts';
import type { Cause } from './causes.ts';

/** A diagram keeps this many events from the start of a failure, and as many from its end. */
const eventsPerEnd = 80;

/** Keeps the first and the latest events, because they show how the failure began and how it ended. */
export class BoundedEvents<Event> {
  readonly #events: Event[] = [];
  #omitted = 0;

  get events(): readonly Event[] {
    return this.#events;
  }

  get omitted(): number {
    return this.#omitted;
  }

  add(event: Event): void {
    this.#events.push(event);
    if (this.#events.length <= 2 * eventsPerEnd) return;
    this.#events.splice(eventsPerEnd, 1);
    this.#omitted += 1;
  }
}

/** An event in the life of a process, or a fault. */
export interface Mark {
  readonly kind: 'exit' | 'pause' | 'fault' | 'start' | 'resume' | 'heal';
  readonly atMs: number;
  readonly member: number;
  readonly sentence: DisplayText;
}

export function markOfCause({ kind, atMs, members: [member = 0] }: Cause, sentence: DisplayText): Mark {
  return { kind: kind === 'exit' || kind === 'pause' ? kind : 'fault', atMs, member, sentence };
}

/** A row before it has its place. `sentAt` gives the number of the row that shows an earlier event. */
export interface TimedEvent {
  readonly atMs: number;
  readonly member: number;
  /** The member's role after the event, if the event shows it. */
  readonly role: Lifeline | null;
  readonly step?: RecordedStep;
  /** How a ZooKeeper server has synchronized with the leader. */
  readonly outcome?: DisplayText | undefined;
  readonly row: (earlier: readonly TimedEvent[]) => Omit<DiagramRow, 'roles'>;
}

export function stepEvent(
  algorithm: EmbeddedEngineName,
  step: RecordedStep,
  clockOffsetMs: number,
): TimedEvent {
  const { member, input, after } = step;
  const isOrigin = ({ step: other }: TimedEvent) =>
    input.kind === 'received' &&
    other?.member === input.from &&
    other.sent.some(({ to, message }) => to === member && isSameMessage(message, input.message));
  return {
    atMs: step.monotonicMs + clockOffsetMs,
    member,
    role: after.role === 'preCandidate' ? 'candidate' : after.role,
    step,
    row: (earlier) => explainStep(algorithm, step, earlier.findLastIndex(isOrigin) + 1 || null),
  };
}

type Message = RecordedStep['sent'][number]['message'];

/** The sender and the recipient may order the fields differently. */
function isSameMessage(sent: Message, received: Message): boolean {
  const fields = new Map(Object.entries(received));
  return (
    termOf(sent) === termOf(received) &&
    Object.entries(sent).every(([name, value]) => typeof value === 'object' || fields.get(name) === value)
  );
}

const markRows: Readonly<
  Record<Mark['kind'], { readonly title: DisplayText; readonly role: Lifeline | null }>
> = {
  exit: { title: messages.downTitle, role: 'crashed' },
  pause: { title: messages.pausedTitle, role: 'crashed' },
  fault: { title: messages.faultTitle, role: null },
  start: { title: messages.startedTitle, role: 'follower' },
  resume: { title: messages.resumedTitle, role: null },
  heal: { title: messages.healedTitle, role: null },
};

export function actionRow(
  member: number,
  title: DisplayText,
  sentence: DisplayText,
): Omit<DiagramRow, 'roles'> {
  return { member, title, sentences: [sentence], message: null, sent: [], advancesCommit: false };
}

/** The members can notice an exit, and a new process can run, this long before the supervisor reports it. */
const reportDelayMsMax = 5_000;

/** Moves a mark before the first event that it has caused. */
function markEvent(mark: Mark, { marks, events }: Pick<DiagramSource, 'marks' | 'events'>): TimedEvent {
  const { kind, member, sentence } = mark;
  const previousMs = marks.findLast((other) => other.member === member && other.atMs < mark.atMs)?.atMs ?? 0;
  const isEffect = ({ step, member: actor }: TimedEvent) =>
    kind === 'exit'
      ? step?.input.kind === 'peerGone' && step.input.peer === member
      : kind === 'start' && actor === member;
  const sinceMs = Math.max(previousMs, mark.atMs - reportDelayMsMax);
  const effects = events.filter((event) => event.atMs > sinceMs && isEffect(event));
  const { title, role } = markRows[kind];
  const atMs = Math.min(mark.atMs, ...effects.map((effect) => effect.atMs));
  return { atMs, member, role, row: () => actionRow(member, title, sentence) };
}

interface DiagramSource {
  readonly members: readonly number[];
  readonly leaderBefore: number | null;
  readonly downBefore: readonly number[];
  readonly marks: readonly Mark[];
  readonly events: readonly TimedEvent[];
  readonly omitted: number;
}

export function buildDiagram(source: DiagramSource): Diagram {
  const { members, leaderBefore, downBefore, marks, omitted } = source;
  // The sort is stable, so a mark stays before an effect with the same time.
  const events = [...marks.map((mark) => markEvent(mark, source)), ...source.events]
    .filter(({ member }) => members.includes(member))
    .toSorted((a, b) => a.atMs - b.atMs);
  const roles = new Map<number, Lifeline>(downBefore.map((id) => [id, 'crashed']));
  const rows = events.map((event, i) => {
    if (event.role !== null) roles.set(event.member, event.role);
    return {
      ...event.row(events.slice(0, i)),
      roles: members.map((id) => roles.get(id) ?? (id === leaderBefore ? 'leader' : 'follower')),
      elapsedMs: event.atMs - (events[0]?.atMs ?? 0),
    };
  });
  return { members, rows, omitted };
}
