/** A test ensemble that runs in virtual time. It has no faults unless the test injects them. */

import { defaultSettings, type EnsembleSettings } from '#api/ensemble/settings.ts';
import { assert } from '#base/assert.ts';
import { clusterId, type MemberId } from '#base/ids.ts';
import { emptyMembership, type Membership } from '#base/membership.ts';
import { createSeededRandom } from '#base/seeded-random.ts';
import type { Trace } from '#engine/ports/trace.ts';
import { SimEnsemble } from '#verify/simulator/ensemble.ts';
import type { SimMember } from '#verify/simulator/member.ts';
import { type Direction, SimNetwork } from '#verify/simulator/network.ts';
import type { SimEnvironment } from '#verify/simulator/process.ts';
import { Scheduler } from '#verify/simulator/scheduler.ts';
import { SimTrace } from '#verify/simulator/trace.ts';
import type { Replica } from '../replica.ts';
import { TestClient } from './test-client.ts';

/** Long enough to elect a leader and start serving. */
const settleMs = 2_000;

/** The kind byte of `snapshotChunk` in peers/peer-message.ts. */
const snapshotChunkKind = 9;

/** Does not throw on divergence, which some tests cause on purpose. */
class PlainTrace extends SimTrace {
  override forMember(member: MemberId): Trace {
    return {
      emit: (level, event, facts = {}) => {
        const fields = Object.entries(facts).map(([name, value]) => `${name}=${String(value)}`);
        this.log([`${member}:`, level, event, ...fields].join(' '));
      },
    };
  }
}

export class VirtualEnsemble {
  readonly scheduler = new Scheduler();
  readonly network: SimNetwork;
  readonly ensemble: SimEnsemble;
  readonly lines: string[] = [];
  snapshotBytesSent = 0;

  constructor(
    size: number,
    settings: Partial<EnsembleSettings> = {},
    environment: Partial<Pick<SimEnvironment, 'engine' | 'safeguards' | 'schedule'>> = {},
  ) {
    const random = createSeededRandom('virtual ensemble');
    const { scheduler } = this;
    this.network = new SimNetwork({
      scheduler,
      random: random.fork('network'),
      behaviour: { delayMinMs: 1, delayMaxMs: 1, loss: 0, duplication: 0 },
      observe: (_from, _to, frame) => {
        if (frame[0] === snapshotChunkKind) this.snapshotBytesSent += frame.length;
      },
    });
    const trace = new PlainTrace({ scheduler, keep: (line) => this.lines.push(line) });
    this.ensemble = new SimEnsemble(
      size,
      {
        engine: 'raft',
        cluster: clusterId(1),
        tickMs: 10,
        scheduler,
        network: this.network,
        trace,
        settings: { ...defaultSettings, ...settings },
        stepped: (_, { consensus }) => consensus.checkInvariants(),
        gone: () => undefined,
        ...environment,
      },
      { random: random.fork('members'), membership: () => this.#membership() },
    );
    this.run(settleMs);
  }

  get members(): readonly SimMember[] {
    return this.ensemble.members;
  }

  /** Advances virtual time. */
  run(durationMs: number): void {
    const untilMs = this.scheduler.nowMs + durationMs;
    while (this.scheduler.runNext(untilMs));
  }

  /** Advances virtual time until the condition is true. Throws after one minute. */
  until(description: string, condition: () => boolean): void {
    for (let waitedMs = 0; !condition(); waitedMs += 10) {
      assert(waitedMs < 60_000, `timed out waiting until ${description}`, {
        lines: this.lines.slice(-20).join('\n'),
      });
      this.run(10);
    }
  }

  member(id: MemberId): SimMember {
    return this.ensemble.member(id);
  }

  replica(id: MemberId): Replica {
    const { replica } = this.member(id);
    assert(replica !== null, 'the member is not running', { id });
    return replica;
  }

  get leader(): MemberId {
    const { leader } = this.ensemble;
    assert(leader !== null, 'the ensemble has no leader');
    return leader.member.id;
  }

  get follower(): MemberId {
    const follower = this.members.find(({ id }) => id !== this.leader);
    assert(follower !== undefined, 'the ensemble has no follower');
    return follower.id;
  }

  /** Partitions these members from all others until the returned function is called. */
  isolate(...ids: readonly MemberId[]): () => void {
    const links = this.members
      .filter((other) => !ids.includes(other.id))
      .flatMap((other) =>
        ids.flatMap((id): Direction[] => [
          [id, other.id],
          [other.id, id],
        ]),
      );
    return this.network.cut(links);
  }

  /** Whether all running members have the same applied index and digest. */
  get converged(): boolean {
    const stores = this.ensemble.currentMembers.flatMap(({ replica }) =>
      replica === null ? [] : [replica.store],
    );
    const [first] = stores;
    return stores.every(
      (store) => store.appliedIndex === first?.appliedIndex && store.digest() === first.digest(),
    );
  }

  /** The trace lines for one event name. */
  events(event: string): readonly string[] {
    return this.lines.filter((line) => line.split(' ')[3] === event);
  }

  /** The membership according to the member with the highest applied index. */
  #membership(): Membership {
    let newest: Replica['store'] | null = null;
    for (const { replica } of this.members) {
      if (replica !== null && replica.store.appliedIndex >= (newest?.appliedIndex ?? 0))
        newest = replica.store;
    }
    return newest?.membership ?? emptyMembership;
  }

  /** Connects without a handshake. */
  client(id: MemberId, certificateSubject: string | null = null): TestClient {
    return new TestClient(this.replica(id), certificateSubject);
  }

  openSession(id: MemberId, options: Parameters<TestClient['connect']>[0] = {}): TestClient {
    const client = this.client(id);
    client.connect(options);
    this.run(200);
    assert(client.connectResponse !== null, 'the handshake did not complete');
    return client;
  }
}
