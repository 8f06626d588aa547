/** Terms of the glossary that show their meaning on hover and on focus. */
import { Fragment, type ReactElement, type ReactNode } from 'react';
import { findTerms } from '#renderer/i18n/glossary/find-terms.ts';
import type { GlossaryEntry, TermName } from '#renderer/i18n/glossary/glossary.en.ts';
import { useGlossary, useTranslate } from '#renderer/i18n/language-context.tsx';
import { Hint } from '#renderer/ui/hint.tsx';
import { Tooltip } from '#renderer/ui/tooltip.tsx';

/** One term. Without children, it shows its name. */
export function Term({ name, children }: { readonly name: TermName; readonly children?: ReactNode }) {
  const entry = useGlossary()[name];
  return <Underlined entry={entry}>{children ?? entry.name}</Underlined>;
}

/** A text in which the first use of each term explains itself. It must be Muster's own words, without paths or names. */
export function TextWithTerms({ text }: { readonly text: string }) {
  const terms = findTerms(text, useGlossary());
  return (
    <>
      {terms.map(({ entry, from, to }, index) => (
        <Fragment key={entry.name}>
          {text.slice(terms[index - 1]?.to ?? 0, from)}
          <Underlined entry={entry}>{text.slice(from, to)}</Underlined>
        </Fragment>
      ))}
      {text.slice(terms.at(-1)?.to ?? 0)}
    </>
  );
}

/** A control cannot contain a focusable term, so its tooltip explains the terms of its label. */
export function TermsTooltip(props: { readonly label: string; readonly children: ReactElement }) {
  return <Tooltip text={useMeanings()(props.label)}>{props.children}</Tooltip>;
}

/** The meanings of the terms in a label, one on each line. Null if it has none. */
export function useMeanings(): (label: string) => string | null {
  const t = useTranslate();
  const glossary = useGlossary();
  return (label) =>
    findTerms(label, glossary)
      .map(({ entry }) => `${entry.name}${t('common.colon')}${entry.meaning}`)
      .join('\n') || null;
}

function Underlined({ entry, children }: { readonly entry: GlossaryEntry; readonly children: ReactNode }) {
  return (
    <Hint
      text={entry.meaning}
      className="pointer-events-auto cursor-help rounded-xs underline decoration-ink-3 decoration-dotted underline-offset-3"
    >
      {children}
    </Hint>
  );
}
