/** Finds the step after which lost data was out of reach: on no member, or only beside a quorum that lacked it. */

import type { WritesAtRisk } from '#api/drills/drill-report.ts';
import type { OperatorAction } from '#api/drills/drills.ts';
import type { WorkloadVerdict } from '#api/workload/workload.ts';
import { parentPath } from '#base/path.ts';
import type { DisplayText } from '#i18n/message.ts';
import { checkMessages } from '#i18n/messages/check.en.ts';
import { mistakeMessages as messages } from '#i18n/messages/mistake.en.ts';
import { composeOn, localTextOn } from '../localize.ts';
import type { ClientChange, RunRecord } from '../scoring/run-record.ts';
import { explainByAction, explainChange, explainRestoredDeletion, reaches } from './changed-znodes.ts';
import { type Finding, membersText, noticeDelayMsMax, stepText, undecided } from './finding.ts';
import { locateWrite, type WriteLocation } from './locate-write.ts';
import { effectOf } from './steps.ts';

const foldersMax = 8;

type LostWrite = WorkloadVerdict['lost'][number];

function avoidablyLost(
  verdict: WorkloadVerdict | null,
  recoverableZxid: string | null,
): readonly LostWrite[] {
  if (verdict === null || verdict.lostCount <= (recoverableZxid === null ? 0 : verdict.lostByCut)) return [];
  const recoverable = verdict.lost.filter(({ zxid }) => BigInt(zxid) <= BigInt(recoverableZxid ?? zxid));
  return recoverable.length > 0 ? recoverable : verdict.lost.slice(-1);
}

/** At either end of a loss, a member may have only some of the writes. */
const middleOf = (writes: readonly LostWrite[]) => writes[Math.floor(writes.length / 2)];

export function typicalLostWrite(verdict: WorkloadVerdict | null, recoverableZxid: string | null) {
  return middleOf(avoidablyLost(verdict, recoverableZxid));
}

/** A typical lost write of each parent znode, because each of them can have another cause. */
export function lostWritesByFolder(verdict: WorkloadVerdict | null, recoverableZxid: string | null) {
  const lost = avoidablyLost(verdict, recoverableZxid);
  return [...new Set(lost.map(({ path }) => parentPath(path)))]
    .slice(0, foldersMax)
    .flatMap((folder) => middleOf(lost.filter(({ path }) => parentPath(path) === folder)) ?? []);
}

/** The znodes that a client of the workload wrote and then found missing, even if they were restored later. */
export function pathsFoundMissing(verdict: WorkloadVerdict | null): readonly string[] {
  const { key } = checkMessages.missingAfterWrite({ process: '', key: '', zxid: '' });
  return (verdict?.broken ?? [])
    .flatMap((text) => (typeof text !== 'string' && text.key === key ? String(text.params['key']) : []))
    .slice(0, foldersMax);
}

export interface LossFinding extends Finding {
  readonly writes?: WritesAtRisk;
}

/** One finding for each step that lost acknowledged writes or earlier znodes. `count` is the avoidable loss. */
export function explainLoss(record: RunRecord, count: number): readonly LossFinding[] {
  const harmed = record.endState?.harm.flatMap(({ kind, path }) => (kind === 'znodes' && path) || []) ?? [];
  const lost = count > 0 ? avoidablyLost(record.verdict, record.recoverableZxid) : [];
  const missed = pathsFoundMissing(record.verdict);
  const changes = record.dataEvidence?.clientChanges ?? [];
  let unexplained = lost;
  const findings = changes.flatMap((change) => {
    const reached = removedBy(change, unexplained, record);
    unexplained = unexplained.filter((write) => !reached.includes(write));
    if (reached.length === 0) {
      if (harmed.some((path) => reaches(change, path))) return explainChange(change, record, null);
      const wasNoticed = change.operation === 'delete' && missed.some((path) => reaches(change, path));
      return wasNoticed ? explainRestoredDeletion(change, record) : [];
    }
    // The verdict lists only the first lost writes.
    const isListComplete = lost.length >= count;
    const writes = reached.length === lost.length ? count : reached.length;
    const message = isListComplete || writes === count ? messages.writes : messages.atLeastWrites;
    return explainChange(change, record, message({ count: writes }));
  });
  const write = middleOf(unexplained);
  const rest =
    write === undefined ? [] : [explainWrite(write, record, count - (lost.length - unexplained.length))];
  const byActions = harmed
    .filter((path) => !changes.some((change) => reaches(change, path)))
    .flatMap((path) => explainByAction(record, { path, sinceMs: 0, writes: null }) ?? []);
  return [...rest, ...findings, ...byActions].filter(
    ({ step }, at, all) => step === undefined || all.findIndex((other) => other.step === step) === at,
  );
}

const acknowledgedAtMs = (write: LostWrite, record: RunRecord) =>
  write.acknowledgedAtMs - record.startedWallMs;

const locationsOf = (write: LostWrite, record: RunRecord) =>
  locateWrite({ zxid: Number(write.zxid), atMs: acknowledgedAtMs(write, record) }, record.trail ?? []);

/** A request cannot remove a write that the service no longer had. The workload itself overwrites such znodes. */
function removedBy(
  change: ClientChange,
  lost: readonly LostWrite[],
  record: RunRecord,
): readonly LostWrite[] {
  const reached = change.operation === 'setAcl' ? [] : lost.filter(({ path }) => reaches(change, path));
  // The log's count outweighs the samples, which can miss that a member got a write just before an election.
  if (reached.length <= (change.count ?? 0)) return reached;
  return reached.filter((write) => {
    const location = locationsOf(write, record).findLast(
      ({ atMs }) => atMs <= change.atMs + noticeDelayMsMax,
    );
    return location === undefined || !isOutOfReach(location);
  });
}

function explainWrite(write: LostWrite, record: RunRecord, count: number): LossFinding {
  const locations = locationsOf(write, record);
  const writes = messages.writes({ count });
  const last = locations.at(-1);
  const isServed = record.trail
    ?.at(-1)
    ?.members.some(({ id, serves }) => serves && last?.holders.includes(id));
  // The members that serve have the write in their history, so a later change to the tree has removed it.
  if (last !== undefined && isServed && !isOutOfReach(last))
    return (
      explainByAction(record, { path: write.path, sinceMs: acknowledgedAtMs(write, record), writes }) ??
      undecided(messages.removedFromTree({ writes }), [], record)
    );
  const finding = explainLocations(locations, record, writes);
  return last === undefined ? finding : { ...finding, writes: describeWrites(locations, record, count) };
}

const isOutOfReach = ({ holders, servingWithout }: WriteLocation) =>
  holders.length === 0 || servingWithout.length > 0;

function explainLocations(
  locations: readonly WriteLocation[],
  record: RunRecord,
  writes: DisplayText,
): Finding {
  const done = record.actions.filter(({ outcome }) => outcome === 'done');
  const unexplained = (atMs = Number.POSITIVE_INFINITY) =>
    undecided(
      messages.wereLost({ writes }),
      done.filter((it) => it.atMs <= atMs + noticeDelayMsMax),
      record,
    );
  const exit = locations.findLastIndex((location) => !isOutOfReach(location)) + 1;
  const gone = locations.findLastIndex(({ holders }) => holders.length > 0) + 1;
  // The incident itself can leave a quorum without the writes. They are then in reach until the last member loses them.
  const isOfIncident = !done.some(({ atMs }) => atMs <= (locations[exit]?.atMs ?? 0) + noticeDelayMsMax);
  const at = isOfIncident ? gone : exit;
  const [before, after] = [locations[at - 1], locations[at]];
  if (before === undefined) return unexplained();
  const holders = membersText(before.holders);
  const names = { writes, holders, count: before.holders.length };
  const advice = localTextOn(record.drill.engines[0], messages.startHolderFirst(names));
  if (after === undefined)
    return { sentence: localTextOn(record.drill.engines[0], messages.neverRestored(names)), advice };
  const lastStep = (isRelevant: (action: OperatorAction) => boolean) =>
    done.findLast(
      (action) =>
        action.atMs <= after.atMs + noticeDelayMsMax &&
        (action.members.length === 0 ? !/znode/i.test(action.command) : isRelevant(action)),
    );
  const isOnHolder = ({ members }: OperatorAction) => members.some((id) => before.holders.includes(id));
  const say = (step: OperatorAction | undefined, message: typeof messages.lostWithFiles, todo = advice) =>
    step === undefined
      ? unexplained(after.atMs)
      : {
          step,
          advice: todo,
          sentence: composeOn(record.drill.engines[0], (translate) =>
            message({ ...names, step: stepText(step, record, translate) }),
          ),
        };
  if (after.servingWithout.length > 0 && before.servingWithout.length === 0) {
    const step = lastStep((action) => (effectOf(action) === 'start') !== isOnHolder(action));
    return step?.members.length === 0 ? say(step, messages.replacedData) : say(step, messages.quorumWithout);
  }
  const removal = lastStep((action) => isOnHolder(action) && action.command !== 'member.start');
  const hasJoined = before.holders.some((id) => after.servingWithout.includes(id));
  const step = hasJoined ? lastStep(isOnHolder) : (removal ?? lastStep(isOnHolder));
  if (step?.members.length === 0) return say(step, messages.replacedData);
  if (hasJoined || step?.command === 'member.start')
    return say(
      step,
      messages.joinedStaleQuorum,
      localTextOn(record.drill.engines[0], messages.stopStaleQuorumFirst(names)),
    );
  if (step !== undefined && ['stop', 'start'].includes(effectOf(step)))
    return say(step, messages.lostWithMemory, localTextOn(record.drill.engines[0], messages.saveMemoryFirst));
  const isOnly = step !== undefined && effectOf(step) === 'clear' && before.holders.length === 1;
  const wasOnly = locations.slice(0, at).every(({ atMs, holders: earlier }, index) => {
    const endMs = locations[index + 1]?.atMs ?? atMs;
    return earlier.length <= 1 || endMs <= (done[0]?.atMs ?? 0);
  });
  const message = isOnly ? (wasOnly ? messages.clearedOnly : messages.clearedLast) : messages.lostWithFiles;
  return say(step, message, localTextOn(record.drill.engines[0], messages.keepHolder(names)));
}

function describeWrites(locations: readonly WriteLocation[], record: RunRecord, count: number): WritesAtRisk {
  const zeroMs = record.injectedAtMs ?? 0;
  return {
    count,
    locations: locations.map(({ atMs, holders, servingWithout }) => ({
      atMs: atMs - zeroMs,
      holders: [...holders],
      isBypassed: servingWithout.length > 0,
    })),
    copy: record.dataEvidence?.copy ?? null,
  };
}
