/** A prompt that prints output above the line being edited. Falls back to plain line I/O on a pipe. */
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
    // A closed terminal emits errors; the `close` event handles it.
    this.#lines.on('error', () => undefined);
    this.#lines.on('close', () => {
      this.#ended = true;
      this.#taker?.(null);
    });
  }

  /** On a TTY, readline intercepts Ctrl-C, so the process receives no SIGINT. */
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
    // readline moves up by `rows` before it redraws the input, so add that many blank lines.
    this.#output.write(`${up}\r\x1b[J${escapeControls(text)}\n${'\n'.repeat(rows)}`);
    this.#lines.prompt(true);
  }

  setPrompt(prompt: string): void {
    if (prompt === this.#prompt) return;
    this.#prompt = prompt;
    this.#lines.setPrompt(prompt);
    if (this.isLive && this.#asking) this.#lines.prompt(true);
  }

  /** Returns null at the end of input. */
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

  /** Resolves a pending `readLine` with null. */
  release(): void {
    if (this.#asking && this.isLive) this.#output.write('\r\x1b[J');
    this.#taker?.(null);
  }

  close(): void {
    this.#lines.close();
  }

  #take(line: string): void {
    const taker = this.#taker;
    // Clear it now: more lines can arrive before the reader resumes.
    this.#taker = null;
    if (taker === null) this.#typed.push(line);
    else taker(line);
  }
}
