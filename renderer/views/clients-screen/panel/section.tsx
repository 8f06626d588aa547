/** A titled part of the panel of a client. */
import type { ReactNode } from 'react';

export function Section(props: { readonly title: string; readonly children: ReactNode }) {
  return (
    <section>
      <h4 className="mb-1 text-xs font-semibold text-ink-2">{props.title}</h4>
      {props.children}
    </section>
  );
}
