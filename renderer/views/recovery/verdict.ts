/** Selects the recommended recovery method from cluster health and the data directory inspection. */
import type { EnsembleView } from '../../../cluster/api/ensemble.ts';
import type { HealthReason } from '../../../cluster/api/health.ts';
import type { RecoverySurvey } from '../../../cluster/api/recovery.ts';
import type { RecoveryWay } from '../../store/route.ts';
import { serves } from './aid.ts';

export type Verdict =
  /** The data directories are still being inspected. */
  | { readonly kind: 'looking' }
  | { readonly kind: 'nothing' }
  /** The ensemble is serving and has problems, but no member needs replacing. */
  | { readonly kind: 'mend' }
  /** Starting or reconnecting these members is sufficient. */
  | { readonly kind: 'assemble'; readonly members: readonly number[] }
  /** The ensemble has a quorum, and these members must be replaced. */
  | { readonly kind: 'members'; readonly members: readonly number[] }
  /** No quorum can be started, but `left` data directories are readable. */
  | { readonly kind: 'force'; readonly left: number; readonly total: number }
  /** A forced recovery has finished, and these members must still be replaced. */
  | { readonly kind: 'rebuild'; readonly members: readonly number[] }
  | { readonly kind: 'refound' };

export function verdictOf(ensemble: EnsembleView, survey: RecoverySurvey | null): Verdict {
  const { members } = ensemble;
  const isServing = serves(ensemble);
  const lost = members.filter(({ standing }) => standing === 'lost').map(({ id }) => id);
  if (isServing && lost.length > 0) return { kind: 'rebuild', members: lost };
  if (isServing) return whileServing(ensemble);
  if (survey === null) return { kind: 'looking' };
  if (survey.majority !== null) return { kind: 'assemble', members: survey.majority };
  if (survey.recommended === null) return { kind: 'refound' };
  const left = survey.members.filter(({ directory }) => directory.kind === 'readable').length;
  return { kind: 'force', left, total: survey.members.length };
}

function whileServing({ health, members }: EnsembleView): Verdict {
  const anew = [...new Set(health.reasons.flatMap(toReplace))];
  if (anew.length > 0) return { kind: 'members', members: anew };
  const down = members.filter(({ process }) => process.kind !== 'up').map(({ id }) => id);
  if (down.length > 0) return { kind: 'assemble', members: down };
  return { kind: health.reasons.length === 0 ? 'nothing' : 'mend' };
}

export function toReplace(reason: HealthReason): readonly number[] {
  switch (reason.kind) {
    case 'memberLost':
    case 'memberFenced':
      return [reason.member];
    case 'diverged':
      return reason.majority.length === 0 ? [] : [reason.member];
    case 'directoryRefused':
      return reason.problem === 'foreign' || reason.problem === 'elsewhere' ? [] : [reason.member];
    default:
      return [];
  }
}

/** Returns null if no recovery is needed or the assessment is pending. */
export function wayOf({ kind }: Verdict): RecoveryWay | null {
  switch (kind) {
    case 'assemble':
    case 'members':
    case 'force':
    case 'refound':
      return kind;
    case 'rebuild':
      return 'force';
    default:
      return null;
  }
}
