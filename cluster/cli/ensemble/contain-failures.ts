/** Keeps a process that hosts ensembles running after an uncaught exception or unhandled rejection. */
import { printError } from '../shared/outcome.ts';

let isContaining = false;
let reportFailure: ((failure: unknown) => void) | undefined;

export const areFailuresContained = (): boolean => isContaining;

export function printDefect(defect: unknown): void {
  printError(`muster: ${defect instanceof Error ? (defect.stack ?? defect.message) : String(defect)}`);
}

/**
 * Members exit with their supervisor, so an uncaught error in one connection or job would be an outage. Continuing
 * is safe for the data: it is held by the members, which still exit on any error of their own.
 */
export function containFailures(report?: (failure: unknown) => void): void {
  // The desktop app calls this again for each ensemble that replaces the previous one.
  reportFailure = report;
  if (isContaining) return;
  const contain = (failure: unknown): void => {
    printDefect(failure);
    reportFailure?.(failure);
  };
  isContaining = true;
  process.on('uncaughtException', contain).on('unhandledRejection', contain);
}
