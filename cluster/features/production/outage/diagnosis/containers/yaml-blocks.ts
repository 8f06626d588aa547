/** Finds and parses the YAML documents in a text that can also hold logs and prose. */
import { LineCounter, parseDocument } from 'yaml';

/** A key with at most one word as its value. An error such as `mkdir: cannot create` has more. */
const yamlKey = /^ *(?:- +)?[a-z][\w.-]*:(?: +\S+)?(?: +#.*)?\s*$/;

/** A browser copies indentation as no-break spaces. */
export const pastedLines = (text: string): string[] =>
  text
    .replace(/^\ufeff/, '')
    .replaceAll('\u00a0', ' ')
    .split(/\r?\n/);

/** The lines of the document that begins at `start`. Empty if none begins there. */
export function yamlBlockAt(lines: readonly string[], start: number): readonly string[] {
  const first = lines[start] ?? '';
  if (!yamlKey.test(first) && first !== '{') return [];
  const indent = first.search(/\S/);
  const belongs = (line: string) => {
    const own = line.search(/\S/);
    return (
      own < 0 ||
      own > indent ||
      line[own] === '#' ||
      (own === indent && (yamlKey.test(line) || /^ *(?:- |\}$)/.test(line)))
    );
  };
  let end = start + 1;
  while (end < lines.length && belongs(lines[end] ?? '')) end += 1;
  return lines.slice(start, end);
}

/** Returns null if the block is not valid YAML. `indexAt` gives the index of the line that has an offset. */
export function parseYaml(block: readonly string[]) {
  const lineCounter = new LineCounter();
  const document = parseDocument(block.join('\n'), {
    schema: 'failsafe',
    merge: true,
    logLevel: 'error',
    lineCounter,
  });
  if (document.errors.length > 0) return null;
  return { document, indexAt: (offset = 0) => lineCounter.linePos(offset).line - 1 };
}
