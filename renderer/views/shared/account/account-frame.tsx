/** The panel of an account: its headline, a body that scrolls, and the actions that stay in view. */
import { ChevronsDown } from 'lucide-react';
import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react';
import type { AccountOpening } from '#api/history/timeline.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { classNames } from '#renderer/ui/class-names.ts';
import { ErrorBoundary } from '#renderer/ui/error-boundary.tsx';

export function AccountFrame(props: {
  readonly headline: string;
  readonly severity?: AccountOpening['severity'] | undefined;
  /** No failure is shown, so the body is short. */
  readonly isEmpty?: boolean;
  readonly aside?: ReactNode;
  readonly footer?: ReactNode;
  readonly children: ReactNode;
}) {
  const t = useTranslate();
  const end = useRef<HTMLDivElement>(null);
  const isLoss = props.severity === 'data' || props.severity === 'session';
  return (
    <section
      aria-label={t('outcome.title')}
      className="@container flex min-h-0 min-w-0 grow flex-col rounded-lg border border-line bg-surface"
    >
      <header className="flex min-h-8 shrink-0 items-start justify-between gap-2 pr-1 pl-3">
        {/* Only the headline is announced to screen readers, because the figures change every second. */}
        <h2
          aria-live="polite"
          className={classNames(
            'py-1.5 text-[0.9375rem] leading-5 font-semibold wrap-anywhere',
            isLoss && 'text-bad',
          )}
        >
          {props.headline}
        </h2>
        {props.aside}
      </header>
      <ErrorBoundary>
        <div
          // The keyboard must be able to scroll a long account.
          tabIndex={props.isEmpty ? undefined : 0}
          className="flex min-h-0 grow flex-col gap-1 overflow-y-auto px-3 pb-0.5 -outline-offset-2 wrap-anywhere *:shrink-0"
        >
          {props.children}
          <div ref={end} className="-mt-1" />
        </div>
        <OverflowCue end={end} />
        {props.footer}
      </ErrorBoundary>
    </section>
  );
}

/** Takes a line of its own below the body, while the `end` of the body is out of view. */
function OverflowCue({ end }: { readonly end: RefObject<HTMLDivElement | null> }) {
  const t = useTranslate();
  const [isHidden, setHidden] = useState(false);
  useEffect(() => {
    if (end.current === null) return;
    const observer = new IntersectionObserver(
      (entries) => setHidden(entries.at(-1)?.isIntersecting === false),
      {
        root: end.current.parentElement,
        rootMargin: '6px',
      },
    );
    observer.observe(end.current);
    return () => observer.disconnect();
  }, [end]);
  if (!isHidden) return null;
  return (
    <div
      aria-hidden
      className="flex h-3.5 shrink-0 items-center justify-end border-t border-line px-3 text-2xs text-ink-2"
    >
      <ChevronsDown size="0.75rem" />
      {t('account.moreBelow')}
    </div>
  );
}

/** A row of buttons that look like links. */
export function AccountLinks({ children }: { readonly children: ReactNode }) {
  return (
    <div className="flex max-h-1/2 shrink-0 flex-wrap items-center overflow-y-auto px-1.5 empty:hidden [&_button]:h-6 [&_button]:border-transparent [&_button]:px-1.5 [&_button]:text-xs [&_button]:text-accent">
      {children}
    </div>
  );
}
