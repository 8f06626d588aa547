/**
 * A simulated member: a data directory and successive replica processes, each with its own clock. A process
 * that crashes is restarted after a delay, as under the real supervisor.
 */

import {
  faultsAfterRestart,
  type MemberFaults,
  noDiskFaults,
  noMemberFaults,
} from '#api/faults/definition/member-faults.ts';
import { assert } from '#base/assert.ts';
import type { MemberId } from '#base/ids.ts';
import type { MemberIdentity } from '#base/membership.ts';
import type { SeededRandom } from '#base/seeded-random.ts';
import { combineFaults } from '#engine/fault-injection/combine-faults.ts';
import type { Fatal } from '#engine/replica/fatal.ts';
import type { Replica } from '#engine/replica/replica.ts';
import { Violation } from '#features/shared/checkers/violation.ts';
import type { DisplayText } from '#i18n/message.ts';
import { type ClientNetworkPath, type SimClientListener, SimConnection } from './client-connection.ts';
import type { ClientHost } from './client-options.ts';
import { SimClock } from './clock.ts';
import type { Directory } from './directory.ts';
import { type SimEnvironment, type SimProcess, startProcess } from './process.ts';

const restartAfterMs = 1_000;

export interface MemberOptions extends SimEnvironment {
  readonly directory: Directory;
  readonly random: SeededRandom;
  /** Called when the member's process exits. */
  readonly gone: (id: MemberId) => void;
}

interface RunningProcess extends SimProcess {
  readonly clock: SimClock;
  readonly connections: Set<SimConnection>;
}

/** `removed`: stopped permanently after removal. `refused`: cannot start because its data is damaged. */
export type MemberState = 'up' | 'down' | 'removed' | 'refused';

export class SimMember implements ClientHost {
  readonly id: MemberId;
  /** A failure to start is a violation unless this is set. */
  damaged = false;
  readonly #options: MemberOptions;
  #directory: Directory;
  #bootCount = 0;
  #process: RunningProcess | null = null;
  #paused = false;
  #terminalState: 'none' | 'removed' | 'refused' = 'none';
  /** Keyed by the function that heals each fault. */
  readonly #activeFaults = new Map<() => void, Partial<MemberFaults>>();
  #faults: MemberFaults = noMemberFaults;
  /** Whether the process restarts automatically after a crash. */
  #supervised = true;
  #held = false;

  constructor(options: MemberOptions) {
    this.id = options.directory.identity.id;
    this.#options = options;
    this.#directory = options.directory;
  }

  get name(): string {
    return `member ${this.id}`;
  }

  get identity(): MemberIdentity {
    return this.#directory.identity;
  }

  get directory(): Directory {
    return this.#directory;
  }

  get replica(): Replica | null {
    return this.#process?.replica ?? null;
  }

  get paused(): boolean {
    return this.#paused;
  }

  get state(): MemberState {
    if (this.#terminalState !== 'none') return this.#terminalState;
    return this.#process === null ? 'down' : 'up';
  }

  get bootCount(): number {
    return this.#bootCount;
  }

  get faults(): MemberFaults {
    return this.#faults;
  }

  get hasHealthyDisk(): boolean {
    return JSON.stringify(this.#faults.disk) === JSON.stringify(noDiskFaults);
  }

  start(): void {
    this.#supervised = true;
    if (this.#held || this.#process !== null || this.#terminalState !== 'none') return;
    const { scheduler, random } = this.#options;
    this.#bootCount += 1;
    const clock: SimClock = new SimClock(scheduler, () => this.#onCrash(clock));
    const started = startProcess(this.#options, {
      directory: this.#directory,
      clock,
      random: random.fork(`life ${this.#bootCount}`),
      faults: this.#faults,
      fatal: (fatal) => void scheduler.after(0, () => this.#onFatal(clock, fatal)),
    });
    if (started.ok) this.#process = { ...started.value, clock, connections: new Set() };
    else {
      clock.kill();
      this.#onStartFailure(started.error);
    }
  }

  /** `withoutPower` may lose unsynced data. Returns the number of torn writes. */
  end(mode: 'killed' | 'withoutPower'): number {
    this.#supervised = false;
    return this.#stopProcess(mode);
  }

  /** Kills the process and prevents restarts until `release` is called. */
  hold(): void {
    this.end('killed');
    this.#held = true;
  }

  release(): void {
    this.#held = false;
  }

  pause(): void {
    this.#process?.clock.pause();
    this.#paused = this.#process !== null;
  }

  resume(): void {
    this.#process?.clock.resume();
    this.#paused = false;
  }

  /** Lasts until the next call, or until the process ends. */
  delayTicks(lateMs: number): void {
    if (this.#process !== null) this.#process.clock.lateMs = lateMs;
  }

  /** Returns a function that heals the fault. */
  injectFault(fault: Partial<MemberFaults>): () => void {
    const heal = (): void => {
      if (this.#activeFaults.delete(heal)) this.#applyFaults();
    };
    this.#activeFaults.set(heal, fault);
    this.#applyFaults();
    return heal;
  }

  healDisk(): void {
    this.#updateFaults((fault) => ({ ...fault, disk: noDiskFaults }));
  }

  replaceDirectory(directory: Directory): void {
    this.end('killed');
    this.#directory = directory;
    this.healDisk();
    this.#terminalState = 'none';
    this.damaged = false;
  }

  connect(client: SimClientListener, wire: ClientNetworkPath, label: string): SimConnection | null {
    const running = this.#process;
    if (running === null) return null;
    const connection: SimConnection = new SimConnection({
      wire,
      memberClock: running.clock,
      replica: running.replica,
      label,
      client: {
        received: (bytes) => client.received(bytes),
        broken: () => {
          running.connections.delete(connection);
          client.broken();
        },
      },
    });
    running.connections.add(connection);
    return connection;
  }

  #stopProcess(mode: 'killed' | 'withoutPower'): number {
    const running = this.#process;
    if (running === null) return 0;
    this.#process = null;
    this.#paused = false;
    this.#updateFaults(faultsAfterRestart);
    running.clock.kill();
    const { disk } = this.#directory;
    let torn = 0;
    if (mode === 'killed') disk.processKilled();
    else torn = disk.crash();
    for (const connection of running.connections) connection.closeByMember();
    this.#options.network.processGone(this.id);
    this.#options.gone(this.id);
    return torn;
  }

  #updateFaults(change: (fault: Partial<MemberFaults>) => Partial<MemberFaults>): void {
    for (const [heal, fault] of this.#activeFaults) this.#activeFaults.set(heal, change(fault));
    this.#applyFaults();
  }

  #applyFaults(): void {
    this.#faults = combineFaults([...this.#activeFaults.values()]);
    this.#process?.ports.setFaults(this.#faults);
  }

  #onCrash(clock: SimClock): void {
    if (this.#process?.clock !== clock) return;
    this.#options.trace.log(`${this.id}: crashes in the middle of something`);
    this.#stopProcess('killed');
    this.#restartSoon();
  }

  #onFatal(clock: SimClock, fatal: Fatal): void {
    if (this.#process?.clock !== clock) return;
    this.#options.trace.log(`${this.id}: ends: ${fatal.what}`);
    if (fatal.code === 'disk') {
      if (this.hasHealthyDisk) throw new Violation('no unexpected exit', `${this.name}: ${fatal.what}`);
      this.#stopProcess('killed');
      this.#restartSoon();
      return;
    }
    this.#stopProcess('killed');
    this.#terminalState = 'removed';
  }

  #onStartFailure(error: { readonly code: string; readonly what: DisplayText; readonly file: string }): void {
    this.#options.trace.log(`${this.id}: did not start: ${error.what} (${error.file})`);
    if (error.code === 'disk' || error.code === 'noSpace') {
      assert(!this.hasHealthyDisk, 'disk error without an injected fault', {
        member: this.id,
        what: error.what,
      });
      this.#restartSoon();
      return;
    }
    if (!this.damaged) {
      throw new Violation(
        'starts again',
        `${this.name}: ${error.what} (${error.file}), with an undamaged disk`,
      );
    }
    this.#terminalState = 'refused';
  }

  #restartSoon(): void {
    this.#options.scheduler.after(restartAfterMs, () => {
      if (this.#supervised) this.start();
    });
  }
}
