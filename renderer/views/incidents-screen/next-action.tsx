/** The bar at the end of each tab of an incident, with the action that follows it. */

import type { ReactNode } from 'react';
import { isOutage } from '#api/remote/connection-rules.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { IncidentTab } from '#renderer/store/route.ts';
import { Button } from '#renderer/ui/button.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { SaveReport } from './diagnosis/save-report.tsx';
import { Texts } from './parts.tsx';
import { TryOnCopies } from './rehearsal-tab.tsx';
import { useReport } from './report-tab.tsx';
import type { IncidentProps } from './use-incident.ts';
import { incidentRoute, useOwnCluster } from './use-incident.ts';

export function NextAction({ incident, tab }: IncidentProps & { readonly tab: IncidentTab }) {
  const t = useTranslate();
  const { navigate } = useOperations();
  const cluster = useOwnCluster(incident);
  const {
    id,
    state,
    origin,
    rehearsal,
    progress: { plan, hasDataFiles, hasChanges },
  } = incident;
  const link = (to: IncidentTab, label: string, tone: 'primary' | 'plain' = 'primary') => (
    <Button tone={tone} onClick={() => navigate(incidentRoute(id, to))}>
      {label}
    </Button>
  );
  if (tab === 'report') return <ReportAction incident={incident} />;
  if (state !== 'open' || plan === null)
    return <Bar text={t('incident.closed')}>{link('report', t('incident.toReport'))}</Bar>;
  // The current phase has the next action of a repair.
  if (tab === 'plan') return null;
  if (tab === 'rehearsal') {
    const isDown = cluster !== null && isOutage(cluster.health.level);
    return (
      <Bar
        isWarning
        text={isDown ? t('incident.stillDown', { name: cluster.connection.name }) : t('incident.notRepaired')}
      >
        {link('plan', t('incident.toRepair'), rehearsal?.isRunning === false ? 'primary' : 'plain')}
      </Bar>
    );
  }
  const needsRehearsal = hasDataFiles && !hasChanges && rehearsal === null && plan.kind === 'repair';
  const help =
    origin === 'sample'
      ? 'incident.sampleHelp'
      : plan.kind === 'advice'
        ? 'incident.planHasSteps'
        : 'incident.readPlanFirst';
  return (
    <Bar text={plan.isOptional && plan.summary.length > 0 ? <Texts texts={plan.summary} /> : t(help)}>
      {link('plan', t('incident.showPlan'), needsRehearsal ? 'plain' : 'primary')}
      {needsRehearsal && <TryOnCopies incident={incident} />}
    </Bar>
  );
}

function ReportAction({ incident }: IncidentProps) {
  const t = useTranslate();
  const { report } = useReport(incident);
  return <Bar text={t('incident.reportHelp')}>{report && <SaveReport {...report} />}</Bar>;
}

function Bar(props: {
  readonly text: ReactNode;
  readonly isWarning?: boolean;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  return (
    <section
      aria-label={t('incident.next')}
      className={classNames(
        'flex shrink-0 flex-wrap items-center gap-2 border-t border-line px-3 py-2',
        props.isWarning ? 'bg-warn-soft' : 'bg-accent-soft',
      )}
    >
      <div className={classNames('min-w-0 grow basis-64', props.isWarning && 'font-semibold text-warn')}>
        {props.text}
      </div>
      {props.children}
    </section>
  );
}
