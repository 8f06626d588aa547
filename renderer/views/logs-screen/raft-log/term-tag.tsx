/** Term badge. Colours cycle in the order of the terms, so that consecutive ones differ, whatever their numbers. */
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';

const colours = 8;

/** The members report only their last terms. An earlier one is coloured by its number. */
export function useTermColour(term: number): string {
  return useSelect((state) => {
    const known = selectMembers(state).flatMap(
      ({ report }) => report?.logTerms?.map((run) => run.term) ?? [],
    );
    const earlier = new Set(known.filter((other) => other < term));
    return `var(--term-${(Math.min(term, ...earlier) + earlier.size) % colours})`;
  });
}

export function TermTag({ term }: { readonly term: number }) {
  const t = useTranslate();
  const colour = useTermColour(term);
  return (
    <span
      className="inline-flex h-4 shrink-0 items-center rounded-sm border-l-3 px-1 font-mono text-2xs font-medium text-ink"
      style={{ borderLeftColor: colour, background: `color-mix(in srgb, ${colour} 20%, var(--surface))` }}
    >
      {t('log.termShort', { term: String(term) })}
    </span>
  );
}
