/** Creates a replica's components and wires them together. */
import type { MemberIdentity } from '#base/membership.ts';
import type { ConsensusStatus } from '#engine/ports/consensus.ts';
import type { DiskFailure } from '#engine/ports/disk.ts';
import type { Origin } from '#engine/store/command.ts';
import { catchDiskFailure } from '#engine/wal/error.ts';
import { Applier } from './applier.ts';
import type { ReplicaConfig, ReplicaPorts } from './config.ts';
import { CurrentSettings } from './current-settings.ts';
import { ConsensusDriver } from './driver.ts';
import { Fence } from './fence.ts';
import { Forwarder } from './forwarding/forwarder.ts';
import { CommandIntake } from './forwarding/intake.ts';
import { Leadership } from './leadership.ts';
import { LogReader } from './log-reader.ts';
import { Checkpoints } from './maintenance/checkpoints.ts';
import { ConfigPublisher } from './maintenance/config-publisher.ts';
import { DiskMonitor } from './maintenance/disk-monitor.ts';
import { Eligibility } from './maintenance/eligibility.ts';
import { PeriodicTasks } from './maintenance/periodic-tasks.ts';
import { SlowDiskPolicy } from './maintenance/slow-disk.ts';
import { PeerDispatcher } from './peers/dispatcher.ts';
import { Links } from './peers/links.ts';
import { PeerRegistry } from './peers/peer-registry.ts';
import { PeerSender } from './peers/peer-sender.ts';
import type { RecoveredState } from './recover-state.ts';
import { Barriers } from './requests/barriers.ts';
import { Clients } from './requests/clients.ts';
import { RunningTime } from './sessions/running-time.ts';
import { SessionTracker } from './sessions/session-tracker.ts';
import { TouchService } from './sessions/touch-service.ts';
import { Compaction } from './snapshots/compaction.ts';
import { trimRestoredLog } from './snapshots/retention.ts';
import { Snapshots } from './snapshots/snapshots.ts';
import { Vitals } from './vitals.ts';

/** Lower than ZooKeeper's one second, because election timeouts are also shorter. */
const fsyncWarningMs = 200;

export interface ComponentsHost {
  /** The store has diverged, so the member must stop serving. */
  fenced(): void;
  /** A peer reported that this incarnation was removed. */
  removed(): void;
  ownRemovalApplied(): void;
  diskFailedPermanently(failure: DiskFailure): void;
}

export type Components = ReturnType<typeof createComponents>;

/** The components are idle until the first tick, message or client arrives. */
export function createComponents(
  ports: ReplicaPorts,
  config: ReplicaConfig,
  { recovered, host }: { readonly recovered: RecoveredState; readonly host: ComponentsHost },
) {
  const core = createCore(ports, config, recovered);
  const { clock, trace } = ports;
  const { consensus, wal, clients } = core;
  const guards = createGuards(core, { config, host, driver: () => driver });
  const driver: ConsensusDriver = new ConsensusDriver({
    consensus,
    wal,
    clock,
    host: {
      stats: core.vitals.replication,
      send: (to, message) => core.sender.send(to, { kind: 'consensus', message }),
      apply: (entry) => maintenance.applier.apply(entry),
      appliedUpTo: (index) => {
        forwarding.barriers.applied(index);
        forwarding.intake.proposeIfCommitted();
        clients.resume();
      },
      readCompleted: (outcome) => forwarding.barriers.handleResult(outcome),
      statusChanged: (status) => maintenance.leadership.statusChanged(status),
      snapshotOffered: (offer) => maintenance.snapshots.offered(offer),
      persisted: (durationMs) => {
        core.vitals.persisted(durationMs);
        if (durationMs >= fsyncWarningMs) trace.emit('warn', 'fsyncSlow', { tookMs: durationMs });
      },
      diskFailed: (failure) => guards.diskMonitor.failed(failure),
      diskRecovered: () => guards.diskMonitor.recovered(),
    },
  });
  const forwarding: Forwarding = createForwarding(core, driver, () => maintenance.leadership.status);
  const maintenance = createMaintenance({ ...core, ...guards, ...forwarding, driver }, { config, host });
  const components = { ...core, ...guards, ...forwarding, ...maintenance, driver };
  const dispatcher = new PeerDispatcher({
    ...components,
    safeguards: config.safeguards,
    removed: () => host.removed(),
  });
  const configPublisher = new ConfigPublisher({ ...components, addresses: config.addresses });
  const periodicTasks = new PeriodicTasks({ ...components, configPublisher, trace, tickMs: config.tickMs });
  return { ...components, dispatcher, configPublisher, periodicTasks };
}

/** Components that depend only on the ports and the recovered state. */
function createCore(
  { clock, trace, network, createConsensus }: ReplicaPorts,
  { member, removed, settings }: ReplicaConfig,
  { store, opened }: RecoveredState,
) {
  const { wal, identity, life, restored, snapshots: files } = opened;
  const self: MemberIdentity = { id: member, incarnation: identity.incarnation };
  const origin: Origin = { member, incarnation: identity.incarnation, life };
  const consensus = createConsensus(trimRestoredLog(restored, settings.snapshots.logEntriesKept));
  const peerRegistry = new PeerRegistry({ self, removed, clock, committed: () => store.membership });
  const sender = new PeerSender({ self: member, network, peerRegistry });
  const runningTime = new RunningTime(clock);
  return {
    clock,
    trace,
    network,
    store,
    wal,
    files,
    self,
    origin,
    consensus,
    peerRegistry,
    sender,
    links: new Links({ clock, sender }),
    vitals: new Vitals({ clock }),
    currentSettings: new CurrentSettings(settings),
    clients: new Clients(),
    runningTime,
    sessionTracker: new SessionTracker(runningTime),
    logReader: new LogReader({ member, consensus, restored, store }),
  };
}

type CoreComponents = ReturnType<typeof createCore>;

/** Components that can stop the member from leading or serving. */
function createGuards(
  { clock, trace, wal, vitals }: CoreComponents,
  {
    config,
    host,
    driver,
  }: {
    readonly config: ReplicaConfig;
    readonly host: ComponentsHost;
    readonly driver: () => ConsensusDriver;
  },
) {
  const eligibility = new Eligibility({ changed: (may) => void driver().step({ kind: 'leadership', may }) });
  const failedPermanently = (failure: DiskFailure): void => host.diskFailedPermanently(failure);
  return {
    fence: new Fence({ wal, trace, eligibility, raised: () => host.fenced() }),
    diskMonitor: new DiskMonitor({ clock, trace, eligibility, failedPermanently }),
    slowDisk: new SlowDiskPolicy({ limitMs: config.settings.slowDiskMs, clock, trace, eligibility, vitals }),
  };
}

type Guards = ReturnType<typeof createGuards>;

/** Components that send writes, touches and read barriers to the leader. */
function createForwarding(core: CoreComponents, driver: ConsensusDriver, status: () => ConsensusStatus) {
  const { clock, origin, consensus, sender } = core;
  const propose = (payloads: readonly Uint8Array[]): boolean => {
    const accepted = driver.step({ kind: 'proposed', payloads }) === null;
    if (accepted) core.vitals.proposed(payloads);
    return accepted;
  };
  const isCommitting = (): boolean => {
    const { commit, last } = status();
    return commit < last;
  };
  const intake = new CommandIntake({ ...core, propose, isCommitting });
  return {
    forwarder: new Forwarder({ origin, term: consensus.status().term, clock, sender }),
    intake,
    touchService: new TouchService({ ...core, status, openTerm: () => intake.openTerm }),
    barriers: new Barriers({ clock, request: (id) => void driver.step({ kind: 'readRequested', id }) }),
  };
}

type Forwarding = ReturnType<typeof createForwarding>;

/** Components that react to committed entries and role changes. */
function createMaintenance(
  core: CoreComponents & Guards & Forwarding & { readonly driver: ConsensusDriver },
  { config, host }: { readonly config: ReplicaConfig; readonly host: ComponentsHost },
) {
  const { self, trace, sender, wal, driver, peerRegistry, fence } = core;
  const settings = config.settings.snapshots;
  const compaction = new Compaction({ ...core, settings });
  const snapshots: Snapshots = new Snapshots({
    ...core,
    settings,
    host: {
      taken: (point) => compaction.compact(point, snapshots.pinned),
      install: (point, loaded, done) =>
        driver.install(point, { replace: () => applier.replace(loaded), done }),
    },
  });
  const checkpoints = new Checkpoints({
    ...core,
    broadcast: (message) => sender.broadcast(message),
    diverged: (member, index) => {
      trace.emit('error', 'diverged', { member, index });
      core.vitals.divergences += 1;
      if (member === self.id && config.safeguards.divergence === 'on') fence.raise(index);
    },
  });
  const leadership = new Leadership({
    ...core,
    repaired: () => {
      trace.emit('info', 'repaired');
      // If this fails, the next start repeats the repair, which is safe and quick.
      catchDiskFailure(() => wal.repaired());
    },
  });
  const applier: Applier = new Applier({
    ...core,
    checkpoints,
    snapshots,
    noopApplied: (noop) => leadership.noopApplied(noop),
    membershipApplied: (entry) => {
      leadership.membershipApplied(entry);
      if (peerRegistry.selfWasRemoved) host.ownRemovalApplied();
    },
  });
  return { snapshots, checkpoints, leadership, applier };
}
