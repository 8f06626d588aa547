/** The recovery methods: which one a step belongs to, and a link to each. */
import { ArrowRight } from 'lucide-react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import type { RecoveryScan } from '#api/recovery/recovery.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { type RecoveryMethodName, routeHash } from '#renderer/store/route.ts';

export const methodLabels = {
  bringBack: 'recovery.method.bringBack',
  members: 'recovery.method.members',
  force: 'recovery.method.force',
  rebuild: 'recovery.method.rebuild',
} as const satisfies Record<RecoveryMethodName, LabelKey>;

const methodsByStep: Partial<Record<NextStep['kind'], RecoveryMethodName>> = {
  start: 'bringBack',
  resume: 'bringBack',
  campaign: 'bringBack',
  replace: 'members',
  remove: 'members',
  finishChange: 'members',
  recover: 'force',
  rebuild: 'rebuild',
  reset: 'rebuild',
};

/** The method that shows the server's next step in detail. A forced recovery ends with replacing the lost members. */
export function methodOf(step: NextStep | null, ensemble: EnsembleView): RecoveryMethodName | null {
  if (ensemble.unassisted) return null;
  const method = (step && methodsByStep[step.kind]) ?? null;
  if (step?.kind === 'repair') return ensemble.health.reasons.some(isLinkFinding) ? 'bringBack' : null;
  return isCompletingRecovery(ensemble) && (method === null || method === 'members') ? 'force' : method;
}

export function isCompletingRecovery(ensemble: EnsembleView): boolean {
  return isEnsembleServing(ensemble) && ensemble.members.some(({ membership }) => membership === 'lost');
}

/** The only method that the scanned directories permit without a quorum. */
export function permittedMethod({ majority, recommended }: RecoveryScan): RecoveryMethodName {
  return majority !== null ? 'bringBack' : recommended === null ? 'rebuild' : 'force';
}

export function MethodLink({ method }: { readonly method: RecoveryMethodName }) {
  const t = useTranslate();
  return (
    <a
      href={routeHash({ screen: 'recovery', method, member: null })}
      className="inline-flex h-7 items-center gap-1.5 rounded-md bg-accent px-2.5 text-sm font-medium text-on-accent hover:brightness-110"
    >
      {t(methodLabels[method])}
      <ArrowRight size="0.875rem" aria-hidden />
    </a>
  );
}

export function isLinkFinding({ kind }: EnsembleView['health']['reasons'][number]): boolean {
  return kind === 'linkCut' || kind === 'linkDown' || kind === 'partitioned';
}
