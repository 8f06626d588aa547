/** A workload client's session. Measures every request and is renewed on expiry. */
import type { WorkloadRequest } from '../../../api/workload.ts';
import type { Observed } from '../../../check/workload/records.ts';
import { type Answer, createZkClient, type Outcome, type ZkClient } from '../../../client/client.ts';
import type { HistoryFile } from './history-file.ts';
import type { Ending, Meter } from './meter.ts';

/** Timeout per server before the client tries the next. */
const connectTimeoutMs = 1_000;
/** Errors that reflect znode state rather than an outage. */
const observations: ReadonlySet<string> = new Set(['noNode', 'nodeExists', 'badVersion', 'notEmpty']);

export interface SessionOptions {
  /** Unique among the clients. */
  readonly name: string;
  readonly servers: string;
  readonly request: WorkloadRequest;
  readonly history: HistoryFile;
  readonly meter: Meter;
  /** Called when a create finds no parent, which indicates a rollback. */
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

  /** 0 while there is no session. */
  get id(): number {
    return this.#id;
  }

  /** The highest zxid seen in a response. */
  get known(): number {
    return this.#known;
  }

  /** `calledAt` is the history position of the request. */
  note(observed: Observed, calledAt = this.history.events): void {
    this.history.note(this.name, { calledAt, observed });
  }

  /**
   * Adds `lateMs` to the latency of requests that the callback issues synchronously, to avoid coordinated
   * omission.
   */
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

  /** A linearizable read: `sync` followed by `getData`. */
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
