/** Undoes what was done, in the order in which it can be undone, and says what resists. */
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
/** What was done, in words; null: there was nothing to do. */
type Undone = Promise<Result<DisplayText | null, ApiError>>;

/** Members start when all files are where they belong; what takes a working ensemble comes after that. */
const phases: readonly (readonly UndoStep['kind'][])[] = [
  ['resume', 'endLoad'],
  ['endZombie', 'correct', 'files'],
  ['start'],
  ['takeOut', 'clearLoad'],
];

/** Newest fault first. Returns why some are not undone, by fault; they can be undone again. */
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
      return site.zombies.end(hand, step.member).then(() => ok(faultsMessages.zombieGone));
    case 'endLoad':
      return site.loads.end(hand).then((was) => ok(was ? faultsMessages.clientsGone : null));
    case 'clearLoad':
      return site.loads.clear(hand, site);
    default:
      return unreachable(step);
  }
}

/** Starts a member that a fault had ended. */
export async function start(
  memberProcesses: MemberProcesses,
  { member: id, launch }: StepOf<'start'>,
): Undone {
  const member = memberProcesses.get(id);
  if (member === null || !member.isDown) return ok(null);
  // Nobody has tried since; or somebody has, and it ended by itself.
  const isOurs = member.launches === launch || member.fellAtMs !== null;
  if (!isOurs) return ok(faultsMessages.endedBySomebody);
  const started = await member.start();
  // Somebody else starts it at this very moment.
  if (started.ok || !member.isDown) return ok(faultsMessages.started);
  // Another fault misleads it, and starts it when that one is healed.
  return memberProcesses.mistakeOf(id) === null ? started : ok(faultsMessages.didNotStart2);
}

async function resume(member: Member | null, { launch }: StepOf<'resume'>): Undone {
  if (member === null || member.launches !== launch || !member.isStill) return ok(null);
  const resumed = member.resume();
  return resumed.ok || !member.isStill ? ok(faultsMessages.goesOn) : resumed;
}

async function putFilesBack(site: FaultSite, hand: FaultInHand, step: StepOf<'files'>): Undone {
  const { member: id } = step;
  const member = site.memberProcesses.get(id);
  const act = async (): Undone => ok(putBack(site.ensembleStore, { kept: hand.foldersOf(id).data, step }));
  // One that runs has gone on without them.
  return member === null || !member.isDown ? act() : site.memberProcesses.whileDown(id, act);
}

/** One that runs reads it right away; whether one that is down is started is decided elsewhere. */
export async function correct({ memberProcesses }: FaultSite, hand: FaultInHand, id: number): Undone {
  const isNews = memberProcesses.correct(id, hand.id);
  const member = memberProcesses.get(id);
  if (member === null) return ok(null);
  const wasUp = isNews && !member.isDown;
  // Before its folders are touched: it may be at work in the wrong one.
  if (wasUp) await stopForNow(hand, member);
  const isRight = memberProcesses.mistakeOf(id) === null;
  if (isRight) clearStrayFolder(member.folders.data);
  if (!isNews) return ok(null);
  const started = wasUp ? await member.start() : ok(null);
  // With another mistake left, that it refuses may be what is wanted.
  return started.ok || !isRight ? ok(faultsMessages.configurationRightAgain) : started;
}

/** Its start is owed from then on: what comes next may fail, and it must not stay down because of that. */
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
  return ok(faultsMessages.takenOutAgain);
}

/** It never was of use to anybody. */
function removeArchived(folder: string): void {
  rmSync(folder, { recursive: true, force: true });
  if (readdirSync(dirname(folder)).length === 0) rmdirSync(dirname(folder));
}

function notTakenOut(member: number): ApiError {
  return operationFailed(member, {
    what: faultsMessages.memberWhichAdded({ member }),
    meaning: faultsMessages.changeMembersDid,
    todo: faultsMessages.lookAtMuster4,
  });
}
