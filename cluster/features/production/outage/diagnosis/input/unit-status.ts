/** Assigns the output of `systemctl status`, which names no host, to the host of the journal lines below it. */
import type { NumberedLine } from './evidence.ts';

const unitHeading = /^\W{0,3}[\w@.-]+\.service(?: - |$)/;
const statusLinesMax = 40;

export function labelUnitStatus(lines: readonly NumberedLine[]): readonly NumberedLine[] {
  const labelled = [...lines];
  for (const [start, { text }] of lines.entries()) {
    if (!unitHeading.test(text)) continue;
    const following = lines.slice(start, start + statusLinesMax);
    const length = following.findIndex(({ label }) => label !== '');
    const journal = following[length];
    if (journal?.program === undefined) continue;
    const status = following.slice(0, length).map((line) => ({ ...line, label: journal.label }));
    labelled.splice(start, length, ...status);
  }
  return labelled;
}
