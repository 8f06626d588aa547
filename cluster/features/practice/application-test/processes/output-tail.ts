/** The last lines that the processes of a round have written. */

import type { Readable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';

const linesMax = 20;
const lineLengthMax = 300;

export class OutputTail {
  writtenAtMs = 0;
  #lines: string[] = [];
  /** The line that each stream has not ended yet. */
  readonly #open = new Map<Readable, { readonly prefix: string; readonly text: string }>();

  follow(stream: Readable, prefix: string): void {
    stream.setEncoding('utf8').on('data', (chunk: string) => {
      this.writtenAtMs = Date.now();
      const lines = `${this.#open.get(stream)?.text ?? ''}${chunk}`.split('\n');
      this.#open.set(stream, { prefix, text: (lines.pop() ?? '').slice(0, 2 * lineLengthMax) });
      this.#add(lines.slice(-linesMax).map((line) => prefix + line.slice(0, 2 * lineLengthMax)));
    });
    stream.once('close', () => {
      const text = this.#open.get(stream)?.text;
      this.#open.delete(stream);
      if (text) this.#add([prefix + text]);
    });
  }

  get lines(): readonly string[] {
    const open = [...this.#open.values()].flatMap(({ prefix, text }) => (text === '' ? [] : prefix + text));
    return [...this.#lines, ...open].slice(-linesMax).map((line) => {
      const text = stripVTControlCharacters(line).replace(/\r$/, '');
      return text.length > lineLengthMax ? `${text.slice(0, lineLengthMax)}…` : text;
    });
  }

  #add(lines: readonly string[]): void {
    this.#lines = [...this.#lines, ...lines].slice(-linesMax);
  }
}
