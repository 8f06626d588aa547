import { expect, it } from 'vitest';
import { changedModules } from './changed-modules.js';

const outage = 'cluster/features/production/outage';

it('passes a changed module to Vitest, even if it was deleted, and no page of the manual', () => {
  expect(changedModules(['build/test.js', 'docs/README.md', 'cluster/deleted/file.ts'])).toEqual([
    'build/test.js',
    'cluster/deleted/file.ts',
  ]);
});

it('takes a changed script or data file for the nearest modules', () => {
  expect(changedModules([`${outage}/collection/credentials.sh`])).toContain(
    `${outage}/collection/credentials.test.ts`,
  );
  expect(changedModules(['cluster/drills/catalogue/D01.yaml'])).toContain('cluster/drills/catalogue.test.ts');
});
