/**
 * Autopilot policies that replace members with unusable data directories. Replacement requires a quorum of
 * the other voters. A member is never started with an empty directory under its old identity.
 */
import type { EnsembleChange } from '../../../api/changes.ts';
import { type Finding, isMixedUp } from '../../../api/health.ts';
import { reasonSentence } from '../../../api/health-words.ts';
import { pageOf } from '../../../api/runbook.ts';
import { autopilotMessages } from '../../../base/i18n/messages/autopilot.en.ts';
import {
  type Advice,
  bearsLossOf,
  type Deed,
  deedsOf,
  found,
  type Policy,
  type Situation,
} from '../situation.ts';

/** Grace period in which an operator can restore the directory. */
const lostMinMs = 10_000;
const divergedMinMs = 3_000;
const triesMax = 3;
const retryMs = 10_000;

export const replaceLost: Policy = (situation) => [
  ...unfinished(situation),
  ...found(situation, ['directoryRefused', 'memberLost'])
    .filter((finding) => finding.kind === 'memberLost' || !isMixedUp(finding))
    .flatMap((finding) => replacement(situation, finding, lostMinMs)),
];

/** Requires a majority with matching digests to identify the diverged member. May replace the leader. */
export const mendDiverged: Policy = (situation) => [
  ...unfinished(situation),
  ...found(situation, ['memberFenced', 'diverged'])
    .filter((finding) => finding.kind === 'memberFenced' || finding.majority.length > 0)
    .flatMap((finding) => replacement(situation, finding, divergedMinMs)),
];

/**
 * Resumes a replacement that the autopilot started, possibly under an earlier supervisor. This cannot rely on
 * findings, because the member may already have been removed. Operator changes are not resumed.
 */
function unfinished(situation: Situation): readonly Advice[] {
  const { nowMs, ensemble } = situation;
  const { change, leader } = ensemble;
  if (change === null || leader === null || change.by !== 'autopilot' || !isUnfinished(change)) return [];
  const { member, error } = change;
  const tries = triesFor(member, situation);
  if (tries.length >= triesMax || nowMs - (tries.at(-1)?.atMs ?? 0) < retryMs) return [];
  const why = error?.what ?? autopilotMessages.replacementInterrupted;
  return [{ kind: 'act', act: { kind: 'continue', member }, why }];
}

function isUnfinished(change: EnsembleChange | null): boolean {
  return change?.state === 'failed' || change?.state === 'interrupted';
}

function triesFor(member: number, situation: Situation): readonly Deed[] {
  return [
    ...deedsOf(situation, { kind: 'replace', member }),
    ...deedsOf(situation, { kind: 'continue', member }),
  ];
}

function replacement(
  situation: Situation,
  finding: Extract<Finding, { readonly member: number }>,
  patienceMs: number,
): readonly Advice[] {
  const { member, sinceMs } = finding;
  const { nowMs, ensemble } = situation;
  const tries = triesFor(member, situation);
  const lastMs = tries.at(-1)?.atMs ?? 0;
  const { change } = ensemble;
  if (nowMs - sinceMs < patienceMs || nowMs - lastMs < retryMs || change?.state === 'running') return [];
  const why = reasonSentence(finding);
  if (tries.length >= triesMax) {
    const what = autopilotMessages.replacementsExhausted({ attempts: triesMax, member, reason: why });
    const todo = autopilotMessages.replacementsExhaustedHint;
    return [{ kind: 'ask', member, what, todo, page: pageOf(finding) }];
  }
  if (isUnfinished(change)) return [];
  return bearsLossOf(member, situation) ? [{ kind: 'act', act: { kind: 'replace', member }, why }] : [];
}
