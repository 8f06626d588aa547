/** The recovery methods: which one a step belongs to, and a link to each. */
import { ArrowRight } from 'lucide-react';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import type { RecoveryScan } from '#api/recovery/recovery.ts';
import { released } from '#base/released-names.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { type RecoveryMethodName, routeHash } from '#renderer/store/route.ts';

export const methodLabels = {
  assemble: 'recovery.method.assemble',
  members: 'recovery.method.members',
  force: 'recovery.method.force',
  [released.rebuild.method]: 'recovery.method.rebuild',
} as const satisfies Record<RecoveryMethodName, LabelKey>;

const methodsByStep: Partial<Record<NextStep['kind'], RecoveryMethodName>> = {
  start: 'assemble',
  resume: 'assemble',
  campaign: 'assemble',
  replace: 'members',
  remove: 'members',
  finishChange: 'members',
  recover: 'force',
  rebuild: released.rebuild.method,
  reset: released.rebuild.method,
};

/** The method that shows the server's next step in detail. A forced recovery ends with replacing the lost members. */
export function methodOf(step: NextStep | null, ensemble: EnsembleView): RecoveryMethodName | null {
  if (ensemble.unassisted) return null;
  const method = (step && methodsByStep[step.kind]) ?? null;
  if (step?.kind === 'repair') return ensemble.health.reasons.some(isLinkFinding) ? 'assemble' : null;
  return isCompletingRecovery(ensemble) && (method === null || method === 'members') ? 'force' : method;
}

export function isCompletingRecovery(ensemble: EnsembleView): boolean {
  return isEnsembleServing(ensemble) && ensemble.members.some(({ standing }) => standing === 'lost');
}

/** The only method that the scanned directories permit without a quorum. */
export function permittedMethod({ majority, recommended }: RecoveryScan): RecoveryMethodName {
  return majority !== null ? 'assemble' : recommended === null ? released.rebuild.method : 'force';
}

export function MethodLink({ method }: { readonly method: RecoveryMethodName }) {
  const t = useTranslate();
  return (
    <a
      href={routeHash({ screen: 'recovery', way: method, member: null })}
      className="inline-flex h-7 items-center gap-1.5 rounded-md bg-accent px-2.5 text-sm font-medium text-on-accent hover:brightness-110"
    >
      {t(methodLabels[method])}
      <ArrowRight size="0.875rem" aria-hidden />
    </a>
  );
}

export function isLinkFinding({ kind }: EnsembleView['health']['reasons'][number]): boolean {
  return kind === 'linkCut' || kind === released.finding.linkDown || kind === 'partitioned';
}
