/** Places the tabs of a znode beside its Stat, which only a wide pane shows there. */
import type { ReactNode } from 'react';
import type { ZnodeLifetime } from '#api/tree/tree-listing.ts';
import type { ZnodeValue } from '#api/tree/znode.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { usePane } from './panes/pane-context.tsx';
import { StatPanel } from './stat/stat-panel.tsx';

export function ZnodeLayout(props: {
  readonly value: ZnodeValue;
  readonly nature: ZnodeLifetime | null;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const { isOnlyPane } = usePane();
  return (
    <div className="flex min-h-0 grow gap-2.5 px-2.5 pb-2.5">
      <section
        // With several panes, the enclosing section has the label.
        aria-label={isOnlyPane ? props.value.path : undefined}
        className="flex min-w-0 grow flex-col overflow-hidden rounded-lg border border-line bg-surface"
      >
        {props.children}
      </section>
      <section
        aria-label={isOnlyPane ? t('znode.stat') : undefined}
        className="hidden w-60 shrink-0 overflow-y-auto rounded-lg border border-line bg-surface @4xl:block"
      >
        <h2 className="px-3 pt-2 text-sm font-semibold">{t('znode.stat')}</h2>
        <StatPanel value={props.value} nature={props.nature} />
      </section>
    </div>
  );
}
