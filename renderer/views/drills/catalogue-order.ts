/** Which drills the catalogue shows, in which order, and which one comes next for whoever practises. */
import type { DrillSummary } from '../../../cluster/api/drills.ts';

/** Past this age the last pass no longer counts as practice. */
const freshDaysMax = 30;
const dayMs = 24 * 60 * 60 * 1_000;

export const catalogueOrders = ['level', 'stalest', 'weakest', 'title'] as const;
export type CatalogueOrder = (typeof catalogueOrders)[number];

export interface CatalogueFilter {
  /** In title, id or incident, in either language. */
  readonly search: string;
  readonly mode: DrillSummary['mode'] | null;
  /** Null: every level. */
  readonly level: number | null;
  /** Those that were not passed within thirty days. */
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
  /** Whole days since the drill was last passed; null: never. */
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

/**
 * The easiest one that was never passed; where all were, the one that was passed longest ago, if that is long. Null:
 * everything is fresh.
 */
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

/** The incident's name. What stands after its colon says what happened, and often gives the answer away. */
export function incidentName(text: string): string | null {
  const [name = '', ...rest] = text.split(/: |：/);
  return rest.length === 0 ? null : name;
}
