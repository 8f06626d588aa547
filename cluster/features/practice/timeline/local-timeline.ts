/** Derives the state of each member and of the writes from the views of a local ensemble. */

import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { findingImpact, isEnsembleServing, membersOf } from '#api/findings/findings.ts';
import type { TimeRange } from '#api/history/timeline.ts';
import { majorityOf } from '#base/majority.ts';
import type { TrafficReport } from '#engine/observation/traffic-report.ts';
import {
  EnsembleTimeline,
  type MemberState,
  type Observation,
  unknownMember,
} from '#features/shared/timeline/ensemble-timeline.ts';
import type { Availability } from '#features/shared/timeline/write-lane.ts';
import { reportAgeMaxMs } from '../health/context.ts';

/** The supervisor checks an idle ensemble once a second. */
const gapMsMin = 2_500;
/** A leader that has work and commits nothing for this long has stopped, although it has a quorum. */
const stallMsMin = 1_000;
/** A lagging member is reported as impaired if it makes no progress for this duration. */
const progressMsMax = 2_000;

/** An ensemble that has not served this long after its start has stopped. */
const startMsMax = 30_000;
/** An acknowledged write outranks the members' late reports for this long. */
const provenMsMax = 2_500;

const absent: ReadonlySet<MemberState['state']> = new Set(['down', 'starting', 'paused']);
const isReported = ({ state }: MemberState) => state !== 'unknown' && !absent.has(state);

export class LocalTimeline {
  readonly lanes = new EnsembleTimeline(gapMsMin);
  readonly #isSuspended: (pid: number) => boolean;
  readonly #isSlowed: (member: number) => boolean;
  /** The members that have been away, with the leader's commit index at their return. Null until they follow it. */
  readonly #returning = new Map<number, number | null>();
  /** The highest index that each member has both persisted and applied, and the time of its last change. */
  readonly #progress = new Map<number, { readonly position: number | null; readonly sinceMs: number }>();
  /** The position at which the leader has had uncommitted work since `sinceMs`. */
  #pending: { readonly position: string; readonly sinceMs: number } | null = null;
  /** The term of a leader whose process has ended, until writes are possible again. */
  #endedTerm: number | null = null;
  /** When each member first acknowledged a write of the latest term. It then had its role, whatever it has reported. */
  #firstWrites = { term: 0, byMember: new Map<number, number>() };
  /** The latest term in which each member has reported a role. */
  readonly #reportedTerms = new Map<number, number>();
  /** A member has failed since the highest term was first reported. */
  #hasFailedInTerm = false;
  /** It has neither served nor failed yet. */
  #isStarting = true;
  #leader: number | null = null;
  /** The members that are away or cut off, and since when that has not changed. */
  #obstacles = { ids: [] as readonly number[], sinceMs: 0 };
  /** The latest write of a new leader that the members have not confirmed yet. */
  #provenAtMs: number | null = null;

  /** `isSlowed` tells whether a fault slows a member. */
  constructor(isSuspended: (pid: number) => boolean, isSlowed = (_member: number) => false) {
    this.#isSlowed = isSlowed;
    this.#isSuspended = isSuspended;
  }

  get isStarting(): boolean {
    return this.#isStarting;
  }

  /** A failure has begun, so a time without a leader is no longer a part of the start. */
  endStart(): void {
    this.#isStarting = false;
  }

  /** The voters that run and are not suspended. One that only fails to report is included. */
  runningVoters({ members }: EnsembleView): readonly MemberView[] {
    return members.filter(
      ({ id, membership }) => membership === 'voter' && !absent.has(this.lanes.stateOf(id)?.state ?? 'down'),
    );
  }

  /** A slow follower can reply long after the end of the leader that committed the write. That does not end a stop. */
  acknowledge({ member, atMs }: Pick<TrafficReport, 'member' | 'atMs'>, term: number): void {
    if (term === this.#endedTerm) return;
    this.lanes.writes.acknowledge(atMs);
    if (this.#provenAtMs !== null && term === this.#firstWrites.term) this.#provenAtMs = atMs;
    if (term > this.#firstWrites.term) {
      this.#firstWrites = { term, byMember: new Map() };
      const reported = Math.max(0, ...this.#reportedTerms.values());
      const isCurrent = term > reported || (term === reported && !this.#hasFailedInTerm);
      if (isCurrent && this.lanes.writes.latest === 'stopped' && atMs > this.#obstacles.sinceMs) {
        this.#provenAtMs = atMs;
        this.lanes.writes.set(atMs, 'available');
      }
    }
    const { byMember } = this.#firstWrites;
    if (term === this.#firstWrites.term && !byMember.has(member)) byMember.set(member, atMs);
  }

  /** A leader that is reported at `atMs` was elected no later than the first acknowledged write of its term. */
  electedAtMs(term: number, atMs: number): number {
    return term === this.#firstWrites.term ? Math.min(atMs, ...this.#firstWrites.byMember.values()) : atMs;
  }

  /** The exit of a member is reported after it has happened, and the lanes may already show its effects. */
  exited(member: number, atMs: number, nowMs: number): void {
    const succession = this.#successionOf(member, { fromMs: atMs, toMs: nowMs });
    const { lanes } = this;
    lanes.correct(member, atMs, { ...unknownMember, state: 'down' });
    if (succession === null) return;
    const stop = lanes.writes.stops({ fromMs: atMs, toMs: nowMs + 1 }, nowMs).at(-1);
    const resumedAtMs =
      lanes.writes.latest === 'available' ? (stop?.toMs ?? succession.electedAtMs) : undefined;
    lanes.writes.set(atMs, 'stopped');
    if (resumedAtMs === undefined) this.#endedTerm = succession.term;
    else lanes.writes.set(resumedAtMs, 'available');
  }

  /** A suspension from outside can be found only after a successor leads, so that no stop was observed. */
  suspended(member: number, atMs: number, nowMs: number): void {
    const range = { fromMs: atMs, toMs: nowMs };
    const electedAtMs = this.#successionOf(member, range)?.electedAtMs;
    const { writes } = this.lanes;
    if (electedAtMs === undefined || writes.latest !== 'available' || writes.stops(range, nowMs).length > 0)
      return;
    writes.set(atMs, 'stopped');
    writes.set(electedAtMs, 'available');
  }

  /** The term in which the member led when the range began, and when another took over. Null if it did not lead. */
  #successionOf(member: number, { fromMs, toMs }: TimeRange) {
    const terms = this.lanes
      .members({ fromMs: fromMs - 1, toMs: toMs + 1 })
      .flatMap((lane) => lane.spans.flatMap((span) => (span.state === 'leader' ? { ...lane, ...span } : [])))
      .sort((a, b) => (a.term ?? 0) - (b.term ?? 0));
    const led = terms.findLast((it) => it.fromMs < fromMs);
    if (led?.member !== member) return null;
    return {
      term: led.term,
      electedAtMs: terms.find((it) => it.member !== member && it.fromMs >= fromMs)?.fromMs,
    };
  }

  /** Returns the state of the writes. `known` replaces it, if the view withholds the reason for a stop. */
  update(view: EnsembleView, atMs: number, known?: Observation['writes']): Observation['writes'] {
    for (const { id } of view.members.filter((member) => !('pid' in member.process))) {
      const before = this.lanes.stateOf(id);
      if (before?.state === 'leader') this.#endedTerm = before.term;
      this.#firstWrites.byMember.delete(id);
    }
    const members = new Map(view.members.map((member) => [member.id, this.#observe(member, view, atMs)]));
    const lacksLeader = this.#lacksLeader(members);
    const reported = lacksLeader ? 'stopped' : availabilityOf(view, members);
    if (reported === 'available') this.#endedTerm = null;
    const state = this.#isProven(members, { atMs, reported }) ? 'available' : reported;
    this.#isStarting &&= state !== 'available' && atMs - this.lanes.recorded(atMs).fromMs < startMsMax;
    const stalledSinceMs = this.#stalledSinceMs(view);
    const running = view.members.filter(
      ({ id, membership }) => membership === 'voter' && !absent.has(members.get(id)?.value.state ?? 'down'),
    );
    // A leader steps down before its suspended followers count as silent, so a known stop can begin earlier.
    const lacksQuorum = running.length < majorityOf(view.health.total);
    const changed = lacksLeader && !lacksQuorum ? [members.get(this.#leader ?? 0)] : [...members.values()];
    const changedAtMs = Math.min(atMs, ...changed.map((member) => member?.sinceMs ?? atMs));
    const isWorse =
      state !== 'available' && (lacksQuorum || lacksLeader || state !== this.lanes.writes.latest);
    const writes =
      state === 'available' && stalledSinceMs !== null
        ? ({ state: 'stopped', sinceMs: stalledSinceMs } as const)
        : { state: this.#isStarting ? null : state, sinceMs: isWorse ? changedAtMs : atMs };
    const excluded = view.members.flatMap(({ id, membership }) => (membership === 'voter' ? [] : id));
    const voters = { count: view.health.total, excluded };
    this.lanes.observe({ atMs, members, voters, writes: known ?? writes });
    return writes;
  }

  /** The last leader is down or paused, and has no successor. The other members need not have noticed that. */
  #lacksLeader(members: Observation['members']): boolean {
    const leaders = [...members].filter(([, { value }]) => value.state === 'leader');
    this.#leader =
      leaders.sort(([, a], [, b]) => (b.value.term ?? 0) - (a.value.term ?? 0))[0]?.[0] ?? this.#leader;
    return absent.has(members.get(this.#leader ?? 0)?.value.state ?? 'unknown');
  }

  /** A new leader acknowledges writes, and nothing has failed since, although the reports do not show it yet. */
  #isProven(
    members: Observation['members'],
    { atMs, reported }: { readonly atMs: number; readonly reported: Availability },
  ): boolean {
    const ids = [...members].flatMap(([id, { value }]) =>
      absent.has(value.state) || value.condition === 'cutOff' ? id : [],
    );
    if (ids.join() !== this.#obstacles.ids.join()) {
      this.#hasFailedInTerm ||= ids.some((id) => !this.#obstacles.ids.includes(id));
      this.#obstacles = { ids, sinceMs: atMs };
      this.#provenAtMs = null;
    }
    if (reported === 'available' || atMs - (this.#provenAtMs ?? atMs) > provenMsMax) this.#provenAtMs = null;
    return this.#provenAtMs !== null;
  }

  #observe(member: MemberView, view: EnsembleView, atMs: number) {
    const { id, process, reportedAtMs } = member;
    const now = (value: MemberState) => ({ value, sinceMs: atMs });
    const before = this.lanes.stateOf(id);
    if (before !== null && (absent.has(before.state) || before.condition === 'cutOff')) {
      this.#returning.set(id, null);
      this.#progress.delete(id);
    }
    if (!('pid' in process)) return now({ ...unknownMember, state: 'down' });
    if (process.kind === 'paused') return now({ ...unknownMember, state: 'paused' });
    if (process.kind === 'starting' || reportedAtMs === null) {
      const launchedAtMs = process.kind === 'starting' && before?.state === 'down' ? process.sinceMs : atMs;
      return { value: { ...unknownMember, state: 'starting' as const }, sinceMs: launchedAtMs ?? atMs };
    }
    const isSilent = atMs - reportedAtMs > reportAgeMaxMs;
    // The others replace a suspended leader before it counts as silent. The check may start a process.
    const isReplaced = member.report?.role === 'leader' && (view.leader !== id || !isEnsembleServing(view));
    const isSuspect = isSilent || isReplaced || before?.state === 'paused';
    const isSuspended = isSuspect && this.#isSuspended(process.pid);
    if (!isSilent && !isSuspended) return this.#observeRole(member, view, atMs);
    const value = isSuspended ? { ...unknownMember, state: 'paused' as const } : unknownMember;
    return { value, sinceMs: before !== null && isReported(before) ? reportedAtMs : atMs };
  }

  #observeRole(member: MemberView, view: EnsembleView, atMs: number) {
    const { id } = member;
    const role = roleOf(member);
    const condition = this.#conditionOf(member, view, atMs);
    // A ZooKeeper follower leaves its role as soon as the leader's connection closes, but answers a poll later.
    if (role.term === null || (view.engine === 'zookeeper' && role.term === this.#endedTerm))
      return { value: { state: 'electing' as const, term: null, condition }, sinceMs: atMs };
    const isNew =
      role.term === this.#firstWrites.term && role.term > (this.#reportedTerms.get(id) ?? role.term);
    if (role.term > Math.max(0, ...this.#reportedTerms.values())) this.#hasFailedInTerm = false;
    this.#reportedTerms.set(id, role.term);
    const provenMs =
      role.state === 'leader' ? this.electedAtMs(role.term, atMs) : this.#firstWrites.byMember.get(id);
    return { value: { ...role, condition }, sinceMs: isNew ? Math.min(atMs, provenMs ?? atMs) : atMs };
  }

  #conditionOf(member: MemberView, view: EnsembleView, atMs: number): MemberState['condition'] {
    const { id, report } = member;
    if (isCutOff(member, view)) return 'cutOff';
    const { commit, followers } = view.members.find((other) => other.id === view.leader)?.report ?? {};
    const receivesSnapshot = followers?.some((it) => it.id === id && it.mode === 'snapshot');
    const behind = this.#isAdvancing(member, atMs) || receivesSnapshot ? 'catchingUp' : 'impaired';
    if (this.#returning.has(id) && commit !== undefined && report?.leader === view.leader) {
      const target = this.#returning.get(id) ?? commit;
      this.#returning.set(id, target);
      if (report.commit < target) return behind;
      this.#returning.delete(id);
    }
    const findings = view.health.reasons.filter((finding) => findingImpact(finding) === 'members');
    const own = findings.filter((finding) => 'member' in finding && finding.member === id);
    if (own.some(({ kind }) => kind === 'memberLagging' || kind === 'memberRepairing')) return behind;
    if (this.#isSlowed(id)) return 'impaired';
    // The faulty links of one member also name each of its peers.
    const links = findings.filter((finding) => !('member' in finding)).map(membersOf);
    const faulty = links.filter((ends) => ends.length > 0);
    const common = faulty[0]?.filter((end) => faulty.every((ends) => ends.includes(end))) ?? [];
    return own.length > 0 || (common.length > 0 ? common : faulty.flat()).includes(id) ? 'impaired' : null;
  }

  #isAdvancing({ id, report }: MemberView, atMs: number): boolean {
    const position = report && Math.min(report.persisted, report.applied);
    const known = this.#progress.get(id);
    if (known !== undefined && known.position === position) return atMs - known.sinceMs < progressMsMax;
    this.#progress.set(id, { position, sinceMs: atMs });
    return true;
  }

  /** A ZooKeeper server does not report its uncommitted transactions, but its outstanding requests. */
  #stalledSinceMs({ members, leader, engine }: EnsembleView): number | null {
    const { report, reportedAtMs } = members.find(({ id }) => id === leader) ?? {};
    const hasWork = report && (engine === 'zookeeper' ? report.outstanding > 0 : report.last > report.commit);
    if (!hasWork || !reportedAtMs) {
      this.#pending = null;
      return null;
    }
    const position = `${leader} ${report.term} ${report.commit}`;
    if (this.#pending?.position !== position) this.#pending = { position, sinceMs: reportedAtMs };
    return reportedAtMs - this.#pending.sinceMs >= stallMsMin ? this.#pending.sinceMs : null;
  }
}

function roleOf({ report, membership }: MemberView): Omit<MemberState, 'condition'> {
  if (report?.role === 'leader') return { state: 'leader', term: report.term };
  if (report?.role !== 'follower' || report.leader === null) return { state: 'electing', term: null };
  return { state: membership === 'voter' ? 'follower' : 'learner', term: report.term };
}

/** Whether the member's links work in both directions to `other`. */
export function reaches({ id, blocked }: MemberView, other: number, { health }: EnsembleView): boolean {
  const isApart = health.reasons.some(
    (finding) =>
      finding.kind === 'partitioned' &&
      finding.groups.some((group) => group.includes(id)) &&
      finding.groups.some((group) => group.includes(other) && !group.includes(id)),
  );
  return !isApart && !blocked.to.includes(other) && !blocked.from.includes(other);
}

function isCutOff(member: MemberView, view: EnsembleView): boolean {
  const voters = view.members.filter(({ membership }) => membership === 'voter');
  const reached = voters.filter(({ id }) => reaches(member, id, view)).length;
  return reached < voters.length && reached < majorityOf(voters.length);
}

/** An isolated leader keeps its role until a timeout, and the health follows the members' reports. */
function availabilityOf(view: EnsembleView, states: Observation['members']): Availability {
  const stateOf = (id: number) => states.get(id)?.value ?? unknownMember;
  const leader = view.members.find(({ id }) => id === view.leader);
  const candidates = view.members
    .filter(({ id, membership }) => membership === 'voter' && !absent.has(stateOf(id).state))
    .filter(({ id }) => leader === undefined || reaches(leader, id, view))
    .map(({ id }) => stateOf(id));
  const needed = majorityOf(view.health.total);
  if (candidates.length < needed || (leader !== undefined && absent.has(stateOf(leader.id).state)))
    return 'stopped';
  const isServing = isEnsembleServing(view);
  const isLed = leader !== undefined && stateOf(leader.id).state === 'leader';
  if (isServing && isLed && candidates.filter(isReported).length >= needed) return 'available';
  const mayServe = isServing || view.health.unresponsive !== undefined;
  return mayServe && !candidates.every(isReported) ? 'unknown' : 'stopped';
}
