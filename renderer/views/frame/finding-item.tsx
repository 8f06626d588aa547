/** One health finding in a list, with its duration, advice and runbook link. */
import { BookOpen } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Impact, PageName } from '#api/runbook/runbook.ts';
import { stopwatch } from '#renderer/format/time.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectNow } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';

const colors: Readonly<Record<Impact, string>> = {
  service: 'bg-bad',
  members: 'bg-warn',
  clients: 'bg-warn',
  nothing: 'bg-line-strong',
};

export function FindingItem(props: {
  readonly impact: Impact;
  readonly title: ReactNode;
  readonly sinceMs: number;
  readonly page: PageName | null;
  /** Buttons and links before the runbook link. */
  readonly actions?: ReactNode;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const nowMs = useSelect(selectNow);
  const { page } = props;
  const adviceWidth = props.actions === undefined ? 'min-w-0 flex-1' : 'w-full';
  return (
    <li className="flex gap-2.5 border-t border-line py-2 first:border-t-0 first:pt-0 last:pb-0">
      <span className={`w-1 shrink-0 rounded-full ${colors[props.impact]}`} aria-hidden />
      <div className="min-w-0 grow">
        <p className="flex items-baseline justify-between gap-4">
          <span className="min-w-0 font-medium break-words">{props.title}</span>
          <span className="text-xs whitespace-nowrap text-ink-3">{stopwatch(nowMs - props.sinceMs)}</span>
        </p>
        <div className="flex flex-wrap items-center gap-x-3 gap-y-1.5">
          <div className={adviceWidth}>{props.children}</div>
          {props.actions}
          {page !== null && (
            <button
              type="button"
              onClick={() => dispatch({ kind: 'frame.changed', change: { runbook: page, health: false } })}
              className="ml-auto inline-flex items-center gap-1 text-accent underline underline-offset-2"
            >
              <BookOpen size="0.875rem" aria-hidden />
              {t('health.explain')}
            </button>
          )}
        </div>
      </div>
    </li>
  );
}
