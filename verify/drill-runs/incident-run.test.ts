import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { expectedResults, findDifferences } from './incident-run.ts';

it('has an expected result for exactly the drills that run on ZooKeeper', () => {
  const folder = new URL('../../cluster/drills/catalogue/', import.meta.url);
  const ids = readdirSync(folder)
    .filter((file) => /^engines:.*zookeeper/m.test(readFileSync(new URL(file, folder), 'utf8')))
    .map((file) => file.replace('.yaml', ''));
  expect(Object.keys(expectedResults).sort()).toEqual(ids.sort());
});

it.each([
  ['Z01', 'corruptLog', 'repaired', 0],
  ['Z01', 'corruptLog', 'blocked', 1],
  ['Z01', 'serverDown', 'repaired', 1],
  ['D11', null, 'repaired', 1],
  ['X01', null, 'repaired', 1],
] as const)('compares %s with the cause %s and the outcome %s', (id, cause, outcome, count) => {
  expect(findDifferences(id, { cause, outcome })).toHaveLength(count);
});
