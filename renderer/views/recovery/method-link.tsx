/** Link to a recovery method. */
import { ArrowRight } from 'lucide-react';
import { useTranslate } from '../../i18n/language-context.tsx';
import type { LabelKey } from '../../i18n/translate.ts';
import { type RecoveryMethodName, routeHash } from '../../store/route.ts';

export const methodLabels = {
  assemble: 'recovery.method.assemble',
  members: 'recovery.method.members',
  force: 'recovery.method.force',
  refound: 'recovery.method.refound',
} as const satisfies Record<RecoveryMethodName, LabelKey>;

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
