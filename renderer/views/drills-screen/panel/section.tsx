/** Titled section of the drill panel. */
import type { ReactNode } from 'react';

export function Section(props: {
  readonly title: string;
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}) {
  return (
    <section aria-label={props.title} className="border-b border-line px-3 py-2">
      <header className="mb-1 flex items-baseline justify-between gap-3">
        <h3 className="text-xs font-semibold text-ink-2">{props.title}</h3>
        {props.aside}
      </header>
      {props.children}
    </section>
  );
}
