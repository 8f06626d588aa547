/** Polls each server of a connection string with `srvr`, `mntr` and `conf`. */
import type { RemoteServerStats, RemoteServerStatus } from '#api/remote/remote-status.ts';
import { formatServer } from '#base/connect-string.ts';
import { parseStatus, type ServerStatus } from '#base/server-status.ts';
import { sendFourLetterWord } from '#client/four-letter-word.ts';
import { queryTimeoutMs } from '#control/drivers/zookeeper/queries/read-word.ts';
import { isNotServing } from '#control/drivers/zookeeper/queries/word-formats.ts';
import { type Metrics, parseMetrics } from '#control/drivers/zookeeper/server-report.ts';
import type { ConnectionTarget } from '#features/production/connections/connection-target.ts';
import { remoteMessages } from '#i18n/messages/remote.en.ts';
import { ServerWords } from './monitoring/server-words.ts';
import { moreStats, parseServerState } from './server-stats.ts';

/** `mntr` has hundreds of lines, so fast polling does not repeat it each time. */
const metricsAgeMsMax = 900;

/** The responses of a server that reported statistics. `atMs` and `metricsAtMs` are monotonic. */
export interface ServerSample {
  readonly srvr: ServerStatus;
  readonly atMs: number;
  /** When the request was sent, on the clock that other processes also read. */
  readonly askedAtMs: number;
  /** Empty if `mntr` is unavailable. */
  readonly metrics: Metrics;
  readonly metricsAtMs: number;
}

export interface PolledServer extends RemoteServerStatus {
  /** The latest sample since the server was last unreachable. */
  readonly sample: ServerSample | null;
  /** The `myid`, if `conf` is available. */
  readonly serverId: number | null;
}

export class ServerPoller {
  /** In the order of the connection string. */
  readonly words: readonly ServerWords[];
  readonly #target: ConnectionTarget;
  readonly #latest: PolledServer[];
  readonly #pending = new Map<number, Promise<void>>();
  #metricsExpiredAtMs = Number.NEGATIVE_INFINITY;

  constructor(target: ConnectionTarget) {
    const { servers, adminServers } = target;
    this.#target = target;
    this.words = servers.map((server, index) => new ServerWords(server, adminServers[index] ?? null, target));
    this.#latest = servers.map((server, index) => ({
      number: index + 1,
      address: formatServer(server),
      atMs: null,
      sinceMs: null,
      isObserver: false,
      state: { kind: 'unknown' },
      lastKnown: null,
      sample: null,
      serverId: null,
    }));
  }

  get latest(): readonly PolledServer[] {
    return [...this.#latest];
  }

  /** Resolves when every server has responded or failed. A server has at most one poll in progress. */
  async poll(): Promise<void> {
    await Promise.all(
      this.words.map((words, index) => {
        const pending =
          this.#pending.get(index) ??
          this.#pollServer(index, words).finally(() => this.#pending.delete(index));
        this.#pending.set(index, pending);
        return pending;
      }),
    );
  }

  /** The next poll reads `mntr`, however recent the last response is. */
  expireMetrics(): void {
    this.#metricsExpiredAtMs = performance.now();
  }

  async #pollServer(index: number, words: ServerWords): Promise<void> {
    const before = this.#latest[index];
    if (before === undefined) return;
    const { state, sample, serverId } = await observe(words, before, this.#metricsExpiredAtMs);
    const atMs = Date.now();
    const previous =
      before.state.kind === 'answered'
        ? { atMs: before.atMs ?? atMs, stats: before.state }
        : before.lastKnown;
    this.#latest[index] = {
      ...before,
      state,
      sample,
      serverId,
      atMs,
      sinceMs: state.kind === before.state.kind ? before.sinceMs : atMs,
      // A read-only server does not report whether it votes.
      isObserver:
        state.kind === 'answered' && state.mode !== 'read-only'
          ? state.mode === 'observer'
          : before.isObserver,
      lastKnown: state.kind === 'answered' ? null : previous,
    };
  }

  /** Sends any word to the client port and returns the response unchanged. */
  sendWord(number: number, word: string): ReturnType<typeof sendFourLetterWord> {
    const server = this.#target.servers[number - 1];
    return server === undefined
      ? Promise.resolve({
          ok: false,
          error: { problem: 'other', message: remoteMessages.unknownServer({ server: number }) },
        })
      : sendFourLetterWord(server, { ...this.#target, word, deadlineMs: queryTimeoutMs });
  }
}

async function observe(
  words: ServerWords,
  before: PolledServer,
  metricsExpiredAtMs: number,
): Promise<Pick<PolledServer, 'state' | 'sample' | 'serverId'>> {
  const [startedMs, askedAtMs] = [performance.now(), Date.now()];
  const response = await words.read('srvr');
  const atMs = performance.now();
  if (!response.ok) {
    const { problem, message } = response.error;
    if (problem === 'notAllowed') return { ...before, state: { kind: 'withheld' } };
    words.forgetRejections();
    return { ...before, state: { kind: 'unreachable', problem, words: message }, sample: null };
  }
  const state = parseServerState(response.value, atMs - startedMs);
  const srvr = parseStatus(response.value);
  if (state.kind !== 'answered' || srvr === null) return { ...before, state };
  const last = before.sample;
  const perSecond = packetRate(last, { srvr, atMs });
  const isContinued = perSecond !== null && last?.srvr.mode === srvr.mode;
  if (last !== null && perSecond === null) words.forgetRejections();
  const [metrics, serverId] = await Promise.all([
    isContinued && last.metricsAtMs > Math.max(atMs - metricsAgeMsMax, metricsExpiredAtMs)
      ? last
      : readMetrics(words),
    isContinued ? before.serverId : readServerId(words),
  ]);
  const stats: RemoteServerStats = { ...state, perSecond, more: moreStats(metrics.metrics) };
  return { state: stats, sample: { ...metrics, srvr, atMs, askedAtMs }, serverId };
}

async function readMetrics(words: ServerWords): Promise<Pick<ServerSample, 'metrics' | 'metricsAtMs'>> {
  const response = await words.read('mntr');
  const text = response.ok && !isNotServing(response.value) ? response.value : '';
  return { metrics: parseMetrics(text), metricsAtMs: performance.now() };
}

async function readServerId(words: ServerWords): Promise<number | null> {
  const response = await words.read('conf');
  const id = response.ok ? /^(?:serverId|server_id)=(\d+)/m.exec(response.value)?.[1] : undefined;
  return id === undefined ? null : Number(id);
}

/** Packets received per second. Null without an earlier sample, or if the counter was reset since. */
export function packetRate(
  before: Pick<ServerSample, 'srvr' | 'atMs'> | null,
  now: Pick<ServerSample, 'srvr' | 'atMs'>,
): number | null {
  if (before === null || now.atMs <= before.atMs) return null;
  const packets = Number(now.srvr.fields.get('Received')) - Number(before.srvr.fields.get('Received'));
  return packets >= 0 ? (packets * 1_000) / (now.atMs - before.atMs) : null;
}
