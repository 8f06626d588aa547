/** Why the service continued or stopped after a failure. */

import type { EngineName } from '../../../api/engine/engines.ts';
import type { EnsembleView, MemberView } from '../../../api/ensemble/ensemble.ts';
import { findingImpact, findingText } from '../../../api/findings/findings.ts';
import { durationText } from '../../../base/duration-text.ts';
import { majorityOf } from '../../../base/majority.ts';
import { type DisplayText, joinText } from '../../../i18n/message.ts';
import { explanationMessages as messages } from '../../../i18n/messages/explanation.en.ts';
import { type Cause, nameMembers } from './causes.ts';

interface Leader {
  readonly id: number;
  readonly term: number;
}

const termNames: Readonly<Record<EngineName, typeof messages.term>> = {
  raft: messages.term,
  paxos: messages.ballot,
  zookeeper: messages.epoch,
};

/** The members report one by one, so a shorter outage without an election may be only a gap in their reports. */
const outageMsMin = 250;

const findingsNamedMax = 3;

export class ServiceOutcome {
  /** The last leader, also while there is none. */
  leader: number | null;
  #election: (Leader & { readonly followsRepair: boolean }) | null = null;
  /** The start of the present outage, and the number and the total length of those that have ended. */
  #unavailableSinceMs: number | null = null;
  #outages = 0;
  #outageMs = 0;
  /** The first moment from which the leader may have been unable to work, which its reports show only later. */
  #leaderFailedAtMs: number | null = null;
  /** The time of an election whose leader is not yet reported to serve. */
  #electedAtMs: number | null = null;
  #hasLostMajority = false;
  #wasRepaired = false;
  #recovery: 'none' | 'running' | 'done' = 'none';
  #hadTwoLeaders = false;
  /** The first election, which later repairs do not change. */
  #takeover: (Leader & { readonly atMs: number }) | null = null;

  constructor(leader: number | null) {
    this.leader = leader;
  }

  get wasAffected(): boolean {
    return this.#election !== null || this.#outages > 0;
  }

  addCause({ kind, fault, members, atMs }: Cause): void {
    const stopsMember = kind === 'exit' || kind === 'pause' || fault?.kind === 'partition';
    if (stopsMember && this.leader !== null && members.includes(this.leader)) this.#leaderFailedAtMs ??= atMs;
  }

  /** Returns the sentence for the election. */
  elected(
    leader: Leader,
    { atMs, engine }: { readonly atMs: number; readonly engine: EngineName },
  ): DisplayText {
    this.leader = leader.id;
    this.#electedAtMs = atMs;
    this.#election = { ...leader, followsRepair: this.#wasRepaired };
    if (!this.#wasRepaired) this.#takeover ??= { ...leader, atMs };
    const isForced = this.#recovery === 'running';
    if (isForced) this.#recovery = 'done';
    return (isForced ? messages.forcedElection : messages.election)({
      leader: leader.id,
      term: termNames[engine](leader),
    });
  }

  /** A member has started or resumed, or a fault was healed. */
  repaired(): void {
    this.#wasRepaired = true;
    if (this.#unavailableSinceMs === null) this.#leaderFailedAtMs = null;
  }

  /** A forced recovery or a rebuild has begun. */
  forced(): void {
    this.#recovery = 'running';
  }

  #endOutage(nowMs: number): void {
    const toMs = this.#electedAtMs ?? nowMs;
    const durationMs =
      toMs - Math.min(toMs, this.#unavailableSinceMs ?? toMs, this.#leaderFailedAtMs ?? toMs);
    if (durationMs >= (this.#electedAtMs === null ? outageMsMin : 1)) {
      this.#outages += 1;
      this.#outageMs += durationMs;
    }
    this.#unavailableSinceMs = null;
    this.#leaderFailedAtMs = null;
    this.#electedAtMs = null;
  }

  observe(view: EnsembleView, nowMs: number): void {
    if (view.leader === null) this.#electedAtMs = null;
    if (view.health.level === 'noQuorum' || view.leader === null || isLeaderCutOff(view))
      this.#unavailableSinceMs ??= nowMs;
    else if (
      this.#electedAtMs !== null ||
      (this.#unavailableSinceMs !== null && view.leader === (this.leader ?? view.leader))
    )
      this.#endOutage(nowMs);
    if (runningVoters(view).length < majorityOf(view.health.total)) this.#hasLostMajority = true;
    this.#hadTwoLeaders ||= runningVoters(view).filter(({ report }) => report?.role === 'leader').length > 1;
  }

  /** What a failure with this one kind of cause shows. Null until that has been observed. */
  answer(
    { health: { total } }: EnsembleView,
    { cause, leaderBefore: old }: { readonly cause: Cause; readonly leaderBefore: number | null },
  ): DisplayText | null {
    if (this.#hasLostMajority) return messages.minorityStops;
    const hitsLeader = old !== null && cause.members.includes(old);
    const isSlow = cause.fault?.kind === 'slowDisk' || cause.fault?.kind === 'delayLinks';
    if (isSlow && !hitsLeader && !this.wasAffected)
      return messages.majoritySuffices({ total, majority: majorityOf(total) });
    if (this.#takeover === null || !hitsLeader) return null;
    const { id: leader, atMs } = this.#takeover;
    if (cause.fault?.kind === 'partition')
      return (this.#hadTwoLeaders ? messages.twoLeaders : messages.oneLeader)({ old, leader });
    return cause.kind === 'exit'
      ? messages.tookOver({ leader, duration: durationText(atMs - cause.atMs) })
      : null;
  }

  describe(view: EnsembleView, causes: readonly Cause[]): DisplayText {
    const { leader, health, engine, members } = view;
    const counts = {
      total: health.total,
      majority: majorityOf(health.total),
      running: runningVoters(view).length,
    };
    if (counts.running === 0) return messages.noneRunning;
    if (counts.running < counts.majority) return messages.tooFewRunning(counts);
    if (leader === null) return messages.noLeader(counts);
    const term = members.find(({ id }) => id === leader)?.report?.term;
    const values = { ...counts, leader, term: termNames[engine]({ term }) };
    if (isLeaderCutOff(view)) return messages.leaderCutOff(values);
    if (health.level === 'noQuorum') return messages.tooFewFollowing(values);
    const outage = { ...values, count: this.#outages, duration: durationText(this.#outageMs) };
    if (this.#recovery === 'done') return messages.recovered(outage);
    if (this.#outages > 1) return messages.interruptions(outage);
    if (this.#election === null) {
      if (this.#outages > 0) return messages.resumed(outage);
      const removesMembers = causes.some(({ kind }) => kind === 'exit' || kind === 'pause');
      return (removesMembers ? messages.continued : messages.unchanged)(values);
    }
    if (this.#outages === 0) return messages.election(values);
    if (!this.#election.followsRepair) return messages.elected(outage);
    return (this.#hasLostMajority ? messages.electedAfterOutage : messages.electedLater)(outage);
  }
}

function partitionText(groups: readonly (readonly number[])[]): DisplayText {
  const [first, ...others] = groups.map((group) => nameMembers(group, null));
  return messages.partitioned({ first, others: joinText(others, '; ') });
}

/** Why an outage lasts, or what is still wrong while the ensemble serves. Null if the findings name nothing. */
export function describeState(view: EnsembleView): DisplayText | null {
  const { health, engine, leader, settings } = view;
  const findings = health.reasons.filter((finding) => findingImpact(finding) === 'members');
  const running = runningVoters(view);
  const lacksOnlyLeader = leader === null && running.length >= majorityOf(health.total);
  const mayLead = running.some(({ report }) => report?.repairing !== true);
  const named = findings
    .filter(({ kind }) => !lacksOnlyLeader || mayLead || kind !== 'memberRepairing')
    .slice(0, findingsNamedMax)
    .map((finding) =>
      finding.kind === 'partitioned' ? partitionText(finding.groups) : findingText(finding, engine),
    );
  const sentences = [
    ...(named.length === 0 ? [] : [messages.stillBroken({ findings: joinText(named, '; ') })]),
    ...(lacksOnlyLeader && !mayLead ? [messages.nobodyMayLead] : []),
    ...(lacksOnlyLeader && mayLead && settings.elections === 'manual' ? [messages.manualElections] : []),
  ];
  return sentences.length === 0 ? null : joinText(sentences, ' ');
}

function runningVoters({ members }: EnsembleView): readonly MemberView[] {
  return members.filter(({ standing, process }) => standing === 'voter' && process.kind === 'up');
}

/** An isolated leader keeps its role until a timeout, and the health follows the members' reports. */
function isLeaderCutOff(view: EnsembleView): boolean {
  const blocked = view.members.find(({ id }) => id === view.leader)?.blocked;
  if (blocked === undefined) return false;
  const reachable = runningVoters(view).filter(
    ({ id }) => !blocked.to.includes(id) && !blocked.from.includes(id),
  );
  return reachable.length < majorityOf(view.health.total);
}
