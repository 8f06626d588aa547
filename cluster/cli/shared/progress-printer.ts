/** Shows the progress of a long command on standard error. */
import type { DisplayText } from '#i18n/message.ts';
import { printError, showStatus, silenceMs } from './outcome.ts';
import { shown } from './wording.ts';

const silenceMsMax = 15_000;
const repeatPeriodMs = 60_000;

/**
 * A terminal shows the activity in place. A pipe gets it only while the command has printed nothing for a while, so that
 * a quick phase has just its own line.
 */
export function progressPrinter(): (text: DisplayText) => void {
  const printedAtMs = new Map<string, number>();
  let latest = '';
  let isWaiting = false;
  function printIfSilent(): void {
    isWaiting = false;
    const activity = latest.replace(/[ (][\d.,]+ ?(?:\w*B\b)?/g, '');
    const nowMs = performance.now();
    const isRecent = nowMs - (printedAtMs.get(activity) ?? -repeatPeriodMs) < repeatPeriodMs;
    if (isRecent || silenceMs() < silenceMsMax) return;
    printedAtMs.set(activity, nowMs);
    printError(latest);
  }
  return (text) => {
    latest = shown(text);
    showStatus(latest);
    if (process.stderr.isTTY || isWaiting) return;
    isWaiting = true;
    setTimeout(printIfSilent, Math.max(0, silenceMsMax - silenceMs()) + 1).unref();
  };
}
