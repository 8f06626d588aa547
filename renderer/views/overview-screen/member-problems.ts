/** Short labels for a member's health findings, most severe first. */
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { HealthReason } from '#api/findings/health.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

/** Excludes findings that the process state already shows. */
const problemLabels = {
  crashLoop: 'problem.crashLoop',
  directoryRefused: 'problem.directory',
  memberStandalone: 'remote.standalone',
  starved: 'problem.starved',
  memberLagging: 'problem.lagging',
  applyStalled: 'problem.applyStalled',
  diskError: 'problem.diskFailing',
  slowDisk: 'problem.slowDisk',
  diverged: 'problem.diverged',
  memberRepairing: 'problem.repairing',
  memberFenced: 'problem.fenced',
  memberLost: 'problem.lost',
  clockSkew: 'problem.clockSkew',
  overload: 'problem.overload',
  removedMemberRunning: 'problem.removedStillRunning',
  restartPending: 'problem.restartPending',
} as const satisfies Partial<Record<HealthReason['kind'], LabelKey>>;
export type MemberProblemKind = keyof typeof problemLabels;

export interface MemberProblem {
  readonly kind: MemberProblemKind;
  readonly label: LabelKey;
}

function isProblemKind(kind: string): kind is MemberProblemKind {
  return Object.hasOwn(problemLabels, kind);
}

export function memberProblems(
  { health }: Pick<EnsembleView, 'health'>,
  member: number,
): readonly MemberProblem[] {
  return health.reasons.flatMap((reason) => {
    if (!('member' in reason) || reason.member !== member || !isProblemKind(reason.kind)) return [];
    const isFull = reason.kind === 'diskError' && reason.disk === 'full';
    return [{ kind: reason.kind, label: isFull ? 'problem.diskFull' : problemLabels[reason.kind] }];
  });
}
