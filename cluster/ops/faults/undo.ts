/** Runs the undo steps of faults in dependency order. */
import { readdirSync, rmdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { ApiError } from '../../api/errors.ts';
import { unreachable } from '../../base/assert.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { operationFailed } from '../../supervisor/failures.ts';
import type { Member } from '../../supervisor/member.ts';
import type { MemberProcesses } from '../../supervisor/member-processes.ts';
import { attempt } from './attempt.ts';
import type { UndoStep } from './fault-entry.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';
import { putBack } from './put-back.ts';
import { clearStrayFolder } from './stray-folder.ts';

type StepOf<Kind extends UndoStep['kind']> = Extract<UndoStep, { readonly kind: Kind }>;
/** A description of what was done, or null if nothing was needed. */
type Undone = Promise<Result<DisplayText | null, ApiError>>;

/** Files are restored before members start. Steps that require a quorum run last. */
const phases: readonly (readonly UndoStep['kind'][])[] = [
  ['resume', 'endLoad'],
  ['endZombie', 'correct', 'files'],
  ['start'],
  ['takeOut', 'clearLoad'],
];

/** Expects the newest fault first. Returns errors by fault ID; failed steps remain pending. */
export async function undoDeeds(
  site: FaultSite,
  hands: readonly FaultInHand[],
): Promise<ReadonlyMap<string, DisplayText>> {
  const stuck = new Map<string, DisplayText>();
  for (const kinds of phases) {
    const undo = async (hand: FaultInHand, step: UndoStep): Promise<void> => {
      const undone = await attempt(() => undoStep(site, hand, step));
      if (!undone.ok) {
        stuck.set(hand.id, undone.error.what);
        return;
      }
      if (undone.value !== null) hand.did(undone.value, step.member);
      hand.settle(step);
    };
    const steps = hands.flatMap((hand) =>
      hand.entry.owed
        .toReversed()
        .filter(({ kind }) => kinds.includes(kind))
        .map((step) => ({ hand, step })),
    );
    if (kinds.includes('start')) await Promise.all(steps.map(({ hand, step }) => undo(hand, step)));
    else for (const { hand, step } of steps) await undo(hand, step);
  }
  return stuck;
}

function undoStep(site: FaultSite, hand: FaultInHand, step: UndoStep): Undone {
  switch (step.kind) {
    case 'start':
      return start(site.memberProcesses, step);
    case 'resume':
      return resume(site.memberProcesses.get(step.member), step);
    case 'files':
      return putFilesBack(site, hand, step);
    case 'correct':
      return correct(site, hand, step.member);
    case 'takeOut':
      return takeOut(site, step.member);
    case 'endZombie':
      return site.zombies.end(hand, step.member).then(() => ok(faultsMessages.zombieStopped));
    case 'endLoad':
      return site.loads.end(hand).then((was) => ok(was ? faultsMessages.loadStopped : null));
    case 'clearLoad':
      return site.loads.clear(hand, site);
    default:
      return unreachable(step);
  }
}

export async function start(
  memberProcesses: MemberProcesses,
  { member: id, launch }: StepOf<'start'>,
): Undone {
  const member = memberProcesses.get(id);
  if (member === null || !member.isDown) return ok(null);
  // The fault is responsible if the member has not been started since, or was started and crashed.
  const isOurs = member.launches === launch || member.fellAtMs !== null;
  if (!isOurs) return ok(faultsMessages.leftStopped);
  const started = await member.start();
  // A concurrent start also counts as success.
  if (started.ok || !member.isDown) return ok(faultsMessages.started);
  // If another fault still misconfigures the member, healing that fault will start it.
  return memberProcesses.mistakeOf(id) === null ? started : ok(faultsMessages.startBlocked);
}

async function resume(member: Member | null, { launch }: StepOf<'resume'>): Undone {
  if (member === null || member.launches !== launch || !member.isStill) return ok(null);
  const resumed = member.resume();
  return resumed.ok || !member.isStill ? ok(faultsMessages.resumed) : resumed;
}

async function putFilesBack(site: FaultSite, hand: FaultInHand, step: StepOf<'files'>): Undone {
  const { member: id } = step;
  const member = site.memberProcesses.get(id);
  const act = async (): Undone => ok(putBack(site.ensembleStore, { kept: hand.foldersOf(id).data, step }));
  // For a running member, `restoreFiles` leaves the data directory unchanged.
  return member === null || !member.isDown ? act() : site.memberProcesses.whileDown(id, act);
}

/** Restarts a running member with the corrected configuration. A stopped member is left to the `start` step. */
export async function correct({ memberProcesses }: FaultSite, hand: FaultInHand, id: number): Undone {
  const isNews = memberProcesses.correct(id, hand.id);
  const member = memberProcesses.get(id);
  if (member === null) return ok(null);
  const wasUp = isNews && !member.isDown;
  // Stop the member first: it may be using the directory that is about to be removed.
  if (wasUp) await stopForNow(hand, member);
  const isRight = memberProcesses.mistakeOf(id) === null;
  if (isRight) clearStrayFolder(member.folders.data);
  if (!isNews) return ok(null);
  const started = wasUp ? await member.start() : ok(null);
  // A failed start is expected while another misconfiguration remains.
  return started.ok || !isRight ? ok(faultsMessages.configurationRestored) : started;
}

/** Records a `start` step first, so that a later failure cannot leave the member down. */
async function stopForNow(hand: FaultInHand, member: Member): Promise<void> {
  const { id, launches: launch } = member;
  const others = hand.entry.owed.filter((step) => step.kind !== 'start' || step.member !== id);
  hand.update({ owed: [...others, { kind: 'start', member: id, launch }] });
  await member.stop();
}

async function takeOut({ ensembleStore, changes }: FaultSite, member: number): Undone {
  if (ensembleStore.member(member) === null) return ok(null);
  if (changes.unfinished?.member === member) changes.abandon();
  const removed = await changes.carryOut({ kind: 'remove', member });
  if (!removed.ok) return removed;
  const { state, error, archive } = removed.value;
  if (state !== 'done') return fail(error ?? notTakenOut(member));
  if (archive !== null) removeArchived(join(ensembleStore.path, archive));
  return ok(faultsMessages.memberRemoved);
}

/** The directory of a member that a fault added is not worth archiving. */
function removeArchived(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  if (readdirSync(dirname(folder)).length === 0) rmdirSync(dirname(folder));
}

function notTakenOut(member: number): ApiError {
  return operationFailed(member, {
    what: faultsMessages.removeFailed({ member }),
    meaning: faultsMessages.removeFailedDetail,
    todo: faultsMessages.retryHealHint,
  });
}
