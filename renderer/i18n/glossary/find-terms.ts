/** Finds the terms of the glossary in a text. */
import type { Glossary, GlossaryEntry } from './glossary.en.ts';

export interface FoundTerm {
  readonly entry: GlossaryEntry;
  readonly from: number;
  readonly to: number;
}

/** The first use of each term, in the order of the text. Of two terms that overlap, the earlier or longer one counts. */
export function findTerms(text: string, glossary: Glossary): readonly FoundTerm[] {
  const uses = Object.values(glossary).flatMap((entry) =>
    entry.words === undefined
      ? []
      : [...text.matchAll(new RegExp(entry.words, `${entry.words.flags}g`))].map(({ index, 0: word }) => ({
          entry,
          from: index,
          to: index + word.length,
        })),
  );
  const found: FoundTerm[] = [];
  let end = 0;
  for (const use of uses.sort((a, b) => a.from - b.from || b.to - a.to)) {
    if (use.from < end) continue;
    end = use.to;
    if (!found.some(({ entry }) => entry === use.entry)) found.push(use);
  }
  return found;
}
