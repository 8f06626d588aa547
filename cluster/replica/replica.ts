/**
 * One member: consensus, write-ahead log and store. Runs unchanged in a process and in the simulator.
 *
 *   clients ──► ClientConnection ──► Forwarder ──► (leader) CommandIntake ──► consensus ──► wal
 *      ▲                                                                          │
 *      └──────── responses, watch events ◄── store.apply ◄── committed entries ◄──┘
 */
import type { ClientSettings } from '../api/client-settings.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import type { SessionId } from '../base/ids.ts';
import type { Seat } from '../base/membership.ts';
import { ok, type Result } from '../base/result.ts';
import { Scope } from '../base/scope.ts';
import type { ClientHandler, ClientLink } from '../ports/client-link.ts';
import type { ConsensusStatus } from '../ports/consensus.ts';
import type { WalError } from '../wal/error.ts';
import { AdminService } from './admin/admin-service.ts';
import type { ConnectionHost } from './clients/connection-host.ts';
import { createConnectionHost } from './clients/create-host.ts';
import type { ReplicaConfig, ReplicaListener, ReplicaPorts } from './config.ts';
import type { MemberFacts } from './facts.ts';
import { diskFatal, type Fatal, removedSeatFatal } from './fatal.ts';
import { untilHandedOver } from './hand-over.ts';
import { begin, canHandOver, type Operation, type OperationRefusal } from './operations.ts';
import { assemble, type Parts } from './parts.ts';
import { type ReplicaReport, reportOf } from './report.ts';
import { type Memory, openMemory } from './start.ts';

/** A removed member keeps running this long so that its peers learn the removal is committed. */
const farewellMs = 300;

/** Fails if the data directory is uninitialised, unrepairable or belongs to another member. */
export function createReplica(
  ports: ReplicaPorts,
  config: ReplicaConfig,
  listener: ReplicaListener,
): Result<Replica, WalError> {
  const memory = openMemory(ports, config, (progress) => listener.loading(progress));
  return memory.ok ? ok(new Replica(ports, config, { memory: memory.value, listener })) : memory;
}

export class Replica implements MemberFacts {
  readonly #ports: ReplicaPorts;
  readonly #config: ReplicaConfig;
  readonly #listener: ReplicaListener;
  readonly #parts: Parts;
  readonly #host: ConnectionHost;
  readonly #running = new Scope();
  readonly admin: AdminService;
  readonly startup: Memory['startup'];
  /** Set by the host process once it is listening. */
  tlsPort: number | null = null;
  readonly #startedMs: number;
  #ended = false;
  #leaving = false;

  constructor(
    ports: ReplicaPorts,
    config: ReplicaConfig,
    { memory, listener }: { readonly memory: Memory; readonly listener: ReplicaListener },
  ) {
    this.#ports = ports;
    this.#config = config;
    this.startup = memory.startup;
    this.#listener = listener;
    this.#startedMs = ports.clock.monotonicMs();
    this.#parts = assemble(ports, config, {
      memory,
      host: {
        fenced: () => this.#fenced(),
        removed: () => this.#end(removedSeatFatal(this.#parts.self)),
        ownRemovalApplied: () => this.#leave(),
        diskGaveUp: (failure) => this.#end(diskFatal(failure)),
      },
    });
    const { dispatcher, driver, wal, snapshots, fence, links, currentSettings } = this.#parts;
    const begin = (operation: Operation): boolean => this.request(operation).ok;
    const current: ReplicaConfig = {
      ...config,
      get settings() {
        return currentSettings.all;
      },
    };
    this.admin = new AdminService({ ...ports, ...this.#parts, config: current, member: this, begin });
    this.#host = createConnectionHost(ports, this.#parts, {
      answerWord: (asked) => this.admin.answerWord(asked),
      carryOut: listener.reconfigure,
      ownerDigest: config.ownerDigest,
      member: this,
    });
    this.#tellWhatWasFound(memory);
    this.#running.add(() => wal.close());
    this.#running.add(() => snapshots.stop());
    this.#running.add(
      ports.network.listen({
        received: (id, incarnation, frame) => {
          if (!this.#ended) dispatcher.received({ id, incarnation }, frame);
        },
        peerGone: (peer) => {
          links.gone(peer);
          driver.step({ kind: 'peerGone', peer });
        },
      }),
    );
    const tick = (isIdle = false) => this.#tick(isIdle);
    this.#running.add(ports.startTicks?.(tick) ?? ports.clock.every(config.tickMs, tick));
    if (memory.opened.fenced !== null) fence.restore(memory.opened.fenced);
    if (this.fenced !== null) driver.stop();
  }

  accept(link: ClientLink): ClientHandler {
    return this.clients.accept(link, this.#host);
  }

  request(operation: Operation): Result<null, OperationRefusal> {
    return begin(operation, this.#parts);
  }

  setRemoved(removed: readonly Seat[]): void {
    this.#parts.peerRegistry.setRemoved(removed);
  }

  setAddresses(addresses: ReplicaConfig['addresses']): void {
    this.#parts.description.setAddresses(addresses);
  }

  /** Client settings apply immediately; the others take effect after a restart. */
  setSettings(settings: ReplicaConfig['settings']): void {
    this.#parts.currentSettings.all = settings;
  }

  get limits(): ClientSettings {
    return this.#parts.currentSettings.clients;
  }

  get origin(): Parts['origin'] {
    return this.#parts.origin;
  }

  get vitals(): Parts['vitals'] {
    return this.#parts.vitals;
  }

  get store(): Parts['store'] {
    return this.#parts.store;
  }

  get clients(): Parts['clients'] {
    return this.#parts.clients;
  }

  get links(): Parts['links'] {
    return this.#parts.links;
  }

  get tickMs(): number {
    return this.#config.tickMs;
  }

  get serving(): boolean {
    return this.#parts.periodicTasks.serving && this.#sound;
  }

  get readOnly(): boolean {
    return this.limits.readOnlyMode === 'on' && this.#parts.periodicTasks.leaderless && this.#sound;
  }

  get #sound(): boolean {
    return this.fenced === null && !this.#ended && !this.#leaving;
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

  get disk(): MemberFacts['disk'] {
    return this.#parts.diskWatch.state;
  }

  get snapshots(): MemberFacts['snapshots'] {
    return this.#parts.snapshots.list;
  }

  get logBytes(): number {
    return this.snapshots.reduce((left, { sizeBytes }) => left - sizeBytes, this.#parts.wal.diskBytes);
  }

  get checkpoint(): MemberFacts['checkpoint'] {
    return this.#parts.checkpoints.newest;
  }

  get digests(): MemberFacts['digests'] {
    return this.#parts.checkpoints.history;
  }

  sessionTimeLeftMs(session: SessionId): number {
    return this.#parts.sessionClock.timeLeftMs(session);
  }

  report(): ReplicaReport {
    return reportOf(this);
  }

  get log(): Parts['logReader'] {
    return this.#parts.logReader;
  }

  /** The simulator calls this after every step. */
  checkInvariants(): void {
    this.#parts.consensus.checkInvariants();
  }

  /** Completes a pending `reconfig` that removed this member, then disconnects all clients. */
  tellRemoved(): void {
    this.#host.reconfiguration.left(this.#parts.self.id);
    this.clients.endAll();
  }

  /** Transfers leadership first. No flush is needed, because acknowledged writes are already durable. */
  async stop(): Promise<void> {
    if (!this.#ended) await this.#handOver();
    this.#silence();
    await this.#running.close();
  }

  #tick(isIdle: boolean): void {
    if (this.#ended) return;
    const { driver, periodicTasks, leadership, fence } = this.#parts;
    driver.step({ kind: 'tick' });
    periodicTasks.tick(leadership.status, isIdle);
    fence.tick();
  }

  #tellWhatWasFound({ opened }: Memory): void {
    const { trace } = this.#ports;
    if (opened.cut !== null) trace.emit('warn', 'tailCut', { ...opened.cut });
    for (const { file, offset, what, cure } of opened.damage?.findings ?? []) {
      trace.emit('warn', cure === 'peers' ? 'repairStarted' : 'damageFound', { file, offset, what, cure });
    }
  }

  /** Stops serving immediately, but keeps consensus running until leadership is transferred. */
  #fenced(): void {
    this.clients.endAll();
    void untilHandedOver(this, this.#ports.clock).then(() => this.#parts.driver.stop());
  }

  async #handOver(): Promise<void> {
    if (!canHandOver(this.status)) return;
    const asked = this.request({ kind: 'transfer', to: null });
    if (asked.ok || asked.error === 'handingOver') await untilHandedOver(this, this.#ports.clock);
  }

  #leave(): void {
    if (this.#leaving) return;
    this.#leaving = true;
    this.tellRemoved();
    this.#ports.clock.after(farewellMs, () => this.#end(removedSeatFatal(this.#parts.self)));
  }

  #end(fatal: Fatal): void {
    if (this.#ended) return;
    if (fatal.code === 'removedSeat') this.tellRemoved();
    this.#silence();
    this.#listener.fatal(fatal);
  }

  #silence(): void {
    this.#ended = true;
    this.#parts.driver.stop();
    this.clients.endAll();
  }
}
