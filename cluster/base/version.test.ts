import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { musterBuilt, musterVersion } from './version.ts';

it('matches the version in package.json', () => {
  const text = readFileSync(new URL('../../package.json', import.meta.url), 'utf8');
  expect(JSON.parse(text)).toMatchObject({ version: musterVersion });
});

it("uses ZooKeeper's build date format", () => {
  expect(musterBuilt).toMatch(/^\d{4}-\d\d-\d\d \d\d:\d\d UTC$/);
});
