/**
 * Members whose directory is no good any more: given up, archived, and made anew by the others, who have to be a
 * quorum for that. Nothing is ever started empty under its old identity.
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

/** Somebody may be about to put the directory back. */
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

/** The change hands leadership over first where it has to. Without a majority nobody knows who is right. */
export const mendDiverged: Policy = (situation) => [
  ...unfinished(situation),
  ...found(situation, ['memberFenced', 'diverged'])
    .filter((finding) => finding.kind === 'memberFenced' || finding.majority.length > 0)
    .flatMap((finding) => replacement(situation, finding, divergedMinMs)),
];

/**
 * Goes on with a replacement that was begun here, by this supervisor or an earlier one: half-way through it the member
 * may have no seat any more, and health no word about it. Somebody else's is theirs to go on with.
 */
function unfinished(situation: Situation): readonly Advice[] {
  const { nowMs, ensemble } = situation;
  const { change, leader } = ensemble;
  if (change === null || leader === null || change.by !== 'autopilot' || !isUnfinished(change)) return [];
  const { member, error } = change;
  const tries = triesFor(member, situation);
  if (tries.length >= triesMax || nowMs - (tries.at(-1)?.atMs ?? 0) < retryMs) return [];
  const why = error?.what ?? autopilotMessages.musterEndedWhile;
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
    const what = autopilotMessages.afterTriesReplace({ triesMax, member, why });
    const todo = autopilotMessages.seeMusterStatus;
    return [{ kind: 'ask', member, what, todo, page: pageOf(finding) }];
  }
  if (isUnfinished(change)) return [];
  return bearsLossOf(member, situation) ? [{ kind: 'act', act: { kind: 'replace', member }, why }] : [];
}
