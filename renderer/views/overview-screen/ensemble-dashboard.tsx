/** The ring with the members' logs under it, and a column beside them. Live or in replay. */

import { Copy } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { Panel } from '#renderer/ui/panel.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useIsReplay } from '../shared/context/replay-context.tsx';
import { LogStrips } from '../shared/log-strips/log-strips.tsx';
import { Term } from '../shared/text/term.tsx';
import { EnsembleDiagram } from './ensemble-diagram.tsx';
import { RingAndAccount } from './overview-layout.tsx';

export function EnsembleDashboard({ aside }: { readonly aside: ReactNode }) {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  const isPast = useIsReplay();
  if (ensemble === null) return null;
  const ring = (
    <Panel
      title={t('overview.diagram')}
      heading={<Term name="ensemble" />}
      aside={!isPast && <ConnectString connect={ensemble.connect} />}
      className={classNames(isPast && 'border-warn')}
    >
      <div className={classNames('relative grow', ensemble.members.length > 5 ? 'min-h-60' : 'min-h-44')}>
        <div className="absolute inset-0 px-2">
          <EnsembleDiagram ensemble={ensemble} />
        </div>
      </div>
      {!ensemble.unassisted && <LogStrips ensemble={ensemble} />}
    </Panel>
  );
  return <RingAndAccount ring={ring} account={aside} />;
}

function ConnectString({ connect }: { readonly connect: string }) {
  const t = useTranslate();
  const { copyText } = useOperations();
  return (
    <div className="-mr-1.5 flex min-w-0 items-center gap-1">
      <span className="sr-only">{t('overview.connect')}</span>
      <code
        title={`${t('overview.connect')} ${connect}`}
        className="line-clamp-2 font-mono text-2xs leading-3.5 text-ink-2 select-all"
      >
        {/* A line may end only after a comma, never inside a port. */}
        {connect.split(/(?<=,)/).map((address) => (
          <Fragment key={address}>
            {address}
            <wbr />
          </Fragment>
        ))}
      </code>
      <IconButton label={t('common.copy')} onClick={() => void copyText(connect)}>
        <Copy size="0.875rem" aria-hidden />
      </IconButton>
    </div>
  );
}
