/** Searches the list of drills, in both languages. */
import type { DrillSummary } from './drills.ts';

type Searched = Pick<DrillSummary, 'id' | 'title' | 'sources' | 'keywords'>;

export function searchText({ id, title, sources, keywords = '' }: Searched): string {
  return [title, ...sources, keywords, id]
    .map((text) => (typeof text === 'string' ? text : `${text.en} ${text.zh}`))
    .join(' ')
    .toLowerCase();
}

/** The drills that have every word. If some have the words together, only those are returned. */
export function searchDrills<Drill extends Searched>(
  drills: readonly Drill[],
  search: string,
): readonly Drill[] {
  const words = search.normalize('NFKC').toLowerCase().split(/\s+/).filter(Boolean);
  const found = drills.filter((drill) => words.every((word) => searchText(drill).includes(word)));
  const exact = found.filter((drill) => searchText(drill).includes(words.join(' ')));
  return exact.length > 0 ? exact : found;
}
