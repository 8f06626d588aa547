/** Reports the first syntax error and any invisible characters in a text value. */
import { useDeferredValue, useMemo } from 'react';
import { findInvisibleCharacters } from '#renderer/format/invisible-characters.ts';
import { checkedCharactersMax, type SyntaxProblem, syntaxProblem } from '#renderer/format/syntax-problem.ts';
import type { ValueLanguage } from '#renderer/format/value-language.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import type { EditorPosition } from '#renderer/ui/code-editor.tsx';
import { ServerText } from '../../shared/text/server-text.tsx';

export const languageNames = { json: 'JSON', yaml: 'YAML', xml: 'XML', text: '' } as const;

/** The check is deferred so that large values do not slow typing. */
export function useSyntaxProblem(text: string, language: ValueLanguage): SyntaxProblem | null {
  const deferredText = useDeferredValue(text);
  return useMemo(() => syntaxProblem(deferredText, language), [deferredText, language]);
}

export function TextDiagnostics(props: {
  readonly text: string;
  readonly language: ValueLanguage;
  readonly problem: SyntaxProblem | null;
  readonly onJump: (position: EditorPosition) => void;
}) {
  const t = useTranslate();
  const deferredText = useDeferredValue(props.text);
  const invisible = useMemo(() => findInvisibleCharacters(deferredText), [deferredText]);
  const { language, problem } = props;
  const isUnchecked = deferredText.length > checkedCharactersMax[language];
  if (problem === null && invisible.length === 0 && !isUnchecked) return null;
  return (
    <ul role="status" className="flex shrink-0 flex-col gap-0.5 text-xs">
      {problem !== null && (
        <li className="text-bad">
          <JumpButton position={problem} onJump={props.onJump}>
            {t('syntax.position', {
              language: languageNames[language],
              line: problem.line,
              column: problem.column,
            })}
          </JumpButton>{' '}
          <SyntaxMessage problem={problem} />
        </li>
      )}
      {isUnchecked && <li className="text-ink-3">{t('syntax.tooLarge')}</li>}
      {invisible.map(({ kind, count, line }) => (
        <li key={kind} className="text-warn">
          <JumpButton position={{ line, column: 1 }} onJump={props.onJump}>
            {t('invisible.position', { line })}
          </JumpButton>{' '}
          {kind === 'byteOrderMark' ? t('invisible.byteOrderMark') : t(invisibleLabels[kind], { count })}
        </li>
      ))}
    </ul>
  );
}

function JumpButton(props: {
  readonly position: EditorPosition;
  readonly onJump: (position: EditorPosition) => void;
  readonly children: string;
}) {
  const { line, column } = props.position;
  return (
    <button
      type="button"
      onClick={() => props.onJump({ line, column })}
      className="rounded-sm font-medium underline underline-offset-2"
    >
      {props.children}
    </button>
  );
}

function SyntaxMessage({ problem: { what } }: { readonly problem: SyntaxProblem }) {
  const t = useTranslate();
  switch (what.kind) {
    case 'ends':
      return t('syntax.unexpectedEnd');
    case 'unexpected':
      return t('syntax.unexpected', { found: what.found });
    case 'parserMessage':
      return <ServerText text={what.text} />;
  }
}

const invisibleLabels = {
  zeroWidth: 'invisible.zeroWidth',
  direction: 'invisible.direction',
  unusualSpace: 'invisible.unusualSpace',
  control: 'invisible.control',
  carriageReturn: 'invisible.carriageReturn',
} as const;
