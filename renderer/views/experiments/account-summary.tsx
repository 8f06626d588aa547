/** What the account of a failure shows first: three figures, its losses, the workload's verdict and its repair. */
import { Bot, CircleCheck, CircleHelp, type LucideIcon, OctagonX, TriangleAlert, Wrench } from 'lucide-react';
import type { FailureSummary } from '../../../cluster/api/history/explanations.ts';
import type { DisplayText } from '../../../cluster/i18n/message.ts';
import { useLocalize, useTranslate } from '../../i18n/language-context.tsx';
import { useSelect } from '../../store/store-context.tsx';
import { classNames } from '../../ui/class-names.ts';
import { selectHasOutageToDiagnose } from '../recovery/incident-offer.tsx';
import { useFormats } from '../text/use-formats.ts';

const verdictStyles = {
  ok: { icon: CircleCheck, color: 'text-ok' },
  failed: { icon: OctagonX, color: 'text-bad' },
  unknown: { icon: CircleHelp, color: 'text-warn' },
} as const;

const wordsMax = 50;
/** The words of the figures with the usual links, of the two further buttons, and of the comparison. */
const fixedWords = { frame: 17, dismissal: 2, diagnosis: 3, comparison: 9 };

const countWords = (text: DisplayText) => String(text).split(' ').length;

/**
 * Leaves the parts that would exceed `wordsMax` to the details. The headline and the losses always stay. The repair
 * goes first, because the timeline also shows it. English is counted, so that both languages show the same parts.
 */
function withinWordLimit(summary: FailureSummary, hasOutage: boolean): FailureSummary {
  const { headline, losses, comparison, workload, repair } = summary;
  let words = fixedWords.frame + (losses.length > 0 ? fixedWords.dismissal : 0);
  if (hasOutage) words += fixedWords.diagnosis;
  for (const text of [headline, ...losses]) words += countWords(text);
  function fits(count: number): boolean {
    if (words + count > wordsMax) return false;
    words += count;
    return true;
  }
  const isCompared = comparison !== null && fits(fixedWords.comparison);
  return {
    ...summary,
    comparison: isCompared ? comparison : null,
    workload: workload !== null && fits(countWords(workload.text)) ? workload : null,
    repair: repair !== null && fits(countWords(repair)) ? repair : null,
  };
}

export function AccountSummary(props: { readonly summary: FailureSummary; readonly isByAutopilot: boolean }) {
  const { losses, workload, repair, comparison } = withinWordLimit(
    props.summary,
    useSelect(selectHasOutageToDiagnose),
  );
  return (
    <>
      <Figures summary={props.summary} />
      <ul className="flex flex-col gap-0.5 empty:hidden">
        {losses.map((loss) => (
          <Line key={String(loss)} icon={TriangleAlert} color="text-bad" text={loss} />
        ))}
        {workload !== null && <Line {...verdictStyles[workload.verdict]} text={workload.text} />}
        {repair !== null && <Line icon={props.isByAutopilot ? Bot : Wrench} color="text-ok" text={repair} />}
      </ul>
      {comparison !== null && <Comparison comparison={comparison} />}
    </>
  );
}

function Figures({
  summary: { writesStopped, writesLost, sessionsLost },
}: {
  readonly summary: FailureSummary;
}) {
  const t = useTranslate();
  const { duration, count } = useFormats();
  const atLeast = (isLowerBound: boolean) => (isLowerBound ? '≥ ' : '');
  const { durationMs, isOngoing, isLowerBound } = writesStopped;
  const isStopKnown = durationMs > 0 || !isLowerBound;
  const isLossKnown = writesLost.count !== null && (writesLost.count > 0 || !writesLost.isLowerBound);
  const figures = [
    {
      label: t(isOngoing ? 'account.writesStopping' : 'account.writesStopped'),
      value: isStopKnown ? atLeast(isLowerBound) + (durationMs === 0 ? '0 s' : duration(durationMs)) : null,
      tone: isOngoing ? 'bad' : durationMs > 0 ? 'warn' : 'ok',
    },
    {
      label: t('account.writesLost'),
      value: isLossKnown ? atLeast(writesLost.isLowerBound) + count(writesLost.count ?? 0) : null,
      tone: writesLost.count === 0 ? 'ok' : 'bad',
    },
    { label: t('account.sessionsLost'), value: count(sessionsLost), tone: sessionsLost === 0 ? 'ok' : 'bad' },
  ] as const;
  const colors = { ok: 'bg-canvas text-ok', warn: 'bg-warn-soft text-warn', bad: 'bg-bad-soft text-bad' };
  return (
    <dl className="grid grid-cols-[repeat(3,auto)] gap-1.5 wrap-normal">
      {figures.map(({ label, value, tone }) => (
        <div
          key={label}
          className={classNames(
            'flex flex-col justify-between rounded-md px-2.5 pt-1 pb-0.5 @max-sm:px-1.5',
            value === null ? 'bg-canvas bg-hatched text-ink-2' : colors[tone],
          )}
        >
          <dt className="text-xs text-ink-2">{label}</dt>
          <dd
            className={classNames(
              'leading-8 font-semibold whitespace-nowrap',
              value === null ? 'text-lg' : 'text-[1.625rem] @max-sm:text-lg',
            )}
          >
            {value ?? t('account.unknown')}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function Line(props: { readonly icon: LucideIcon; readonly color: string; readonly text: DisplayText }) {
  const localize = useLocalize();
  const { icon: Icon, color, text } = props;
  return (
    <li className={classNames('flex gap-1.5', color === 'text-bad' && 'font-medium text-bad')}>
      <Icon size="0.875rem" className={classNames('mt-0.75 shrink-0', color)} aria-hidden />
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
