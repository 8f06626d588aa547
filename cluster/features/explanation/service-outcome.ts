/** Why the service continued or stopped after a failure. */

import type { EngineName } from '../../api/engine/engines.ts';
import type { EnsembleView, MemberView } from '../../api/ensemble/ensemble.ts';
import { findingImpact, findingText } from '../../api/findings/findings.ts';
import { durationText } from '../../base/duration-text.ts';
import { majorityOf } from '../../base/majority.ts';
import { type DisplayText, joinText } from '../../i18n/message.ts';
import { explanationMessages as messages } from '../../i18n/messages/explanation.en.ts';
import type { Cause } from './causes.ts';

export interface Leader {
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
  #election: (Leader & { readonly atMs: number; readonly followsRepair: boolean }) | null = null;
  #outage: { readonly fromMs: number; toMs: number } | null = null;
  #hasLostMajority = false;
  #wasRepaired = false;
  #isUnavailable = false;
  #hadTwoLeaders = false;
  /** The first election, which later repairs do not change. */
  #takeover: (Leader & { readonly atMs: number }) | null = null;

  /** In the latest view, there was no leader with a majority. */
  get isUnavailable(): boolean {
    return this.#isUnavailable;
  }

  get wasAffected(): boolean {
    return this.#election !== null || this.#outageMs >= outageMsMin;
  }

  get #outageMs(): number {
    return this.#outage === null ? 0 : this.#outage.toMs - this.#outage.fromMs;
  }

  elected(leader: Leader, atMs: number): void {
    this.#election = { ...leader, atMs, followsRepair: this.#wasRepaired };
    if (!this.#wasRepaired) this.#takeover ??= this.#election;
  }

  /** A member has started or resumed, or a fault was healed. */
  repaired(): void {
    this.#wasRepaired = true;
  }

  observe(view: EnsembleView, nowMs: number): void {
    const wasUnavailable = this.#isUnavailable;
    this.#isUnavailable = view.health.level === 'noQuorum' || view.leader === null || isLeaderCutOff(view);
    if (this.#isUnavailable) this.#outage ??= { fromMs: nowMs, toMs: nowMs };
    if (this.#outage !== null && (this.#isUnavailable || wasUnavailable)) this.#outage.toMs = nowMs;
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

  describe(
    view: EnsembleView,
    failure: { readonly atMs: number; readonly removesMembers: boolean; readonly areClientsWaiting: boolean },
  ): DisplayText {
    const { leader, health, engine, members } = view;
    const counts = {
      total: health.total,
      majority: majorityOf(health.total),
      running: runningVoters(view).length,
    };
    if (counts.running === 0) return messages.noneRunning(counts);
    if (counts.running < counts.majority) return messages.tooFewRunning(counts);
    if (leader === null) return messages.noLeader(counts);
    const term = members.find(({ id }) => id === leader)?.report?.term;
    const values = { ...counts, leader, term: termNames[engine]({ term }) };
    if (isLeaderCutOff(view)) return messages.leaderCutOff(values);
    if (this.#isUnavailable) return messages.tooFewFollowing(values);
    const election = this.#election;
    if (election !== null) {
      const withMajority = election.followsRepair ? messages.electedLater : messages.elected;
      return (this.#hasLostMajority && election.followsRepair ? messages.electedAfterOutage : withMajority)({
        ...counts,
        leader: election.id,
        term: termNames[engine]({ term: election.term }),
        duration: durationText(election.atMs - failure.atMs),
      });
    }
    if (failure.areClientsWaiting) return messages.leaderStalled(values);
    if (this.#outageMs >= outageMsMin || this.#hasLostMajority)
      return messages.resumed({ ...values, duration: durationText(this.#outageMs) });
    return (failure.removesMembers ? messages.continued : messages.unchanged)(values);
  }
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
    .map((finding) => findingText(finding, engine));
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
