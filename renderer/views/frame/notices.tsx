/** Toasts for recent operations. Successes disappear automatically; failures and warnings stay until dismissed. */

import { CircleAlert, CircleCheck, LoaderCircle, X } from 'lucide-react';
import { lazy, Suspense, useEffect, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { Failure } from '#renderer/store/failure.ts';
import type { Notice, Outcome } from '#renderer/store/notices.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { formatOperationTitle } from '../shared/member-display/operation-titles.ts';
import { FailureText } from '../shared/text/failure-text.tsx';
import { TreeWarnings } from '../shared/text/tree-warnings.tsx';

const WatchNotice = lazy(async () => ({
  default: (await import('../znodes-screen/changes/watch-notice.tsx')).WatchNotice,
}));

const unfoldedMs = 20_000;

const icons = {
  pending: <LoaderCircle size="1rem" className="animate-[turn_1s_linear_infinite] text-ink-3" aria-hidden />,
  done: <CircleCheck size="1rem" className="text-ok" aria-hidden />,
  warned: <CircleAlert size="1rem" className="text-warn" aria-hidden />,
  failed: <CircleAlert size="1rem" className="text-bad" aria-hidden />,
} as const satisfies Record<Outcome['kind'], unknown>;

export function Notices() {
  const t = useTranslate();
  const notices = useSelect((state) => state.notices);
  const isWatching = useSelect(({ changeWatch }) => changeWatch !== null);
  return (
    <section
      aria-label={t('notice.region')}
      aria-live="polite"
      className="pointer-events-none fixed top-14 right-3 z-30 flex w-[min(24rem,90vw)] flex-col items-end gap-2"
    >
      {notices.map((notice) => (
        <NoticeCard key={notice.id} notice={notice} />
      ))}
      <Suspense>{isWatching && <WatchNotice />}</Suspense>
    </section>
  );
}

function NoticeCard({ notice }: { readonly notice: Notice }) {
  const t = useTranslate();
  const { dispatch } = useOperations();
  const { outcome } = notice;
  return (
    <div className="pointer-events-auto flex max-w-full animate-[appear_120ms_ease-out] items-start gap-2 rounded-lg bg-surface py-2 pr-2 pl-3 shadow-overlay">
      <span className="flex h-5 items-center">{icons[outcome.kind]}</span>
      <div className="flex min-w-0 flex-wrap gap-x-2">
        <p className="min-w-0 font-medium break-words">
          {formatOperationTitle(t, notice.operation)}{' '}
          <span className="font-normal text-ink-3">{t(outcomeLabels[outcome.kind])}</span>
        </p>
        {outcome.kind === 'failed' && <FailureDetails failure={outcome.failure} />}
        {outcome.kind === 'warned' && (
          <div className="max-h-60 basis-full overflow-y-auto">
            <TreeWarnings warnings={outcome.warnings} />
          </div>
        )}
      </div>
      {(outcome.kind === 'failed' || outcome.kind === 'warned') && (
        <button
          type="button"
          aria-label={t('common.dismiss')}
          onClick={() => dispatch({ kind: 'notice.dismissed', id: notice.id })}
          className="flex size-5 shrink-0 items-center justify-center rounded text-ink-3 hover:bg-hover hover:text-ink"
        >
          <X size="0.875rem" aria-hidden />
        </button>
      )}
    </div>
  );
}

/** A notice that nobody dismisses must not cover the screen below it. */
function FailureDetails({ failure }: { readonly failure: Failure }) {
  const t = useTranslate();
  const [display, setDisplay] = useState<'new' | 'folded' | 'reopened'>('new');
  useEffect(() => {
    const timer = setTimeout(() => setDisplay('folded'), unfoldedMs);
    return () => clearTimeout(timer);
  }, []);
  return display === 'folded' ? (
    <button
      type="button"
      className="shrink-0 text-accent hover:underline"
      onClick={() => setDisplay('reopened')}
    >
      {t('notice.showReason')}
    </button>
  ) : (
    <div className="mt-0.5 basis-full text-ink-2">
      <FailureText failure={failure} />
    </div>
  );
}

const outcomeLabels = {
  pending: 'notice.running',
  done: 'notice.done',
  warned: 'notice.done',
  failed: 'notice.failed',
} as const satisfies Record<Outcome['kind'], string>;
