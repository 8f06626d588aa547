/** Runs before each browser test file. */
import { afterAll, afterEach, expect } from 'vitest';
import { saveCoverage } from './page-coverage.ts';
import { takePageErrors } from './page-errors.ts';

function expectNoPageErrors(): void {
  expect(takePageErrors(), 'errors and warnings of the pages').toEqual([]);
}

afterEach(saveCoverage);
afterEach(expectNoPageErrors);
afterAll(expectNoPageErrors);
