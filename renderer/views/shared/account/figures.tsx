/** The figures below the headline of an account. */

import { type Bounds, boundsText, sumOf } from '#api/timeline/interruptions.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useLocalize, useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';

export interface Figure {
  readonly label: string;
  /** Null if it is unknown. */
  readonly value: string | null;
  readonly tone: keyof typeof colors;
}

const colors = {
  ok: 'bg-canvas text-ok',
  plain: 'bg-canvas text-ink',
  warn: 'bg-warn-soft text-warn',
  bad: 'bg-bad-soft text-bad',
};

/** The first figure is always the time for which writes have stopped. */
export function Figures(props: {
  readonly stops: readonly Bounds[];
  /** A part of the failure was not observed, so a stop cannot be ruled out. */
  readonly hasGap: boolean;
  /** The start of the present stop. The top bar counts from the same time. */
  readonly stoppedAtMs: number | null;
  readonly others: readonly Figure[];
}) {
  const t = useTranslate();
  const localize = useLocalize();
  const { stops, hasGap, stoppedAtMs } = props;
  const isStopped = stoppedAtMs !== null;
  const count = stops.length;
  const clock = useSelect((state) =>
    isStopped && count <= 1 ? stopwatch(selectNow(state) - stoppedAtMs) : null,
  );
  const stopped: Figure = {
    label:
      count > 1
        ? t('account.writesStoppedSum', { count })
        : t(isStopped ? 'account.writesStopping' : 'account.writesStopped'),
    value: clock ?? (count > 0 ? localize(boundsText(sumOf(stops))) : hasGap ? null : '0 s'),
    tone: isStopped ? 'bad' : count > 0 ? 'warn' : 'ok',
  };
  return (
    <dl className="grid grid-cols-[repeat(3,auto)] gap-1.5 wrap-normal">
      {[stopped, ...props.others].map(({ label, value, tone }) => (
        <div
          key={label}
          className={classNames(
            'flex flex-col justify-between rounded-md px-2 pt-0.5 @max-sm:px-1.5',
            value === null ? 'bg-canvas bg-hatched text-ink-2' : colors[tone],
          )}
        >
          <dt className="text-xs leading-4 text-ink-2">{label}</dt>
          <dd className="text-[1.25rem] leading-6.5 font-semibold whitespace-nowrap @max-sm:text-md">
            {value ?? t('account.unknown')}
          </dd>
        </div>
      ))}
    </dl>
  );
}
