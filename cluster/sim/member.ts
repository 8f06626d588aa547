/**
 * A simulated member: a data directory and successive replica processes, each with its own clock. A process
 * that crashes is restarted after a delay, as under the real supervisor.
 */
import { assert } from '../base/assert.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import type { MemberId } from '../base/ids.ts';
import type { Seat } from '../base/membership.ts';
import type { SeededRandom } from '../base/seeded-random.ts';
import { Violation } from '../check/violation.ts';
import { combineFaults } from '../fault/combine-faults.ts';
import { noDiskFaults } from '../fault/disk-faults.ts';
import { type MemberFaults, noMemberFaults, outlivingProcess } from '../fault/member-faults.ts';
import type { Fatal } from '../replica/fatal.ts';
import type { Replica } from '../replica/replica.ts';
import { type ClientWire, type SimClientEnd, SimConnection } from './client-connection.ts';
import type { ClientHost } from './client-options.ts';
import { SimClock } from './clock.ts';
import type { Directory } from './directory.ts';
import { type Habitat, type SimProcess, startProcess } from './process.ts';

const restartAfterMs = 1_000;

export interface MemberOptions extends Habitat {
  readonly directory: Directory;
  readonly random: SeededRandom;
  /** Called when the member's process exits. */
  readonly gone: (id: MemberId) => void;
}

interface Life extends SimProcess {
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
  #lives = 0;
  #life: Life | null = null;
  #paused = false;
  #end: 'none' | 'removed' | 'refused' = 'none';
  /** Keyed by the function that heals each fault. */
  readonly #troubles = new Map<() => void, Partial<MemberFaults>>();
  #faults: MemberFaults = noMemberFaults;
  /** Whether the process restarts automatically after a crash. */
  #supervised = true;
  #held = false;

  constructor(options: MemberOptions) {
    this.id = options.directory.seat.id;
    this.#options = options;
    this.#directory = options.directory;
  }

  get name(): string {
    return `member ${this.id}`;
  }

  get seat(): Seat {
    return this.#directory.seat;
  }

  get directory(): Directory {
    return this.#directory;
  }

  get replica(): Replica | null {
    return this.#life?.replica ?? null;
  }

  get paused(): boolean {
    return this.#paused;
  }

  get state(): MemberState {
    if (this.#end !== 'none') return this.#end;
    return this.#life === null ? 'down' : 'up';
  }

  get lives(): number {
    return this.#lives;
  }

  get faults(): MemberFaults {
    return this.#faults;
  }

  get hasGoodDisk(): boolean {
    return JSON.stringify(this.#faults.disk) === JSON.stringify(noDiskFaults);
  }

  start(): void {
    this.#supervised = true;
    if (this.#held || this.#life !== null || this.#end !== 'none') return;
    const { scheduler, random } = this.#options;
    this.#lives += 1;
    const clock: SimClock = new SimClock(scheduler, () => this.#crashed(clock));
    const started = startProcess(this.#options, {
      directory: this.#directory,
      clock,
      random: random.fork(`life ${this.#lives}`),
      faults: this.#faults,
      fatal: (fatal) => void scheduler.after(0, () => this.#fatal(clock, fatal)),
    });
    if (started.ok) this.#life = { ...started.value, clock, connections: new Set() };
    else {
      clock.kill();
      this.#notStarted(started.error);
    }
  }

  /** `withoutPower` may lose unsynced data. Returns the number of torn writes. */
  end(how: 'killed' | 'withoutPower'): number {
    this.#supervised = false;
    return this.#endLife(how);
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
    this.#life?.clock.pause();
    this.#paused = this.#life !== null;
  }

  resume(): void {
    this.#life?.clock.resume();
    this.#paused = false;
  }

  /** Returns a function that heals the fault. */
  trouble(what: Partial<MemberFaults>): () => void {
    const mend = (): void => {
      if (this.#troubles.delete(mend)) this.#suffer();
    };
    this.#troubles.set(mend, what);
    this.#suffer();
    return mend;
  }

  mendDisk(): void {
    this.#change((what) => ({ ...what, disk: noDiskFaults }));
  }

  replaceDirectory(directory: Directory): void {
    this.end('killed');
    this.#directory = directory;
    this.mendDisk();
    this.#end = 'none';
    this.damaged = false;
  }

  connect(client: SimClientEnd, wire: ClientWire, label: string): SimConnection | null {
    const life = this.#life;
    if (life === null) return null;
    const connection: SimConnection = new SimConnection({
      wire,
      memberClock: life.clock,
      replica: life.replica,
      label,
      client: {
        received: (bytes) => client.received(bytes),
        broken: () => {
          life.connections.delete(connection);
          client.broken();
        },
      },
    });
    life.connections.add(connection);
    return connection;
  }

  #endLife(how: 'killed' | 'withoutPower'): number {
    const life = this.#life;
    if (life === null) return 0;
    this.#life = null;
    this.#paused = false;
    this.#change(outlivingProcess);
    life.clock.kill();
    const { disk } = this.#directory;
    let torn = 0;
    if (how === 'killed') disk.processKilled();
    else torn = disk.crash();
    for (const connection of life.connections) connection.break();
    this.#options.network.processGone(this.id);
    this.#options.gone(this.id);
    return torn;
  }

  #change(change: (what: Partial<MemberFaults>) => Partial<MemberFaults>): void {
    for (const [mend, what] of this.#troubles) this.#troubles.set(mend, change(what));
    this.#suffer();
  }

  #suffer(): void {
    this.#faults = combineFaults([...this.#troubles.values()]);
    this.#life?.ports.setFaults(this.#faults);
  }

  #crashed(clock: SimClock): void {
    if (this.#life?.clock !== clock) return;
    this.#options.trace.say(`${this.id}: crashes in the middle of something`);
    this.#endLife('killed');
    this.#restartSoon();
  }

  #fatal(clock: SimClock, fatal: Fatal): void {
    if (this.#life?.clock !== clock) return;
    this.#options.trace.say(`${this.id}: ends: ${fatal.what}`);
    if (fatal.code === 'disk') {
      if (this.hasGoodDisk) throw new Violation('no unexpected exit', `${this.name}: ${fatal.what}`);
      this.#endLife('killed');
      this.#restartSoon();
      return;
    }
    this.#endLife('killed');
    this.#end = 'removed';
  }

  #notStarted(error: { readonly code: string; readonly what: DisplayText; readonly file: string }): void {
    this.#options.trace.say(`${this.id}: did not start: ${error.what} (${error.file})`);
    if (error.code === 'disk' || error.code === 'noSpace') {
      assert(!this.hasGoodDisk, 'disk error without an injected fault', {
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
    this.#end = 'refused';
  }

  #restartSoon(): void {
    this.#options.scheduler.after(restartAfterMs, () => {
      if (this.#supervised) this.start();
    });
  }
}
