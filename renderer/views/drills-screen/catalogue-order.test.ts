import { expect, it } from 'vitest';
import type { DrillSummary } from '#api/drills/drills.ts';
import { defaultFilter, filterDrills, incidentName, lastPassAge } from './catalogue-order.ts';

const dayMs = 86_400_000;
const nowMs = 100 * dayMs;

function drill(id: string, change: Partial<DrillSummary> = {}): DrillSummary {
  return {
    id,
    title: { en: `Title of ${id}`, zh: `${id} 的标题` },
    level: 1,
    mode: 'automatic',
    unassisted: { runs: 0, lastScore: null, bestScore: null, lastPassedAtMs: null },
    origin: 'built-in',
    engines: ['raft'],
    engine: 'raft',
    sources: [],
    members: 3,
    runs: 0,
    lastScore: null,
    bestScore: null,
    lastPassedAtMs: null,
    ...change,
  };
}

const passed = (days: number) => ({ lastPassedAtMs: nowMs - days * dayMs });
const ids = (drills: readonly DrillSummary[]) => drills.map(({ id }) => id);

it('marks a drill stale after 30 days', () => {
  expect(lastPassAge(drill('D01', passed(30)), nowMs)).toEqual({ days: 30, isStale: false });
  expect(lastPassAge(drill('D01', passed(31)), nowMs)).toEqual({ days: 31, isStale: true });
});

it('searches both languages and filters by mode, level and staleness', () => {
  const all = [
    drill('D01', { title: { en: 'Leader crash', zh: '领导者崩溃' } }),
    drill('D02', { level: 4, mode: 'manual', ...passed(1) }),
  ];
  const filteredIds = (change: Partial<typeof defaultFilter>) =>
    ids(filterDrills(all, { ...defaultFilter, ...change }, nowMs));
  expect(filteredIds({ search: '领导者' })).toEqual(['D01']);
  expect(filteredIds({ search: 'CRASH leader' })).toEqual(['D01']);
  expect([
    filteredIds({ mode: 'manual' }),
    filteredIds({ level: 1 }),
    filteredIds({ onlyStale: true }),
  ]).toEqual([['D02'], ['D01'], ['D01']]);
});

it("lists the user's own drills first", () => {
  const drills = [drill('D01'), drill('orders', { level: 3, origin: 'orders.yaml' })];
  expect(ids(filterDrills(drills, defaultFilter, nowMs))).toEqual(['orders', 'D01']);
});

it('extracts the incident name without its description', () => {
  expect(incidentName('Cloudflare, 2 November 2020: partial switch failure')).toBe(
    'Cloudflare, 2 November 2020',
  );
  expect(incidentName('GitLab，2017 年 1 月 31 日：删错了目录')).toBe('GitLab，2017 年 1 月 31 日');
  expect(incidentName('ZooKeeper rejects a client with a newer zxid')).toBeNull();
});

it.each(['two disks', 'lost disk', '两块磁盘'])('finds a drill by its keywords with "%s"', (search) => {
  const drills = [
    drill('D01'),
    drill('D18', { keywords: { en: 'lose two disks, lost disks', zh: '两块磁盘' } }),
  ];
  expect(ids(filterDrills(drills, { ...defaultFilter, search }, nowMs))).toEqual(['D18']);
});
