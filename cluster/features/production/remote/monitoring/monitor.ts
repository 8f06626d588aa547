/** Turns polls of a remote ensemble into its health, findings, events and metrics. */

import { setTimeout as sleep } from 'node:timers/promises';
import { healthAgeMsMax, isOutage } from '#api/remote/connection-rules.ts';
import type { RemoteFinding, RemoteHealth, RemoteStatus } from '#api/remote/remote-status.ts';
import { zxidsPerEpoch } from '#control/drivers/zookeeper/server-report.ts';
import { EventHistory } from '#control/supervisor/event-history.ts';
import type { ConnectionTarget } from '#features/production/connections/connection-target.ts';
import { MetricHistory } from '#features/shared/metrics/history.ts';
import {
  countSamplesMax,
  differingCounts,
  noCounts,
  recordCounts,
} from '#features/shared/metrics/znode-counts.ts';
import type { ServerPoller } from '../server-poller.ts';
import { epochOf, servingStats } from '../server-stats.ts';
import { RegressionDetector } from './data-regression.ts';
import { EventDetector, isFirstAssessment } from './events.ts';
import { diagnose, recentMinutes } from './findings.ts';
import { assessHealth, digestMismatchMetric, syncedVoters } from './health.ts';
import { type IdentifiedEnsemble, identifyServers, ownServers } from './identify.ts';
import type { LocalNetwork } from './local-network.ts';
import { MetricSampler } from './metrics.ts';
import { PolledTimeline } from './polled-timeline.ts';
import { Prober } from './prober.ts';

/** Polling is infrequent because servers log every four-letter word. */
export const defaultPollIntervalMs = 5_000;
/** Between the additional polls that check a difference in znode counts. */
const recountPauseMs = 50;

/** What the console's own session has found. */
type ClientView = Pick<RemoteStatus, 'session' | 'hasRoot'>;

export class EnsembleMonitor {
  readonly poller: ServerPoller;
  readonly eventHistory = new EventHistory({ nowMs: Date.now });
  readonly metrics = new MetricHistory(defaultPollIntervalMs);
  readonly lanes = new PolledTimeline();
  matched: IdentifiedEnsemble;
  /** Set while the ensemble is monitored continuously. A single poll reports only what it has found. */
  network: LocalNetwork | null = null;
  readonly regressions: RegressionDetector;
  #health: RemoteHealth;
  readonly #prober: Prober;
  readonly #chroot: string;
  readonly #detector = new EventDetector();
  readonly #sampler = new MetricSampler();
  #findingsSinceMs = new Map<string, number>();
  /** A loss that was found until then has its event, or precedes this monitor. */
  #reportedUntilMs = Date.now() - 1;
  #counts = noCounts;
  #votersSeen = 0;
  #updatedMs = Number.NEGATIVE_INFINITY;
  #sampledMs = Number.NEGATIVE_INFINITY;

  constructor(poller: ServerPoller, target: ConnectionTarget) {
    this.poller = poller;
    this.#chroot = target.chroot;
    this.#prober = new Prober(target);
    this.regressions = new RegressionDetector(target);
    this.matched = this.#identify();
    const total = poller.latest.length;
    this.#health = { level: 'unknown', working: 0, total, tolerance: null, sinceMs: Date.now() };
    this.eventHistory.subscribe((event) => this.metrics.addEvent(event));
  }

  /** The time of the oldest response on which the health is based. */
  get checkedAtMs(): number | null {
    return Math.min(...this.matched.servers.map(({ atMs }) => atMs ?? 0)) || null;
  }

  get health(): RemoteHealth {
    const { checkedAtMs } = this;
    const isOutdated =
      this.network !== null && checkedAtMs !== null && Date.now() - checkedAtMs > healthAgeMsMax;
    const health = isOutdated ? { ...this.#unknown('outdated'), sinceMs: checkedAtMs } : this.#health;
    const { dataLoss, stoppedAtMs } = this.lanes;
    const isHealthy = health.level === 'healthy';
    return {
      ...health,
      ...(isHealthy && this.regressions.record.isUnreadable && { level: 'unverified' }),
      ...(isOutage(health.level) && stoppedAtMs !== null && { stoppedAtMs }),
      ...(dataLoss !== null && { dataLoss, level: isHealthy ? 'degraded' : health.level }),
    };
  }

  /** Polls and updates, unless the last update is more recent than `ageMsMax`. */
  async refresh(ageMsMax = 0): Promise<void> {
    if (performance.now() - this.#updatedMs < ageMsMax) return;
    await this.poll();
    this.update();
  }

  async poll(): Promise<void> {
    await this.poller.poll();
    // The sessions of a probe are transactions, which would hide the last zxid of the previous epoch.
    this.#checkData();
    await this.regressions.classifying;
    if (await this.#prober.refresh(this.poller.latest)) await this.#compareCounts();
    await this.#sampleData();
  }

  /** Opens a session on each server that the last poll found, however recent the previous probe is. */
  async probe(): Promise<void> {
    this.#checkData();
    await this.#prober.probe(this.poller.latest);
    // A server compares its digest with the leader's only in a transaction, such as those of the probe's sessions.
    if (this.poller.latest.some(({ sample }) => sample?.metrics.has(digestMismatchMetric))) {
      this.poller.expireMetrics();
      await this.poller.poll();
    }
    await this.#compareCounts();
    await this.#sampleData();
  }

  /** The acceptance also counts in every other process, and in the incidents of these servers. */
  acceptLoss(): void {
    const { record } = this.regressions;
    record.acceptLoss();
    this.lanes.followLoss(record.read().loss?.report ?? null);
  }

  /** Evaluates the responses received so far. */
  update(): void {
    const atMs = Date.now();
    this.#updatedMs = performance.now();
    this.matched = this.#identify();
    const { servers } = this.matched;
    if (servers.some(({ state }) => state.kind === 'unknown')) return;
    this.#votersSeen = Math.max(this.#votersSeen, syncedVoters(servers) ?? 0);
    this.#recordCounts(this.matched);
    const haveTreesDiverged = differingCounts(this.#counts) !== null;
    const health = this.network?.isDown(servers, atMs)
      ? this.#unknown('offline')
      : assessHealth({ ...this.matched, votersSeen: this.#votersSeen, haveTreesDiverged });
    this.#checkData();
    const loss = this.lanes.dataLoss;
    const decrease = loss?.measure === 'zxid' && loss.atMs > this.#reportedUntilMs ? loss : null;
    this.#reportedUntilMs = decrease?.atMs ?? this.#reportedUntilMs;
    const events = this.#detector.next({ servers, health, atMs, decrease });
    const { level, sinceMs, changedAtMs: previousChangeMs } = this.#health;
    const isUnchanged =
      previousChangeMs === undefined ? events.every(isFirstAssessment) : events.length === 0;
    const changedAtMs = isUnchanged ? previousChangeMs : atMs;
    const isContinued = health.level === level || (isOutage(health.level) && isOutage(level));
    this.#health = {
      ...health,
      ...(changedAtMs !== undefined && { changedAtMs }),
      sinceMs: isContinued ? sinceMs : Math.max(...servers.map((it) => it.atMs ?? atMs)),
    };
    this.lanes.update(servers, health, atMs);
    for (const event of events) this.eventHistory.add(event);
    // Faster polling does not add samples. The margin allows for varying response times.
    if (this.#updatedMs - this.#sampledMs < defaultPollIntervalMs * 0.9) return;
    this.#sampledMs = this.#updatedMs;
    this.metrics.addSample(atMs, this.#sampler.sample(ownServers(servers)));
  }

  status(client: ClientView): Pick<RemoteStatus, 'servers' | 'health' | 'findings'> {
    return {
      servers: this.matched.servers.map(
        ({ sample, serverId, refusal, sameAs, otherVoters, ...status }) => status,
      ),
      health: this.health,
      findings: this.#findings(client),
    };
  }

  #unknown(unknownReason: RemoteHealth['unknownReason']): Omit<RemoteHealth, 'sinceMs'> {
    return { level: 'unknown', working: 0, total: this.#health.total, tolerance: null, unknownReason };
  }

  #checkData(): void {
    const { level } = this.#health;
    const isDown = level === 'noQuorum' || level === 'unreachable';
    this.regressions.compare(this.#identify().servers, { isDown });
    this.lanes.followLoss(this.regressions.record.read().loss?.report ?? null);
  }

  async #sampleData(): Promise<void> {
    await this.regressions.sample(this.#identify());
    await this.regressions.classifying;
    this.lanes.followLoss(this.regressions.record.read().loss?.report ?? null);
  }

  #identify(): IdentifiedEnsemble {
    return identifyServers(this.poller.latest, this.#prober.results);
  }

  /** Polls again while the znode counts differ, until there are enough samples to tell lag from divergence. */
  async #compareCounts(): Promise<void> {
    for (let polls = 1; polls < countSamplesMax; polls += 1) {
      const counts = this.#recordCounts(this.#identify());
      if (new Set(counts).size <= 1 || differingCounts(this.#counts) !== null) return;
      await sleep(recountPauseMs);
      await this.poller.poll();
    }
  }

  #recordCounts({ servers }: IdentifiedEnsemble): readonly number[] {
    const serving = ownServers(servers).flatMap((server) => {
      const stats = servingStats(server);
      return stats === null ? [] : [{ member: server.number, stats, atMs: server.sample?.atMs ?? 0 }];
    });
    // A synchronized follower reports a zxid of the previous epoch until the first new transaction.
    const epochStart = Math.max(0, ...serving.map(({ stats }) => epochOf(stats) ?? 0)) * zxidsPerEpoch;
    const samples = serving.map(({ stats: { zxid, znodes }, ...server }) => ({
      ...server,
      znodes,
      zxid: Math.max(Number(zxid), epochStart),
    }));
    this.#counts = recordCounts(this.#counts, samples);
    return samples.map(({ znodes }) => znodes);
  }

  #findings(client: ClientView): RemoteFinding[] {
    // Failures of this computer are no evidence about the servers.
    if (this.health.unknownReason !== undefined) return [];
    const nowMs = Date.now();
    const findings = diagnose({
      ...this.matched,
      health: this.health,
      ...client,
      words: this.poller.words,
      chroot: this.#chroot,
      recordProblem: this.regressions.record.problem,
      differingCounts: differingCounts(this.#counts),
      recent: this.eventHistory.after(0).filter(({ atMs }) => nowMs - atMs < recentMinutes * 60_000),
    });
    const before = this.#findingsSinceMs;
    this.#findingsSinceMs = new Map();
    return findings.map((finding) => {
      const key = `${finding.kind} ${finding.member}`;
      const sinceMs = before.get(key) ?? nowMs;
      this.#findingsSinceMs.set(key, sinceMs);
      return { ...finding, sinceMs };
    });
  }
}
