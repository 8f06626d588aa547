/** The measurements of a game day, and its verdict once it has stopped. */
import type { GameDayReport } from '#api/workload/workload.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { type Fact, FactList } from '#renderer/ui/fact-list.tsx';
import { ScrollRegion } from '#renderer/ui/scroll-region.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';
import { useFormats } from '../../shared/text/use-formats.ts';
import { linearizabilityLabels, VerdictSummary } from '../workload-verdict.tsx';

export function GameDayReportView({ report }: { readonly report: GameDayReport }) {
  const t = useTranslate();
  const { count, duration } = useFormats();
  const { verdict, elections, problem, leftover, reportFile } = report;
  const facts: Fact[] = [
    { name: t('gameDay.duration'), value: duration(report.durationMs) },
    { name: t('gameDay.downtime'), value: duration(report.downtimeMs) },
    {
      name: t('gameDay.elections'),
      value: elections === null ? t('gameDay.electionsUnknown') : count(elections),
    },
    { name: t('gameDay.expiredSessions'), value: count(report.expiredSessions) },
  ];
  if (verdict !== null)
    facts.push(
      {
        name: t('verdict.fact.lost'),
        value: verdict.read === 0 ? t('common.unknown') : count(verdict.lostCount),
      },
      {
        name: t('verdict.fact.linearizable'),
        value: t(linearizabilityLabels[verdict.linearizability.verdict]),
      },
    );
  if (reportFile === null) facts.push({ name: t('gameDay.root'), value: report.root, mono: true });
  else facts.push({ name: t('gameDay.reportFile'), value: reportFile, mono: true });
  return (
    <section aria-label={t('gameDay.report')} className="flex min-w-0 flex-col gap-2">
      {verdict !== null && <VerdictSummary verdict={verdict} atMs={report.startedAtMs + report.durationMs} />}
      {problem !== null && (
        <p role="alert" className="rounded-md bg-bad-soft px-3 py-2 text-bad wrap-anywhere">
          <ServerText text={problem} />
        </p>
      )}
      <FactList facts={facts} />
      <p className="text-xs text-ink-3">
        {t('gameDay.downtimeHelp', { minimum: duration(report.outageMinMs) })}
      </p>
      {leftover !== null && (
        <p className="text-warn wrap-anywhere">
          <ServerText text={leftover} />
        </p>
      )}
      <Events report={report} />
    </section>
  );
}

/** Outages and events in order of time. */
function Events({ report }: { readonly report: GameDayReport }) {
  const t = useTranslate();
  const { clock, duration } = useFormats();
  const outages = report.outages.map(({ fromMs, toMs, isOngoing }) => ({
    atMs: fromMs,
    kind: 'outage',
    text: t(isOngoing ? 'gameDay.ongoingOutage' : 'gameDay.outage', { duration: duration(toMs - fromMs) }),
  }));
  const rows = [...outages, ...report.events].sort((a, b) => a.atMs - b.atMs);
  if (rows.length === 0) return null;
  return (
    <ScrollRegion label={t('gameDay.events')} className="max-h-52 overflow-y-auto">
      <ol className="text-sm">
        {rows.map(({ atMs, kind, text }) => (
          <li key={`${atMs} ${text}`} className="flex gap-3 border-t border-line py-0.5">
            <span className="font-mono text-xs leading-5 text-ink-3">{clock(atMs).slice(0, 8)}</span>
            <span className={kind === 'outage' ? 'text-bad' : 'wrap-anywhere'}>
              <ServerText text={text} />
            </span>
          </li>
        ))}
      </ol>
    </ScrollRegion>
  );
}
