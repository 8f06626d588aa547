/** Runs a replica in a member process, with a real disk, network and clock. */

import type { MemberReport } from '#api/ensemble/ensemble.ts';
import type { LogPage } from '#api/history/log.ts';
import { unreachable } from '#base/assert.ts';
import { clusterId, type Incarnation, memberId, term } from '#base/ids.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { Scope } from '#base/scope.ts';
import { encodeUtf8 } from '#base/utf8.ts';
import type { MemberConfiguration } from '#engine/member/protocol/member-messages.ts';
import type {
  IdentityRecord,
  MemberOperationRequest,
  OperationOutcome,
  Peer,
} from '#engine/member/protocol/member-operations.ts';
import type { MemberQuery, MemberQueryResult } from '#engine/member/protocol/member-queries.ts';
import { ownerCredential } from '#engine/member/protocol/owner-key.ts';
import type { ObservedStep } from '#engine/observation/observed-step.ts';
import type { TrafficObserver } from '#engine/observation/traffic-observer.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { Trace } from '#engine/ports/trace.ts';
import type { MemberAddress } from '#engine/replica/maintenance/config-publisher.ts';
import type { Operation } from '#engine/replica/operations.ts';
import { parseDecimalSessionId } from '#engine/replica/queries/sessions.ts';
import { createReplica, type Replica } from '#engine/replica/replica.ts';
import type { Reconfigure } from '#engine/replica/requests/reconfiguration.ts';
import type { LoadProgress } from '#engine/replica/snapshots/loading.ts';
import { serveAdmin } from '#engine/runtime/admin-server.ts';
import { createClock } from '#engine/runtime/clock.ts';
import { createMachine } from '#engine/runtime/machine.ts';
import { createPeerNetwork, type OpenPeerNetwork } from '#engine/runtime/peer-network.ts';
import type { PeerAddress } from '#engine/runtime/peer-sender.ts';
import { createRandom } from '#engine/runtime/random.ts';
import { proposalTimeMs } from '#engine/store/command-codec.ts';
import { digestIdentity } from '#engine/store/digest-auth.ts';
import { errorText } from '#i18n/error.ts';
import { openClientPorts } from './client-ports.ts';
import { ConditionLog, withoutCauses } from './condition-log.ts';
import { toMemberIdentity } from './directory.ts';
import { createEngine, tickMs } from './engine.ts';
import { directoryFailure, type MemberFailure, portTaken, replicaFailure } from './failures.ts';
import type { FaultContext } from './fault-context.ts';
import { retryWhileDiskFull } from './full-disk.ts';
import { idleCollection } from './garbage-collection.ts';
import { activityOf, createIdleMode, type IdleMode } from './idle-mode.ts';
import { observeClients } from './observed-link.ts';
import { runMemberQuery } from './queries.ts';
import type { TickScheduler } from './tick-scheduler.ts';

export interface RunningMember {
  report(): MemberReport;
  /** Ends idle mode. */
  wake(): void;
  readLog(range: { readonly from: number | null; readonly count: number }): LogPage;
  query(query: MemberQuery): Promise<MemberQueryResult>;
  setPeers(peers: readonly Peer[], removed: readonly IdentityRecord[]): void;
  setSettings(settings: MemberConfiguration['settings']): void;
  operate(operation: MemberOperationRequest): OperationOutcome;
  /** Notifies the replica of its removal, so that it can respond to the client that requested it. */
  notifyRemoved(): void;
  /** Transfers leadership, disconnects clients and releases all resources. */
  stop(): Promise<void>;
}

export interface MemberStartOptions {
  readonly incarnation: Incarnation;
  /** Provides the disk, clock and network with faults applied. */
  readonly context: FaultContext;
  readonly trace: Trace;
  /** Called at most once. */
  readonly onFatal: (failure: MemberFailure) => void;
  /** Reports snapshot loading progress during startup. */
  readonly onLoading: (progress: LoadProgress) => void;
  /** Called after each tick, or after each batch of ticks in idle mode. */
  readonly onTick: (isIdle: boolean) => void;
  /** Receives the steps of elections and recoveries. */
  readonly onStep: (step: ObservedStep) => void;
  readonly traffic: TrafficObserver;
  /** Forwards a client's `reconfig` to the supervisor. */
  readonly reconfigure: Reconfigure;
}

/** Opens the ports and the log, retrying briefly if the disk is full. Closes everything on failure. */
export function runMember(
  configuration: MemberConfiguration,
  options: MemberStartOptions,
): Promise<Result<RunningMember, MemberFailure>> {
  const { trace } = options;
  return retryWhileDiskFull(() => tryStart(configuration, options), {
    clock: createClock(),
    trace,
    member: configuration.member,
  });
}

async function tryStart(
  configuration: MemberConfiguration,
  options: MemberStartOptions,
): Promise<Result<RunningMember, MemberFailure>> {
  const scope = new Scope();
  const started = await start(configuration, options, scope);
  if (!started.ok) await scope.close();
  return started;
}

async function start(
  configuration: MemberConfiguration,
  {
    incarnation,
    context,
    trace,
    onFatal,
    onLoading,
    onTick,
    onStep,
    traffic,
    reconfigure,
  }: MemberStartOptions,
  scope: Scope,
): Promise<Result<RunningMember, MemberFailure>> {
  const { dataFolder, clientPort, settings, removed, safeguards } = configuration;
  const peers = await openPeerNetwork(configuration, { incarnation, trace });
  if (!peers.ok) return peers;
  scope.add(peers.value.stop);
  const clock = createClock();
  const { ports } = context;
  const collectIfIdle = idleCollection(clock);
  const { scheduler, ...scheduledPorts }: IdleMode = createIdleMode(ports.network(peers.value.network), {
    clock,
    tickMs,
    electionMinMs: configuration.timing.electionMinMs,
    activity: () => (context.hasFaults ? null : activityOf(replica)),
    ticked: (isIdle) => {
      collectIfIdle();
      onTick(isIdle);
    },
  });
  const created = createReplica(
    {
      clock: ports.clock,
      random: createRandom(),
      disk: ports.disk,
      ...scheduledPorts,
      trace,
      machine: createMachine(),
      createConsensus: (restored) =>
        ports.consensus(createEngine(configuration, { incarnation, restored, onStep, traffic })),
    },
    {
      cluster: clusterId(configuration.clusterId),
      member: memberId(configuration.member),
      removed: removed.map(toMemberIdentity),
      addresses: configuration.peers.map(addressOf),
      settings,
      tickMs,
      ownerDigest: digestIdentity(encodeUtf8(ownerCredential(configuration.secret))).id,
      clientPort,
      dataFolder,
      safeguards,
    },
    { fatal: (fatal) => onFatal(replicaFailure(fatal)), loading: onLoading, reconfigure },
  );
  if (!created.ok) return fail(directoryFailure(dataFolder, created.error));
  const replica = created.value;
  scope.add(() => replica.stop());
  traffic.stages.earlyTermStart = (term) => replica.log.indexOf({ term, counter: 0 });

  const clients = await openClientPorts(configuration, {
    replica,
    trace,
    onRefused: (address, words) => traffic.refused(address, { words }),
    accept: observeClients(traffic, ports.sessions, (link, onCut) =>
      ports.clients.accept(link, (faulty) => replica.accept(faulty), onCut),
    ),
  });
  if (!clients.ok) return clients;
  scope.add(clients.value.stop);
  replica.tlsPort = clients.value.tlsPort;
  const admin = await openAdminPort(configuration.adminPort, { replica, trace });
  scope.add(admin.stop);
  const io = { clock: ports.clock, setPeers: peers.value.setPeers, adminPort: admin.port };
  return ok(
    createRunningMember({
      withholdsCauses: configuration.withholdsCauses === true,
      ...io,
      replica,
      scheduler,
      scope,
      trace,
    }),
  );
}

interface RunningParts {
  /** Includes any injected clock skew. */
  readonly clock: Clock;
  readonly replica: Replica;
  readonly scheduler: TickScheduler;
  readonly scope: Scope;
  readonly trace: Trace;
  readonly setPeers: OpenPeerNetwork['setPeers'];
  readonly adminPort: number | null;
  readonly withholdsCauses: boolean;
}

function createRunningMember(parts: RunningParts): RunningMember {
  const { replica, scheduler } = parts;
  const conditions = new ConditionLog(
    parts.withholdsCauses ? withoutCauses(parts.trace) : parts.trace,
    (index) => {
      const [entry] = replica.log.entries(index, 1);
      return entry?.kind === 'command' && entry.term === replica.status.term
        ? proposalTimeMs(entry.payload)
        : null;
    },
  );
  return {
    report: () => {
      const report = {
        ...replica.report(),
        logTerms: replica.log.terms,
        adminPort: parts.adminPort,
        loopLagMs: scheduler.takeMaxLagMs(),
        memoryBytes: process.memoryUsage.rss(),
        cpuMs: cpuMs(),
        wallMs: parts.clock.wallMs(),
      };
      conditions.observe(report);
      return report;
    },
    wake: () => scheduler.wake(),
    readLog: ({ from, count }) => {
      const first = from ?? Math.max(1, replica.status.last - count + 1);
      return replica.log.read({ from: first, count });
    },
    query: (query) => runMemberQuery({ replica, clock: parts.clock }, query),
    setPeers: (peers, removed) => {
      parts.setPeers(peers.map(addressOf));
      replica.setAddresses(peers.map(addressOf));
      replica.setRemoved(removed.map(toMemberIdentity));
    },
    setSettings: (settings) => replica.setSettings(settings),
    operate: (operation) => {
      const result = replica.request(operationOf(operation));
      return result.ok ? { kind: 'accepted' } : { kind: 'refused', refusal: result.error };
    },
    notifyRemoved: () => replica.notifyRemoved(),
    stop: () => parts.scope.close(),
  };
}

function operationOf(operation: MemberOperationRequest): Operation {
  switch (operation.kind) {
    case 'transfer':
      return { kind: 'transfer', to: operation.to === null ? null : memberId(operation.to) };
    case 'campaign':
    case 'snapshot':
      return operation;
    case 'drainClients':
      return { kind: 'drainClients', ticks: Math.ceil(operation.forMs / tickMs) };
    case 'expireSession':
      return { kind: 'expireSession', session: parseDecimalSessionId(operation.session) };
    case 'newTerm':
      return { kind: 'newTerm', above: term(operation.above) };
    case 'addLearner':
      return {
        kind: 'changeMembership',
        change: { kind: 'addLearner', identity: toMemberIdentity(operation.identity) },
      };
    case 'promote':
    case 'remove': {
      const ids = operation.members.map(memberId);
      return { kind: 'changeMembership', change: { kind: operation.kind, ids } };
    }
    default:
      return unreachable(operation);
  }
}

async function openPeerNetwork(
  configuration: MemberConfiguration,
  { incarnation, trace }: { readonly incarnation: Incarnation; readonly trace: Trace },
): Promise<Result<OpenPeerNetwork, MemberFailure>> {
  const listenPort = configuration.peers.find(({ member }) => member === configuration.member)?.peerPort ?? 0;
  try {
    const opened = await createPeerNetwork({
      identity: {
        cluster: clusterId(configuration.clusterId),
        self: memberId(configuration.member),
        incarnation,
        secret: Buffer.from(configuration.secret, 'hex'),
      },
      listenPort,
      peers: configuration.peers.map(addressOf),
      trace,
    });
    trace.emit('info', 'peerPortOpen', { port: opened.port });
    return ok(opened);
  } catch (failure) {
    return fail(portTaken(listenPort, errorText(failure)));
  }
}

function addressOf({ member, ...address }: Peer): PeerAddress & MemberAddress {
  return { id: memberId(member), port: address.peerPort, ...address };
}

/** A failure is only logged, because the member can serve clients without the admin port. */
async function openAdminPort(
  port: number | null,
  { replica, trace }: { readonly replica: Replica; readonly trace: Trace },
): Promise<{ readonly port: number | null; readonly stop: () => Promise<void> }> {
  const disabled = { port: null, stop: async (): Promise<void> => undefined };
  if (port === null) return disabled;
  try {
    return await serveAdmin({ port, trace, handle: replica.admin.handleRequest });
  } catch (failure) {
    trace.emit('warn', 'adminPortTaken', { port, reason: errorText(failure) });
    return disabled;
  }
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return Math.round((user + system) / 1_000);
}
