/** A labelled, keyboard-accessible scroll container. */
import type { ReactNode, Ref } from 'react';

export function ScrollRegion(props: {
  readonly label: string;
  readonly className: string;
  readonly ref?: Ref<HTMLElement>;
  readonly children: ReactNode;
}) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: required for keyboard scrolling.
    <section ref={props.ref} aria-label={props.label} tabIndex={0} className={props.className}>
      {props.children}
    </section>
  );
}
