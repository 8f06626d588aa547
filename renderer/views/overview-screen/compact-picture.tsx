/** The headline, and the ring beside the timeline. They take this form above a drill's terminal. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEnsemble } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { IncidentOffer, selectHasOutageToDiagnose } from '../recovery-screen/incident-offer.tsx';
import { useObservedHeadline } from '../shared/account/observed-account.tsx';
import type { FailureTimeline } from '../shared/timeline/use-timeline.ts';
import { EnsembleDiagram } from './ensemble-diagram.tsx';

export function CompactPicture({ fitted }: { readonly fitted: FailureTimeline }) {
  const t = useTranslate();
  const ensemble = useSelect(selectEnsemble);
  const hasOutage = useSelect(selectHasOutageToDiagnose);
  const headline = useObservedHeadline(fitted.lanes);
  return (
    <>
      <header className="col-span-full flex min-w-0 items-center justify-between gap-2 pl-1">
        <h2 aria-live="polite" className="text-sm font-semibold wrap-anywhere">
          {headline}
        </h2>
        {hasOutage && (
          <div title={t('recovery.incident.inDrill')} className="-my-1 shrink-0">
            <IncidentOffer isCompact />
          </div>
        )}
      </header>
      <section
        aria-label={t('overview.diagram')}
        className="relative min-h-48 rounded-lg border border-line bg-surface"
      >
        <div className="absolute inset-0 px-1 pt-1">
          {ensemble !== null && <EnsembleDiagram ensemble={ensemble} />}
        </div>
      </section>
    </>
  );
}
