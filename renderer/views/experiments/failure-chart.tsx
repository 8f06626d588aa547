/** What the clients saw around a failure, with its cause, its elections and its repair marked. */
import { useMemo } from 'react';
import type { FailureExplanation } from '../../../cluster/api/history/explanations.ts';
import { useTranslate } from '../../i18n/language-context.tsx';
import { useSelect } from '../../store/store-context.tsx';
import { SuccessChart } from '../overview/success-chart.tsx';

/** The time that is shown before the first mark, and after the last one once the failure is over. */
const marginMs = 5_000;
const styles = {
  cause: { label: 'outcome.cause', token: '--bad' },
  election: { label: 'outcome.election', token: '--ink' },
  repair: { label: 'outcome.repair', token: '--ok' },
} as const;

export function FailureChart({
  failure: { atMs, marks = [], isOver },
}: {
  readonly failure: FailureExplanation;
}) {
  const t = useTranslate();
  const all = useSelect((state) => state.workload.view?.seconds);
  const fromMs = atMs - marginMs;
  const endMs = isOver
    ? Math.max(atMs, ...marks.map((mark) => mark.atMs)) + 2 * marginMs
    : Number.POSITIVE_INFINITY;
  const seconds = useMemo(
    () => all?.filter((second) => second.atMs >= fromMs && second.atMs <= endMs) ?? [],
    [all, fromMs, endMs],
  );
  const lastMs = seconds.at(-1)?.atMs;
  if (lastMs === undefined) return null;
  const lines = marks.map(({ kind, atMs }) => ({
    label: t(styles[kind].label),
    token: styles[kind].token,
    fromMs: atMs,
    toMs: atMs,
  }));
  return (
    <figure className="w-full">
      <SuccessChart
        seconds={seconds}
        range={{ fromMs: seconds[0]?.atMs ?? fromMs, toMs: Math.max(lastMs + 1_000, atMs + marginMs) }}
        marks={lines}
        className="h-24"
      />
      <figcaption className="flex justify-end gap-3 text-2xs text-ink-2">
        {[...new Map(lines.map(({ label, token }) => [label, token]))].map(([label, token]) => (
          <span key={label} className="border-l-2 pl-1 leading-3" style={{ borderColor: `var(${token})` }}>
            {label}
          </span>
        ))}
      </figcaption>
    </figure>
  );
}
