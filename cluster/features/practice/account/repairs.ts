/** The repairs of a failure: who has made each one, and its texts. */

import type { ChangeKind, EnsembleChange } from '#api/ensemble/changes.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import type { ComponentRepair, FaultRecord } from '#api/faults/faults.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { LaneMark, RepairActor, TimeRange } from '#api/history/timeline.ts';
import { longestOf } from '#api/timeline/interruptions.ts';
import { endOfStop } from '#api/timeline/story.ts';
import { durationText } from '#base/duration-text.ts';
import { nameMembers } from '#features/shared/timeline/member-names.ts';
import { asTitle, type DisplayText, termText } from '#i18n/message.ts';
import { repairMessages as messages } from '#i18n/messages/repair.en.ts';
import { timelineMessages } from '#i18n/messages/timeline.en.ts';
import type { FaultEnding } from '../faults/fault-lifecycle.ts';
import type { AccountSource } from './account-source.ts';

type MemberAction = typeof messages.started;

export interface Repair {
  readonly atMs: number;
  readonly members: readonly number[];
  readonly by: RepairActor;
  /** In the past tense, without a subject. A function receives the names of the members. */
  readonly action: DisplayText | MemberAction;
  /** Replaces a long `action` on the timeline. */
  readonly label?: DisplayText;
}

/** These actions of the autopilot change no process, so no other event reports them. */
const mitigations = new Map<unknown, MemberAction>([
  ['transfer', messages.transferred],
  ['sendClientsAway', messages.drained],
]);

const processActions: ReadonlySet<unknown> = new Set(['start', 'resume', 'restart']);

/** The events of a process do not say who has caused them. The autopilot announces each action beforehand. */
export class RepairActors {
  readonly #source: Pick<AccountSource, 'view' | 'isTimingOut'>;
  /** The running action of the autopilot on each member. */
  readonly #announced = new Map<number, unknown>();

  constructor(source: Pick<AccountSource, 'view' | 'isTimingOut'>) {
    this.#source = source;
  }

  /** Call after `repairOf` for the same event. Returns the repair, if the event is one itself. */
  addEvent({ kind, level, member, atMs, facts }: EnsembleEvent): Repair | null {
    if (member === null) return null;
    const isAnnouncement = kind === 'autopilotActed' && level === 'info';
    if (isAnnouncement && processActions.has(facts['act'])) this.#announced.set(member, facts['act']);
    else if (/^(autopilotActed|member(Started|Resumed|Crashed))$/.test(kind)) this.#announced.delete(member);
    const action = isAnnouncement ? mitigations.get(facts['act']) : undefined;
    return action === undefined ? null : { atMs, members: [member], by: 'autopilot', action };
  }

  /** The event is the start, the resumption or the stop of a member. */
  repairOf({ kind, member, atMs, facts }: Pick<EnsembleEvent, 'kind' | 'member' | 'atMs' | 'facts'>): Repair {
    const id = member ?? 0;
    const { change } = this.#source.view();
    const running = change?.state === 'running' && change.member === id ? change : null;
    const announced = this.#announced.get(id);
    const unannounced = this.#source.isTimingOut(id) ? 'timer' : 'operator';
    const by = running?.by ?? (announced === undefined ? unannounced : 'autopilot');
    const start = announced === 'restart' ? messages.restarted : messages.started;
    const other = kind === 'memberResumed' ? messages.resumed : messages.stopped;
    const action = kind === 'memberStarted' ? start : other;
    return { atMs, members: [id], by: facts['external'] === true ? 'outside' : by, action };
  }
}

export function operationRepair(operation: 'recovery' | 'rebuild', atMs: number): Repair {
  const action = operation === 'recovery' ? messages.beganRecovery : messages.beganRebuild;
  return { atMs, members: [], by: 'operator', action };
}

const changeActions: Readonly<Record<ChangeKind, Record<'changeFinished' | 'changeFailed', MemberAction>>> = {
  add: { changeFinished: messages.added, changeFailed: messages.failedToAdd },
  promote: { changeFinished: messages.promoted, changeFailed: messages.failedToPromote },
  remove: { changeFinished: messages.removed, changeFailed: messages.failedToRemove },
  replace: { changeFinished: messages.replaced, changeFailed: messages.failedToReplace },
};

/**
 * The repair of a membership change, once its outcome is known. A change that has caused the failure repairs it only
 * by completing a replacement.
 */
export function changeRepair(
  { kind, atMs }: EnsembleEvent,
  change: EnsembleChange | null,
  failedAtMs: number,
): Repair | null {
  if (change === null || (kind !== 'changeFinished' && kind !== 'changeFailed')) return null;
  const isCause = change.startedAtMs <= failedAtMs;
  if (isCause && (change.kind !== 'replace' || kind === 'changeFailed')) return null;
  const { member, by } = change;
  return { atMs, members: [member], by, action: changeActions[change.kind][kind] };
}

const componentActions: Readonly<Record<ComponentRepair['component'], MemberAction>> = {
  links: messages.repairedLinks,
  clientLinks: messages.repairedClientLinks,
  disk: messages.repairedDisk,
  clock: messages.repairedClock,
  configuration: messages.corrected,
  load: messages.stoppedLoad,
  removedMembers: messages.stoppedRemovedMembers,
};

export function faultRepair(
  { request, members, client }: FaultRecord,
  { ending, atMs }: { readonly ending: Exclude<FaultEnding, 'resolved'>; readonly atMs: number },
): Repair {
  const fault = termText(request.fault.kind);
  const by = ending === 'timedOut' ? 'timer' : 'operator';
  const { component } = faultCatalogue[request.fault.kind];
  if (ending === 'undone' || component === null)
    return {
      atMs,
      members,
      by,
      action: client ? messages.undidClientFault({ client: client.name }) : messages.undidFault({ fault }),
      label: messages.undoneLabel,
    };
  const action = client ? messages.repairedClient({ client: client.name }) : componentActions[component];
  return { atMs, members, by, action };
}

function actionOf({ action, members }: Repair): DisplayText {
  return typeof action === 'function' ? action({ who: nameMembers(members) }) : action;
}

export function describeRepair(repair: Repair): DisplayText {
  const action = actionOf(repair);
  return repair.by === 'timer'
    ? messages.doneOnTime({ action })
    : asTitle(messages.done({ actor: messages[repair.by], action }));
}

export const isSameRepair = (a: Repair, b: Repair): boolean =>
  a.by === b.by && String(actionOf({ ...a, members: [] })) === String(actionOf({ ...b, members: [] }));

export function repairMark(repair: Repair): LaneMark {
  const { atMs, members, by } = repair;
  const action = repair.label ?? actionOf(repair);
  const label = by === 'timer' ? timelineMessages.faultEnded : timelineMessages[by]({ action });
  return { kind: 'repair', atMs, members, label, text: describeRepair(repair), by };
}

/**
 * Names the repair that has ended the longest stop, or else the last one. It includes all members that the same actor
 * has repaired in the same way until then.
 */
export function summarizeRepairs(
  repairs: readonly Repair[],
  failedAtMs: number,
  stops: readonly TimeRange[],
): DisplayText | null {
  // The starts that follow a forced recovery or a rebuild are a part of it.
  const isRecovery = ({ action }: Repair) =>
    action === messages.beganRecovery || action === messages.beganRebuild;
  const stop = longestOf(stops);
  const ending =
    stop &&
    endOfStop(
      repairs.map((repair) => ({ ...repair, kind: 'repair' })),
      stop,
    );
  const last = repairs.findLast(isRecovery) ?? ending ?? repairs.at(-1);
  if (last === undefined) return null;
  const alike = repairs.filter((repair) => isSameRepair(repair, last) && repair.atMs <= last.atMs);
  const members = [...new Set(alike.flatMap((repair) => repair.members))].sort((a, b) => a - b);
  return asTitle(
    messages.doneAfter({
      actor: messages[last.by],
      action: actionOf({ ...last, members }),
      duration: durationText(last.atMs - failedAtMs),
    }),
  );
}
