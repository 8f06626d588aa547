/** Derives from the states of the members and their links why writes stopped, or why they did not. */
import type { Lanes, MemberSpan, TimeRange } from '#api/history/timeline.ts';
import { majorityOf } from '#base/majority.ts';
import { asTitle, type DisplayText, joinText } from '#i18n/message.ts';
import { openingMessages as messages } from '#i18n/messages/opening.en.ts';
import type { Operation, Voters } from './ensemble-timeline.ts';
import { describeCuts, groupsOf, type Network, peersOf } from './link-cuts.ts';
import { nameMembers } from './member-names.ts';

export interface MemberRecord {
  /** The time of the failure. */
  readonly range: TimeRange;
  /** The lanes begin shortly before the failure, so that they show the earlier roles. */
  readonly members: Lanes['members'];
  /** The membership changes during a repair, so each instant is judged by its own voters. */
  readonly voters: readonly (TimeRange & Voters)[];
  /** What happens to the members during these is a part of the repair, and never the reason for a stop. */
  readonly operations: readonly (TimeRange & { readonly kind: Operation })[];
  /** The times in which links were cut. A drill and a connection do not observe the links. */
  readonly networks: readonly (TimeRange & Network)[];
}

interface StopReason {
  readonly text: DisplayText;
  /** The members that were unavailable, and the leader before the stop. */
  readonly members: readonly number[];
  readonly leader: number | null;
  readonly lacksMajority: boolean;
  /** The states show only the effect, so the cause must be named too. */
  readonly needsCause: boolean;
}

const absences = ['down', 'paused', 'unreachable', 'starting'] as const;
type Absence = { readonly member: number; readonly state: (typeof absences)[number] };

/** The voters at one instant. `quorum` is the largest set that one running voter could reach. */
interface Moment {
  readonly total: number;
  readonly absent: readonly Absence[];
  readonly network: Network | undefined;
  readonly quorum: readonly number[];
  readonly outside: readonly number[];
}

const covers = ({ fromMs, toMs }: TimeRange, atMs: number) => fromMs <= atMs && atMs < toMs;
const hasRole = ({ state }: MemberSpan) => state === 'leader' || state === 'follower' || state === 'learner';

function momentAt({ members, networks, voters: memberships }: MemberRecord, atMs: number): Moment {
  const { count: total = members.length, excluded = [] } =
    memberships.findLast(({ fromMs }) => fromMs <= atMs) ?? memberships[0] ?? {};
  const voters = members.flatMap(({ member, spans }) => {
    const role = spans.findLast((span) => span.fromMs <= atMs && hasRole(span)) ?? spans.find(hasRole);
    const span = spans.find((it) => covers(it, atMs));
    const hasVote = role?.state !== 'learner' && !excluded.includes(member);
    return span !== undefined && hasVote ? { member, state: span.state } : [];
  });
  const absent = voters.filter((voter): voter is Absence => absences.some((it) => it === voter.state));
  const running = voters.flatMap((voter) => (absent.includes(voter as Absence) ? [] : voter.member));
  const network = networks.find((it) => covers(it, atMs));
  const [quorum = []] = running
    .map((member) =>
      running.filter((other) => network === undefined || peersOf(network, member).includes(other)),
    )
    .sort((a, b) => b.length - a.length);
  const outside = voters.flatMap(({ member }) => (quorum.includes(member) ? [] : member));
  return { total, absent, network, quorum, outside };
}

const lacksMajority = ({ total, outside }: Moment) => total - outside.length < majorityOf(total);

/**
 * The state that explains the range. Without a majority, it is the one that lasted longest, because a further member
 * that was briefly away changes nothing. Otherwise it is the one with the fewest usable voters. Null if an operation
 * covers the whole range.
 */
function decisiveMoment(record: MemberRecord, range: TimeRange): Moment | null {
  const { members, networks, voters, operations } = record;
  const changes = [...members.flatMap(({ spans }) => spans), ...networks, ...voters, ...operations]
    .flatMap(({ fromMs, toMs }) => [fromMs, toMs])
    .filter((atMs) => covers(range, atMs));
  const times = [...new Set([range.fromMs, ...changes])].sort((a, b) => a - b);
  const states = new Map<string, Moment & { readonly ms: number }>();
  for (const [index, atMs] of times.entries()) {
    if (operations.some((it) => covers(it, atMs))) continue;
    const moment = momentAt(record, atMs);
    const key = JSON.stringify([moment.total, moment.absent, moment.network?.cuts]);
    states.set(key, { ...moment, ms: (states.get(key)?.ms ?? 0) + (times[index + 1] ?? range.toMs) - atMs });
  }
  const rank = (moment: Moment) =>
    lacksMajority(moment)
      ? Number.MAX_SAFE_INTEGER
      : 2 * moment.outside.length + Number(moment.network !== undefined);
  return [...states.values()].sort((a, b) => rank(b) - rank(a) || b.ms - a.ms)[0] ?? null;
}

export function groupByState<State>(items: readonly { readonly member: number; readonly state: State }[]) {
  return [...new Set(items.map(({ state }) => state))].map((state) => ({
    state,
    members: items.flatMap((item) => (item.state === state ? item.member : [])),
  }));
}

function absenceText(absent: readonly Absence[], leader: number | null): DisplayText {
  const phrases = groupByState(absent).map(({ state, members }) =>
    messages.was({ who: nameMembers(members, [leader]), count: members.length, state: messages[state] }),
  );
  return joinText(phrases, ' and ');
}

function obstacleText({ absent, network }: Moment, leader: number | null): DisplayText {
  return joinText(
    [
      ...(absent.length === 0 ? [] : [absenceText(absent, leader)]),
      ...(network === undefined ? [] : [describeCuts(network, leader)]),
    ],
    '; ',
  );
}

/** The member that last became the leader before that time. */
function leaderBefore({ members }: MemberRecord, atMs: number): number | null {
  const terms = members.flatMap(({ member, spans }) =>
    spans.flatMap((span) => (span.state === 'leader' && span.fromMs < atMs ? { member, ...span } : [])),
  );
  return terms.sort((a, b) => (b.term ?? 0) - (a.term ?? 0) || b.fromMs - a.fromMs)[0]?.member ?? null;
}

const operationTexts: Readonly<Record<Operation, DisplayText>> = {
  recovery: messages.stoppedByRecovery,
  rebuild: messages.stoppedByRebuild,
  restore: messages.stoppedByRestore,
};

export function reasonOfStop(record: MemberRecord, stop: TimeRange): StopReason {
  const leader = leaderBefore(record, stop.fromMs);
  const reason = { members: [], leader, lacksMajority: false, needsCause: false };
  const operation = record.operations.find((it) => covers(it, stop.fromMs));
  const moment = operation === undefined ? decisiveMoment(record, stop) : null;
  if (moment === null) return { ...reason, text: operationTexts[operation?.kind ?? 'recovery'] };
  const { total, absent, network, outside } = moment;
  if (lacksMajority(moment)) {
    const isSplit = network !== undefined && total - absent.length >= majorityOf(total);
    return {
      ...reason,
      lacksMajority: true,
      // Without a majority, no side of a partition is the one that became unavailable.
      members: isSplit ? [] : absent.map(({ member }) => member),
      text: asTitle(
        isSplit ? splitText({ ...moment, network }, leader) : shortageText(absent, { total, leader }),
      ),
    };
  }
  if (leader !== null && outside.includes(leader))
    return {
      ...reason,
      members: [leader],
      text: asTitle(messages.election({ cause: obstacleText(moment, leader) })),
    };
  const spans = record.members.find(({ member }) => member === leader)?.spans ?? [];
  const hasLed = spans.some((span) => span.state === 'leader' && covers(span, (stop.fromMs + stop.toMs) / 2));
  const text = hasLed ? messages.noCommit({ member: leader }) : messages.noLeader;
  return { ...reason, needsCause: true, text };
}

function splitText({ absent, network }: Moment & { readonly network: Network }, leader: number | null) {
  const partition = describeCuts(network, leader);
  if (absent.length > 0) return messages.noGroupLeft({ partition, states: absenceText(absent, leader) });
  return groupsOf(network) === null
    ? messages.noQuorumReached({ partition })
    : messages.noGroup({ partition });
}

function shortageText(
  absent: readonly Absence[],
  { total, leader }: { readonly total: number; readonly leader: number | null },
): DisplayText {
  const [only, ...others] = groupByState(absent);
  return only !== undefined && others.length === 0
    ? messages.noMajority({ count: absent.length, total, state: messages[only.state] })
    : messages.noMajorityMixed({ states: absenceText(absent, leader), total });
}

/** The members that were unavailable while writes did not stop. There is no text if the states show nothing. */
export function reasonWithoutStop(record: MemberRecord): {
  readonly members: readonly number[];
  readonly text?: DisplayText;
} {
  const moment = decisiveMoment(record, record.range);
  if (moment === null) return { members: [] };
  const { total, outside: members, network } = moment;
  if (members.length === 0 && network === undefined) return { members };
  const count = total - members.length;
  const cause = obstacleText(moment, leaderBefore(record, record.range.fromMs));
  const text =
    count >= majorityOf(total)
      ? messages.majorityLeft({ cause, count, total })
      : shortageText(moment.absent, { total, leader: null });
  return count < majorityOf(total) && moment.absent.length === 0
    ? { members }
    : { members, text: asTitle(text) };
}
