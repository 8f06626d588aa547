/**
 * Collects the uncaught exceptions, logged errors and warnings of every page. React logs the errors that a boundary
 * catches, and its development build also logs warnings. `browser-setup.ts` fails a test that leaves any behind.
 */
import type { BrowserContext } from 'playwright-core';

const errors: string[] = [];

export function recordPageError(text: string): void {
  errors.push(text);
}

export function watchPageErrors(context: BrowserContext): void {
  context.on('weberror', (event) => recordPageError(event.error().stack || String(event.error())));
  context.on('console', (message) => {
    if (['error', 'warning'].includes(message.type())) recordPageError(message.text());
  });
}

/** Returns and clears the collected errors. A test that causes an error on purpose asserts it with this function. */
export function takePageErrors(): readonly string[] {
  return errors.splice(0);
}
