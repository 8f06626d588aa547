/** Streams the workload's operation history to a size-limited file. */
import { closeSync, createReadStream, openSync, writeSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import type { HistoryEvent } from '#features/shared/checkers/history.ts';
import {
  HistoryReader,
  type WorkloadObservation,
  type WrittenNote,
} from '#features/shared/checkers/workload/records.ts';
import { steadyWallMs } from './clock.ts';

/** About 500,000 operations. Later operations are measured but not checked. */
const historyBytesMax = 128 * 1024 * 1024;
const flushIntervalMs = 200;

/** Returns the number of bytes that it has written. */
type Write = (descriptor: number, bytes: Buffer) => number;

export class HistoryFile {
  readonly #file: string;
  readonly #bytesMax: number;
  readonly #write: Write;
  readonly #descriptor: number;
  readonly #timer: NodeJS.Timeout;
  #lines: string[] = [];
  /** What a full volume has refused. It stays in memory until there is space again. */
  readonly #unwritten: Buffer[] = [];
  #bytes = 0;
  #events = 0;

  /** Overwrites any existing file. */
  constructor(file: string, bytesMax = historyBytesMax, write: Write = writeSync) {
    this.#write = write;
    this.#file = file;
    this.#bytesMax = bytesMax;
    this.#descriptor = openSync(file, 'w', 0o600);
    this.#timer = setInterval(() => this.#flush(), flushIntervalMs);
  }

  get isFull(): boolean {
    return this.#bytes >= this.#bytesMax;
  }

  /** The number of events so far, used as a position in the history. */
  get events(): number {
    return this.#events;
  }

  event(event: Omit<HistoryEvent, 'timeMs'>): void {
    this.#events += 1;
    this.#append({ ...event, timeMs: steadyWallMs() });
  }

  /** Records a client's observation. `calledAt` is the history position of its request. */
  note(
    process: string,
    { calledAt, observed }: { readonly calledAt: number; readonly observed: WorkloadObservation },
  ): void {
    this.#append({ type: 'note', process, calledAt, timeMs: steadyWallMs(), observed });
  }

  /** Closes the file and reads it back for the checkers. */
  async finish(): Promise<HistoryReader> {
    clearInterval(this.#timer);
    this.#flush();
    closeSync(this.#descriptor);
    const reader = new HistoryReader();
    const input = Readable.from(concatenate(createReadStream(this.#file), this.#unwritten));
    for await (const line of createInterface({ input })) reader.addLine(line);
    return reader;
  }

  #append(record: HistoryEvent | WrittenNote): void {
    const line = `${JSON.stringify(record)}\n`;
    this.#bytes += line.length;
    this.#lines.push(line);
  }

  #flush(): void {
    const unwritten = this.#unwritten;
    if (this.#lines.length > 0) unwritten.push(Buffer.from(this.#lines.join('')));
    this.#lines = [];
    try {
      for (let first = unwritten[0]; first !== undefined; first = unwritten[0]) {
        const rest = first.subarray(this.#write(this.#descriptor, first));
        unwritten.splice(0, 1, ...(rest.length > 0 ? [rest] : []));
      }
    } catch (error) {
      if (!isVolumeFull(error)) throw error;
    }
  }
}

const isVolumeFull = (error: unknown): boolean =>
  error instanceof Error && 'code' in error && (error.code === 'ENOSPC' || error.code === 'EDQUOT');

async function* concatenate(stored: AsyncIterable<Buffer>, unwritten: readonly Buffer[]) {
  yield* stored;
  yield* unwritten;
}
