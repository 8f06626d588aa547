/** A text in paragraphs, with what stands between backticks as code. */
import { Fragment } from 'react';
import { CommandText } from './host-context.tsx';
import { paragraphs } from './paragraphs.ts';

export function CodeText({ text }: { readonly text: string }) {
  return paragraphs(text)
    .split(/`([^`]+)`/)
    .map((part, at) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a text have no other order.
      <Fragment key={at}>
        {at % 2 === 1 ? (
          <code className="font-mono text-[0.92em]">
            <CommandText text={part} />
          </code>
        ) : (
          part
        )}
      </Fragment>
    ));
}
