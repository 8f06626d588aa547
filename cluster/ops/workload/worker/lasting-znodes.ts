/** A workload client's operations on persistent znodes. All are recorded, and each write has a unique serial. */
import type { HistoryEvent, Value } from '../../../check/history.ts';
import { serialIn, valueWith } from '../../../check/workload/values.ts';
import type { Answer, Outcome } from '../../../client/client.ts';
import type { Stat } from '../../../zk/records.ts';
import { endingOf, type MeasuredSession } from './measured-session.ts';

export type Fields = Readonly<Record<string, string | number>>;

export interface ReadZnode {
  readonly data: Uint8Array;
  readonly stat: Stat;
}

/** A conditional write. Version -1 matches any version. */
export interface Change {
  readonly path: string;
  readonly fields: Fields;
  readonly version: number;
}

/** An operation in the checker's `znode` model. */
type Call = Pick<HistoryEvent, 'f' | 'key' | 'value'>;
type Told = { readonly [name: string]: Value };

export class LastingZnodes {
  readonly #session: MeasuredSession;
  #serials = 0;
  /** Free logical process names. Concurrent operations must have different processes in the history. */
  readonly #idle: string[] = [];
  #processes = 0;

  constructor(session: MeasuredSession) {
    this.#session = session;
  }

  /** A path ending in `-` creates a sequential znode. */
  create(path: string, fields: Fields): Outcome<{ readonly path: string; readonly stat: Stat }> {
    const serial = this.#nextSerial();
    const mode = path.endsWith('-') ? 'persistentSequential' : 'persistent';
    return this.#written(
      { f: 'create', key: path, value: { data: serial } },
      () => this.#session.zk.createWithStat({ path, data: bytesOf(serial, fields), mode }),
      ({ stat }) => ({ zxid: stat.czxid }),
    );
  }

  set({ path, fields, version }: Change): Outcome<Stat> {
    const serial = this.#nextSerial();
    return this.#written(
      { f: 'setData', key: path, value: { data: serial, version } },
      () => this.#session.zk.setData({ path, data: bytesOf(serial, fields), version }),
      (stat) => ({ version: stat.version, zxid: stat.mzxid }),
    );
  }

  /** Applies the changes atomically. */
  async setTogether(changes: readonly Change[]): Promise<Answer<unknown>> {
    const parts = changes.map((change) => ({ ...change, serial: this.#nextSerial() }));
    const noted = parts.map(({ path, serial, version }) =>
      this.#begin({ f: 'setData', key: path, value: { data: serial, version } }),
    );
    const answer = await this.#session.measured('wrote', () =>
      this.#session.zk.multi(
        parts.map(({ path, serial, fields, version }) => {
          return { kind: 'setData', path, data: bytesOf(serial, fields), version };
        }),
      ),
    );
    for (const [at, end] of noted.entries()) {
      const part = answer.ok ? answer.value[at] : undefined;
      const stat = part?.kind === 'stat' ? part.stat : null;
      // A version mismatch reveals nothing about the other znodes, so record every part as failed.
      if (answer.ok) end('ok', { version: stat?.version ?? 0, zxid: stat?.mzxid ?? 0 });
      else end(endingOf(answer) === 'unknown' ? 'info' : 'fail', null);
    }
    return answer;
  }

  /** `label` is the history key: the path without its sequence suffix. */
  remove(
    path: string,
    { label = path, version = -1 }: { readonly label?: string; readonly version?: number } = {},
  ): Outcome<null> {
    return this.#written(
      { f: 'delete', key: label, value: { serial: this.#nextSerial(), version } },
      () => this.#session.zk.delete({ path, version }),
      (_, zxid) => ({ zxid }),
    );
  }

  /** A linearizable read. */
  readLatest(path: string): Outcome<ReadZnode> {
    return this.#observed(
      { f: 'getData', key: path, value: null },
      () => this.#session.measured('read', () => this.#session.latest(path)),
      ({ data, stat }, zxid) => {
        const text = textOf(data);
        return { data: serialIn(text) ?? text, version: stat.version, written: stat.mzxid, zxid };
      },
    );
  }

  /** A possibly stale read from the connected member. See `remove` for `label`. */
  async readHere(path: string, label = path): Outcome<ReadZnode> {
    const { known, history } = this.#session;
    const calledAt = history.events;
    const answer = await this.#session.measured('read', () => this.#session.zk.getData(path));
    const { zxid } = answer;
    if (zxid === null || (!answer.ok && answer.error.code !== 'noNode')) return answer;
    const seen = answer.ok
      ? { serial: serialIn(textOf(answer.value.data)), zxid: answer.value.stat.mzxid }
      : null;
    this.#session.note({ f: 'read', key: label, seen, zxid, known }, calledAt);
    return answer;
  }

  #written<Answered>(
    call: Call,
    ask: () => Outcome<Answered>,
    told: (value: Answered, zxid: number) => Told,
  ): Outcome<Answered> {
    return this.#observed(call, () => this.#session.measured('wrote', ask), told);
  }

  async #observed<Answered>(
    call: Call,
    ask: () => Outcome<Answered>,
    told: (value: Answered, zxid: number) => Told,
  ): Outcome<Answered> {
    const end = this.#begin(call);
    const answer = await ask();
    const zxid = answer.zxid ?? 0;
    const ending = endingOf(answer);
    if (answer.ok) end('ok', told(answer.value, zxid));
    else if (ending === 'refused') end('ok', { error: answer.error.code, zxid });
    else end(ending === 'unknown' ? 'info' : 'fail', null);
    return answer;
  }

  /** Records an invocation and returns a function that records its completion. */
  #begin({ f, key, value }: Call): (type: HistoryEvent['type'], value: Value) => void {
    const { history } = this.#session;
    const process = this.#idle.pop() ?? this.#nextProcess();
    history.event({ process, type: 'invoke', f, key, value });
    return (type, answer) => {
      history.event({ process, type, f, key, value: answer });
      this.#idle.push(process);
    };
  }

  #nextSerial(): string {
    this.#serials += 1;
    return `${this.#session.name}.${this.#serials}`;
  }

  #nextProcess(): string {
    this.#processes += 1;
    return `${this.#session.name}/${this.#processes}`;
  }
}

const bytesOf = (serial: string, fields: Fields): Uint8Array =>
  Uint8Array.from(Buffer.from(valueWith(serial, fields)));

export const textOf = (data: Uint8Array): string => Buffer.from(data).toString();
