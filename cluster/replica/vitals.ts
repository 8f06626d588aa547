/** Counters and durations of one member: what `mntr`, the metrics and the console show. */
import type { RequestTimes } from '../api/ensemble.ts';
import type { Clock } from '../ports/clock.ts';
import type { LatencyFacts, VitalFacts } from '../zk/admin/server-facts.ts';
import type { Applied } from '../zk/store.ts';
import { Distribution, Sizes } from './distribution.ts';
import { Histogram } from './histogram.ts';
import { NamespaceTraffic } from './namespace-traffic.ts';
import { RecentTimes } from './recent-times.ts';
import { ReplicationStats } from './replication-stats.ts';

/** From here on ZooKeeper warns of an fsync (`fsync.warningthresholdms`). */
const slowFsyncMs = 1_000;
/** Requests that are older tell nothing of how long they take now. */
const latencySeconds = 10;

export class Vitals implements VitalFacts {
  received = 0;
  sent = 0;
  receivedBytes = 0;
  authFailures = 0;
  /** Handshakes that were begun, sessions that this leader let expire, members found to differ. */
  connectRequests = 0;
  sessionsExpired = 0;
  divergences = 0;
  sessionsRevalidated = 0;
  connectionsRejected = 0;
  connectionsDropped = 0;
  connectionsExpired = 0;
  readonly tlsHandshakes = new Set<string>();
  readonly namespaces = new NamespaceTraffic();
  readonly replication: ReplicationStats;
  /** Milliseconds that snapshots took. */
  readonly snapshots = new Distribution();
  /** Connections that showed no certificate, since the start. */
  plainConnections = 0;
  sentBytes = 0;
  readonly answerBytes = new Sizes();
  readonly proposalBytes = new Sizes();
  /** What this member proposed as a leader. */
  proposals = 0;
  /** Times without a known leader, and how long each lasted, in milliseconds. */
  searches = 0;
  readonly searchTimes = new Distribution();
  /** Milliseconds a request spent in this member. */
  readonly reads = new Distribution();
  readonly updates = new Distribution();
  /** Milliseconds of group commits: one write and one fsync each. */
  readonly fsyncs = new Distribution();
  /** Requests of all clients that are not answered yet. */
  unanswered = 0;
  slowFsyncs = 0;
  readonly recentFsyncs: RecentTimes;
  /** How many requests there had been at the end of each of the last seconds, oldest first. */
  #answeredUntil: readonly { readonly reads: number; readonly updates: number }[] = [];
  readonly fsyncSpread = new Histogram();
  /** Elections that this member stood in, and times that somebody else led than before. */
  campaigns = 0;
  leaderChanges = 0;

  constructor(options: { readonly clock: Pick<Clock, 'monotonicMs' | 'wallMs'> }) {
    this.replication = new ReplicationStats(options.clock);
    this.recentFsyncs = new RecentTimes(options);
  }

  /** A packet from a client, of so many bytes. */
  receivedPacket(bytes: number): void {
    this.received += 1;
    this.receivedBytes += bytes;
  }

  /** A packet to a client. */
  sentPacket(bytes: number): void {
    this.sent += 1;
    this.sentBytes += bytes;
    this.answerBytes.add(bytes);
  }

  answered(latencyMs: number, request: 'read' | 'update'): void {
    if (request === 'read') this.reads.add(latencyMs);
    else this.updates.add(latencyMs);
  }

  /** Reading the clock with each request would cost a fifth of it. */
  secondPassed(): void {
    const now = { reads: this.reads.count, updates: this.updates.count };
    this.#answeredUntil = [...this.#answeredUntil, now].slice(-latencySeconds);
  }

  proposed(payloads: readonly Uint8Array[]): void {
    this.proposals += payloads.length;
    for (const { length } of payloads) this.proposalBytes.add(length);
  }

  commandApplied({ body, answer }: NonNullable<Applied['command']>): void {
    if (body.kind === 'attachSession') this.sessionsRevalidated += 1;
    const outcome = answer.kind === 'multi' ? answer.parts.at(-1) : answer;
    if (body.kind === 'write' && outcome?.kind !== 'error') this.namespaces.written(body.request);
  }

  persisted(durationMs: number): void {
    if (durationMs >= slowFsyncMs) this.slowFsyncs += 1;
    this.fsyncs.add(durationMs);
    this.fsyncSpread.add(durationMs);
    this.recentFsyncs.add(durationMs);
  }

  /** Of all requests. */
  get latencyMs(): LatencyFacts {
    const { reads, updates } = this;
    const count = reads.count + updates.count;
    if (count === 0) return { min: 0, average: 0, max: 0 };
    return {
      min:
        reads.count === 0 ? updates.min : updates.count === 0 ? reads.min : Math.min(reads.min, updates.min),
      average: (reads.sum + updates.sum) / count,
      max: Math.max(reads.max, updates.max),
    };
  }

  /** 99th percentile of the last requests, of reads or of updates, whichever takes longer; null: there were none. */
  get latencyP99Ms(): number | null {
    const [before = { reads: 0, updates: 0 }] = this.#answeredUntil;
    const known = [
      { times: this.reads, newest: this.reads.count - before.reads },
      { times: this.updates, newest: this.updates.count - before.updates },
    ].filter(({ newest }) => newest > 0);
    return known.length === 0
      ? null
      : Math.max(...known.map(({ times, newest }) => times.quantile(0.99, newest)));
  }

  /** Of reads answered since the second before this one began; null: there were none. */
  get readTimes(): RequestTimes | null {
    return latest(this.reads, this.#answeredUntil.at(-2)?.reads ?? 0);
  }

  get writeTimes(): RequestTimes | null {
    return latest(this.updates, this.#answeredUntil.at(-2)?.updates ?? 0);
  }

  /** Starts counting anew, as `srst` asks; what only the metrics tell goes on. */
  reset(): void {
    this.#answeredUntil = [];
    this.received = 0;
    this.sent = 0;
    this.receivedBytes = 0;
    this.sentBytes = 0;
    this.proposals = 0;
    this.searches = 0;
    this.slowFsyncs = 0;
    this.answerBytes.reset();
    this.proposalBytes.reset();
    for (const durations of [this.reads, this.updates, this.fsyncs, this.searchTimes]) durations.reset();
  }
}

function latest(times: Distribution, before: number): RequestTimes | null {
  const newest = times.count - before;
  return newest <= 0 ? null : times.quantiles({ p50Ms: 0.5, p99Ms: 0.99, p999Ms: 0.999 }, newest);
}
