/** What the account of a local failure shows first: its figures, its story, its losses and the workload's verdict. */

import { CircleCheck, CircleHelp, type LucideIcon, OctagonX, RotateCw } from 'lucide-react';
import type { ReactNode } from 'react';
import { affectedClientsMax, type FailureSummary } from '#api/history/accounts.ts';
import type { Lanes, TimeRange } from '#api/history/timeline.ts';
import { stopsDuring } from '#api/timeline/story.ts';
import type { DisplayText } from '#i18n/message.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { useFormats } from '../text/use-formats.ts';
import { type Figure, Figures } from './figures.tsx';
import { Opening, OtherLosses } from './opening.tsx';
import { Story } from './story.tsx';

const verdictStyles = {
  ok: { icon: CircleCheck, color: 'text-ok' },
  failed: { icon: OctagonX, color: 'text-bad' },
  unknown: { icon: CircleHelp, color: 'text-warn' },
} as const;

export function AccountSummary(props: {
  readonly summary: FailureSummary;
  /** Undefined until they have arrived. */
  readonly lanes: Lanes | undefined;
  /** From its first cause to the next failure. */
  readonly period: TimeRange;
  readonly endedAtMs: number | null;
  /** The answer of an experiment, which precedes the events. */
  readonly children?: ReactNode;
}) {
  const t = useTranslate();
  const { count } = useFormats();
  const { summary, lanes, period, endedAtMs } = props;
  const { opening, writesStopped, writesLost, sessionsLost, workload, repair, comparison } = summary;
  const isLossKnown = writesLost.count !== null && (writesLost.count > 0 || !writesLost.isLowerBound);
  const others: readonly Figure[] = [
    {
      label: t('account.writesLost'),
      value: isLossKnown ? (writesLost.isLowerBound ? '≥ ' : '') + count(writesLost.count ?? 0) : null,
      tone: writesLost.count === 0 ? 'ok' : 'bad',
    },
    {
      label: t('account.sessionsLost'),
      value: (sessionsLost >= affectedClientsMax ? '≥ ' : '') + count(sessionsLost),
      tone: sessionsLost === 0 ? 'ok' : 'bad',
    },
  ];
  // The opening names every loss.
  const notes = summary.notes.filter(({ isLoss }) => !isLoss);
  const hasRepairMark = lanes?.marks.some(
    ({ kind, atMs }) => kind === 'repair' && atMs >= period.fromMs && atMs < period.toMs,
  );
  return (
    <>
      <Opening opening={opening} atMs={period.fromMs} />
      <Figures
        stops={lanes === undefined ? [] : stopsDuring(lanes, { ...period, toMs: endedAtMs ?? period.toMs })}
        hasGap={lanes === undefined || writesStopped.isLowerBound}
        stoppedAtMs={opening.stoppedAtMs}
        others={others}
      />
      <OtherLosses opening={opening} />
      {props.children}
      {lanes !== undefined && <Story lanes={lanes} period={period} />}
      <ul className="text-xs leading-4 empty:hidden">
        {notes.map(({ text }) => (
          <Line key={String(text)} icon={RotateCw} color="text-warn" text={text} />
        ))}
        {workload !== null && <Line {...verdictStyles[workload.verdict]} text={workload.text} />}
        {repair !== null && !hasRepairMark && <Line {...verdictStyles.ok} text={repair} />}
      </ul>
      {comparison !== null && <Comparison comparison={comparison} />}
    </>
  );
}

function Line(props: { readonly icon: LucideIcon; readonly color: string; readonly text: DisplayText }) {
  const localize = useLocalize();
  const { icon: Icon, color, text } = props;
  return (
    <li className={classNames('flex gap-1.5', color === 'text-bad' && 'font-medium text-bad')}>
      <Icon size="0.75rem" className={classNames('mt-0.5 shrink-0', color)} aria-hidden />
      {localize(text)}
    </li>
  );
}

/** The times to health of the same failure, repaired by hand and by the autopilot. */
function Comparison({ comparison }: { readonly comparison: NonNullable<FailureSummary['comparison']> }) {
  const t = useTranslate();
  const { duration } = useFormats();
  const rows = [
    { label: t('mode.manual'), color: 'bg-line-strong', ...comparison.manual },
    { label: t('mode.autopilot'), color: 'bg-accent', ...comparison.autopilot },
  ];
  const longestMs = Math.max(1, ...rows.map(({ durationMs }) => durationMs));
  return (
    <figure className="flex items-center gap-3 text-xs">
      <figcaption className="shrink-0 font-semibold">{t('account.timeToHealth')}</figcaption>
      <dl className="grid grow grid-cols-[auto_minmax(0,1fr)] gap-x-2 leading-4">
        {rows.map(({ label, color, durationMs }) => (
          <div key={label} className="contents">
            <dt className="text-ink-2">{label}</dt>
            <dd className="flex items-center gap-1.5 font-semibold whitespace-nowrap">
              <span
                className={classNames('h-2.5 min-w-0.5 rounded-xs', color)}
                style={{ width: `${(75 * durationMs) / longestMs}%` }}
              />
              {duration(durationMs)}
            </dd>
          </div>
        ))}
      </dl>
    </figure>
  );
}
