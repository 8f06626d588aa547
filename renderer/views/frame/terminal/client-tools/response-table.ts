/** Parses four-letter word responses into a table with one column per server. */

export interface ResponseRow {
  readonly name: string;
  /** One value per response; null if the response lacks this key. */
  readonly values: readonly (string | null)[];
}

/** Matches a tab-separated pair (mntr), `Mode: leader` (srvr) or `clientPort=2181` (conf). */
const pairPattern = /^\s*([^\t:=]+?)\s*(?:\t|: |:$|=)\s*(.*)$/;

/** Returns null unless every received response consists mostly of key-value lines. */
export function parseResponseTable(responses: readonly (string | null)[]): readonly ResponseRow[] | null {
  const parsed = responses.map((text) => (text === null ? null : parsePairs(text)));
  const received = parsed.filter((pairs) => pairs !== null);
  if (received.length === 0 || received.some(({ isTable }) => !isTable)) return null;
  const names = [...new Set(received.flatMap(({ pairs }) => [...pairs.keys()]))];
  return names.map((name) => ({ name, values: parsed.map((response) => response?.pairs.get(name) ?? null) }));
}

function parsePairs(text: string): {
  readonly pairs: ReadonlyMap<string, string>;
  readonly isTable: boolean;
} {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const pairs = new Map<string, string>();
  let unparsedLines = 0;
  for (const line of lines) {
    const [, name, value] = pairPattern.exec(line) ?? [];
    if (name === undefined || value === undefined || name.startsWith('/')) unparsedLines += 1;
    else pairs.set(name, value);
  }
  return { pairs, isTable: pairs.size > 1 && unparsedLines <= lines.length / 4 };
}
