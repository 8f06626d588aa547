/** A server message in the current language. Text without a key is marked as English for screen readers. */

import type { DisplayText } from '#i18n/message.ts';
import { useLanguage, useLocalize } from '#renderer/i18n/language-context.tsx';
import { CodeText } from './code-text.tsx';

export function ServerText({ text }: { readonly text: DisplayText }) {
  const localize = useLocalize();
  const language = useLanguage();
  return typeof text === 'string' && language !== 'en' ? (
    <span lang="en">
      <CodeText text={text} />
    </span>
  ) : (
    <CodeText text={localize(text)} />
  );
}
