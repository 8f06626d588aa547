/** Starts a replica on simulated ports and reports each consensus step to the checkers. */

import type { EmbeddedEngineName } from '#api/engine/engines.ts';
import { defaultSettings } from '#api/ensemble/settings.ts';
import type { MemberFaults } from '#api/faults/definition/member-faults.ts';
import { allSafeguards, type Safeguards } from '#api/faults/safeguards.ts';
import { assert } from '#base/assert.ts';
import { type ClusterId, type MemberId, memberId } from '#base/ids.ts';
import type { MemberIdentity } from '#base/membership.ts';
import { ok, type Result } from '#base/result.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import { FaultyPorts } from '#engine/fault-injection/faulty-ports.ts';
import type { Consensus, ConsensusStatus, Effects } from '#engine/ports/consensus.ts';
import { createConsensus } from '#engine/replica/algorithms.ts';
import type { ReplicaPorts } from '#engine/replica/config.ts';
import type { Fatal } from '#engine/replica/fatal.ts';
import { createReplica, type Replica } from '#engine/replica/replica.ts';
import type { Reconfigure } from '#engine/replica/requests/reconfiguration.ts';
import type { WalError } from '#engine/wal/error.ts';
import { ProcessCrashed, type SimClock } from './clock.ts';
import type { Directory } from './directory.ts';
import type { SimNetwork } from './network.ts';
import type { SimOptions } from './options.ts';
import type { Scheduler } from './scheduler.ts';
import type { SimTrace } from './trace.ts';

const timing = { heartbeatTicks: 5, electionTicksMin: 25, electionTicksMax: 50, fastCampaignTicksMax: 3 };

export interface Step {
  readonly consensus: Consensus;
  readonly status: ConsensusStatus;
  readonly effects: Effects;
}

/** Shared by all processes of a run. */
export interface SimEnvironment {
  readonly engine: EmbeddedEngineName;
  readonly cluster: ClusterId;
  readonly scheduler: Scheduler;
  readonly network: SimNetwork;
  readonly trace: SimTrace;
  readonly settings: SimOptions['settings'];
  /** Overrides that disable individual safeguards. */
  readonly safeguards?: Partial<Safeguards>;
  readonly tickMs: number;
  /** Replaces the regular ticks, to test idle mode. `replica` may be called once the process has started. */
  readonly schedule?: (
    process: Pick<ReplicaPorts, 'clock' | 'network'> & {
      readonly id: MemberId;
      readonly replica: () => Replica;
    },
  ) => Pick<ReplicaPorts, 'network' | 'startTicks'>;
  /** Called after every step of an engine. */
  readonly stepped: (identity: MemberIdentity, step: Step) => void;
}

/** Covers every member that the operator can add. */
const allAddresses = Array.from({ length: 64 }, (_, i) => ({
  id: memberId(i + 1),
  peerPort: 20_001 + i,
  clientPort: 2_181 + i,
}));

/** Client reconfig requests are rejected; only the simulated operator changes the membership. */
const rejectReconfigure: Reconfigure = (_, done) =>
  done({ kind: 'refused', error: 'badArguments', reason: 'reconfig is disabled in the simulator' });

export interface SimProcess {
  readonly replica: Replica;
  readonly ports: FaultyPorts;
}

export function startProcess(
  environment: SimEnvironment,
  options: {
    readonly directory: Directory;
    readonly clock: SimClock;
    readonly random: SeededRandom;
    readonly faults: MemberFaults;
    readonly fatal: (fatal: Fatal) => void;
  },
): Result<SimProcess, WalError> {
  const { cluster, network, trace, settings, safeguards, tickMs, stepped } = environment;
  const { clock, random } = options;
  const { identity, disk } = options.directory;
  const crash = (): never => {
    throw new ProcessCrashed();
  };
  const opened = disk.open((callback) => clock.run(callback));
  const ports = new FaultyPorts({ self: identity.id, clock, disk: opened, random, crash }, options.faults);
  const peers = ports.network(network.attach(identity, clock));
  const replica = (): Replica => {
    assert(created.ok, 'the replica did not start');
    return created.value;
  };
  const created: Result<Replica, WalError> = createReplica(
    {
      clock: ports.clock,
      random,
      disk: ports.disk,
      network: peers,
      ...environment.schedule?.({ id: identity.id, clock, network: peers, replica }),
      trace: trace.forMember(identity.id),
      machine: {
        environment: () => [],
        usage: () => ({ residentBytes: 0, cpuSeconds: 0 }),
        openFiles: () => null,
      },
      createConsensus: (restored) =>
        ports.consensus(
          observeSteps(
            createConsensus(environment.engine, {
              ...identity,
              ...settings,
              timing,
              restored,
              random: (limit) => random.below(limit),
            }),
            (step) => stepped(identity, step),
          ),
        ),
    },
    {
      cluster,
      member: identity.id,
      removed: [],
      addresses: allAddresses,
      settings: { ...defaultSettings, ...settings },
      tickMs,
      ownerDigest: null,
      clientPort: 2180 + identity.id,
      dataFolder: `sim/${identity.id}`,
      safeguards: { ...allSafeguards, ...safeguards },
    },
    { fatal: options.fatal, loading: () => undefined, reconfigure: rejectReconfigure },
  );
  return created.ok ? ok({ replica: created.value, ports }) : created;
}

/** Also caches the status, which is read often and changes only in a step. */
function observeSteps(consensus: Consensus, stepped: (step: Step) => void): Consensus {
  let status = consensus.status();
  return {
    ...consensus,
    step: (input) => {
      const effects = consensus.step(input);
      status = consensus.status();
      stepped({ consensus, status, effects });
      return effects;
    },
    status: () => status,
  };
}
