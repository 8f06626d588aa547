/**
 * One member: consensus, write-ahead log and store. Runs unchanged in a process and in the simulator.
 *
 *   clients ──► ClientConnection ──► Forwarder ──► (leader) CommandIntake ──► consensus ──► wal
 *      ▲                                                                          │
 *      └──────── responses, watch events ◄── store.apply ◄── committed entries ◄──┘
 */

import type { ClientSettings } from '#api/ensemble/client-settings.ts';
import { assert } from '#base/assert.ts';
import type { SessionId } from '#base/ids.ts';
import type { MemberIdentity } from '#base/membership.ts';
import { ok, type Result } from '#base/result.ts';
import { Scope } from '#base/scope.ts';
import type { ClientHandler, ClientLink } from '#engine/ports/client-link.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { ConsensusStatus } from '#engine/ports/consensus.ts';
import type { WalError } from '#engine/wal/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { AdminService } from './admin/admin-service.ts';
import { type Components, createComponents } from './components.ts';
import {
  oneTick,
  type ReplicaConfig,
  type ReplicaListener,
  type ReplicaPorts,
  type Ticks,
} from './config.ts';
import { diskFatal, type Fatal, memberRemovedFatal } from './fatal.ts';
import {
  canTransferLeadership,
  type Operation,
  type OperationRefusal,
  startOperation,
} from './operations.ts';
import { type RecoveredState, recoverState } from './recover-state.ts';
import type { ReplicaState } from './replica-state.ts';
import { buildReport, type ReplicaReport } from './report.ts';
import type { ConnectionHost } from './requests/connection-host.ts';
import { createConnectionHost } from './requests/create-host.ts';

const transferTimeoutMs = 500;

/** A removed member keeps running this long so that its peers learn the removal is committed. */
const removalDelayMs = 300;

/** Fails if the data directory is uninitialised, unrepairable or belongs to another member. */
export function createReplica(
  ports: ReplicaPorts,
  config: ReplicaConfig,
  listener: ReplicaListener,
): Result<Replica, WalError> {
  const recovered = recoverState(ports, config, (progress) => listener.loading(progress));
  return recovered.ok ? ok(new Replica(ports, config, { recovered: recovered.value, listener })) : recovered;
}

export class Replica implements ReplicaState {
  readonly #ports: ReplicaPorts;
  readonly #config: ReplicaConfig;
  readonly #listener: ReplicaListener;
  readonly #parts: Components;
  readonly #host: ConnectionHost;
  readonly #running = new Scope();
  readonly admin: AdminService;
  readonly startup: RecoveredState['startup'];
  /** Set by the host process once it is listening. */
  tlsPort: number | null = null;
  readonly #startedMs: number;
  #stopped = false;
  #leaving = false;

  constructor(
    ports: ReplicaPorts,
    config: ReplicaConfig,
    { recovered, listener }: { readonly recovered: RecoveredState; readonly listener: ReplicaListener },
  ) {
    this.#ports = ports;
    this.#config = config;
    this.startup = recovered.startup;
    this.#listener = listener;
    this.#startedMs = ports.clock.monotonicMs();
    this.#parts = createComponents(ports, config, {
      recovered,
      host: {
        fenced: () => this.#fenced(),
        removed: () => this.#fail(memberRemovedFatal(this.#parts.self)),
        ownRemovalApplied: () => this.#leave(),
        diskFailedPermanently: (failure) => this.#fail(diskFatal(failure)),
      },
    });
    const { dispatcher, driver, wal, snapshots, fence, links, currentSettings } = this.#parts;
    const tryOperation = (operation: Operation): boolean => this.request(operation).ok;
    const current: ReplicaConfig = {
      ...config,
      get settings() {
        return currentSettings.all;
      },
    };
    this.admin = new AdminService({ ...ports, ...this.#parts, config: current, member: this, tryOperation });
    this.#host = createConnectionHost(ports, this.#parts, {
      runFourLetterWord: (command) => this.admin.runFourLetterWord(command),
      reconfigure: listener.reconfigure,
      ownerDigest: config.ownerDigest,
      member: this,
    });
    this.#logRecovery(recovered);
    this.#running.add(() => wal.close());
    this.#running.add(() => snapshots.stop());
    this.#running.add(
      ports.network.listen({
        received: (id, incarnation, frame) => {
          if (!this.#stopped) dispatcher.received({ id, incarnation }, frame);
        },
        peerGone: (peer) => {
          links.markDown(peer);
          driver.step({ kind: 'peerGone', peer });
        },
      }),
    );
    const tick = (ticks = oneTick) => this.#tick(ticks);
    this.#running.add(ports.startTicks?.(tick) ?? ports.clock.every(config.tickMs, tick));
    if (recovered.opened.fenced !== null) fence.restore(recovered.opened.fenced);
    if (this.fenced !== null) driver.stop();
  }

  accept(link: ClientLink): ClientHandler {
    return this.clients.accept(link, this.#host);
  }

  request(operation: Operation): Result<null, OperationRefusal> {
    return startOperation(operation, this.#parts);
  }

  setRemoved(removed: readonly MemberIdentity[]): void {
    this.#parts.peerRegistry.setRemoved(removed);
  }

  setAddresses(addresses: ReplicaConfig['addresses']): void {
    this.#parts.configPublisher.setAddresses(addresses);
  }

  /** Client settings apply immediately; the others take effect after a restart. */
  setSettings(settings: ReplicaConfig['settings']): void {
    this.#parts.currentSettings.all = settings;
  }

  get limits(): ClientSettings {
    return this.#parts.currentSettings.clients;
  }

  get origin(): Components['origin'] {
    return this.#parts.origin;
  }

  get vitals(): Components['vitals'] {
    return this.#parts.vitals;
  }

  get store(): Components['store'] {
    return this.#parts.store;
  }

  get clients(): Components['clients'] {
    return this.#parts.clients;
  }

  get links(): Components['links'] {
    return this.#parts.links;
  }

  get tickMs(): number {
    return this.#config.tickMs;
  }

  get serving(): boolean {
    return this.#parts.periodicTasks.serving && this.#canServe;
  }

  get readOnly(): boolean {
    return this.limits.readOnlyMode === 'on' && this.#parts.periodicTasks.leaderless && this.#canServe;
  }

  get #canServe(): boolean {
    return this.fenced === null && !this.#stopped && !this.#leaving;
  }

  get status(): ConsensusStatus {
    return this.#parts.consensus.status();
  }

  get uptimeMs(): number {
    return this.#ports.clock.monotonicMs() - this.#startedMs;
  }

  get forwardsPending(): number {
    return this.#parts.forwarder.pending;
  }

  get fenced(): DisplayText | null {
    return this.#parts.fence.reason;
  }

  get disk(): ReplicaState['disk'] {
    return this.#parts.diskMonitor.state;
  }

  get snapshots(): ReplicaState['snapshots'] {
    return this.#parts.snapshots.list;
  }

  get logBytes(): number {
    return this.snapshots.reduce((left, { sizeBytes }) => left - sizeBytes, this.#parts.wal.diskBytes);
  }

  get checkpoint(): ReplicaState['checkpoint'] {
    return this.#parts.checkpoints.newest;
  }

  get digests(): ReplicaState['digests'] {
    return this.#parts.checkpoints.history;
  }

  sessionTimeLeftMs(session: SessionId): number {
    return this.#parts.sessionTracker.timeLeftMs(session);
  }

  report(): ReplicaReport {
    return buildReport(this);
  }

  get log(): Components['logReader'] {
    return this.#parts.logReader;
  }

  /** Compares the components with each other. This is costly, so only the simulator calls it, between events. */
  checkInvariants(): void {
    if (this.#stopped || this.fenced !== null) return;
    const { wal, driver, forwarder, intake, barriers, sessionTracker, store, origin, vitals } = this.#parts;
    const { status } = this;
    assert(store.appliedIndex === status.applied, 'the store and the log disagree on the applied index');
    wal.checkInvariants();
    driver.checkInvariants();
    forwarder.checkInvariants(store.lastSequence(origin));
    intake.checkInvariants(status);
    barriers.checkInvariants(store.appliedIndex);
    if (intake.openTerm !== null) sessionTracker.checkInvariants([...store.sessions()]);
    this.clients.checkInvariants(vitals.unanswered);
  }

  /** Completes a pending `reconfig` that removed this member, then disconnects all clients. */
  notifyRemoved(): void {
    this.#host.reconfiguration.selfRemoved(this.#parts.self.id);
    this.clients.closeAll();
  }

  /** Transfers leadership first. No flush is needed, because acknowledged writes are already durable. */
  async stop(): Promise<void> {
    if (!this.#stopped) await this.#transferLeadership();
    this.#halt();
    await this.#running.close();
  }

  #tick(ticks: Ticks): void {
    if (this.#stopped) return;
    const { driver, periodicTasks, leadership, fence } = this.#parts;
    driver.step({ kind: 'tick', count: ticks.count });
    periodicTasks.tick(leadership.status, ticks);
    fence.tick();
  }

  #logRecovery({ opened, startup }: RecoveredState): void {
    const { trace } = this.#ports;
    if (opened.tornTail !== null) trace.emit('warn', 'logTruncated', { ...opened.tornTail });
    for (const { file, offset, what, cure } of opened.damage?.findings ?? []) {
      trace.emit('warn', cure === 'peers' ? 'repairStarted' : 'damageFound', { file, offset, what, cure });
    }
    const { term, last } = this.status;
    const snapshot = opened.restored.snapshot?.index ?? null;
    trace.emit('info', 'stateRecovered', { term, last, snapshot, tookMs: startup.totalMs });
  }

  /** Stops serving immediately, but keeps consensus running until leadership is transferred. */
  #fenced(): void {
    this.clients.closeAll();
    void waitForTransfer(this, this.#ports.clock).then(() => this.#parts.driver.stop());
  }

  async #transferLeadership(): Promise<void> {
    if (!canTransferLeadership(this.status)) return;
    const result = this.request({ kind: 'transfer', to: null });
    if (result.ok || result.error === 'handingOver') await waitForTransfer(this, this.#ports.clock);
  }

  #leave(): void {
    if (this.#leaving) return;
    this.#leaving = true;
    this.notifyRemoved();
    this.#ports.clock.after(removalDelayMs, () => this.#fail(memberRemovedFatal(this.#parts.self)));
  }

  #fail(fatal: Fatal): void {
    if (this.#stopped) return;
    if (fatal.code === 'removedMember') this.notifyRemoved();
    this.#halt();
    this.#listener.fatal(fatal);
  }

  #halt(): void {
    this.#stopped = true;
    this.#parts.driver.stop();
    this.clients.closeAll();
  }
}

/**
 * Lets a leader that is stopping or fenced wait for its leadership transfer. Resolves when this member is no
 * longer leader, no successor is available, or the wait times out.
 */
function waitForTransfer(
  member: Pick<ReplicaState, 'status' | 'links' | 'tickMs'>,
  clock: Clock,
): Promise<void> {
  const deadlineMs = clock.monotonicMs() + transferTimeoutMs;
  return new Promise((resolve) => {
    const poll = (): void => {
      const { transferTo } = member.status;
      const isTargetDown = transferTo !== null && member.links.isDown(transferTo);
      if (isTargetDown || !canTransferLeadership(member.status) || clock.monotonicMs() >= deadlineMs)
        resolve();
      else clock.after(member.tickMs, poll);
    };
    poll();
  });
}
