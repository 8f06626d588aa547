/** The changes of a piece of the history, in typed arrays. A change takes 52 bytes and the excerpts of its values. */
import { logOperation } from '#api/history/log.ts';
import {
  type ChangeKind,
  changeKinds,
  type HistoryMark,
  type TreeChange,
  type ValueExcerpt,
} from '#api/tree/tree-history.ts';
import type { Replay, Transaction } from './replay.ts';

export interface Change {
  readonly kind: ChangeKind;
  readonly path: string;
  readonly isEphemeral: boolean;
  readonly version: number;
  /** Null if the znode did not exist. */
  readonly before: Uint8Array | null;
  readonly after: Uint8Array | null;
}

const excerptBytes = 40;
/** An excerpt begins this far before the first difference, if that would otherwise be at its end or beyond. */
const contextBytes = 12;
const bytesPerPath = 120;
const numbers = { zxid: 0, timeMs: 1, index: 2, count: 3 } as const;
const words = {
  path: 0,
  session: 1,
  flags: 2,
  version: 3,
  before: 4,
  after: 5,
  excerpt: 6,
  count: 7,
} as const;
const ephemeralFlag = 4;
const shiftedFlag = 8;
const operationCodes = new Map(logOperation.options.map((name, code) => [name, code]));

export class ChangeIndex {
  /** The zxids of the first and the last state. */
  first: number;
  last: number;
  /** The position of the first state in the log. */
  readonly firstIndex: number;
  /** The times of the first and the last transaction, or null without any. */
  firstTimeMs: number | null = null;
  lastTimeMs: number | null = null;
  readonly marks: HistoryMark[] = [];
  /** The number of changes in each second. */
  readonly density = new Map<number, number>();
  length = 0;
  readonly #paths = new Table<string>();
  readonly #sessions = new Table<Transaction['session']>();
  /** Two for each change, each preceded by its length. */
  #excerpts = new Uint8Array(0);
  #excerptsEnd = 0;
  #numbers = new Float64Array(0);
  #words = new Int32Array(0);

  constructor({ first, firstIndex }: Pick<Replay, 'first' | 'firstIndex'>) {
    this.firstIndex = firstIndex;
    this.first = first;
    this.last = first;
  }

  get sizeBytes(): number {
    const arrays = this.#numbers.byteLength + this.#words.byteLength + this.#excerpts.length;
    return arrays + this.#paths.values.length * bytesPerPath;
  }

  add(transaction: Transaction, changes: readonly Change[]): void {
    const { zxid, timeMs } = transaction;
    this.last = zxid;
    this.firstTimeMs ??= timeMs;
    this.lastTimeMs = timeMs ?? this.lastTimeMs;
    if (changes.length === 0) return;
    const second = Math.floor((this.lastTimeMs ?? 0) / 1_000);
    this.density.set(second, (this.density.get(second) ?? 0) + changes.length);
    for (const change of changes) this.#append(transaction, change);
  }

  zxidAt(row: number): number {
    return this.#number(row, numbers.zxid);
  }

  timeAt(row: number): number {
    return this.#number(row, numbers.timeMs);
  }

  /** The number of changes up to a moment. */
  countUpTo(zxid: number): number {
    return countLeading(this.length, (row) => this.zxidAt(row) <= zxid);
  }

  /** Returns a test of a row. It is valid until a change is added. */
  filter(wanted: {
    readonly path: (path: string) => boolean;
    readonly kind?: ChangeKind | undefined;
    readonly sessions?: ReadonlySet<string> | undefined;
  }): (row: number) => boolean {
    const { kind, sessions } = wanted;
    const hasPath = this.#paths.matcher(wanted.path);
    const hasSession = this.#sessions.matcher((session) => sessions?.has(String(session)) ?? true);
    return (row) =>
      hasPath(this.#word(row, words.path)) &&
      hasSession(this.#word(row, words.session)) &&
      (kind === undefined || changeKinds[this.#word(row, words.flags) & 3] === kind);
  }

  at(row: number): TreeChange {
    const [zxid, flags] = [this.zxidAt(row), this.#word(row, words.flags)];
    const session = this.#sessions.values[this.#word(row, words.session)];
    const stored = this.#excerpts.subarray(this.#word(row, words.excerpt));
    const isShifted = (flags & shiftedFlag) !== 0;
    const split = 1 + (stored[0] ?? 0);
    return {
      zxid: String(zxid),
      part: row - this.countUpTo(zxid - 1),
      kind: changeKinds[flags & 3] ?? 'data',
      path: this.#paths.values[this.#word(row, words.path)] ?? '',
      atMs: this.timeAt(row),
      index: this.#number(row, numbers.index),
      operation: logOperation.options[(flags >> 4) & 0xff] ?? 'unknown',
      session: session ? String(session) : null,
      origin: flags >>> 12,
      isEphemeral: (flags & ephemeralFlag) !== 0,
      version: this.#word(row, words.version),
      before: excerptOf(stored.subarray(1, split), this.#word(row, words.before), isShifted),
      after: excerptOf(
        stored.subarray(split + 1, split + 1 + (stored[split] ?? 0)),
        this.#word(row, words.after),
        isShifted,
      ),
    };
  }

  #append({ zxid, index, session, operation, origin }: Transaction, change: Change): void {
    if (this.length * words.count === this.#words.length) this.#grow();
    const { before, after } = change;
    const start = excerptStart(before, after);
    const numberAt = this.length * numbers.count;
    const wordAt = this.length * words.count;
    this.#numbers[numberAt + numbers.zxid] = zxid;
    this.#numbers[numberAt + numbers.timeMs] = this.lastTimeMs ?? 0;
    this.#numbers[numberAt + numbers.index] = index;
    this.#words[wordAt + words.path] = this.#paths.idOf(change.path);
    this.#words[wordAt + words.session] = this.#sessions.idOf(session);
    this.#words[wordAt + words.flags] =
      changeKinds.indexOf(change.kind) |
      (change.isEphemeral ? ephemeralFlag : 0) |
      (start > 0 ? shiftedFlag : 0) |
      ((operationCodes.get(operation) ?? 0) << 4) |
      (origin << 12);
    this.#words[wordAt + words.version] = change.version;
    this.#words[wordAt + words.before] = before?.length ?? -1;
    this.#words[wordAt + words.after] = after?.length ?? -1;
    this.#words[wordAt + words.excerpt] = this.#excerptsEnd;
    this.#writeExcerpt(before, start);
    this.#writeExcerpt(after, start);
    this.length += 1;
  }

  /** A loop is faster than a subarray for so few bytes. */
  #writeExcerpt(value: Uint8Array | null, start: number): void {
    const length = Math.min(excerptBytes, (value?.length ?? start) - start);
    const excerpts = this.#excerpts;
    const at = this.#excerptsEnd + 1;
    excerpts[at - 1] = length;
    for (let offset = 0; offset < length; offset += 1)
      excerpts[at + offset] = value?.[start + offset] as number;
    this.#excerptsEnd = at + length;
  }

  #grow(): void {
    const capacity = Math.max(256, Math.ceil(this.length * 1.5));
    this.#numbers = withContent(new Float64Array(capacity * numbers.count), this.#numbers);
    this.#words = withContent(new Int32Array(capacity * words.count), this.#words);
    this.#excerpts = withContent(
      new Uint8Array(this.#excerptsEnd + (capacity - this.length) * 2 * (1 + excerptBytes)),
      this.#excerpts.subarray(0, this.#excerptsEnd),
    );
  }

  #number(row: number, column: number): number {
    return this.#numbers[row * numbers.count + column] as number;
  }

  #word(row: number, column: number): number {
    return this.#words[row * words.count + column] as number;
  }
}

function withContent<Grown extends Float64Array | Int32Array | Uint8Array>(
  grown: Grown,
  content: ArrayLike<number>,
): Grown {
  grown.set(content);
  return grown;
}

/** A binary search for the number of positions that pass a test, which no position passes after one has failed. */
export function countLeading(length: number, passes: (position: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Numbers the distinct values of a column. */
class Table<Value> {
  readonly values: Value[] = [];
  readonly #ids = new Map<Value, number>();

  idOf(value: Value): number {
    let id = this.#ids.get(value);
    if (id === undefined) {
      id = this.values.push(value) - 1;
      this.#ids.set(value, id);
    }
    return id;
  }

  /** Tests each value at most once. */
  matcher(matches: (value: Value) => boolean): (id: number) => boolean {
    const results = new Int8Array(this.values.length);
    return (id) => {
      results[id] ||= matches(this.values[id] as Value) ? 1 : -1;
      return results[id] === 1;
    };
  }
}

function excerptStart(before: Uint8Array | null, after: Uint8Array | null): number {
  if (before === null || after === null) return 0;
  const length = Math.min(before.length, after.length);
  let same = 0;
  while (same < length && before[same] === after[same]) same += 1;
  const isEqual = same === before.length && same === after.length;
  return isEqual || same < excerptBytes - contextBytes ? 0 : same - contextBytes;
}

/** An excerpt can begin or end within a character. */
function excerptOf(bytes: Uint8Array, sizeBytes: number, isShifted: boolean): ValueExcerpt | null {
  if (sizeBytes === -1) return null;
  const isCut = bytes.length === excerptBytes && sizeBytes > excerptBytes;
  const decoded = Buffer.from(bytes).toString();
  const start = isShifted ? decoded.replace(/^\uFFFD{0,3}/, '…') : decoded;
  const text = isCut ? start.replace(/\uFFFD?$/, '…') : start;
  return { sizeBytes, text: /\uFFFD|[^\P{Cc}\r\n\t]/u.test(text) ? null : text };
}
