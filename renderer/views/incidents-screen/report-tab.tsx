/** The Report tab: the draft post-mortem without its appendix. */

import { useMemo } from 'react';
import type { IncidentView } from '#api/outage/incidents.ts';
import { diagnosisHtml } from '#features/production/outage/diagnosis/report/html.ts';
import { useLanguage } from '#renderer/i18n/language-context.tsx';
import { useConnections } from '../clusters-screen/connections/use-connections.ts';
import { ReportFrame } from '../drills-screen/report-frame.tsx';
import { Pending } from './parts.tsx';
import type { IncidentProps } from './use-incident.ts';
import { useComparison, useDiagnosis } from './use-incident.ts';

/** `report` is null until its parts have loaded. If the comparison fails, it has no data chart. */
export function useReport(view: IncidentView) {
  const { outage, latest: last, hasDataFiles } = view.progress;
  const [first, second, data] = [
    useDiagnosis(view, outage),
    useDiagnosis(view, last),
    useComparison(view, outage),
  ];
  const [diagnosis, latest, comparison] = [
    first.last?.value,
    second.last?.value,
    data.last?.value.comparison,
  ];
  const connection =
    useConnections().saved.find(({ id }) => id === view.connectionId)?.name ?? view.connection;
  const isComparing = hasDataFiles && comparison === undefined && data.kind !== 'failed';
  const report = useMemo(
    () =>
      diagnosis && latest && !isComparing
        ? { diagnosis, incident: { ...view, connection, latest, comparison } }
        : null,
    [view, connection, diagnosis, latest, comparison, isComparing],
  );
  return {
    report,
    pending: [first, second, data].find(({ kind }) => kind === 'failed') ?? (report ? null : first),
  };
}

export function ReportTab({ incident }: IncidentProps) {
  const language = useLanguage();
  const { report, pending } = useReport(incident);
  const page = useMemo(
    () =>
      report &&
      diagnosisHtml(report.diagnosis, {
        language,
        replaceHosts: false,
        incident: report.incident,
        omitsAppendix: true,
      }),
    [report, language],
  );
  return (
    <>
      {pending && <Pending query={pending} />}
      {page && <ReportFrame page={page} />}
    </>
  );
}
