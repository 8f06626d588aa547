/** A drill's text as YAML: its value, and where in the text each part of it stands. */
import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  type Node,
  Parser,
  parseDocument,
} from 'yaml';
import { fail, ok, type Result } from '../../base/result.ts';
import type { Path } from '../every-check.ts';

interface Place {
  readonly line: number;
  readonly column: number;
}

export interface Source {
  readonly value: unknown;
  /** Where the value at the path begins, or its name; for one that is missing, what it is missing from. */
  placeOf(path: Path): Place;
}

/** Repetitions by `*alias` that a file may have, so that a small one does not become a huge one. */
const aliasesMax = 100;
/** Levels of lists and fields within each other (own choice; a drill needs ten). Whatever reads a drill recurses. */
const levelsMax = 50;
/** The YAML library compares each key of a mapping with all earlier ones. */
const keysMax = 2_000;
const tooWide = `A mapping has more than ${keysMax} fields here.`;
const tooDeep = `Lists and fields lie more than ${levelsMax} levels deep in each other here.`;

export function readSource(text: string): Result<Source, readonly (Place & { readonly reason: string })[]> {
  const lines = new LineCounter();
  const excess = firstExcess(text, lines);
  const placeAt = (offset: number): Place => {
    const { line, col } = lines.linePos(offset);
    return { line: Math.max(1, line), column: Math.max(1, col) };
  };
  if (excess !== null) return fail([{ ...placeAt(excess.offset), reason: excess.reason }]);
  const document = parseDocument(text, { prettyErrors: false });
  const faults = [...document.errors, ...document.warnings];
  if (faults.length > 0)
    return fail(faults.map(({ message, pos }) => ({ ...placeAt(pos[0]), reason: `Not YAML: ${message}.` })));
  const placeOf = (path: Path) => placeAt(offsetOf(document, path));
  try {
    const value: unknown = document.toJS({ maxAliasCount: aliasesMax });
    // An alias can stand within what it repeats, and repetitions add their levels up.
    const endless = tooDeepWithin(value, []);
    if (endless !== null) return fail([{ ...placeOf(endless), reason: tooDeep }]);
    return ok({ value, placeOf });
  } catch (error) {
    return fail([{ line: 1, column: 1, reason: `Not YAML that can be read: ${String(error)}.` }]);
  }
}

/** Checks the limits on the token stream, before the recursive construction of the document. */
function firstExcess(
  text: string,
  lines: LineCounter,
): { readonly offset: number; readonly reason: string } | null {
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const lexeme of new Lexer().lex(text)) {
    Array.from(parser.next(lexeme));
    const { stack, offset } = parser;
    if (stack.length > levelsMax) return { offset, reason: tooDeep };
    const top = stack.at(-1);
    const isMapping =
      top?.type === 'block-map' || (top?.type === 'flow-collection' && top.start.source === '{');
    if (isMapping && top.items.length > keysMax) return { offset, reason: tooWide };
  }
  return null;
}

function tooDeepWithin(value: unknown, path: Path): Path | null {
  if (typeof value !== 'object' || value === null) return null;
  if (path.length > levelsMax) return path;
  for (const [name, item] of Object.entries(value)) {
    const found = tooDeepWithin(item, [...path, Array.isArray(value) ? Number(name) : name]);
    if (found !== null) return found;
  }
  return null;
}

function offsetOf(document: Document, path: Path): number {
  let node: unknown = document.contents;
  let offset = startOf(node);
  for (const part of path) {
    if (isAlias(node)) node = node.resolve(document);
    if (isMap(node)) {
      const pair = node.items.find(({ key }) => (isScalar(key) ? key.value : key) === part);
      if (pair === undefined) return offset;
      offset = startOf(pair.key);
      node = pair.value;
    } else if (isSeq(node) && typeof part === 'number') {
      node = node.items[part];
      if (node === undefined) return offset;
      offset = startOf(node);
    } else return offset;
  }
  return offset;
}

function startOf(node: unknown): number {
  return (node as Node | null)?.range?.[0] ?? 0;
}
