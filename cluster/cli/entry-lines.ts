/** Log entries for people, one per line, the first few of many. */
import type { LogEntryView } from '../api/log.ts';

/** Lines printed; JSON has more. */
const entryLinesMax = 20;

/** `total`: how many there are, with those that are not among `entries`. */
export function entryLines(entries: readonly LogEntryView[], total: number): readonly string[] {
  const lines = entries
    .slice(0, entryLinesMax)
    .map(({ index, term, operation, path, membership, sizeBytes }) => {
      const about = path ?? (membership === null ? '' : `voters ${membership.voters.join(',')}`);
      return `${index}  term ${term}  ${operation}${about === '' ? '' : ` ${about}`}  (${sizeBytes} bytes)`;
    });
  return total > lines.length ? [...lines, `… and ${total - lines.length} more`] : lines;
}
