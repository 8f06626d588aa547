/** Locates the first JSON syntax error. `JSON.parse` messages and positions vary between engines. */

export interface JsonProblem {
  /** Character offset. */
  readonly at: number;
  /** The unexpected character, or null at the end of the input. */
  readonly found: string | null;
}

/** Control characters must be escaped. */
const text = String.raw`"(?:[^"\\\u0000-\u001f]|\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4}))*"`;
const number = String.raw`-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.])`;

const space = /[ \t\n\r]*/y;
const key = new RegExp(text, 'y');
const scalar = new RegExp(`${text}|${number}|(?:true|false|null)\\b`, 'y');

/** `end` is the state after a complete value. */
type Wanted = 'value' | 'valueOrClose' | 'key' | 'keyOrClose' | 'colon' | 'end';

/** Returns null for valid JSON. */
export function jsonProblem(text: string): JsonProblem | null {
  const open: ('{' | '[')[] = [];
  let wanted: Wanted = 'value';
  let at = 0;
  for (;;) {
    at = after(space, text, at) ?? at;
    const char = text[at];
    if (char === undefined) return wanted === 'end' && open.length === 0 ? null : { at, found: null };
    const next = step({ text, at, char, wanted, open });
    if (next === null) return { at, found: char };
    ({ at, wanted } = next);
  }
}

interface Place {
  readonly text: string;
  readonly at: number;
  readonly char: string;
  readonly wanted: Wanted;
  /** Stack of enclosing brackets, mutated by `step`. */
  readonly open: ('{' | '[')[];
}

/** Returns null on an unexpected token. */
function step({
  text,
  at,
  char,
  wanted,
  open,
}: Place): { readonly at: number; readonly wanted: Wanted } | null {
  if (wanted === 'colon') return char === ':' ? { at: at + 1, wanted: 'value' } : null;
  const isClose = open.at(-1) === '{' ? char === '}' : open.at(-1) === '[' && char === ']';
  if (isClose && (wanted === 'end' || wanted === 'valueOrClose' || wanted === 'keyOrClose')) {
    open.pop();
    return { at: at + 1, wanted: 'end' };
  }
  if (wanted === 'end') {
    if (char !== ',' || open.length === 0) return null;
    return { at: at + 1, wanted: open.at(-1) === '{' ? 'key' : 'value' };
  }
  if (wanted === 'key' || wanted === 'keyOrClose') {
    const end = after(key, text, at);
    return end === null ? null : { at: end, wanted: 'colon' };
  }
  if (char === '{' || char === '[') {
    open.push(char);
    return { at: at + 1, wanted: char === '{' ? 'keyOrClose' : 'valueOrClose' };
  }
  const end = after(scalar, text, at);
  return end === null ? null : { at: end, wanted: 'end' };
}

function after(pattern: RegExp, text: string, at: number): number | null {
  pattern.lastIndex = at;
  return pattern.test(text) ? pattern.lastIndex : null;
}
