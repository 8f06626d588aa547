/** Renders paragraphs with backtick-delimited inline code. */

import { Fragment } from 'react';
import { escapeControls, withCommand } from '#base/command-text.ts';
import { useHost } from '../context/host-context.tsx';

export function CodeText({ text }: { readonly text: string }) {
  return escapeControls(paragraphs(text))
    .split(/`([^`]+)`/)
    .map((part, at) => (
      // biome-ignore lint/suspicious/noArrayIndexKey: fragments are identified only by position.
      <Fragment key={at}>
        {at % 2 === 1 ? <code className="font-mono text-[0.92em]">{part}</code> : part}
      </Fragment>
    ));
}

/** For a text of a drill file or a lesson, whose commands are shown as Muster was installed. */
export function AuthoredText({ text }: { readonly text: string }) {
  const { command } = useHost();
  return <CodeText text={withCommand(paragraphs(text), command)} />;
}

/**
 * Unwraps hard-wrapped text, such as that in drill files. Blank lines separate paragraphs. Line breaks in
 * Chinese text are removed without a space.
 */
function paragraphs(text: string): string {
  return text
    .trim()
    .split(/\n\s*\n/)
    .map((part) => part.replaceAll(/(\p{Script=Han}|[，。；：、？！）])\n/gu, '$1').replaceAll('\n', ' '))
    .join('\n\n');
}
