/** Tick-driven tasks: session expiry, container cleanup, link probes and leader and disk checks. */
import type { Term } from '#base/ids.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { ConsensusStatus } from '#engine/ports/consensus.ts';
import type { Trace } from '#engine/ports/trace.ts';
import type { Origin } from '#engine/store/command.ts';
import type { Store } from '#engine/store/store.ts';
import type { Ticks } from '../config.ts';
import type { CurrentSettings } from '../current-settings.ts';
import type { Forwarder } from '../forwarding/forwarder.ts';
import type { CommandIntake } from '../forwarding/intake.ts';
import type { Links } from '../peers/links.ts';
import type { PeerRegistry } from '../peers/peer-registry.ts';
import type { PeerSender } from '../peers/peer-sender.ts';
import type { Clients } from '../requests/clients.ts';
import type { RunningTime } from '../sessions/running-time.ts';
import { sessionCheckPeriodMs } from '../sessions/session-lease.ts';
import type { SessionTracker } from '../sessions/session-tracker.ts';
import type { Snapshots } from '../snapshots/snapshots.ts';
import type { Vitals } from '../vitals.ts';
import type { Checkpoints } from './checkpoints.ts';
import type { ConfigPublisher } from './config-publisher.ts';
import type { DiskMonitor } from './disk-monitor.ts';
import { ServingState } from './serving-state.ts';
import type { SlowDiskPolicy } from './slow-disk.ts';

/**
 * Detects a stalled commit index. Clients cannot reconnect during a stall, so the leader suspends session
 * expiry and grants every session a full timeout afterwards.
 */
class CommitStallDetector {
  readonly #graceMs: () => number;
  #commit = 0;
  #stalledMs = 0;

  /** `graceMs` is how long a member keeps serving without progress. */
  constructor(graceMs: () => number) {
    this.#graceMs = graceMs;
  }

  get isStalled(): boolean {
    return this.#stalledMs > this.#graceMs();
  }

  /** Returns whether a stall ended on this tick. */
  tick({ commit, last }: Pick<ConsensusStatus, 'commit' | 'last'>, elapsedMs: number): 'ended' | 'unchanged' {
    const wasStalled = this.isStalled;
    const isWaiting = commit < last && commit === this.#commit;
    this.#commit = commit;
    this.#stalledMs = isWaiting ? this.#stalledMs + elapsedMs : 0;
    return wasStalled && !this.isStalled ? 'ended' : 'unchanged';
  }
}

const probePeriodMs = 500;
/** Each probe wakes every member. Must stay below the two seconds after which a link counts as down. */
const idleProbePeriodMs = 1_000;
const timeoutCheckPeriodMs = 1_000;
const slowDiskPeriodMs = 1_000;
const secondMs = 1_000;
/** As many as ZooKeeper deletes in ten seconds (`znode.container.maxPerMinute`). */
const cleanupBatchMax = 1_666;
/** Rate limit for quota warnings, which every write could trigger. */
const quotaPeriodMs = 60_000;

export interface PeriodicTasksOptions {
  readonly clock: Clock;
  readonly trace: Trace;
  readonly tickMs: number;
  readonly origin: Origin;
  readonly store: Store;
  readonly currentSettings: CurrentSettings;
  readonly sender: PeerSender;
  readonly forwarder: Forwarder;
  readonly intake: CommandIntake;
  readonly runningTime: RunningTime;
  readonly sessionTracker: SessionTracker;
  readonly clients: Clients;
  readonly links: Links;
  readonly peerRegistry: PeerRegistry;
  readonly vitals: Vitals;
  readonly snapshots: Snapshots;
  readonly checkpoints: Checkpoints;
  readonly diskMonitor: DiskMonitor;
  readonly slowDisk: SlowDiskPolicy;
  readonly configPublisher: ConfigPublisher;
}

export class PeriodicTasks {
  readonly #options: PeriodicTasksOptions;
  readonly #servingState: ServingState;
  readonly #commitStall: CommitStallDetector;
  #ticks = 0;
  #previousTicks = 0;
  /** The running time after the latest ticks, and before them. */
  #runningMs = 0;
  #previousRunningMs = 0;
  #openTerm: Term | null = null;

  constructor(options: PeriodicTasksOptions) {
    this.#options = options;
    const { tickMs, currentSettings } = options;
    const shortestSessionMs = (): number => currentSettings.clients.sessionTimeoutMinMs;
    this.#servingState = new ServingState({ tickMs, shortestSessionMs });
    this.#commitStall = new CommitStallDetector(() => this.#servingState.graceMs);
  }

  get serving(): boolean {
    return this.#servingState.serving;
  }

  get leaderless(): boolean {
    return this.#servingState.leaderless;
  }

  tick(status: ConsensusStatus, { count, skipped, isIdle }: Ticks): void {
    const { intake, links, clients, clock, runningTime, sessionTracker, store } = this.#options;
    const elapsedMs = runningTime.tick();
    this.#previousRunningMs = this.#runningMs;
    this.#runningMs += elapsedMs;
    if (this.#commitStall.tick(status, elapsedMs) === 'ended') sessionTracker.reset(store.sessions());
    this.#previousTicks = this.#ticks;
    this.#ticks += skipped + count;
    for (let done = 0; done < count; done += 1) this.#tickComponents(status);
    this.#updateServing(elapsedMs);
    this.#resetQuotaStats();
    if (this.#dueOnTime(sessionCheckPeriodMs)) {
      this.#checkLeases(status);
      if (intake.openTerm !== null) this.#expireSessions(intake.openTerm);
    }
    if (this.#due(this.#options.currentSettings.clients.containerCheckMs)) this.#deleteExpiredZnodes();
    if (this.#due(quotaPeriodMs)) this.#reportExceededQuota();
    if (this.#due(isIdle ? idleProbePeriodMs : probePeriodMs)) links.probe();
    if (this.#due(secondMs)) {
      clients.updateRequestRates();
      this.#options.vitals.secondPassed();
    }
    if (this.#due(timeoutCheckPeriodMs))
      this.#options.vitals.connectionsExpired += clients.closeTimedOut(clock.monotonicMs());
    if (this.#due(slowDiskPeriodMs)) this.#options.slowDisk.check(status);
  }

  #tickComponents(status: ConsensusStatus): void {
    const { forwarder, intake, clients, snapshots, checkpoints } = this.#options;
    forwarder.tick();
    intake.tick();
    snapshots.tick();
    this.#options.configPublisher.tick(intake.openTerm !== null);
    clients.tick();
    checkpoints.tick(status.role === 'leader' ? 'leader' : 'other');
  }

  /** Whether a period ended within the latest ticks. */
  #due(periodMs: number): boolean {
    const periodTicks = Math.max(1, Math.round(periodMs / this.#options.tickMs));
    return this.#ticks % periodTicks < this.#ticks - this.#previousTicks;
  }

  /** Like `#due`, but late ticks do not stretch the period. Everything that decides an expiry uses this time. */
  #dueOnTime(periodMs: number): boolean {
    return Math.floor(this.#runningMs / periodMs) > Math.floor(this.#previousRunningMs / periodMs);
  }

  /** Serving requires membership, a working leader, a healthy disk and no drain request. */
  #updateServing(elapsedMs: number): void {
    const { forwarder, trace, clients, diskMonitor, peerRegistry } = this.#options;
    const change = this.#servingState.tick(
      {
        connected:
          forwarder.connected &&
          peerRegistry.isMember &&
          diskMonitor.state.kind === 'ok' &&
          !clients.draining,
        stalledTicks: forwarder.stalledTicks,
      },
      elapsedMs,
    );
    if (change === 'began') {
      trace.emit('info', 'serving');
      clients.closeReadOnly();
    }
    if (change !== 'ended') return;
    const withoutLeaderMs = this.#servingState.stalledMs;
    trace.emit('warn', 'clientsSentAway', { clients: clients.count, withoutLeaderMs });
    clients.closeAll();
  }

  #expireSessions(term: Term): void {
    if (this.#commitStall.isStalled) return;
    const { sessionTracker, trace, vitals, forwarder } = this.#options;
    const expired = sessionTracker.takeExpired();
    for (const session of expired) {
      trace.emit('info', 'sessionExpired', { session });
      vitals.sessionsExpired += 1;
      forwarder.submit({ kind: 'expireSession', session, term }, () => undefined);
    }
    // An entry that resumes one of these sessions must not overtake its expiry, because its commit starts a lease.
    if (expired.length > 0) forwarder.flush();
  }

  /** Deletes emptied containers and expired TTL znodes. Duplicate deletions are harmless. */
  #deleteExpiredZnodes(): void {
    const { store, clock, forwarder, intake } = this.#options;
    if (intake.openTerm === null || forwarder.full) return;
    for (const path of store.expiredPaths({ timeMs: clock.wallMs(), countMax: cleanupBatchMax })) {
      forwarder.submit({ kind: 'deleteContainer', path }, () => undefined);
    }
  }

  /** A new leader's quota violations come from log replay or were reported by its predecessor. */
  #resetQuotaStats(): void {
    const { store, intake } = this.#options;
    if (intake.openTerm === this.#openTerm) return;
    this.#openTerm = intake.openTerm;
    store.takeOverQuota();
    store.resetQuotaRejections();
  }

  #reportExceededQuota(): void {
    const { store, trace, intake } = this.#options;
    const path = store.takeOverQuota();
    if (path !== null && intake.openTerm !== null) trace.emit('warn', 'quotaExceeded', { path });
  }

  #checkLeases({ leader, term }: ConsensusStatus): void {
    const { clock, clients, origin, sender } = this.#options;
    const sentAtMs = Math.floor(clock.monotonicMs());
    const sessions = clients.checkLeases(sentAtMs);
    if (leader !== null && sessions.length > 0)
      sender.send(leader, { kind: 'touch', term, life: origin.life, sentAtMs, sessions });
  }
}
