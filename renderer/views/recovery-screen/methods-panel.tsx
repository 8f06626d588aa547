/** Lists the recovery methods, least disruptive first, and marks that of the next step. Above an open one, they take one line. */

import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { LabelKey } from '#renderer/i18n/translate.ts';
import { type RecoveryMethodName, recoveryMethods, routeHash } from '#renderer/store/route.ts';
import { classNames } from '#renderer/ui/class-names.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { Tag } from '#renderer/ui/tag.tsx';
import { methodLabels } from './method-link.tsx';

const useCases = {
  bringBack: 'recovery.use.bringBack',
  members: 'recovery.use.members',
  force: 'recovery.use.force',
  rebuild: 'recovery.use.rebuild',
} as const satisfies Record<RecoveryMethodName, LabelKey>;

export function MethodsPanel(props: {
  readonly recommended: RecoveryMethodName | null;
  readonly shown: RecoveryMethodName | null;
}) {
  const t = useTranslate();
  const isFolded = props.shown !== null;
  const links = recoveryMethods.map((method) => (
    <li key={method}>
      <a
        href={routeHash({ screen: 'recovery', method, member: null })}
        title={isFolded ? t(useCases[method]) : undefined}
        {...(method === props.shown ? { 'aria-current': 'true' as const } : {})}
        className={classNames(
          'block h-full rounded-md border px-2.5',
          isFolded ? 'py-0.5' : 'py-1.5',
          method === props.shown ? 'border-accent bg-accent-soft' : 'border-line-strong hover:bg-hover',
        )}
      >
        <span className="flex items-center justify-between gap-2">
          <span className="font-medium text-accent">{t(methodLabels[method])}</span>
          {method === props.recommended && <Tag tone="accent">{t('recovery.availability.recommended')}</Tag>}
        </span>
        {!isFolded && <span className="block text-xs text-ink-2">{t(useCases[method])}</span>}
      </a>
    </li>
  ));
  if (isFolded)
    return (
      <section aria-label={t('recovery.methods')}>
        <ul className="flex flex-wrap gap-1.5">{links}</ul>
      </section>
    );
  return (
    <Panel title={t('recovery.methods')}>
      <ul className="grid gap-2 px-3 pb-3 @xl:grid-cols-2 @4xl:grid-cols-4">{links}</ul>
    </Panel>
  );
}
