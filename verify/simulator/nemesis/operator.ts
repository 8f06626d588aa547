/**
 * A simulated operator that transfers leadership, takes snapshots and changes the membership during faults.
 * It runs one change at a time, with retries.
 */
import { type MemberId, term } from '#base/ids.ts';
import { findMemberIdentity, isJoint, isVoter, memberIdentities } from '#base/membership.ts';
import type { Operation } from '#engine/replica/operations.ts';
import type { FaultKind } from '../fault-kinds.ts';
import type { SimMember } from '../member.ts';
import { type FaultContext, pickRunning, recordFault } from './context.ts';
import { canForceRecovery, destroyQuorumAndRecover } from './forced-recovery.ts';

const retryMs = 250;
/** Interval between checks for a leader in manual election mode. */
const campaignAfterMs = 1_000;
/** A change is abandoned after this many attempts. Any intermediate membership is valid. */
const attemptsMax = 40;
const membersMax = 9;
const votersMax = 7;

export class Operator {
  readonly #context: FaultContext;
  #busy = false;
  #recovered = false;
  #active = true;

  constructor(context: FaultContext, elections: 'automatic' | 'manual') {
    this.#context = context;
    if (elections === 'manual') this.#ensureLeader();
  }

  get busy(): boolean {
    return this.#busy;
  }

  perform(kind: FaultKind): void {
    switch (kind) {
      case 'transfer':
        return this.#transfer();
      case 'campaign':
        return this.#campaign();
      case 'snapshot':
        return this.#snapshot();
      case 'addMember':
        return this.#addMember();
      case 'promote':
        return this.#promoteRandom();
      case 'removeMember':
        return this.#removeRandom();
      case 'replaceMember':
        return this.#replaceRandom();
      case 'forcedRecovery':
        return this.#recover();
      default:
        return;
    }
  }

  /** After all faults are healed, replaces the members that can no longer start. */
  finish(): void {
    this.#active = false;
    this.#replaceUnstartable();
  }

  #transfer(): void {
    const { ensemble, random } = this.#context;
    const leader = ensemble.leader;
    if (leader === null) return;
    const { voters } = leader.replica.status.membership;
    const to = random.chance(0.3) || voters.length === 0 ? null : random.pick(voters).id;
    if (this.#request(leader.member, { kind: 'transfer', to }))
      recordFault(this.#context, 'transfer', `${leader.member.id} to ${to ?? 'the best'}`);
  }

  #campaign(): void {
    const target = pickRunning(this.#context);
    if (target === null) return;
    const { role, term: above } = target.replica?.status ?? { role: 'follower', term: term(0) };
    if (this.#request(target, role === 'leader' ? { kind: 'newTerm', above } : { kind: 'campaign' }))
      recordFault(this.#context, 'campaign', target.name);
  }

  /** Asks a random member to campaign whenever there is no leader. It may be unable to win. */
  #ensureLeader(): void {
    this.#context.scheduler.after(campaignAfterMs, () => {
      if (this.#context.ensemble.leader === null) this.#campaign();
      this.#ensureLeader();
    });
  }

  #snapshot(): void {
    const target = pickRunning(this.#context);
    if (target !== null && this.#request(target, { kind: 'snapshot' }))
      recordFault(this.#context, 'snapshot', target.name);
  }

  #addMember(): void {
    const { ensemble, trace } = this.#context;
    if (this.#busy || ensemble.members.length >= membersMax) return;
    if (memberIdentities(ensemble.membership).length >= votersMax) return;
    const member = ensemble.createMember();
    member.start();
    trace.log(`operator adds ${member.name}`);
    this.#runChange(
      () => this.#hasRole('learner', member.id),
      () => ({ kind: 'changeMembership', change: { kind: 'addLearner', identity: member.identity } }),
      (done) => {
        if (done) recordFault(this.#context, 'addMember', member.name);
      },
    );
  }

  #promoteRandom(): void {
    const { learners } = this.#context.ensemble.membership;
    if (this.#busy || learners.length === 0 || this.#context.budget.othersDamaged(null)) return;
    // Sometimes promote two at once, so that the old and new majorities need not overlap.
    const chosen = this.#context.random.pick(learners).id;
    const other = learners.find(({ id }) => id !== chosen)?.id;
    this.#promote(other === undefined || this.#context.random.chance(0.5) ? [chosen] : [chosen, other]);
  }

  #promote(ids: readonly MemberId[], then: () => void = () => undefined): void {
    this.#runChange(
      () => ids.every((id) => this.#hasRole('voter', id)),
      () => ({ kind: 'changeMembership', change: { kind: 'promote', ids } }),
      (done) => {
        if (done) recordFault(this.#context, 'promote', `members ${ids.join(', ')}`);
        then();
      },
    );
  }

  #removeRandom(): void {
    const { ensemble, random, budget } = this.#context;
    const { voters } = ensemble.membership;
    const identities = memberIdentities(ensemble.membership);
    if (this.#busy || identities.length < 2 || budget.othersDamaged(null)) return;
    const chosen = random.pick(identities).id;
    const other = identities.find(({ id }) => id !== chosen)?.id;
    const ids = other === undefined || random.chance(0.5) ? [chosen] : [chosen, other];
    if (voters.every(({ id }) => ids.includes(id))) return;
    this.#remove(ids, (done) => {
      if (done) recordFault(this.#context, 'removeMember', `members ${ids.join(', ')}`);
    });
  }

  #replaceRandom(): void {
    const { ensemble, random, budget } = this.#context;
    const { voters } = ensemble.membership;
    if (this.#busy || voters.length < 3) return;
    const refused = ensemble.members.find(({ state }) => state === 'refused');
    const target = refused?.id ?? random.pick(voters).id;
    if (budget.othersDamaged(target)) return;
    this.#replace(target);
  }

  /** Runs at most once per simulation, because it is slow and ends all sessions. */
  #recover(): void {
    if (this.#busy || this.#recovered || !canForceRecovery(this.#context)) return;
    this.#recovered = true;
    this.#busy = true;
    const endChange = this.#context.budget.startChange();
    this.#context.runInBackground(
      destroyQuorumAndRecover(this.#context, (members) => {
        endChange();
        this.#busy = false;
        this.#restore(members);
      }),
    );
  }

  /** Wipes, adds and promotes each member in turn. */
  #restore(members: readonly SimMember[]): void {
    const [next, ...rest] = members;
    if (next === undefined) return;
    const { ensemble } = this.#context;
    ensemble.wipe(next);
    next.start();
    this.#runChange(
      () => this.#hasRole('learner', next.id),
      () => ({ kind: 'changeMembership', change: { kind: 'addLearner', identity: next.identity } }),
      (added) => {
        if (added) this.#promote([next.id], () => this.#restore(rest));
        else this.#restore(rest);
      },
    );
  }

  #replaceUnstartable(): void {
    const { ensemble, scheduler } = this.#context;
    const refused = ensemble.currentMembers.find(({ state }) => state === 'refused');
    if (refused !== undefined && !this.#busy) this.#replace(refused.id);
    scheduler.after(retryMs, () => this.#replaceUnstartable());
  }

  /** The removal must commit before the member is wiped, added as a learner and promoted. */
  #replace(id: MemberId): void {
    const { ensemble, budget, trace } = this.#context;
    trace.log(`operator replaces member ${id}`);
    const wasVoter = isVoter(ensemble.membership, id);
    this.#remove([id], (removed) => {
      if (!removed) return;
      const member = ensemble.member(id);
      ensemble.wipe(member);
      budget.markReplaced(member);
      member.start();
      this.#runChange(
        () => this.#hasRole('learner', id),
        () => ({ kind: 'changeMembership', change: { kind: 'addLearner', identity: member.identity } }),
        (added) => {
          if (!added) return;
          recordFault(this.#context, 'replaceMember', `member ${id}`);
          if (wasVoter) this.#promote([id]);
        },
      );
    });
  }

  #remove(ids: readonly MemberId[], onEnd: (done: boolean) => void): void {
    this.#runChange(
      () => ids.every((id) => this.#hasRole('absent', id)),
      () => ({ kind: 'changeMembership', change: { kind: 'remove', ids } }),
      onEnd,
    );
  }

  /** Retries the operation on the current leader until `done` returns true or the attempts run out. */
  #runChange(done: () => boolean, operation: () => Operation, onEnd: (done: boolean) => void): void {
    this.#busy = true;
    const endChange = this.#context.budget.startChange();
    const attempt = (remaining: number): void => {
      const isDone = done();
      if (isDone || remaining === 0) {
        endChange();
        this.#busy = false;
        onEnd(isDone);
        return;
      }
      const leader = this.#context.ensemble.leader;
      if (leader !== null) this.#request(leader.member, operation());
      this.#context.scheduler.after(retryMs, () => attempt(remaining - 1));
    };
    attempt(this.#active ? attemptsMax : 4 * attemptsMax);
  }

  /** Whether the member's current incarnation has this role in a committed, non-joint membership. */
  #hasRole(role: 'voter' | 'learner' | 'absent', id: MemberId): boolean {
    const { membership } = this.#context.ensemble;
    if (isJoint(membership)) return false;
    const identity = findMemberIdentity(membership, id);
    if (role === 'absent') return identity === null;
    if (identity?.incarnation !== this.#context.ensemble.member(id).identity.incarnation) return false;
    return isVoter(membership, id) === (role === 'voter');
  }

  #request(member: SimMember, operation: Operation): boolean {
    const { replica } = member;
    if (replica === null || member.paused) return false;
    const result = replica.request(operation);
    const outcome = result.ok ? 'accepted' : result.error;
    this.#context.trace.log(`operator asks ${member.id}: ${JSON.stringify(operation)}: ${outcome}`);
    return result.ok;
  }
}
