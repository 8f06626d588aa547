/** Renders paragraphs with backtick-delimited inline code. */
import { Fragment } from 'react';
import { CommandText } from './host-context.tsx';
import { paragraphs } from './paragraphs.ts';

export function CodeText({ text }: { readonly text: string }) {
  return paragraphs(text)
    .split(/`([^`]+)`/)
    .map((part, at) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: fragments are identified only by position.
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
