/** The doctor's findings for a remote ensemble, with advice in terms of ZooKeeper's own tools and settings. */

import { countsText } from '#api/findings/findings.ts';
import { zookeeperPageOf } from '#api/findings/problems.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { isOutage } from '#api/remote/connection-rules.ts';
import type { RemoteFinding, RemoteHealth, RemoteStatus } from '#api/remote/remote-status.ts';
import { isLoginProblem } from '#api/remote/session-problem.ts';
import { impacts } from '#api/runbook/runbook.ts';
import { majorityOf } from '#base/majority.ts';
import { timestampText } from '#base/timestamp.ts';
import { connectionAdvice } from '#client/connection-failure.ts';
import type { DisplayText } from '#i18n/message.ts';
import { adviceMessages } from '#i18n/messages/advice.en.ts';
import { monitoringMessages as messages } from '#i18n/messages/monitoring.en.ts';
import type { PolledServer } from '../server-poller.ts';
import { servingStats } from '../server-stats.ts';
import { leadersOf, syncedVoters } from './health.ts';
import { commonRefusal, hasFailedLogin, type IdentifiedEnsemble, ownServers } from './identify.ts';
import { type MonitorFinding, memberFindings, refusalAdvice } from './member-findings.ts';
import { formatConfiguredServer } from './membership.ts';
import type { ServerWords } from './server-words.ts';

export interface FindingInput extends IdentifiedEnsemble, Pick<RemoteStatus, 'session' | 'hasRoot'> {
  readonly health: RemoteHealth;
  readonly chroot: string;
  /** Why the earlier observations cannot be read or saved. */
  readonly recordProblem: DisplayText | null;
  /** The znodes of each server, if their trees differ. */
  readonly differingCounts: Parameters<typeof countsText>[0] | null;
  readonly words: readonly Pick<ServerWords, 'unavailable' | 'adminProblem'>[];
  /** The events of the last `recentMinutes`. */
  readonly recent: readonly EnsembleEvent[];
}

export const recentMinutes = 10;
/** A rolling restart takes one or two elections. */
const stormElectionsMin = 4;

/** Most severe first. */
export function diagnose(input: FindingInput): readonly Omit<RemoteFinding, 'sinceMs'>[] {
  const findings = [
    ...serviceFindings(input),
    ...sessionFindings(input),
    ...ensembleFindings(input),
    ...dataFindings(input),
    ...input.servers.flatMap((server) => memberFindings(server, input)),
    ...configurationFindings(input),
    ...accessFindings(input),
  ];
  return findings
    .map((finding) => ({ member: null, page: zookeeperPageOf(finding.kind), ...finding }))
    .sort((a, b) => impacts.indexOf(a.impact) - impacts.indexOf(b.impact));
}

function* serviceFindings({ health, session, servers }: FindingInput): Generator<MonitorFinding> {
  const { level, working, total, unresponsive } = health;
  const impact = 'service';
  if (level === 'unreachable') {
    const cause = causeOf(session) ?? 'other';
    // The ports of servers that have answered are right, and a proxy in front of a stopped one closes the connection.
    const hasWorked = servers.some(({ lastKnown }) => lastKnown !== null);
    const isNetworkProblem =
      ['silent', 'noHost', 'refused', 'other'].includes(cause) ||
      (hasWorked && ['notZooKeeper', 'closed'].includes(cause));
    yield {
      kind: level,
      impact,
      what: messages.unreachable,
      todo: isNetworkProblem ? messages.unreachableAdvice : connectionAdvice(cause),
    };
  } else if (level === 'noQuorum' && unresponsive) {
    yield {
      kind: level,
      impact,
      what: messages.quorumUnknown({ unresponsive, total }),
      todo: messages.quorumUnknownAdvice,
    };
  } else if (level === 'noQuorum') {
    const needed = majorityOf(total);
    const what = messages.noQuorum({ working, total, needed });
    const todo = messages.noQuorumAdvice({ count: needed - working });
    yield { kind: level, impact, what, todo };
  } else if (level === 'noLeader') {
    yield { kind: level, impact, what: messages.noLeader, todo: messages.noLeaderAdvice };
  }
  const lacksQuorum = level === 'noQuorum' || level === 'noLeader';
  if (!lacksQuorum || session.kind === 'connected' || servers.some(isKeeper)) return;
  const what = messages.notBrowsable;
  const todo = messages.notBrowsableAdvice;
  yield { kind: 'notBrowsable', impact: 'nothing', what, todo };
}

function* sessionFindings({
  health,
  session,
  servers,
  hasRoot,
  chroot,
}: FindingInput): Generator<MonitorFinding> {
  const impact = 'clients';
  if (hasRoot === false)
    yield { kind: 'noChroot', impact, what: messages.noChroot({ chroot }), todo: messages.noChrootAdvice };
  if (isOutage(health.level)) return;
  const refusal = commonRefusal(servers);
  const problem = refusal?.what ?? (session.kind === 'connecting' ? session.words : null);
  if (problem === null) return;
  const cause = refusal?.cause ?? causeOf(session);
  // The servers grant the new sessions of the probes.
  const isAheadOfServers = !refusal && cause === 'closed' && health.dataLoss !== undefined;
  const finding = {
    kind: 'noSession',
    what: messages.noSession({ problem }),
    todo: isAheadOfServers ? messages.noSessionAfterLoss : refusalAdvice(cause),
  } as const;
  // The user's own login affects no other client, and its remedy is in no runbook page.
  yield isLoginProblem(cause) ? { ...finding, impact: 'nothing', page: null } : { ...finding, impact };
}

function* ensembleFindings({
  servers,
  health,
  recent,
  differingCounts,
}: FindingInput): Generator<MonitorFinding> {
  const impact = 'members';
  if (differingCounts !== null) {
    const what = messages.treesDiffer({ counts: countsText(differingCounts) });
    yield { kind: 'diverged', impact, what, todo: adviceMessages.compareTrees };
  }
  const leaders = leadersOf(servers.filter(({ standing }) => standing !== 'duplicate'));
  if (leaders.length > 1) {
    const what = messages.multipleLeaders({ members: numbersOf(leaders) });
    yield { kind: 'multipleLeaders', impact, what, todo: messages.multipleLeadersAdvice };
  }
  const count = recent.filter(({ kind }) => kind === 'leaderElected').length;
  if (count >= stormElectionsMin) {
    const what = messages.electionStorm({ count, minutes: recentMinutes });
    yield { kind: 'electionStorm', impact, what, todo: messages.electionStormAdvice };
  }
  const down = ownServers(servers).filter(
    (server) => !server.isObserver && servingStats(server) === null,
  ).length;
  const unsynced = health.total - health.working - down;
  if (health.level === 'degraded' && syncedVoters(servers) !== null && unsynced > 0) {
    const what = messages.votersNotSynced({ count: unsynced });
    yield {
      kind: 'votersNotSynced',
      impact,
      what,
      todo: messages.votersNotSyncedAdvice,
    };
  }
}

const lossTexts = {
  zxid: messages.zxidDecreased,
  znodes: messages.znodesDecreased,
  history: messages.historyReplaced,
};

function* dataFindings({ health, recordProblem }: FindingInput): Generator<MonitorFinding> {
  if (recordProblem !== null) {
    const what = messages.recordUnusable({ problem: recordProblem });
    yield { kind: 'recordUnusable', impact: 'members', what, todo: messages.recordUnusableAdvice };
  }
  if (health.dataLoss !== undefined) {
    const { measure, isRestore, from, to, before } = health.dataLoss;
    const seen = { time: timestampText(before.atMs), count: before.znodes };
    const what = messages.lossSince({ what: lossTexts[measure]({ from, to }), ...seen });
    const todo = isRestore ? messages.restoredAdvice : messages.zxidDecreasedAdvice;
    yield { kind: 'zxidDecreased', impact: 'clients', what, todo };
  }
}

function* configurationFindings(input: FindingInput): Generator<MonitorFinding> {
  const { servers, unmatched, omitted, membership, health } = input;
  const hasMembership = membership !== null;
  const impact = 'nothing';
  if (omitted > 0) {
    const list = unmatched.map(formatConfiguredServer).join(', ');
    const what =
      omitted === unmatched.length
        ? messages.omittedServers({ servers: list })
        : messages.omittedSomeServers({ count: omitted, servers: list });
    yield { kind: 'omittedServers', impact, what, todo: messages.omittedServersAdvice };
  }
  const stats = ownServers(servers).flatMap((server) => statsOf(server) ?? []);
  const isStandalone = stats.some(({ mode }) => mode === 'standalone');
  const couldRead = health.level !== 'unknown' && health.level !== 'unreachable' && !hasFailedLogin(servers);
  if (!hasMembership && !isStandalone && couldRead) {
    const what = messages.membershipUnknown;
    const todo = messages.membershipUnknownAdvice;
    yield { kind: 'membershipUnknown', impact, what, todo };
  }
  if (hasMembership && health.total % 2 === 0) {
    const what = messages.evenVoters({ voters: health.total, fewer: health.total - 1 });
    yield { kind: 'evenVoters', impact, what, todo: messages.evenVotersAdvice };
  }
  const versions = [...new Set(stats.map(({ version }) => version))];
  if (versions.length > 1) {
    const what = messages.mixedVersions({ versions: versions.join(', ') });
    yield {
      kind: 'mixedVersions',
      impact,
      what,
      todo: messages.mixedVersionsAdvice,
    };
  }
}

function* accessFindings({ servers, words }: FindingInput): Generator<MonitorFinding> {
  const impact = 'nothing';
  const wordsOf = ({ number }: PolledServer) => words[number - 1];
  const failing = servers.filter((server) => (wordsOf(server)?.adminProblem ?? null) !== null);
  const problem = failing.map((server) => wordsOf(server)?.adminProblem)[0];
  if (problem !== undefined && problem !== null) {
    const what = messages.adminServerFailed({ members: numbersOf(failing), count: failing.length, problem });
    yield { kind: 'adminServerFailed', impact, what, todo: messages.adminServerFailedAdvice };
  }
  const limited = servers.filter((server) => (wordsOf(server)?.unavailable.length ?? 0) > 0);
  if (limited.length === 0) return;
  const rejected = [...new Set(limited.flatMap((server) => wordsOf(server)?.unavailable ?? []))].sort();
  const what = messages.wordsNotAllowed({
    words: rejected.join(', '),
    members: numbersOf(limited),
    count: limited.length,
  });
  yield { kind: 'wordsNotAllowed', impact, what, todo: whitelistAdvice(limited) };
}

/** Names the settings that make every four-letter word of the monitor available. */
export function whitelistAdvice(servers: readonly PolledServer[]): DisplayText {
  return servers.some(isKeeper) ? messages.keeperWhitelistAdvice : messages.whitelistAdvice;
}

function causeOf(session: RemoteStatus['session']) {
  return session.kind === 'connecting' ? session.cause : undefined;
}

function statsOf({ state, lastKnown }: PolledServer) {
  return state.kind === 'answered' ? state : (lastKnown?.stats ?? null);
}

function isKeeper(server: PolledServer): boolean {
  return statsOf(server)?.product === 'keeper';
}

function numbersOf(servers: readonly PolledServer[]): string {
  return servers.map(({ number }) => number).join(', ');
}
