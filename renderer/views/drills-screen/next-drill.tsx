/** The card with the one step to take next. After the course, that is the drill that the History recommends first. */
import { ArrowRight } from 'lucide-react';
import type { ReactNode } from 'react';
import type { DrillSummary } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Route } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useLocalText } from '../shared/text/use-local-text.ts';
import { engineLabels } from './drill-engine.tsx';
import { practiceModeLabel } from './practice-mode.tsx';
import { reasonLabels, recommendationRoute } from './skill-table.tsx';
import { useNeedsSetup, useRecommendation } from './use-recommendation.ts';

export function NextDrill({ drills }: { readonly drills: readonly DrillSummary[] }) {
  const t = useTranslate();
  const localText = useLocalText();
  const next = useRecommendation();
  const needsSetup = useNeedsSetup(next);
  const drill = drills.find(({ id }) => id === next?.drill);
  if (next === null || drill === undefined) return null;
  return (
    <NextStepCard
      label={t('drills.next')}
      title={`${drill.id} ${localText(drill.title)}`}
      action={t(needsSetup ? 'drills.setUp' : 'drills.viewBriefing')}
      route={recommendationRoute(next)}
    >
      {[
        t('drills.yourLevel', { level: next.level }),
        engineLabels[next.engine],
        t(practiceModeLabel(next.unassisted)),
        t(reasonLabels[next.reason]),
      ].join(' · ')}
    </NextStepCard>
  );
}

export function NextStepCard(props: {
  readonly label: string;
  readonly title: ReactNode;
  readonly action: string;
  readonly route: Route;
  readonly children: ReactNode;
}) {
  const { navigate } = useOperations();
  return (
    <section
      aria-label={props.label}
      className="flex flex-wrap items-center gap-x-4 gap-y-2 rounded-lg border border-accent bg-accent-soft px-4 py-3"
    >
      <div className="min-w-0 grow">
        <p className="text-xs font-semibold text-accent">{props.label}</p>
        <h2 className="text-lg font-semibold">{props.title}</h2>
        <p className="text-ink-2">{props.children}</p>
      </div>
      <Button tone="primary" className="h-9 px-4" onClick={() => navigate(props.route)}>
        {props.action}
        <ArrowRight size="0.875rem" aria-hidden />
      </Button>
    </section>
  );
}
