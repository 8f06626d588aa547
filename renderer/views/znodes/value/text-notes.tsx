/** Reports the first syntax error and any invisible characters in a text value. */
import { useDeferredValue, useMemo } from 'react';
import { type InvisibleKind, invisibleIn } from '../../../format/invisible-characters.ts';
import { checkedCharactersMax, type SyntaxProblem, syntaxProblem } from '../../../format/syntax-problem.ts';
import type { ValueLanguage } from '../../../format/value-language.ts';
import { useTranslate } from '../../../i18n/language-context.tsx';
import type { Translate } from '../../../i18n/translate.ts';
import type { EditorPlace } from '../../../ui/code-editor.tsx';
import { ServerText } from '../../server-text.tsx';

const languageNames = { json: 'JSON', yaml: 'YAML', xml: 'XML', text: '' } as const;

/** The check is deferred so that large values do not slow typing. */
export function useSyntaxProblem(text: string, language: ValueLanguage): SyntaxProblem | null {
  const settled = useDeferredValue(text);
  return useMemo(() => syntaxProblem(settled, language), [settled, language]);
}

export function TextNotes(props: {
  readonly text: string;
  readonly language: ValueLanguage;
  readonly problem: SyntaxProblem | null;
  readonly onGo: (place: EditorPlace) => void;
}) {
  const t = useTranslate();
  const settled = useDeferredValue(props.text);
  const invisible = useMemo(() => invisibleIn(settled), [settled]);
  const { language, problem } = props;
  const isUnchecked = settled.length > checkedCharactersMax[language];
  if (problem === null && invisible.length === 0 && !isUnchecked) return null;
  return (
    <ul role="status" className="flex shrink-0 flex-col gap-0.5 text-xs">
      {problem !== null && (
        <li className="text-bad">
          <PlaceButton place={problem} onGo={props.onGo}>
            {t('syntax.position', {
              language: languageNames[language],
              line: problem.line,
              column: problem.column,
            })}
          </PlaceButton>{' '}
          <SyntaxWords problem={problem} />
        </li>
      )}
      {isUnchecked && <li className="text-ink-3">{t('syntax.tooLarge')}</li>}
      {invisible.map(({ kind, count, line }) => (
        <li key={kind} className="text-warn">
          <PlaceButton place={{ line, column: 1 }} onGo={props.onGo}>
            {t('invisible.position', { line })}
          </PlaceButton>{' '}
          {invisibleWords(t, kind, count)}
        </li>
      ))}
    </ul>
  );
}

function PlaceButton(props: {
  readonly place: EditorPlace;
  readonly onGo: (place: EditorPlace) => void;
  readonly children: string;
}) {
  const { line, column } = props.place;
  return (
    <button
      type="button"
      onClick={() => props.onGo({ line, column })}
      className="rounded-sm font-medium underline underline-offset-2"
    >
      {props.children}
    </button>
  );
}

function SyntaxWords({ problem: { what } }: { readonly problem: SyntaxProblem }) {
  const t = useTranslate();
  switch (what.kind) {
    case 'ends':
      return t('syntax.unexpectedEnd');
    case 'unexpected':
      return t('syntax.unexpected', { found: what.found });
    case 'said':
      return <ServerText text={what.text} />;
  }
}

function invisibleWords(t: Translate, kind: InvisibleKind, count: number): string {
  switch (kind) {
    case 'byteOrderMark':
      return t('invisible.byteOrderMark');
    case 'zeroWidth':
      return t('invisible.zeroWidth', { count });
    case 'direction':
      return t('invisible.direction', { count });
    case 'unusualSpace':
      return t('invisible.unusualSpace', { count });
    case 'control':
      return t('invisible.control', { count });
    case 'carriageReturn':
      return t('invisible.carriageReturn', { count });
  }
}
