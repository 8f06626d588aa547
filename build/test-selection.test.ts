import { expect, it } from 'vitest';
import { guardBugs } from './seeded-bugs/bugs.js';
import { omittedFiles, omittedTestsFor } from './test-selection.js';

it('adds the unit tests that the quick run omits in a changed folder, and no others', () => {
  const files = omittedTestsFor(['build/test.js', 'docs/README.md', 'deleted/file.ts']);
  expect(files).toContain('build/tidy.test.ts');
  expect(files.filter((file) => /process|interop|docs\/|launcher/.test(file))).toEqual([]);
  expect(omittedFiles({ TEST_SAMPLE: 'true' })).toContain('build/tidy.test.ts');
  expect(omittedFiles({ TEST_SAMPLE: 'true', TEST_SLOW: 'true' })).not.toContain('build/tidy.test.ts');
});

it('runs the tests of every seeded bug after a change to its guard', () => {
  const omitted = omittedFiles({ TEST_SAMPLE: 'true' }).map((entry) => entry.replace('**', ''));
  const missed = guardBugs.flatMap(({ name, edits, tests }) =>
    tests
      .filter((test) => omitted.some((entry) => test.startsWith(entry)))
      .filter((test) => edits.some(({ file }) => !omittedTestsFor([file]).includes(test)))
      .map((test) => `${name}: ${test}`),
  );
  expect(missed).toEqual([]);
});

it('runs the tests of a mutation group after a change in one of its subfolders', () => {
  const outage = 'cluster/features/production/outage';
  const files = omittedTestsFor([`${outage}/repair-plan/procedures/restore-quorum.ts`]);
  expect(files).toContain(`${outage}/repair-plan/plan.test.ts`);
  expect(files).toContain(`${outage}/runner/run-phases.test.ts`);
  expect(files).not.toContain(`${outage}/hosts/hosts.test.ts`);
});
