/** Parses four-letter word responses into a table with one column per server. */

export interface WordRow {
  readonly name: string;
  /** One value per response; null if the response lacks this key. */
  readonly values: readonly (string | null)[];
}

/** Matches a tab-separated pair (mntr), `Mode: leader` (srvr) or `clientPort=2181` (conf). */
const pair = /^\s*([^\t:=]+?)\s*(?:\t|: |:$|=)\s*(.*)$/;

/** Returns null unless every received response consists mostly of key-value lines. */
export function wordTable(answers: readonly (string | null)[]): readonly WordRow[] | null {
  const read = answers.map((text) => (text === null ? null : pairsOf(text)));
  const known = read.filter((pairs) => pairs !== null);
  if (known.length === 0 || known.some(({ isTable }) => !isTable)) return null;
  const names = [...new Set(known.flatMap(({ pairs }) => [...pairs.keys()]))];
  return names.map((name) => ({ name, values: read.map((answer) => answer?.pairs.get(name) ?? null) }));
}

function pairsOf(text: string): { readonly pairs: ReadonlyMap<string, string>; readonly isTable: boolean } {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const pairs = new Map<string, string>();
  let other = 0;
  for (const line of lines) {
    const [, name, value] = pair.exec(line) ?? [];
    if (name === undefined || value === undefined || name.startsWith('/')) other += 1;
    else pairs.set(name, value);
  }
  return { pairs, isTable: pairs.size > 1 && other <= lines.length / 4 };
}
