/** Runs before each browser test file. */
import { afterAll, afterEach } from 'vitest';
import { saveCoverage } from './page-coverage.ts';
import { takePageErrors } from './page-errors.ts';

function expectNoPageErrors(): void {
  const errors = [...new Set(takePageErrors())];
  if (errors.length > 0) throw new Error(`A page reported errors or warnings:\n${errors.join('\n')}`);
}

afterEach(saveCoverage);
afterEach(expectNoPageErrors);
afterAll(expectNoPageErrors);
