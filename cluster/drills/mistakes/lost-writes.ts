/** Finds the step after which lost data was out of reach: on no member, or only beside a quorum that lacked it. */

import type { WritesAtRisk } from '#api/drills/drill-report.ts';
import type { OperatorAction } from '#api/drills/drills.ts';
import type { WorkloadVerdict } from '#api/workload/workload.ts';
import { isWithin } from '#base/path.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { mistakeMessages as messages } from '#i18n/messages/mistake.en.ts';
import { fieldOf } from '../actions/action-context.ts';
import { composeOn, localTextOn } from '../localize.ts';
import type { ClientChange, RunRecord } from '../scoring/run-record.ts';
import { type Finding, membersText, stepText, undecided } from './finding.ts';
import { locateWrite, type WriteLocation } from './locate-write.ts';
import { effectOf } from './steps.ts';

/** A step in a shell is noticed up to this long after its effect. */
const noticeDelayMsMax = 1_000;
/** A command that changes many znodes can run for this long. */
const commandMsMax = 60_000;

/** The middle one of the avoidably lost writes. At either end of a loss, a member may have only some of them. */
export function typicalLostWrite(
  verdict: WorkloadVerdict | null,
  recoverableZxid: string | null,
): WorkloadVerdict['lost'][number] | undefined {
  if (verdict === null || verdict.lostCount <= (recoverableZxid === null ? 0 : verdict.lostByCut)) return;
  const recoverable = verdict.lost.filter(({ zxid }) => BigInt(zxid) <= BigInt(recoverableZxid ?? zxid));
  return recoverable.length > 0 ? recoverable[Math.floor(recoverable.length / 2)] : verdict.lost.at(-1);
}

export interface LossFinding extends Finding {
  readonly writes?: WritesAtRisk;
}

/** Null unless acknowledged writes or earlier znodes were lost. `count` is the avoidable loss. */
export function explainLoss(record: RunRecord, count: number): LossFinding | null {
  const write = count > 0 ? typicalLostWrite(record.verdict, record.recoverableZxid) : undefined;
  const changes = record.dataEvidence?.clientChanges ?? [];
  const change =
    write === undefined
      ? (changes[0] ?? changeByAction(record))
      : changes.find(({ path }) => path === write.path);
  if (change !== undefined) return explainRequest(change, record, count);
  if (write === undefined) return null;
  const atMs = write.acknowledgedAtMs - record.startedWallMs;
  const locations = locateWrite({ zxid: Number(write.zxid), atMs }, record.trail ?? []);
  const lost = messages.writes({ count });
  const finding = explainLocations(locations, record, lost);
  return locations.length === 0 ? finding : { ...finding, writes: describeWrites(locations, record, count) };
}

function covers({ input, outcome }: OperatorAction, path: string): boolean {
  const roots = ['path', 'paths', 'from'].flatMap((name) => fieldOf(input, name) ?? []);
  return outcome === 'done' && roots.some((root) => typeof root === 'string' && isWithin(path, root));
}

/** If the log no longer has the request, the last action on the harmed znode stands for it. */
function changeByAction({ endState, actions }: RunRecord): ClientChange | undefined {
  const path = endState?.harm.find((harm) => harm.kind === 'znodes')?.path;
  const action = path === undefined ? undefined : actions.findLast((it) => covers(it, path));
  return action && path !== undefined ? { path, operation: 'delete', atMs: action.atMs } : undefined;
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

/** The log of the ensemble has the request. A client other than the console leaves no action, so it gets one. */
function explainRequest({ path, operation, atMs }: ClientChange, record: RunRecord, count: number): Finding {
  const recorded = record.actions.findLast(
    (action) =>
      action.atMs <= atMs + noticeDelayMsMax && action.atMs > atMs - commandMsMax && covers(action, path),
  );
  const [command, text] = {
    delete: ['shell.deleteZnode', drillMessages.deleteZnode] as const,
    setData: ['shell.setZnode', drillMessages.setZnode] as const,
    setAcl: ['znode.setAcl', drillMessages.setAcl] as const,
  }[operation];
  const step = recorded ?? {
    atMs,
    command,
    input: { path },
    text: localTextOn(record.drill.engines[0], text({ path })),
    outcome: 'done' as const,
    problem: null,
    members: [],
    disturbed: [],
    unsafe: [],
  };
  const sentence = composeOn(record.drill.engines[0], (translate) => {
    const names = { step: stepText(step, record, translate), path };
    return count > 0
      ? messages.requestLostWrites({ ...names, writes: messages.writes({ count }) })
      : messages.requestChangedZnode(names);
  });
  return { step, sentence, advice: localTextOn(record.drill.engines[0], messages.exportFirst) };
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
