/** Filters and sorts the drill catalogue, and recommends the next drill. */
import type { DrillSummary } from '../../../cluster/api/drills.ts';

/** A drill is stale once its last pass is older than this. */
const freshDaysMax = 30;
const dayMs = 24 * 60 * 60 * 1_000;

export const catalogueOrders = ['level', 'stalest', 'weakest', 'title'] as const;
export type CatalogueOrder = (typeof catalogueOrders)[number];

export interface CatalogueFilter {
  /** Matched against the title, ID and incidents in both languages. */
  readonly search: string;
  readonly mode: DrillSummary['mode'] | null;
  /** Null matches all levels. */
  readonly level: number | null;
  readonly onlyStale: boolean;
  readonly order: CatalogueOrder;
}

export const wholeCatalogue: CatalogueFilter = {
  search: '',
  mode: null,
  level: null,
  onlyStale: false,
  order: 'level',
};

export interface Practice {
  /** Full days since the last pass; null if never passed. */
  readonly days: number | null;
  readonly isStale: boolean;
}

export function practiceOf({ lastPassedAtMs }: DrillSummary, nowMs: number): Practice {
  if (lastPassedAtMs === null) return { days: null, isStale: true };
  const days = Math.max(0, Math.floor((nowMs - lastPassedAtMs) / dayMs));
  return { days, isStale: days > freshDaysMax };
}

export function chosenDrills(
  drills: readonly DrillSummary[],
  wish: CatalogueFilter,
  nowMs: number,
): readonly DrillSummary[] {
  const words = wish.search.toLowerCase().split(/\s+/).filter(Boolean);
  return drills
    .filter((drill) => wish.mode === null || drill.mode === wish.mode)
    .filter((drill) => wish.level === null || drill.level === wish.level)
    .filter((drill) => !wish.onlyStale || practiceOf(drill, nowMs).isStale)
    .filter((drill) => words.every((word) => textOf(drill).includes(word)))
    .toSorted(orders[wish.order]);
}

/** Returns the easiest unpassed drill, otherwise the stale drill passed longest ago, or null if none is due. */
export function nextDrill(drills: readonly DrillSummary[], nowMs: number): DrillSummary | null {
  const unpassed = drills.filter(({ lastPassedAtMs }) => lastPassedAtMs === null).toSorted(orders.level);
  const stale = drills.filter((drill) => practiceOf(drill, nowMs).isStale).toSorted(orders.stalest);
  return [...unpassed, ...stale].find(({ unavailable }) => unavailable === undefined) ?? null;
}

type Comparison = (one: DrillSummary, other: DrillSummary) => number;

const byId: Comparison = (one, other) => (one.id < other.id ? -1 : one.id > other.id ? 1 : 0);
const byLevel: Comparison = (one, other) => one.level - other.level || byId(one, other);

const orders: Readonly<Record<CatalogueOrder, Comparison>> = {
  level: byLevel,
  stalest: (one, other) => (one.lastPassedAtMs ?? 0) - (other.lastPassedAtMs ?? 0) || byLevel(one, other),
  weakest: (one, other) => (one.lastScore ?? -1) - (other.lastScore ?? -1) || byLevel(one, other),
  title: (one, other) => textOf(one).localeCompare(textOf(other)),
};

function textOf({ id, title, grounding }: DrillSummary): string {
  return [title, ...grounding, id]
    .map((text) => (typeof text === 'string' ? text : `${text.en} ${text.zh}`))
    .join(' ')
    .toLowerCase();
}

/** Returns the text before the colon. The description after it often reveals the answer. */
export function incidentName(text: string): string | null {
  const [name = '', ...rest] = text.split(/: |：/);
  return rest.length === 0 ? null : name;
}
