/** Tick-driven tasks: session expiry, container cleanup, link probes and leader and disk checks. */
import type { Term } from '../../base/ids.ts';
import type { Clock } from '../../ports/clock.ts';
import type { ConsensusStatus } from '../../ports/consensus.ts';
import type { Trace } from '../../ports/trace.ts';
import type { Store } from '../../zk/store.ts';
import type { Clients } from '../clients/clients.ts';
import type { CurrentSettings } from '../current-settings.ts';
import type { Forwarder } from '../forwarding/forwarder.ts';
import type { Intake } from '../forwarding/intake.ts';
import type { Links } from '../peers/links.ts';
import type { PeerRegistry } from '../peers/peer-registry.ts';
import type { Post } from '../peers/post.ts';
import type { Snapshots } from '../snapshots/snapshots.ts';
import type { Vitals } from '../vitals.ts';
import type { Checkpoints } from './checkpoints.ts';
import type { Description } from './description.ts';
import type { DiskWatch } from './disk-watch.ts';
import { Service } from './service.ts';
import type { SessionClock } from './session-clock.ts';
import type { SlowDisk } from './slow-disk.ts';
import { Standstill } from './standstill.ts';

const expiryPeriodMs = 100;
/** Well below the shortest session timeout. */
const touchPeriodMs = 500;
const probePeriodMs = 500;
/** Each probe wakes every member. Must stay below the two seconds after which a link counts as down. */
const idleProbePeriodMs = 1_200;
const overduePeriodMs = 1_000;
const slowDiskPeriodMs = 1_000;
const secondMs = 1_000;
/** As many as ZooKeeper deletes in ten seconds (`znode.container.maxPerMinute`). */
const leftoversMax = 1_666;
/** Rate limit for quota warnings, which every write could trigger. */
const quotaPeriodMs = 60_000;

export interface PeriodicTasksOptions {
  readonly clock: Clock;
  readonly trace: Trace;
  readonly tickMs: number;
  readonly store: Store;
  readonly currentSettings: CurrentSettings;
  readonly post: Post;
  readonly forwarder: Forwarder;
  readonly intake: Intake;
  readonly sessionClock: SessionClock;
  readonly clients: Clients;
  readonly links: Links;
  readonly peerRegistry: PeerRegistry;
  readonly vitals: Vitals;
  readonly snapshots: Snapshots;
  readonly checkpoints: Checkpoints;
  readonly diskWatch: DiskWatch;
  readonly slowDisk: SlowDisk;
  readonly description: Description;
}

export class PeriodicTasks {
  readonly #options: PeriodicTasksOptions;
  readonly #service: Service;
  readonly #standstill: Standstill;
  #ticks = 0;
  #openTerm: Term | null = null;

  constructor(options: PeriodicTasksOptions) {
    this.#options = options;
    const { tickMs, clock, currentSettings } = options;
    const shortestSessionMs = (): number => currentSettings.clients.sessionTimeoutMinMs;
    this.#service = new Service({ tickMs, clock, shortestSessionMs });
    this.#standstill = new Standstill({ tickMs, graceMs: () => this.#service.graceMs });
  }

  get serving(): boolean {
    return this.#service.serving;
  }

  get leaderless(): boolean {
    return this.#service.leaderless;
  }

  tick(status: ConsensusStatus, isIdle: boolean): void {
    const { forwarder, intake, sessionClock, links, clients, clock, snapshots, checkpoints } = this.#options;
    this.#ticks += 1;
    forwarder.tick();
    intake.tick();
    sessionClock.tick();
    if (this.#standstill.tick(status) === 'ended') sessionClock.reset(this.#options.store.sessions());
    snapshots.tick();
    this.#options.description.tick(intake.openTerm !== null);
    clients.tick();
    checkpoints.tick(status.role === 'leader' ? 'leader' : 'other');
    this.#watchLeader();
    this.#forgetOldQuotas();
    if (this.#due(expiryPeriodMs) && intake.openTerm !== null) this.#expireSessions(intake.openTerm);
    if (this.#due(this.#options.currentSettings.clients.containerCheckMs)) this.#deleteLeftovers();
    if (this.#due(quotaPeriodMs)) this.#tellOverQuota();
    if (this.#due(touchPeriodMs) && status.leader !== null) this.#touch(status.leader);
    if (this.#due(isIdle ? idleProbePeriodMs : probePeriodMs)) links.probe();
    if (this.#due(secondMs)) {
      clients.measureDemand();
      this.#options.vitals.secondPassed();
    }
    if (this.#due(overduePeriodMs))
      this.#options.vitals.connectionsExpired += clients.endOverdue(clock.monotonicMs());
    if (this.#due(slowDiskPeriodMs)) this.#options.slowDisk.check(status);
  }

  #due(periodMs: number): boolean {
    return this.#ticks % Math.max(1, Math.round(periodMs / this.#options.tickMs)) === 0;
  }

  /** Serving requires membership, a working leader, a healthy disk and no drain request. */
  #watchLeader(): void {
    const { forwarder, trace, clients, diskWatch, peerRegistry } = this.#options;
    const change = this.#service.tick({
      connected:
        forwarder.connected && peerRegistry.hasSeat && diskWatch.state.kind === 'ok' && !clients.away,
      stalledTicks: forwarder.stalledTicks,
    });
    if (change === 'began') {
      trace.emit('info', 'serving');
      clients.endReadOnly();
    }
    if (change !== 'ended') return;
    const withoutLeaderMs = this.#service.stalledMs;
    trace.emit('warn', 'clientsSentAway', { clients: clients.count, withoutLeaderMs });
    clients.endAll();
  }

  #expireSessions(term: Term): void {
    if (this.#standstill.holds) return;
    for (const session of this.#options.sessionClock.takeExpired()) {
      this.#options.trace.emit('info', 'sessionExpired', { session });
      this.#options.vitals.sessionsExpired += 1;
      this.#options.forwarder.submit({ kind: 'expireSession', session, term }, () => undefined);
    }
  }

  /** Deletes emptied containers and expired TTL znodes. Duplicate deletions are harmless. */
  #deleteLeftovers(): void {
    const { store, clock, forwarder, intake } = this.#options;
    if (intake.openTerm === null || forwarder.full) return;
    for (const path of store.leftovers({ timeMs: clock.wallMs(), countMax: leftoversMax })) {
      forwarder.submit({ kind: 'deleteContainer', path }, () => undefined);
    }
  }

  /** A new leader's quota violations come from log replay or were reported by its predecessor. */
  #forgetOldQuotas(): void {
    const { store, intake } = this.#options;
    if (intake.openTerm === this.#openTerm) return;
    this.#openTerm = intake.openTerm;
    store.takeOverQuota();
    store.forgetQuotaRefusals();
  }

  #tellOverQuota(): void {
    const { store, trace, intake } = this.#options;
    const path = store.takeOverQuota();
    if (path !== null && intake.openTerm !== null) trace.emit('warn', 'quotaExceeded', { path });
  }

  #touch(leader: NonNullable<ConsensusStatus['leader']>): void {
    const sessions = this.#options.clients.takeHeard();
    if (sessions.length > 0) this.#options.post.send(leader, { kind: 'touch', sessions });
  }
}
