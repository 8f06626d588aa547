/**
 * A terminal at which somebody types while things happen: what is printed appears above the line being typed, which
 * stays as it is. Over a pipe it is lines in, lines out.
 */
import { createInterface, type Interface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import type { ReadStream, WriteStream } from 'node:tty';
import { escapeControls } from '../../base/command-text.ts';

export interface LiveTerminalOptions {
  readonly input: Readable | ReadStream;
  readonly output: Writable | WriteStream;
}

export class LiveTerminal {
  readonly #output: Writable | WriteStream;
  readonly #lines: Interface;
  /** Somebody types, and sees it. */
  readonly isLive: boolean;
  #prompt = '';
  #asking = false;
  readonly #typed: string[] = [];
  #taker: ((line: string | null) => void) | null = null;
  #ended = false;

  constructor({ input, output }: LiveTerminalOptions) {
    this.#output = output;
    this.isLive = 'isTTY' in input && input.isTTY && 'isTTY' in output && output.isTTY;
    this.#lines = createInterface({ input, output, terminal: this.isLive, historySize: 200 });
    this.#lines.on('line', (line) => this.#take(line));
    // A terminal that was closed answers with errors; its end is told as well.
    this.#lines.on('error', () => undefined);
    this.#lines.on('close', () => {
      this.#ended = true;
      this.#taker?.(null);
    });
  }

  /** Called for a Ctrl-C; without a terminal it comes as a signal. */
  onInterrupt(listener: () => void): void {
    this.#lines.on('SIGINT', listener);
  }

  print(text: string): void {
    if (!this.isLive || !this.#asking) {
      this.#output.write(`${escapeControls(text)}\n`);
      return;
    }
    const { rows } = this.#lines.getCursorPos();
    const up = rows === 0 ? '' : `\x1b[${rows}A`;
    // readline draws its line again from as many rows above as the cursor was below its beginning.
    this.#output.write(`${up}\r\x1b[J${escapeControls(text)}\n${'\n'.repeat(rows)}`);
    this.#lines.prompt(true);
  }

  /** What stands before the line being typed; a change shows at once. */
  setPrompt(prompt: string): void {
    if (prompt === this.#prompt) return;
    this.#prompt = prompt;
    this.#lines.setPrompt(prompt);
    if (this.isLive && this.#asking) this.#lines.prompt(true);
  }

  /** The next line; null: there are no more. */
  async ask(): Promise<string | null> {
    const waiting = this.#typed.shift();
    if (waiting !== undefined) return waiting;
    if (this.#ended) return null;
    this.#asking = true;
    if (this.isLive) this.#lines.prompt();
    try {
      return await new Promise<string | null>((settle) => {
        this.#taker = settle;
      });
    } finally {
      this.#taker = null;
      this.#asking = false;
    }
  }

  /** Gives the line being asked for up: whoever waits for it gets null. */
  release(): void {
    if (this.#asking && this.isLive) this.#output.write('\r\x1b[J');
    this.#taker?.(null);
  }

  close(): void {
    this.#lines.close();
  }

  #take(line: string): void {
    const taker = this.#taker;
    // The next line can be there before anybody asks for it.
    this.#taker = null;
    if (taker === null) this.#typed.push(line);
    else taker(line);
  }
}
