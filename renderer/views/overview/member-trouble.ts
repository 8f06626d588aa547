/** Short labels for a member's health findings, most severe first. */
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import type { HealthReason } from '../../../cluster/api/health.ts';
import type { LabelKey } from '../../i18n/translate.ts';

/** Excludes findings that the process state already shows. */
const troubleLabels = {
  crashLoop: 'trouble.crashLoop',
  directoryRefused: 'trouble.directory',
  starved: 'trouble.starved',
  memberLagging: 'trouble.lagging',
  applyStalled: 'trouble.applyStalled',
  diskTrouble: 'trouble.diskFailing',
  slowDisk: 'trouble.slowDisk',
  diverged: 'trouble.diverged',
  memberRepairing: 'trouble.repairing',
  memberFenced: 'trouble.fenced',
  memberLost: 'trouble.lost',
  clockOff: 'trouble.clockOff',
  overload: 'trouble.overload',
  removedKnocks: 'trouble.knocks',
  restartPending: 'trouble.restartPending',
} as const satisfies Partial<Record<HealthReason['kind'], LabelKey>>;
export type TroubleKind = keyof typeof troubleLabels;

export interface Trouble {
  readonly kind: TroubleKind;
  readonly label: LabelKey;
}

function isTrouble(kind: string): kind is TroubleKind {
  return Object.hasOwn(troubleLabels, kind);
}

export function troublesOf({ health }: Pick<EnsembleView, 'health'>, member: number): readonly Trouble[] {
  return health.reasons.flatMap((reason) => {
    if (!('member' in reason) || reason.member !== member || !isTrouble(reason.kind)) return [];
    const isFull = reason.kind === 'diskTrouble' && reason.disk === 'full';
    return [{ kind: reason.kind, label: isFull ? 'trouble.diskFull' : troubleLabels[reason.kind] }];
  });
}
