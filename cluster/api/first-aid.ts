/** The recommended first action for each health finding, in English. The runbook has the details. */
import { unreachable } from '../base/assert.ts';
import { type Health, type HealthReason, isMixedUp } from './health.ts';

const brokenLinkAdvice =
  'Repair the link. Meanwhile, transfer leadership to a fully connected member: `muster transfer N`. For an injected fault, run `muster repair links`.';

/** Several one-way cuts at the same member suggest an incorrect address. */
function linkCutAdvice(
  { from, to }: Extract<HealthReason, { kind: 'linkCut' }>,
  { reasons }: HealthSummary,
): string {
  const cuts = reasons.filter((reason) => reason.kind === 'linkCut');
  const repairHint = (member: number) =>
    `For an injected fault, run \`muster repair configuration ${member}\` or \`muster repair links ${member}\`.`;
  if (cuts.filter((cut) => cut.to === to).length > 1)
    return `Member ${to} can send but not receive. Check that it listens on the address that its peers use. ${repairHint(to)}`;
  if (cuts.filter((cut) => cut.from === from).length > 1)
    return `Member ${from} can receive but not send. Check its peer addresses. ${repairHint(from)}`;
  return brokenLinkAdvice;
}

type HealthSummary = Pick<Health, 'total' | 'reasons'>;

/** Finds the voters that cannot restart. A recommendation is included if the rest cannot form a quorum. */
export function lossesOf({ total, reasons }: HealthSummary): {
  readonly gone: readonly number[];
  readonly left: number;
  readonly needed: number;
  readonly aid: string | null;
} {
  const lost = reasons.flatMap((reason) =>
    reason.kind === 'directoryRefused' || reason.kind === 'voterUnknown' ? [reason.member] : [],
  );
  const lostVoters = [...new Set(lost)];
  const remaining = total - lostVoters.length;
  const needed = Math.floor(total / 2) + 1;
  if (remaining >= needed) return { gone: lostVoters, left: remaining, needed, aid: null };
  const recovery =
    remaining === 0
      ? 'If all are permanently lost, run `muster refound` with the latest backup.'
      : 'If they are permanently lost, run `muster recover`.';
  return {
    gone: lostVoters,
    left: remaining,
    needed,
    aid: `Restore the original data directories if possible. ${recovery}`,
  };
}

/** `health` is needed because permanent quorum loss rules out the default action. */
export function firstAid(reason: HealthReason, health: HealthSummary): string {
  const { aid: advice } = lossesOf(health);
  if (
    advice !== null &&
    (reason.kind === 'noQuorum' || (reason.kind === 'directoryRefused' && !isMixedUp(reason)))
  )
    return advice;
  switch (reason.kind) {
    case 'noQuorum':
      return 'Bring the missing members back one at a time with `muster start N`, `muster resume N` or the actions below. Running members need no restart.';
    case 'noLeader':
      return 'Wait for the election. With manual elections: `muster campaign N`.';
    case 'electionStorm':
      return 'Find the member that cannot reach the leader and repair its link. `muster settings --pre-vote on` prevents it from starting elections.';
    case 'partitioned':
      return 'Repair the network. Meanwhile, only a side with quorum serves clients. For an injected fault, run `muster repair links`.';
    case 'linkCut':
      return linkCutAdvice(reason, health);
    case 'linkDead':
    case 'linkLossy':
    case 'linkSlow':
      return brokenLinkAdvice;
    case 'voterUnknown':
      return `Start member ${reason.member} at its configured address, or remove it while there is quorum: \`muster member remove ${reason.member}\`.`;
    case 'removedKnocks':
      return 'Stop the process that uses the archived data directory, and point its clients at the current members.';
    case 'overload':
      return 'Throttle or stop the busiest clients. Restarting members only adds load. For an injected fault, run `muster repair load`.';
    case 'sessionsExpiring':
      return 'Check the client connections and session timeouts; the members are healthy. For an injected fault, run `muster repair clientLinks`.';
    case 'znodesGone':
      return 'If this was unintended, find the first deletion with `muster log N`, then run `muster backup restore --path PATH --before ZXID --dry-run`.';
    case 'evenVoters':
      return 'Add a voter: `muster member add --promote`.';
    default:
      return memberAdvice(reason);
  }
}

type MemberReason = Exclude<
  Extract<HealthReason, { readonly member: number }>,
  { kind: 'voterUnknown' | 'removedKnocks' | 'overload' }
>;

function memberAdvice(reason: MemberReason): string {
  const { member } = reason;
  const replace = `\`muster member replace ${member}\``;
  switch (reason.kind) {
    case 'memberDown':
      return reason.state === 'stopped' || reason.state === 'crashed'
        ? `\`muster start ${member}\`.`
        : 'Wait for the member to finish starting or stopping.';
    case 'crashLoop':
      return `Fix the error in the member's log, then run \`muster start ${member}\`.`;
    case 'directoryRefused':
      return isMixedUp(reason)
        ? `Check the member id and the data directory path. Do not replace the member: its data may be intact. For an injected fault, run \`muster repair configuration ${member}\`.`
        : `Restore the original data directory, or replace the member while there is quorum: ${replace}.`;
    case 'memberPaused':
      return `\`muster resume ${member}\`.`;
    case 'memberSilent':
    case 'applyStalled':
      return `\`muster restart ${member}\`, one member at a time.`;
    case 'starved':
      return `Find what is consuming the CPU or memory. If the member is the leader, run \`muster transfer\`.`;
    case 'memberLagging':
    case 'memberRepairing':
      return 'Wait for the member to catch up.';
    case 'diverged':
      return reason.majority.length === 0
        ? 'Bring back a third voter to determine which copy is correct. Do not replace a member before that.'
        : `Rebuild the member from its peers: ${replace}.`;
    case 'memberFenced':
    case 'memberLost':
      return `${replace}.`;
    case 'diskTrouble':
      return reason.disk === 'full'
        ? `Free disk space; the member resumes automatically. For an injected fault, run \`muster repair disk ${member}\`.`
        : `Check the disk. If the errors persist, move the data folder to another disk or run ${replace}.`;
    case 'slowDisk':
      return `If the member is the leader, run \`muster transfer\`. Then check for other I/O on that disk.`;
    case 'clockOff':
      return `Correct the system clock; znode timestamps depend on it while this member is the leader. For an injected fault, run \`muster repair clock ${member}\`.`;
    case 'changeUnfinished':
      return '`muster member continue`, or `muster member abandon`.';
    case 'learnerWaits':
      return `To make it a voter, run \`muster member promote ${member}\`.`;
    case 'restartPending':
      return `\`muster restart ${member}\`, one member at a time, the leader last.`;
    default:
      return unreachable(reason);
  }
}
