/** Derives from the states of the members and their links why writes stopped, or why they did not. */
import type { Lanes, MemberSpan, TimeRange } from '#api/history/timeline.ts';
import { majorityOf } from '#base/majority.ts';
import { asTitle, type DisplayText, joinText } from '#i18n/message.ts';
import { openingMessages as messages } from '#i18n/messages/opening.en.ts';
import { describeCuts, groupsOf, type Network, peersOf } from './link-cuts.ts';
import { nameMembers } from './member-names.ts';

export interface MemberRecord {
  /** The time of the failure. */
  readonly range: TimeRange;
  /** The lanes begin shortly before the failure, so that they show the earlier roles. */
  readonly members: Lanes['members'];
  readonly voterCount: number;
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
  readonly absent: readonly Absence[];
  readonly network: Network | undefined;
  readonly quorum: readonly number[];
  readonly outside: readonly number[];
}

const covers = ({ fromMs, toMs }: TimeRange, atMs: number) => fromMs <= atMs && atMs < toMs;
const hasRole = ({ state }: MemberSpan) => state === 'leader' || state === 'follower' || state === 'learner';

function momentAt({ members, networks }: MemberRecord, atMs: number): Moment {
  const voters = members.flatMap(({ member, spans }) => {
    const role = spans.findLast((span) => span.fromMs <= atMs && hasRole(span)) ?? spans.find(hasRole);
    const span = spans.find((it) => covers(it, atMs));
    return span === undefined || role?.state === 'learner' ? [] : { member, state: span.state };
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
  return { absent, network, quorum, outside };
}

/** The instant of the range with the fewest usable voters. Of equal ones, it is the one that lasted longest. */
function worstMoment(record: MemberRecord, range: TimeRange): Moment {
  const changes = [...record.members.flatMap(({ spans }) => spans), ...record.networks]
    .flatMap(({ fromMs, toMs }) => [fromMs, toMs])
    .filter((atMs) => covers(range, atMs));
  const times = [...new Set([range.fromMs, ...changes])].sort((a, b) => a - b);
  const rank = ({ outside, network }: Moment) => 2 * outside.length + Number(network !== undefined);
  return times
    .map((atMs, index) => ({ ...momentAt(record, atMs), ms: (times[index + 1] ?? range.toMs) - atMs }))
    .reduce((worst, next) => ((rank(next) - rank(worst) || next.ms - worst.ms) > 0 ? next : worst));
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

export function reasonOfStop(record: MemberRecord, stop: TimeRange): StopReason {
  const moment = worstMoment(record, stop);
  const { absent, network, outside } = moment;
  const total = record.voterCount;
  const leader = leaderBefore(record, stop.fromMs);
  const reason = { members: outside, leader, lacksMajority: false, needsCause: false };
  if (total - outside.length < majorityOf(total)) {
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
  return { ...reason, members: [], needsCause: true, text };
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
  const moment = worstMoment(record, record.range);
  const { outside: members, network } = moment;
  if (members.length === 0 && network === undefined) return { members };
  const total = record.voterCount;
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
