/** Creates a replica's components and wires them together. */
import type { Seat } from '../base/membership.ts';
import { DiskFailure } from '../ports/disk.ts';
import { catchDiskFailure } from '../wal/error.ts';
import type { Origin } from '../zk/command.ts';
import { Applier } from './applier.ts';
import { Barriers } from './clients/barriers.ts';
import { Clients } from './clients/clients.ts';
import type { ReplicaConfig, ReplicaPorts } from './config.ts';
import { CurrentSettings } from './current-settings.ts';
import { ConsensusDriver } from './driver.ts';
import { Fence } from './fence.ts';
import { Forwarder } from './forwarding/forwarder.ts';
import { Intake } from './forwarding/intake.ts';
import { Leadership } from './leadership.ts';
import { LogReader } from './log-reader.ts';
import { PeerDispatcher } from './peers/dispatcher.ts';
import { Links } from './peers/links.ts';
import { PeerRegistry } from './peers/peer-registry.ts';
import { Post } from './peers/post.ts';
import { Compaction } from './snapshots/compaction.ts';
import { keptInMemory } from './snapshots/retention.ts';
import { Snapshots } from './snapshots/snapshots.ts';
import type { Memory } from './start.ts';
import { Checkpoints } from './upkeep/checkpoints.ts';
import { Description } from './upkeep/description.ts';
import { DiskWatch } from './upkeep/disk-watch.ts';
import { Eligibility } from './upkeep/eligibility.ts';
import { PeriodicTasks } from './upkeep/periodic-tasks.ts';
import { SessionClock } from './upkeep/session-clock.ts';
import { SlowDisk } from './upkeep/slow-disk.ts';
import { Vitals } from './vitals.ts';

export interface PartsHost {
  /** The store has diverged, so the member must stop serving. */
  fenced(): void;
  /** A peer reported that this incarnation was removed. */
  removed(): void;
  ownRemovalApplied(): void;
  diskGaveUp(failure: DiskFailure): void;
}

export type Parts = ReturnType<typeof assemble>;

/** The components are idle until the first tick, message or client arrives. */
export function assemble(
  ports: ReplicaPorts,
  config: ReplicaConfig,
  { memory, host }: { readonly memory: Memory; readonly host: PartsHost },
) {
  const ground = layGround(ports, config, memory);
  const { clock, trace } = ports;
  const { consensus, wal, clients } = ground;
  const guards = placeGuards(ground, { config, host, driver: () => driver });
  const driver: ConsensusDriver = new ConsensusDriver({
    consensus,
    wal,
    clock,
    host: {
      stats: ground.vitals.replication,
      send: (to, message) => ground.post.send(to, { kind: 'consensus', message }),
      apply: (entry) => upkeep.applier.apply(entry),
      appliedUpTo: (index) => {
        forwarding.barriers.applied(index);
        clients.resume();
      },
      readAnswered: (outcome) => forwarding.barriers.answered(outcome),
      statusChanged: (status) => upkeep.leadership.statusChanged(status),
      snapshotOffered: (offer) => upkeep.snapshots.offered(offer),
      persisted: (durationMs) => ground.vitals.persisted(durationMs),
      diskFailed: (failure) => guards.diskWatch.failed(failure),
      diskRecovered: () => guards.diskWatch.recovered(),
    },
  });
  const forwarding = joinForwarding(ground, driver);
  const upkeep = joinUpkeep({ ...ground, ...guards, ...forwarding, driver }, { config, host });
  const known = { ...ground, ...guards, ...forwarding, ...upkeep, driver };
  const dispatcher = new PeerDispatcher({
    ...known,
    safeguards: config.safeguards,
    removed: () => host.removed(),
  });
  const description = new Description({ ...known, addresses: config.addresses });
  const periodicTasks = new PeriodicTasks({ ...known, description, trace, tickMs: config.tickMs });
  return { ...known, dispatcher, description, periodicTasks };
}

/** Components that depend only on the ports and the recovered state. */
function layGround(
  { clock, trace, network, createConsensus }: ReplicaPorts,
  { member, removed, tickMs, settings }: ReplicaConfig,
  { store, opened }: Memory,
) {
  const { wal, identity, life, restored, snapshots: files } = opened;
  const self: Seat = { id: member, incarnation: identity.incarnation };
  const origin: Origin = { member, incarnation: identity.incarnation, life };
  const consensus = createConsensus(keptInMemory(restored, settings.snapshots.logEntriesKept));
  const peerRegistry = new PeerRegistry({ self, removed, clock, committed: () => store.membership });
  const post = new Post({ self: member, network, peerRegistry });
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
    post,
    links: new Links({ clock, post }),
    vitals: new Vitals({ clock }),
    currentSettings: new CurrentSettings(settings),
    clients: new Clients(),
    sessionClock: new SessionClock({ tickMs }),
    logReader: new LogReader({ member, consensus, restored, store }),
  };
}

type Ground = ReturnType<typeof layGround>;

/** Components that can stop the member from leading or serving. */
function placeGuards(
  { clock, trace, wal, vitals }: Ground,
  {
    config,
    host,
    driver,
  }: { readonly config: ReplicaConfig; readonly host: PartsHost; readonly driver: () => ConsensusDriver },
) {
  const eligibility = new Eligibility({ changed: (may) => void driver().step({ kind: 'leadership', may }) });
  const gaveUp = (failure: DiskFailure): void => host.diskGaveUp(failure);
  return {
    fence: new Fence({ wal, trace, eligibility, raised: () => host.fenced() }),
    diskWatch: new DiskWatch({ clock, trace, eligibility, gaveUp }),
    slowDisk: new SlowDisk({ limitMs: config.settings.slowDiskMs, clock, trace, eligibility, vitals }),
  };
}

type Guards = ReturnType<typeof placeGuards>;

/** Components that send writes and read barriers to the leader. */
function joinForwarding(ground: Ground, driver: ConsensusDriver) {
  const { clock, origin, consensus, post } = ground;
  const propose = (payloads: readonly Uint8Array[]): boolean => {
    const taken = driver.step({ kind: 'proposed', payloads }) === null;
    if (taken) ground.vitals.proposed(payloads);
    return taken;
  };
  return {
    forwarder: new Forwarder({ origin, term: consensus.status().term, clock, post }),
    intake: new Intake({ ...ground, propose }),
    barriers: new Barriers({ clock, request: (id) => void driver.step({ kind: 'readRequested', id }) }),
  };
}

type Forwarding = ReturnType<typeof joinForwarding>;

/** Components that react to committed entries and role changes. */
function joinUpkeep(
  ground: Ground & Guards & Forwarding & { readonly driver: ConsensusDriver },
  { config, host }: { readonly config: ReplicaConfig; readonly host: PartsHost },
) {
  const { self, trace, post, wal, driver, peerRegistry, fence } = ground;
  const settings = config.settings.snapshots;
  const compaction = new Compaction({ ...ground, settings });
  const snapshots: Snapshots = new Snapshots({
    ...ground,
    settings,
    host: {
      taken: (point) => compaction.taken(point, snapshots.held),
      install: (point, loaded, done) =>
        driver.install(point, { replace: () => applier.replace(loaded), done }),
    },
  });
  const checkpoints = new Checkpoints({
    ...ground,
    announce: (message) => post.announce(message),
    diverged: (member, index) => {
      trace.emit('error', 'diverged', { member, index });
      ground.vitals.divergences += 1;
      if (member === self.id && config.safeguards.divergence === 'on') fence.raise(index);
    },
  });
  const leadership = new Leadership({
    ...ground,
    repaired: () => {
      trace.emit('info', 'repaired');
      // If this fails, the next start repeats the repair, which is safe and quick.
catchDiskFailure(() => wal.repaired());
    },
  });
  const applier: Applier = new Applier({
    ...ground,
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
