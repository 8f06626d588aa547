/**
 * Parses EDN, Clojure's data notation. Keywords and symbols become strings, sets and lists become arrays, and
 * tags are dropped: `#jepsen.history.Op{:f :read}` becomes {"f": "read"}.
 */

import { parseExactNumber } from './exact-numbers.ts';
import { canonicalText, depthMax, type Value } from './history.ts';

export class MalformedEdn extends Error {
  readonly line: number;

  constructor(message: string, line: number) {
    super(message);
    this.name = 'MalformedEdn';
    this.line = line;
  }
}

export interface EdnForm {
  readonly value: Value;
  /** 1-based line on which the form starts. */
  readonly line: number;
}

const spaces = /[\s,]/;
const delimiters = /[\s,()[\]{}";]/;
const namedCharacters: Readonly<Record<string, string>> = {
  newline: '\n',
  space: ' ',
  tab: '\t',
  return: '\r',
};
const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f' };
const closingBrackets: Readonly<Record<string, string>> = { '(': ')', '[': ']', '{': '}' };

export class EdnReader {
  readonly #text: string;
  #offset = 0;
  #line = 1;

  constructor(text: string) {
    this.#text = text;
  }

  /** The next form, or null at the end. Throws `MalformedEdn`. */
  next(): EdnForm | null {
    this.#skip();
    if (this.#offset >= this.#text.length) return null;
    const line = this.#line;
    return { value: this.#form(0), line };
  }

  /** Yields the top-level forms, unwrapping enclosing lists and vectors. */
  *elements(): Iterable<EdnForm> {
    this.#skip();
    const open = this.#text[this.#offset] ?? '';
    if (open !== '[' && open !== '(') {
      for (let form = this.next(); form !== null; form = this.next()) yield form;
      return;
    }
    this.#take();
    for (;;) {
      this.#skip();
      if (this.#offset >= this.#text.length)
        throw this.#malformed(`unclosed collection; expected ${closingBrackets[open]}`);
      if (this.#text[this.#offset] === closingBrackets[open]) break;
      const line = this.#line;
      yield { value: this.#form(1), line };
    }
    this.#take();
    // A file may contain one list per key.
    yield* this.elements();
  }

  #form(depth: number): Value {
    if (depth > depthMax) throw this.#malformed(`more than ${depthMax} levels of nesting`);
    this.#skip();
    const character = this.#text[this.#offset];
    switch (character) {
      case undefined:
        throw this.#malformed('unexpected end of input');
      case '(':
      case '[':
        return this.#list(depth);
      case '{':
        return this.#map(depth);
      case '"':
        return this.#string();
      case '\\':
        return this.#character();
      case '#':
        return this.#dispatch(depth);
      case ')':
      case ']':
      case '}':
        throw this.#malformed(`unmatched "${character}"`);
      default:
        return parseAtom(this.#token());
    }
  }

  #list(depth: number): Value[] {
    const close = closingBrackets[this.#take()] ?? '';
    const items: Value[] = [];
    for (;;) {
      this.#skip();
      const next = this.#text[this.#offset];
      if (next === undefined) throw this.#malformed(`unclosed collection; expected ${close}`);
      if (next === close) break;
      items.push(this.#form(depth + 1));
    }
    this.#take();
    return items;
  }

  #map(depth: number): Value {
    const line = this.#line;
    const items = this.#list(depth);
    if (items.length % 2 !== 0) throw new MalformedEdn('map key without a value', line);
    const entries: [string, Value][] = [];
    for (let at = 0; at < items.length; at += 2) {
      const name = items[at] ?? null;
      entries.push([typeof name === 'string' ? name : canonicalText(name), items[at + 1] ?? null]);
    }
    return Object.fromEntries(entries);
  }

  #dispatch(depth: number): Value {
    this.#take();
    if (this.#text[this.#offset] === '{') return this.#list(depth);
    if (this.#text[this.#offset] === '#') {
      // A symbolic value such as ##Inf.
      this.#take();
      return this.#token();
    }
    this.#token();
    return this.#form(depth + 1);
  }

  #string(): string {
    const line = this.#line;
    this.#take();
    let text = '';
    for (;;) {
      const character = this.#take();
      if (character === '') throw new MalformedEdn('unterminated string', line);
      if (character === '"') return text;
      if (character !== '\\') {
        text += character;
        continue;
      }
      const escaped = this.#take();
      if (escaped === 'u') {
        text += String.fromCharCode(Number.parseInt(this.#text.slice(this.#offset, this.#offset + 4), 16));
        this.#offset += 4;
      } else text += escapes[escaped] ?? escaped;
    }
  }

  #character(): string {
    this.#take();
    const first = this.#take();
    const token = first + this.#token();
    return namedCharacters[token] ?? first;
  }

  #token(): string {
    const start = this.#offset;
    while (this.#offset < this.#text.length && !delimiters.test(this.#text[this.#offset] as string))
      this.#offset += 1;
    return this.#text.slice(start, this.#offset);
  }

  /** Skips whitespace, comments and forms discarded with `#_`. */
  #skip(): void {
    for (;;) {
      const character = this.#text[this.#offset];
      if (character === undefined) return;
      if (spaces.test(character)) this.#take();
      else if (character === ';')
        while (this.#offset < this.#text.length && this.#text[this.#offset] !== '\n') this.#offset += 1;
      else if (this.#text.startsWith('#_', this.#offset)) {
        this.#offset += 2;
        this.#form(1);
      } else return;
    }
  }

  #take(): string {
    const character = this.#text[this.#offset] ?? '';
    this.#offset += 1;
    if (character === '\n') this.#line += 1;
    return character;
  }

  #malformed(message: string): MalformedEdn {
    return new MalformedEdn(message, this.#line);
  }
}

function parseAtom(token: string): Value {
  if (token === 'nil') return null;
  if (token === 'true') return true;
  if (token === 'false') return false;
  if (token.startsWith(':')) return token.slice(1);
  // Clojure also reads hexadecimal integers.
  return parseExactNumber(/^0x[0-9a-f]+$/i.test(token) ? String(BigInt(token)) : token) ?? token;
}
