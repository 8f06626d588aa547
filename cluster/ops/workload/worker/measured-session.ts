/** The session of one client of a workload: renewed when it expires, and everything it asks is measured. */
import type { WorkloadRequest } from '../../../api/workload.ts';
import type { Observed } from '../../../check/workload/records.ts';
import { type Answer, createZkClient, type Outcome, type ZkClient } from '../../../client/client.ts';
import type { HistoryFile } from './history-file.ts';
import type { Ending, Meter } from './meter.ts';

/** One server may take so long to accept a session before the next is tried. */
const connectTimeoutMs = 1_000;
/** Errors that tell something of the znodes: the service works. */
const observations: ReadonlySet<string> = new Set(['noNode', 'nodeExists', 'badVersion', 'notEmpty']);

export interface SessionOptions {
  /** Unique among the clients. */
  readonly name: string;
  readonly servers: string;
  readonly request: WorkloadRequest;
  readonly history: HistoryFile;
  readonly meter: Meter;
  /** A parent is not there: an older state came back. */
  readonly folderMissing: () => void;
}

export class MeasuredSession {
  readonly name: string;
  readonly zk: ZkClient;
  readonly history: HistoryFile;
  readonly #options: SessionOptions;
  #lateMs = 0;
  #known = 0;
  #id = 0;

  constructor(options: SessionOptions) {
    const { name, servers, request, history, meter } = options;
    this.name = name;
    this.history = history;
    this.#options = options;
    this.zk = createZkClient({
      servers,
      sessionTimeoutMs: request.sessionTimeoutMs,
      requestTimeoutMs: request.deadlineMs,
      connectTimeoutMs,
      onExpiry: 'renew',
    });
    this.zk.onState((state) => {
      if (state.kind === 'connected') this.#id = this.zk.sessionId;
      const isOver = state.kind === 'expired' || (state.kind === 'closed' && state.ended);
      if (state.kind === 'expired') meter.sessionExpired();
      if (!isOver || this.#id === 0) return;
      this.note({ f: 'ended', session: this.#id });
      this.#id = 0;
    });
  }

  /** 0: there is none, or none yet. */
  get id(): number {
    return this.#id;
  }

  /** The highest transaction that a server has told of. */
  get known(): number {
    return this.#known;
  }

  /** `calledAt`: the place in the history at which the client asked. */
  note(observed: Observed, calledAt = this.history.events): void {
    this.history.note(this.name, { calledAt, observed });
  }

  /** What `begin` asks for at once was due `lateMs` ago: its clients have waited since. */
  belated<Begun>(lateMs: number, begin: () => Begun): Begun {
    this.#lateMs = lateMs;
    const begun = begin();
    this.#lateMs = 0;
    return begun;
  }

  async measured<Told>(kind: 'read' | 'wrote', ask: () => Outcome<Told>): Outcome<Told> {
    const dueMs = performance.now() - this.#lateMs;
    const answer = await ask();
    this.#options.meter[kind](endingOf(answer), performance.now() - dueMs);
    this.#known = Math.max(this.#known, answer.zxid ?? 0);
    if (!answer.ok && answer.error.operation === 'create' && answer.error.code === 'noNode')
      this.#options.folderMissing();
    return answer;
  }

  /** Reads what every earlier write left, whoever did it: `sync` and a read together are linearizable. */
  async latest(path: string): ReturnType<ZkClient['getData']> {
    const asked = this.zk.sync(path);
    const answer = await this.zk.getData(path);
    const synced = await asked;
    return synced.ok ? answer : synced;
  }
}

export function endingOf(answer: Answer<unknown>): Ending {
  if (answer.ok) return 'done';
  if (observations.has(answer.error.code)) return 'refused';
  return answer.error.outcome === 'unknown' ? 'unknown' : 'failed';
}
