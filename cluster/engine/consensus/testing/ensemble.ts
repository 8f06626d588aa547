/**
 * An in-memory ensemble whose disk writes and message deliveries the test controls. Safety is checked
 * after every step. For full-system simulation, see verify/simulator.
 */

import { assert } from '#base/assert.ts';
import type { Entry } from '#base/entry.ts';
import { logIndex, type MemberId, term } from '#base/ids.ts';
import { emptyMembership, type MemberIdentity, type Membership } from '#base/membership.ts';
import { encodeMembershipRecord } from '#base/membership-codec.ts';
import type { Consensus, ConsensusInput, Effects, Envelope } from '#engine/ports/consensus.ts';
import { createEngine, type EngineDefinition, type EngineOptions } from '../engine.ts';
import { encodeInitialHardState } from '../hard-state-codec.ts';
import type { AnyMessage, CommonMessage } from '../messages.ts';
import type { CoreConfig, Switch, Timing } from '../state.ts';
import { TestDisk } from './disk.ts';
import { identitiesUpTo, identityOf } from './identities.ts';
import type { EnsembleMember, Frame } from './member.ts';
import { createSafetyChecker, type SafetyChecker } from './safety.ts';
import { installFetched, membershipAt } from './snapshot-transfer.ts';
import { testTiming } from './timing.ts';

export interface EnsembleOptions<Message extends AnyMessage> {
  readonly definition: EngineDefinition<Message>;
  readonly size: number;
  readonly random: (limit: number) => number;
  readonly preVote: Switch;
  readonly checkQuorum: Switch;
  readonly elections?: CoreConfig['elections'];
  readonly timing?: Timing;
  /** Options for each start of a member. */
  readonly engineOptions?: () => Pick<EngineOptions, 'runStep'>;
  /** By default, each log starts with the bootstrap membership entry. */
  readonly disks?: ReadonlyMap<MemberId, TestDisk>;
}

const settleDeliveriesMax = 100_000;

export class Ensemble<Message extends AnyMessage = AnyMessage> {
  readonly members: EnsembleMember[] = [];
  readonly safety: SafetyChecker = createSafetyChecker();
  /** Frames in flight, oldest first. */
  frames: Frame[] = [];
  /** Override this to simulate partitions and message loss. */
  canDeliver: (frame: Frame, message: Message | CommonMessage) => boolean = () => true;
  onStep: (member: EnsembleMember, effects: Effects) => void = () => undefined;
  readonly stalledDisks = new Set<MemberId>();
  readonly #options: EnsembleOptions<Message>;

  constructor(options: EnsembleOptions<Message>) {
    this.#options = options;
    const membership = { ...emptyMembership, voters: identitiesUpTo(options.size) };
    for (const identity of membership.voters)
      this.#addMember(identity, options.disks?.get(identity.id) ?? bootstrapDisk(membership));
    for (const { id } of this.members) this.restart(id);
  }

  /** Starts an empty member under a new or reused id. A leader must still add it. */
  join(id: number, generation = 0): MemberIdentity {
    const identity = identityOf(id, generation);
    this.#addMember(identity, new TestDisk());
    this.restart(id);
    return identity;
  }

  member(id: number): EnsembleMember {
    const member = this.members.find((candidate) => candidate.id === id);
    assert(member !== undefined, 'no such member', { id });
    return member;
  }

  engine(id: number): Consensus {
    const { engine } = this.member(id);
    assert(engine !== null, 'the member is down', { id });
    return engine;
  }

  get leader(): MemberId | null {
    const leaders = this.members.filter(({ engine }) => engine?.status().role === 'leader');
    leaders.sort((left, right) => this.engine(right.id).status().term - this.engine(left.id).status().term);
    return leaders[0]?.id ?? null;
  }

  /** Disk writes are queued in `writes` until `persist` is called. */
  step(id: number, input: ConsensusInput): Effects {
    const member = this.member(id);
    const engine = this.engine(id);
    const effects = engine.step(input);
    this.safety.onStep(member, engine);
    if (effects.fetchSnapshot !== null) member.snapshotOffer = effects.fetchSnapshot;
    if (!engine.status().repairing) member.disk.votingBound = null;
    for (const message of effects.send) this.#enqueue(member, message);
    if (effects.persist !== null || effects.sendAfterPersist.length > 0) {
      member.writes.push({ batch: effects.persist, sendAfter: effects.sendAfterPersist });
    }
    member.reads.push(...effects.reads);
    this.onStep(member, effects);
    this.#apply(member, effects.apply);
    return effects;
  }

  tick(id: number, count = 1): void {
    for (let done = 0; done < count; done += 1) this.step(id, { kind: 'tick' });
  }

  /** Ticks all members `count` times, settling after each tick. */
  run(count: number): void {
    for (let done = 0; done < count; done += 1) {
      for (const { id, engine } of this.members) if (engine !== null) this.tick(id);
      this.settle();
    }
  }

  /** Completes the oldest `count` writes of a member with one sync, as group commit does. */
  persist(id: number, count = Number.POSITIVE_INFINITY): void {
    const member = this.member(id);
    const written = member.writes.splice(0, count);
    let last: Entry | undefined;
    for (const { batch } of written) {
      if (batch !== null) member.disk.write(batch);
      last = batch?.entries.at(-1) ?? last;
    }
    for (const { sendAfter } of written) for (const message of sendAfter) this.#enqueue(member, message);
    if (last !== undefined) this.step(id, { kind: 'persisted', upTo: last.index, term: last.term });
  }

  deliver(frame: Frame): void {
    const message = this.#options.definition.codec.decode(frame.bytes);
    assert(message.ok, 'a member sent a malformed message', { from: frame.from });
    const { from, incarnation, to, bytes } = frame;
    if (this.member(to).engine === null || !this.canDeliver(frame, message.value)) return;
    this.step(to, { kind: 'received', from, incarnation, message: bytes });
  }

  /** Completes writes and delivers messages until the ensemble is idle. */
  settle(): void {
    for (let delivered = 0; delivered < settleDeliveriesMax; delivered += 1) {
      for (const { id, writes } of this.members) {
        if (writes.length > 0 && !this.stalledDisks.has(id)) this.persist(id);
      }
      const frame = this.frames.shift();
      if (frame !== undefined) this.deliver(frame);
      else if (this.members.some(({ id }) => this.install(id))) continue;
      else if (this.members.every(({ id, writes }) => writes.length === 0 || this.stalledDisks.has(id)))
        return;
    }
    assert(false, 'the ensemble did not become idle');
  }

  /** Ticks one member until its election timeout; nothing is delivered. */
  timeOut(id: number): void {
    const { role, term } = this.engine(id).status();
    for (let ticks = 0; ticks <= testTiming.electionTicksMax * 2; ticks += 1) {
      this.tick(id);
      const now = this.engine(id).status();
      const isNewRole = now.role !== role || now.term !== term;
      if (isNewRole || this.frames.some((frame) => frame.from === id && this.#isElectionRequest(frame)))
        return;
    }
    assert(false, 'the election timeout did not expire', { id });
  }

  /** Only the first `writesDone` pending writes reach the disk. */
  crash(id: number, writesDone = 0): void {
    const member = this.member(id);
    for (const { batch } of member.writes.slice(0, writesDone)) if (batch !== null) member.disk.write(batch);
    member.writes = [];
    member.engine = null;
    member.snapshotOffer = null;
    member.applied = [];
  }

  /** Snapshots the applied state and retains the last `keepEntries` covered entries. */
  snapshot(id: number, keepEntries: number): void {
    const member = this.member(id);
    const last = member.applied.at(-1);
    if (last === undefined || last.index <= (member.disk.snapshot?.index ?? 0)) return;
    const membership = membershipAt(member);
    const point = { index: last.index, term: last.term, membership };
    const keepFrom = logIndex(Math.max(1, last.index + 1 - keepEntries));
    member.disk.compact({ ...point, state: [...member.applied] }, keepFrom);
    this.step(id, { kind: 'snapshotTaken', snapshot: point, keepFrom });
  }

  /** Installs the offered snapshot if it is available and still needed. Returns whether it did. */
  install(id: number): boolean {
    const member = this.member(id);
    const { snapshotOffer, engine } = member;
    if (snapshotOffer === null || engine === null) return false;
    const source = this.members.find(
      (candidate) => candidate.id === snapshotOffer.from && candidate.engine !== null,
    );
    if (source === undefined || this.stalledDisks.has(member.id)) return false;
    const snapshot = installFetched(member, source, engine);
    if (snapshot === null) return false;
    for (const entry of snapshot.state) this.safety.onApplied(member.id, entry);
    const { index, term, membership } = snapshot;
    this.step(id, { kind: 'snapshotInstalled', snapshot: { index, term, membership } });
    return true;
  }

  restart(id: number): void {
    const member = this.member(id);
    const { random, preVote, checkQuorum, elections = 'automatic', timing = testTiming } = this.#options;
    const restored = member.disk.restored();
    member.applied = [...(member.disk.snapshot?.state ?? [])];
    member.engine = createEngine(this.#options.definition, {
      id: member.id,
      incarnation: member.incarnation,
      random,
      restored,
      timing,
      preVote,
      checkQuorum,
      elections,
      ...this.#options.engineOptions?.(),
    });
  }

  compareLogs(): void {
    const engines = new Map<MemberId, Consensus>();
    for (const { id, engine } of this.members) if (engine !== null) engines.set(id, engine);
    this.safety.compareLogs(engines);
  }

  #addMember({ id, incarnation }: MemberIdentity, disk: TestDisk): void {
    const i = this.members.findIndex((member) => member.id === id);
    const member = {
      id,
      incarnation,
      disk,
      engine: null,
      writes: [],
      applied: [],
      reads: [],
      snapshotOffer: null,
    };
    this.members.splice(i === -1 ? this.members.length : i, i === -1 ? 0 : 1, member);
  }

  #isElectionRequest({ bytes }: Frame): boolean {
    const message = this.#options.definition.codec.decode(bytes);
    return message.ok && ['preVote', 'requestVote', 'prepare'].includes(message.value.kind);
  }

  #enqueue({ id, incarnation }: MemberIdentity, { to, message }: Envelope): void {
    this.frames.push({ from: id, incarnation, to, bytes: message });
  }

  #apply(member: EnsembleMember, entries: readonly Entry[]): void {
    const last = entries.at(-1);
    if (last === undefined) return;
    for (const entry of entries) {
      assert(entry.index === member.applied.length + 1, 'applied out of order', { index: entry.index });
      member.applied.push(entry);
      this.safety.onApplied(member.id, entry);
    }
    this.step(member.id, { kind: 'applied', upTo: last.index });
  }
}

function bootstrapDisk(membership: Membership): TestDisk {
  const disk = new TestDisk();
  disk.hardState = encodeInitialHardState();
  const payload = encodeMembershipRecord({ membership, cause: 'founded' });
  disk.entries = [{ index: logIndex(1), term: term(1), kind: 'membership', payload }];
  return disk;
}
