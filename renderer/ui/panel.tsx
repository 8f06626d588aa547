/** A titled section of a screen. */
import type { ReactNode } from 'react';
import { classNames } from './class-names.ts';
import { ErrorBoundary } from './error-boundary.tsx';

export function Panel(props: {
  readonly title: string;
  /** Shown in place of the title's plain text. */
  readonly heading?: ReactNode;
  readonly aside?: ReactNode;
  readonly className?: string;
  readonly children: ReactNode;
}) {
  return (
    <section
      aria-label={props.title}
      className={classNames(
        'flex min-h-0 min-w-0 flex-col rounded-lg border border-line bg-surface',
        props.className,
      )}
    >
      <header className="flex h-9 shrink-0 items-center justify-between gap-3 px-3">
        <h2 className="shrink-0 text-sm font-semibold whitespace-nowrap">{props.heading ?? props.title}</h2>
        {props.aside}
      </header>
      <ErrorBoundary>{props.children}</ErrorBoundary>
    </section>
  );
}
