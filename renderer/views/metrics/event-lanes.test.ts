import { expect, it } from 'vitest';
import type { Annotation } from './annotations.ts';
import { assignLanes } from './event-lanes.ts';

function arrange(kinds: readonly Annotation['kind'][], intervalMs: number) {
  const annotations = kinds.map((kind, index) => {
    const fromMs = index * intervalMs;
    return { key: String(index), kind, label: kind, fromMs, toMs: fromMs };
  });
  const { placed, hidden } = assignLanes(annotations, { range: { fromMs: 0, toMs: 60_000 }, width: 1_000 });
  return { lanes: placed.map(({ annotation, lane }) => `${annotation.kind} ${lane}`), hidden };
}

it.each(['down', 'fault'] as const)('shows a %s annotation that closely follows two elections', (kind) => {
  expect(arrange(['instant', 'leaderless', 'instant', kind], 500)).toEqual({
    lanes: ['instant 1', 'leaderless 2', `${kind} 0`],
    hidden: 1,
  });
});

it('uses one lane for annotations that do not overlap', () => {
  expect(arrange(['instant', 'down', 'instant'], 20_000).lanes).toEqual(['instant 0', 'down 0', 'instant 0']);
});
