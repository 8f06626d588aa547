import { expect, it } from 'vitest';
import { omittedFiles, omittedTestsIn } from './test-selection.js';

it('adds the unit tests that the quick run omits in a changed folder, and no others', () => {
  const files = omittedTestsIn(['build', 'docs']);
  expect(files).toContain('build/tidy.test.ts');
  expect(files.filter((file) => /process|interop|docs\/|launcher/.test(file))).toEqual([]);
  expect(omittedFiles({ TEST_SAMPLE: 'true' })).toContain('build/tidy.test.ts');
  expect(omittedFiles({ TEST_SAMPLE: 'true', TEST_SLOW: 'true' })).not.toContain('build/tidy.test.ts');
});
