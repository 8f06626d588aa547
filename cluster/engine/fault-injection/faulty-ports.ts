/** Wraps a member's clock, disk, network and engine for fault injection. Used by real and simulated members. */

import { type MemberFaults, noMemberFaults } from '#api/faults/definition/member-faults.ts';
import type { MemberId } from '#base/ids.ts';
import type { Clock } from '#engine/ports/clock.ts';
import type { Consensus } from '#engine/ports/consensus.ts';
import type { Disk } from '#engine/ports/disk.ts';
import type { Network } from '#engine/ports/network.ts';
import type { Random } from '#engine/ports/random.ts';
import { FaultyClients } from './client-faults.ts';
import { wrapClock } from './clock-faults.ts';
import { type FaultyConsensus, wrapConsensus } from './consensus-faults.ts';
import { wrapDiskToCrash } from './crash-disk.ts';
import { wrapDisk } from './disk-faults.ts';
import { wrapNetwork } from './network-faults.ts';
import { FaultySessions } from './session-faults.ts';

export interface RealPorts {
  readonly self: MemberId;
  readonly clock: Clock;
  readonly disk: Disk;
  readonly random: Random;
  /** Terminates the process immediately. */
  readonly crash: () => never;
}

export class FaultyPorts {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly clients: FaultyClients;
  readonly sessions = new FaultySessions();
  readonly #real: RealPorts;
  readonly #wallClock: ReturnType<typeof wrapClock>;
  readonly #storage: ReturnType<typeof wrapDisk>;
  readonly #crashDisk: ReturnType<typeof wrapDiskToCrash>;
  #links: ReturnType<typeof wrapNetwork> | null = null;
  #consensus: FaultyConsensus | null = null;
  #faults: MemberFaults = noMemberFaults;

  constructor(real: RealPorts, faults: MemberFaults) {
    this.#real = real;
    this.#wallClock = wrapClock(real.clock);
    this.#storage = wrapDisk(real.disk, real.clock);
    this.#crashDisk = wrapDiskToCrash(this.#storage.disk, real.crash);
    this.clock = this.#wallClock.clock;
    this.disk = this.#crashDisk.disk;
    this.clients = new FaultyClients(real.clock);
    this.setFaults(faults);
  }

  /** Called once per startup attempt; replaces the previous attempt's wrapper. */
  network(real: Network): Network {
    const { clock, random } = this.#real;
    this.#links = wrapNetwork(real, { clock, random: random.fork('links') });
    this.#links.setLinks(this.#faults.links);
    return this.#links.network;
  }

  /** Called once per startup attempt, like `network`. */
  consensus(engine: Consensus): Consensus {
    this.#consensus = wrapConsensus(engine, this.#real);
    this.#consensus.setApply(this.#faults.apply);
    this.#consensus.setCrash(this.#faults.crashAt);
    return this.#consensus.consensus;
  }

  /** Unchanged faults keep their state: a disk that is filling up does not regain its free space. */
  setFaults(faults: MemberFaults): void {
    const before = this.#faults;
    this.#faults = faults;
    const hasChanged = (part: keyof MemberFaults): boolean =>
      JSON.stringify(before[part]) !== JSON.stringify(faults[part]);
    if (hasChanged('links')) this.#links?.setLinks(faults.links);
    if (hasChanged('clients')) this.clients.setFaults(faults.clients);
    if (hasChanged('sessions') || hasChanged('applications')) this.sessions.setFaults(faults);
    if (hasChanged('disk')) this.#storage.setFaults(faults.disk);
    if (hasChanged('clock')) this.#wallClock.setFault(faults.clock);
    if (hasChanged('apply')) this.#consensus?.setApply(faults.apply);
    if (hasChanged('crashAt')) {
      this.#crashDisk.setCrash(faults.crashAt);
      this.#consensus?.setCrash(faults.crashAt);
    }
  }
}
