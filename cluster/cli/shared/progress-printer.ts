/** Shows the progress of a long command on standard error. */
import type { DisplayText } from '../../i18n/message.ts';
import { printError, showStatus } from './outcome.ts';

const progressPeriodMs = 10_000;

/** A terminal shows it in place. A pipe gets a line when an activity begins, and then at intervals. */
export function progressPrinter(): (text: DisplayText) => void {
  const printedAtMs = new Map<string, number>();
  return (text) => {
    showStatus(String(text));
    const activity = String(text).replace(/[ (][\d.,]+ ?(?:\w*B\b)?/g, '');
    const nowMs = performance.now();
    const isRecent = nowMs - (printedAtMs.get(activity) ?? -progressPeriodMs) < progressPeriodMs;
    if (process.stderr.isTTY || isRecent) return;
    printedAtMs.set(activity, nowMs);
    printError(String(text));
  };
}
