/**
 * In-memory storage for a recording. Each part holds a full state followed by deltas. Closed parts are
 * compressed, and the oldest are evicted by age and total size.
 */
import type { RecordedMoment, RecordingOutline, RecordingPart } from '../../api/recording.ts';
import type { TimelineEvent } from '../../api/timeline.ts';
import type { WorkloadSecond } from '../../api/workload.ts';
import { differenceOf } from '../../base/difference.ts';
import { attachMessageKeys, restoreMessages } from '../../base/i18n/envelope.ts';
import { explains } from '../metrics/explaining-events.ts';
import { pack, unpack } from './packing.ts';

/** A part closes at either limit, well below the maximum message size. */
const partMs = 30_000;
const partBytesMax = 384 * 1024;
/** An outline lists only the newest events. */
const outlineEventsMax = 1_000;

export interface TapeBounds {
  readonly keptMs: number;
  /** Limit on the compressed size of closed parts. */
  readonly bytesMax: number;
}

interface Span {
  readonly part: number;
  readonly fromMs: number;
  readonly toMs: number;
  readonly events: readonly TimelineEvent[];
}

/** `content` is a string until compression finishes. */
interface KeptPart extends Span {
  content: string | Uint8Array;
}

interface OpenPart {
  readonly part: number;
  readonly fromMs: number;
  toMs: number;
  readonly first: string;
  /** Serialized JSON values. */
  readonly changes: string[];
  readonly seconds: string[];
  readonly events: TimelineEvent[];
  bytes: number;
}

export class Tape {
  readonly #bounds: TapeBounds;
  #kept: KeptPart[] = [];
  #open: OpenPart | null = null;
  #latest: RecordedMoment | null = null;
  #next = 1;
  #begins: RecordingOutline['begins'] = 'start';
  readonly #packing = new Set<Promise<void>>();

  constructor(bounds: TapeBounds) {
    this.#bounds = bounds;
  }

  get endsAtMs(): number | null {
    return this.#open?.toMs ?? this.#kept.at(-1)?.toMs ?? null;
  }

  get latest(): RecordedMoment | null {
    return this.#latest;
  }

  /** `atMs` must not decrease. An unchanged state only extends the time range. */
  add(moment: RecordedMoment, atMs: number): void {
    const before = this.#open === null ? null : this.#latest;
    this.#latest = moment;
    if (before === null) {
      this.#begin(moment, atMs);
      return;
    }
    // A new part starts from the previous state, so that no delta is lost at the boundary.
    const open = this.#roomFor(atMs) ?? this.#begin(before, atMs);
    open.toMs = atMs;
    const change = differenceOf(before, moment);
    if (change !== null) this.#write(open.changes, JSON.stringify(attachMessageKeys({ atMs, change })));
  }

  addSeconds(seconds: readonly WorkloadSecond[]): void {
    if (this.#open === null) return;
    for (const second of seconds) this.#write(this.#open.seconds, JSON.stringify(second));
  }

  addEvent(event: TimelineEvent): void {
    if (this.#open === null) return;
    this.#open.events.push(event);
    this.#open.bytes += JSON.stringify(event).length;
  }

  /** Marks a gap before the next state. */
  interrupt(): void {
    this.#end();
  }

  /** Discards the recording after the clock was set back. */
  forget(): void {
    this.#open = null;
    this.#kept = [];
    this.#begins = 'clock';
  }

  outline(): RecordingOutline {
    const spans: readonly Span[] = this.#open === null ? this.#kept : [...this.#kept, this.#open];
    return {
      parts: spans.map(({ part, fromMs, toMs }) => ({ part, fromMs, toMs })),
      events: spans.flatMap(({ events }) => events.filter(explains)).slice(-outlineEventsMax),
      story: [],
      begins: this.#begins,
    };
  }

  /** Returns a `RecordingPart` as JSON, or null for an unknown or evicted part. */
  async read(number: number): Promise<string | null> {
    if (this.#open?.part === number) return textOf(this.#open);
    const content = this.#kept.find(({ part }) => part === number)?.content ?? null;
    return content === null || typeof content === 'string' ? content : unpack(content);
  }

  /** Closes the recording and returns all parts, compressed. */
  async finish(): Promise<readonly { readonly part: number; readonly content: Uint8Array }[]> {
    this.#end();
    await Promise.all(this.#packing);
    return this.#kept.map(({ part, content }) => ({ part, content: Buffer.from(content) }));
  }

  /** Returns the open part, or closes it and returns null if it is full. */
  #roomFor(atMs: number): OpenPart | null {
    const open = this.#open;
    if (open === null) return null;
    if (atMs - open.fromMs < partMs && open.bytes < partBytesMax) return open;
    open.toMs = atMs;
    this.#end();
    return null;
  }

  #begin(moment: RecordedMoment, atMs: number): OpenPart {
    const first = JSON.stringify(attachMessageKeys(moment));
    const empty = { changes: [], seconds: [], events: [] };
    const open = { part: this.#next, fromMs: atMs, toMs: atMs, first, ...empty, bytes: first.length };
    this.#open = open;
    this.#next += 1;
    return open;
  }

  #write(to: string[], text: string): void {
    to.push(text);
    if (this.#open !== null) this.#open.bytes += text.length;
  }

  #end(): void {
    const open = this.#open;
    if (open === null) return;
    this.#open = null;
    const { part, fromMs, toMs, events } = open;
    const kept: KeptPart = { part, fromMs, toMs, events, content: textOf(open) };
    this.#kept.push(kept);
    const packing = pack(String(kept.content)).then((packed) => {
      kept.content = packed ?? kept.content;
      this.#packing.delete(packing);
      this.#prune();
    });
    this.#packing.add(packing);
  }

  #prune(): void {
    const newestMs = this.endsAtMs ?? 0;
    let bytes = this.#kept.reduce((sum, { content }) => sum + content.length, 0);
    while (this.#kept[0] !== undefined) {
      const { toMs, content } = this.#kept[0];
      if (newestMs - toMs <= this.#bounds.keptMs && bytes <= this.#bounds.bytesMax) return;
      bytes -= content.length;
      this.#kept.shift();
      this.#begins = 'room';
    }
  }
}

function textOf({ part, fromMs, toMs, first, changes, seconds, events }: OpenPart): string {
  const span = `"part":${part},"fromMs":${fromMs},"toMs":${toMs}`;
  const lists = `"changes":[${changes.join()}],"seconds":[${seconds.join()}]`;
  return `{${span},"first":${first},${lists},"events":${JSON.stringify(events.map(attachMessageKeys))}}`;
}

/** The elements of a part are serialized one by one, so each has its own message keys. */
export function parsePart(text: string): RecordingPart {
  return JSON.parse(text, (_, value) => restoreMessages(value));
}
