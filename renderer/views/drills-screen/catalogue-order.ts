/** Filters and sorts the drill catalogue. */
import { searchDrills, searchText } from '#api/drills/drill-search.ts';
import type { DrillSummary, PracticeStats } from '#api/drills/drills.ts';
import { freshDaysMax } from '#api/drills/skills.ts';
import type { EngineName } from '#api/engine/engines.ts';

const dayMs = 24 * 60 * 60 * 1_000;

export const catalogueOrders = ['level', 'stalest', 'weakest', 'title'] as const;
export type CatalogueOrder = (typeof catalogueOrders)[number];

export interface CatalogueFilter {
  /** Matched against the title, ID, incidents and keywords in both languages. */
  readonly search: string;
  readonly mode: DrillSummary['mode'] | null;
  /** Null shows all drills, each on its default engine. */
  readonly engine: EngineName | null;
  /** Null matches all levels. */
  readonly level: number | null;
  readonly onlyStale: boolean;
  readonly order: CatalogueOrder;
}

export const defaultFilter: CatalogueFilter = {
  search: '',
  mode: null,
  engine: null,
  level: null,
  onlyStale: false,
  order: 'level',
};

export interface PassAge {
  /** Full days since the last pass; null if never passed. */
  readonly days: number | null;
  readonly isStale: boolean;
}

type LastResult = Pick<PracticeStats, 'lastPassedAtMs' | 'lastScore'>;

/** The latest pass and the lower last score of the two modes. */
function inEitherMode(drill: DrillSummary): LastResult {
  const passes = [drill, drill.unassisted].flatMap(({ lastPassedAtMs }) => lastPassedAtMs ?? []);
  const scores = [drill, drill.unassisted].flatMap(({ lastScore }) => lastScore ?? []);
  return {
    lastPassedAtMs: passes.length === 0 ? null : Math.max(...passes),
    lastScore: scores.length === 0 ? null : Math.min(...scores),
  };
}

export function lastPassAge({ lastPassedAtMs }: LastResult, nowMs: number): PassAge {
  if (lastPassedAtMs === null) return { days: null, isStale: true };
  const days = Math.max(0, Math.floor((nowMs - lastPassedAtMs) / dayMs));
  return { days, isStale: days > freshDaysMax };
}

export function filterDrills(
  drills: readonly DrillSummary[],
  filter: CatalogueFilter,
  nowMs: number,
): readonly DrillSummary[] {
  return searchDrills(drills, filter.search)
    .filter((drill) => filter.mode === null || drill.mode === filter.mode)
    .filter((drill) => filter.engine === null || drill.engines.includes(filter.engine))
    .filter((drill) => filter.level === null || drill.level === filter.level)
    .filter((drill) => !filter.onlyStale || lastPassAge(inEitherMode(drill), nowMs).isStale)
    .toSorted(comparators[filter.order]);
}

type Comparator = (a: DrillSummary, b: DrillSummary) => number;

const byId: Comparator = (a, b) => (a.id < b.id ? -1 : a.id > b.id ? 1 : 0);
const byLevel: Comparator = (a, b) => a.level - b.level || byId(a, b);

const comparators: Readonly<Record<CatalogueOrder, Comparator>> = {
  // Custom drills come first, because the list initially shows only its first rows.
  level: (a, b) => Number(a.origin === 'built-in') - Number(b.origin === 'built-in') || byLevel(a, b),
  stalest: (a, b) =>
    (inEitherMode(a).lastPassedAtMs ?? 0) - (inEitherMode(b).lastPassedAtMs ?? 0) || byLevel(a, b),
  weakest: (a, b) => (inEitherMode(a).lastScore ?? -1) - (inEitherMode(b).lastScore ?? -1) || byLevel(a, b),
  title: (a, b) => searchText(a).localeCompare(searchText(b)),
};

/** The route to a drill's briefing on the engine of its summary. */
export function briefingRoute({ id, engine, engines }: DrillSummary) {
  return { screen: 'drills', drill: id, run: null, ...(engine === engines[0] ? {} : { engine }) } as const;
}

/** Returns the text before the colon. The description after it often reveals the answer. */
export function incidentName(text: string): string | null {
  const [name = '', ...rest] = text.split(/: |：/);
  return rest.length === 0 ? null : name;
}
