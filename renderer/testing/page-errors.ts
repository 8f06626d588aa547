/**
 * Collects the uncaught exceptions, logged errors and warnings of every page. React logs the errors that a boundary
 * catches, and its development build also logs warnings. `browser-setup.ts` fails a test that leaves any behind.
 */
import type { BrowserContext } from 'playwright-core';

/** Browsers log these themselves when a console's server has stopped, as it does at the end of a drill. */
const disconnections = [
  /^WebSocket connection to \S+ failed: .*net::ERR_CONNECTION_(REFUSED|RESET)$/,
  /Firefox can’t establish a connection to the server at ws:/,
  /The connection to ws:\S+ was interrupted while the page was loading/,
];
const errors: string[] = [];

export function recordPageError(text: string): void {
  if (!disconnections.some((pattern) => pattern.test(text))) errors.push(text);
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
