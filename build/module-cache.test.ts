import { expect, it } from 'vitest';
import { cacheKeyOf } from './module-cache.ts';

it('caches neither a file with a seeded bug nor a module that lists a folder', () => {
  const seeded = ['cluster/a.ts', 'cluster/b.sh'];
  expect(cacheKeyOf('/muster/cluster/a.ts', '', seeded)).toBe(false);
  expect(cacheKeyOf('/muster/cluster/b.sh?raw', '', seeded)).toBe(false);
  expect(cacheKeyOf('/muster/cluster/c.ts', "import.meta.glob<string>('./*.md')", seeded)).toBe(false);
});

it('keys any other module by the import names and the options of the compiler', () => {
  expect(cacheKeyOf('/muster/cluster/c.ts', '', ['cluster/a.ts'])).toMatch(/"#base\/\*".*"jsx"/s);
});
