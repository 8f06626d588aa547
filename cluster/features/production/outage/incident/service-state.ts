/** Says from the observed members whether the service is up, and names the role of each. */
import type { ServiceReport } from '#api/outage/service-report.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { serviceMessages as messages } from '#i18n/messages/service.en.ts';
import { namesAmong } from '../repair-plan/names.ts';
import { formsQuorum, isServing, isVoter } from '../repair-plan/predicates.ts';
import type { Member, RepairSituation } from '../repair-plan/situation.ts';

/** A server reports a role only as part of a quorum, so one that serves is enough, whatever the others are. */
export function serviceState(members: readonly Member[], situation: RepairSituation): DisplayText {
  const serving = members.filter(isServing);
  const unknown = members.filter(({ state }) => state === 'unknown');
  const counts = { serving: serving.length, total: members.length };
  const leaders = serving.filter(({ isLeader }) => isLeader);
  if (serving.length === 0)
    return members.length === 0 || formsQuorum(unknown, situation) ? messages.unknown : messages.down;
  if (leaders.length > 1) return messages.split({ leaders: leaders.length });
  if (leaders.some(({ isStalled }) => isStalled)) return messages.stalled(counts);
  if (members.length === 1) return messages.upAlone;
  const hasSpare = serving.filter(isVoter).every((lost) =>
    formsQuorum(
      [...serving, ...unknown].filter((it) => it !== lost),
      situation,
    ),
  );
  return (hasSpare ? messages.up : messages.upWithoutSpare)(counts);
}

/** For members whose states follow from Muster's own steps, because it was interrupted before it could ask them. */
export function lastKnownState(members: readonly Member[], situation: RepairSituation): DisplayText {
  const possible = members.filter(({ state }) => state === 'serving' || state === 'unknown');
  const state = formsQuorum(possible, situation) ? serviceState(members, situation) : messages.down;
  return messages.lastSeen({ state });
}

/** A quorum means nothing to clients that cannot connect, so that fact comes first. */
export function withLockedOut(report: ServiceReport, members: readonly Member[]): ServiceReport {
  if (members.length === 0) return report;
  const isEverywhere = members.length === report.servers.length;
  const lockedOut = messages.lockedOut({ servers: namesAmong(members, report.servers.length) });
  return { ...report, state: isEverywhere ? lockedOut : joinText([lockedOut, report.state], ' ') };
}

export function roleOf(member: Member, { topology }: RepairSituation): DisplayText {
  if (member.state === 'unknown') return messages.unreached;
  if (member.state !== 'serving') return messages[member.state];
  if (member.isLeader) return topology === 'standalone' ? messages.standalone : messages.leader;
  return member.role === 'observer' ? messages.observer : messages.follower;
}

/** The report of a run that has reached no server. */
export const unreachedReport = (names: readonly string[], changes: DisplayText) => ({
  state: messages.unknown,
  changes,
  servers: names.map((name) => ({ name, role: messages.unreached })),
});
