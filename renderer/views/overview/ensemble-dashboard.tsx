/** The ring with the members' logs under it, and a column beside them. Live or in replay. */

import { Copy } from 'lucide-react';
import { lazy, type ReactNode, Suspense } from 'react';
import { useTranslate } from '../../i18n/language-context.tsx';
import { selectEnsemble, selectIsLive } from '../../store/selectors.ts';
import { useSelect } from '../../store/store-context.tsx';
import { IconButton } from '../../ui/button.tsx';
import { classNames } from '../../ui/class-names.ts';
import { Panel } from '../../ui/panel.tsx';
import { useOperations } from '../context/operations-context.tsx';
import { useIsReplay } from '../context/replay-context.tsx';
import { EnsembleDiagram } from './ensemble-diagram.tsx';

const LogStrips = lazy(async () => ({ default: (await import('../log-strips/log-strips.tsx')).LogStrips }));

export function EnsembleDashboard({ aside }: { readonly aside: ReactNode }) {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  const live = useSelect(selectIsLive);
  const isPast = useIsReplay();
  if (ensemble === null) return null;
  return (
    <div
      className={classNames(
        'grid grow grid-cols-[minmax(0,1fr)] gap-2',
        aside !== false && '@[38rem]:grid-cols-[minmax(0,1fr)_clamp(17rem,43%,40rem)]',
        !live && 'grayscale',
      )}
    >
      <Panel
        title={t('overview.diagram')}
        aside={!isPast && <ConnectString connect={ensemble.connect} />}
        className={classNames(isPast && 'border-warn')}
      >
        <div className={classNames('relative grow', ensemble.members.length > 5 ? 'min-h-60' : 'min-h-48')}>
          <div className="absolute inset-0 px-2">
            <EnsembleDiagram ensemble={ensemble} />
          </div>
        </div>
        <Suspense>{!ensemble.unassisted && <LogStrips ensemble={ensemble} />}</Suspense>
      </Panel>
      <div className="@[38rem]:relative" hidden={aside === false}>
        <div className="flex flex-col gap-2 @[38rem]:absolute @[38rem]:inset-0">
          <Suspense>{aside}</Suspense>
        </div>
      </div>
    </div>
  );
}

export function ConnectString({ connect }: { readonly connect: string }) {
  const t = useTranslate();
  const { copyText } = useOperations();
  return (
    <div className="-mr-1.5 flex min-w-0 items-center gap-1">
      <span className="sr-only">{t('overview.connect')}</span>
      <code
        title={`${t('overview.connect')} ${connect}`}
        className="line-clamp-2 font-mono text-2xs leading-3.5 text-ink-2 wrap-anywhere select-all"
      >
        {connect}
      </code>
      <IconButton label={t('common.copy')} onClick={() => void copyText(connect)}>
        <Copy size="0.875rem" aria-hidden />
      </IconButton>
    </div>
  );
}
