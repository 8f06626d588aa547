/** For how long a failure has stopped the writes, and who leads. */

import type { EngineName } from '#api/engine/engines.ts';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { findingImpact, findingText } from '#api/findings/findings.ts';
import type { FailureSummary } from '#api/history/accounts.ts';
import type { LaneMark, TimeRange } from '#api/history/timeline.ts';
import { type Interruption, sumOf, writeStops } from '#api/timeline/interruptions.ts';
import { durationText } from '#base/duration-text.ts';
import { majorityOf } from '#base/majority.ts';
import { notableWaitMs } from '#engine/observation/traffic-report.ts';
import { nameMembers } from '#features/shared/timeline/member-names.ts';
import type { Evidence } from '#features/shared/timeline/opening.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { accountMessages } from '#i18n/messages/account.en.ts';
import { accountCausesMessages as messages } from '#i18n/messages/account-causes.en.ts';
import type { LocalTimeline } from '../timeline/local-timeline.ts';
import type { Cause } from './causes.ts';

interface Leader {
  readonly id: number;
  readonly term: number;
}

const termNames: Readonly<Record<EngineName, typeof messages.term>> = {
  raft: messages.term,
  paxos: messages.ballot,
  zookeeper: messages.epoch,
};

const findingsNamedMax = 3;
const earlierRolesMs = 1_000;

export class ServiceOutcome {
  writesStopped: FailureSummary['writesStopped'] = { durationMs: 0, isOngoing: false, isLowerBound: false };
  readonly #local: LocalTimeline;
  /** The stops of the writes, with the unobserved times beside them. */
  stops: readonly Interruption[] = [];
  /** The voters that can respond, at the last observation. */
  #running: readonly MemberView[] = [];
  #hadElection = false;
  #hasLostMajority = false;
  #wasRepaired = false;
  #isRecovering = false;
  #hadTwoLeaders = false;
  /** The first election, which later repairs do not change. */
  #takeover: (Leader & { readonly atMs: number }) | null = null;

  constructor(local: LocalTimeline) {
    this.#local = local;
  }

  /** The members report one by one, so a short stop without an election may be only a gap in their reports. */
  get wasAffected(): boolean {
    return this.#hadElection || this.writesStopped.durationMs >= notableWaitMs;
  }

  /** Returns the sentence for the election. */
  elected(
    leader: Leader,
    { atMs, engine }: { readonly atMs: number; readonly engine: EngineName },
  ): DisplayText {
    this.#hadElection = true;
    if (!this.#wasRepaired) this.#takeover ??= { ...leader, atMs };
    const text = this.#isRecovering ? messages.forcedElection : messages.election;
    this.#isRecovering = false;
    return text({ leader: leader.id, term: termNames[engine](leader) });
  }

  /** A member has started or resumed, or a fault has ended. */
  repaired(): void {
    this.#wasRepaired = true;
  }

  /** A forced recovery or a rebuild has begun. */
  forced(): void {
    this.#isRecovering = true;
  }

  /** `range` reaches from the first cause to the present. */
  observe(view: EnsembleView, range: TimeRange, elections: readonly LaneMark[]): void {
    const { lanes } = this.#local;
    // A stop can begin before its cause is reported. The instant before it shows that its start is known.
    const stoppedAtMs = lanes.writes.stops(range, range.toMs)[0]?.fromMs ?? range.toMs + 1;
    const fromMs = Math.min(range.fromMs, stoppedAtMs - 1);
    const writes = lanes.writes.spans({ ...range, fromMs }, range.toMs);
    const isUnobserved = writes.some(({ state }) => state === 'unknown');
    const isOngoing = lanes.writes.isStopped(range.toMs);
    this.stops = writeStops({ ...range, fromMs, writes, marks: elections });
    this.writesStopped = {
      durationMs: Math.round(sumOf(this.stops).minMs),
      isOngoing,
      isLowerBound: isUnobserved,
    };
    this.#running = this.#local.runningVoters(view);
    if (this.#running.length < majorityOf(view.health.total)) this.#hasLostMajority = true;
    this.#hadTwoLeaders ||= this.#running.filter(({ report }) => report?.role === 'leader').length > 1;
  }

  /** The lanes from which the opening of the account is derived. */
  record(
    range: TimeRange,
  ): Pick<Evidence, 'range' | 'members' | 'voters' | 'operations' | 'writes' | 'stops'> {
    const { lanes } = this.#local;
    return {
      range,
      members: lanes.members({ ...range, fromMs: range.fromMs - earlierRolesMs }),
      voters: lanes.voters.spans(range),
      operations: lanes.operations.spans(range),
      writes: lanes.writes.spans(range, range.toMs),
      stops: this.stops,
    };
  }

  /** What a failure with this one kind of cause shows. Null until that has been observed. */
  answer(
    { health: { total } }: EnsembleView,
    {
      cause,
      leaderBefore: old,
      isOnlyCause,
    }: { readonly cause: Cause; readonly leaderBefore: number | null; readonly isOnlyCause: boolean },
  ): DisplayText | null {
    const hitsLeader = old !== null && cause.members.includes(old);
    if (this.#hasLostMajority) {
      const counts = { total, majority: majorityOf(total), running: this.#running.length };
      const isOnlyLeader = hitsLeader && isOnlyCause && cause.members.length === 1;
      return isOnlyLeader
        ? joinText([messages.noSuccessor(counts), messages.minorityStops], ' ')
        : messages.minorityStops;
    }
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

  /** The measured stop of the writes, and then who leads or why nobody can commit. */
  describe(view: EnsembleView): DisplayText {
    return joinText([this.#stopText(), this.#leaderText(view)], ' ');
  }

  #stopText(): DisplayText {
    const { durationMs, isOngoing, isLowerBound } = this.writesStopped;
    const measured = durationText(durationMs);
    const duration = isLowerBound ? accountMessages.atLeast({ duration: measured }) : measured;
    if (isOngoing && this.stops.length <= 1) return messages.writesStopping({ duration });
    if (durationMs > 0) return messages.writesStopped({ duration, count: this.stops.length });
    return isLowerBound ? messages.writesUnobserved : messages.writesContinued;
  }

  #leaderText({ leader, health: { total }, engine, members }: EnsembleView): DisplayText {
    const counts = { total, majority: majorityOf(total), running: this.#running.length };
    if (counts.running < counts.majority) return messages.tooFewRunning(counts);
    if (leader === null) return messages.noLeader;
    const term = termNames[engine]({ term: members.find(({ id }) => id === leader)?.report?.term });
    if (this.writesStopped.isOngoing) return messages.leaderCannotCommit({ leader, term });
    return (this.#hadElection ? messages.nowLeads : messages.stillLeads)({ leader, term });
  }
}

function partitionText(groups: readonly (readonly number[])[]): DisplayText {
  const [first, ...others] = groups.map((group) => nameMembers(group));
  return messages.partitioned({ first, others: joinText(others, '; ') });
}

/** Why an outage lasts, or what is still wrong while the ensemble serves. Null if the findings name nothing. */
export function describeState(view: EnsembleView): DisplayText | null {
  const { health, engine, leader, settings } = view;
  const findings = health.reasons.filter((finding) => findingImpact(finding) === 'members');
  const running = view.members.filter(
    ({ membership, process }) => membership === 'voter' && process.kind === 'up',
  );
  const lacksOnlyLeader = leader === null && running.length >= majorityOf(health.total);
  const mayLead = running.some(({ report }) => report?.repairing !== true);
  const texts = findings
    .filter(({ kind }) => !lacksOnlyLeader || mayLead || kind !== 'memberRepairing')
    .map((finding) =>
      finding.kind === 'partitioned' ? partitionText(finding.groups) : findingText(finding, engine),
    );
  const count = texts.length - findingsNamedMax;
  const named = [
    ...texts.slice(0, findingsNamedMax),
    ...(count > 0 ? [messages.moreFindings({ count })] : []),
  ];
  const sentences = [
    ...(named.length === 0 ? [] : [messages.stillBroken({ findings: joinText(named, '; ') })]),
    ...(lacksOnlyLeader && !mayLead ? [messages.nobodyMayLead] : []),
    ...(lacksOnlyLeader && mayLead && settings.elections === 'manual' ? [messages.manualElections] : []),
  ];
  return sentences.length === 0 ? null : joinText(sentences, ' ');
}
