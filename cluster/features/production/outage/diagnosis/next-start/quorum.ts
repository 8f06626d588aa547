/** Checks that the others keep a quorum without a server, and that it returns to the same quorum. */

import { escapeControls } from '#base/command-text.ts';
import { majorityOf } from '#base/majority.ts';
import type { ServerSetting } from '#base/server-setting.ts';
import { nextStartMessages } from '#i18n/messages/next-start.en.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { securityMessages } from '#i18n/messages/security.en.ts';
import { isQuorum } from '../../repair-plan/predicates.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { serverText } from '../servers/names.ts';
import { hasResponded, statusOf, versionOf } from '../servers/queries.ts';
import {
  isConfigurationEdited,
  nextList,
  runningList,
  runningSettings,
  runsAtLeast,
} from '../servers/running-state.ts';
import { isWildcard, listVersionOf, runningListVersionOf, usesReconfig } from '../servers/server-list.ts';
import { groupsOf } from '../situation/members.ts';
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';

type List = readonly ServerSetting[];

const { unsafe, unknown, untested, unavoidable } = obstaclesOfKind('quorum');

/** A standalone server is its own quorum. ZooKeeper ignores a single server line. */
const votersIn = (list: List, { id }: Participant): readonly number[] =>
  list.length <= 1
    ? [id ?? 0]
    : list.flatMap((line) => (line.isObserver ? [] : line.id)).sort((a, b) => a - b);

export const leadersOf = ({ servers }: Ensemble): readonly Participant[] =>
  servers.filter((server) => ['leader', 'standalone'].includes(statusOf(server)?.mode ?? ''));

/** `reliable` are the servers that will keep serving. */
export function quorumObstacles(
  server: Participant,
  ensemble: Ensemble,
  reliable: readonly Participant[],
): Obstacles {
  const [leader = server, rival] = leadersOf(ensemble);
  const ids = ensemble.servers.filter(hasResponded).map(({ id }) => id);
  if (rival !== undefined || ids.filter((id) => id === server.id).length > 1)
    return unsafe(messages.otherEnsemble);
  const others = reliable.flatMap((it) => (it === server ? [] : (it.id ?? [])));
  // A server rejoins only if a quorum of its own list reports the leader.
  const [inUse = [], next = []] = [runningList(leader) ?? nextList(leader), nextList(server)].map((list) => {
    const voters = votersIn(list, server);
    const rule = { groups: groupsOf([server]), majority: majorityOf(voters.length) };
    const present = voters.filter((id) => others.includes(id));
    if (isQuorum(present, rule)) return [];
    const absent = voters.filter((id) => id !== (server.id ?? 0) && !others.includes(id));
    if (absent.length === 0 || voters.length === 1) return unavoidable(messages.interruption);
    const unseen = absent.filter((id) => !ensemble.servers.some((it) => it.id === id && statusOf(it)));
    return isQuorum([...present, ...unseen], rule)
      ? unknown(messages.quorumUnknown({ ids: unseen.join(', ') }))
      : unsafe(messages.noQuorum({ ids: absent.join(', ') }));
  });
  return [...inUse, ...next];
}

/** The servers that serve now, with this one, must be a quorum of the list that its next start reads. */
export function nextListObstacles(server: Participant, { servers }: Ensemble): Obstacles {
  if (server.listed === null) return [];
  const voters = votersIn(nextList(server), server);
  const present = voters.filter(
    (id) => voters.length === 1 || servers.some((it) => it.id === id && hasResponded(it)),
  );
  const rule = { groups: groupsOf([server]), majority: majorityOf(voters.length) };
  const absent = voters.filter((id) => !present.includes(id));
  return isQuorum(present, rule) ? [] : unsafe(messages.noQuorum({ ids: absent.join(', ') }));
}

export function membershipObstacles(server: Participant, ensemble: Ensemble): Obstacles {
  const [serving, [leader]] = [ensemble.servers.filter(hasResponded), leadersOf(ensemble)];
  if (server.listed === null) return [];
  const next = votersIn(nextList(server), server);
  const lists = serving.flatMap((it) => {
    const running = runningList(it);
    const pending = isConfigurationEdited(server) && nextList(it).length > 0 ? [nextList(it)] : [];
    return [...(running === null ? [] : [running]), ...pending].map((list) => votersIn(list, it));
  });
  const disjoint = lists.find(
    (it) => majorityOf(it.length) + majorityOf(next.length) <= new Set([...it, ...next]).size,
  );
  if (disjoint !== undefined)
    return unsafe(messages.secondQuorum({ next: next.join(','), running: disjoint.join(',') }));
  const defect = membershipDefect(server, serving);
  if (defect.length > 0 || !isConfigurationEdited(server)) return defect;
  const outdated = outdatedList(server, leader ?? server, serving);
  if (outdated.length > 0) return outdated;
  const version = versionInUse(serving);
  if (version !== undefined && listVersionOf(server) > version) {
    const versions = { next: listVersionOf(server).toString(16), running: version.toString(16) };
    return untested(nextStartMessages.laterListVersion(versions));
  }
  if (typeof leader?.id === 'number' && leader !== server && !next.includes(leader.id))
    return unsafe(messages.leaderUnlisted({ server: serverText(leader) }));
  const changed = nextList(server).find((line) => !isLineInUse(line, server, serving));
  if (changed !== undefined)
    return untested(
      messages.untestedSetting({
        line: escapeControls(server.settings.get(`server.${changed.id}`)?.text ?? ''),
      }),
    );
  return runningList(server) === null ? untested(messages.listUnknown) : [];
}

/** The version of the list that the processes run with, or undefined if none of them shows it. */
function versionInUse(serving: readonly Participant[]): number | undefined {
  const versions = serving.flatMap(
    (it) => runningListVersionOf(it) ?? (isConfigurationEdited(it) ? [] : listVersionOf(it)),
  );
  return versions.length === 0 ? undefined : Math.max(...versions);
}

const hasSamePorts = (a: ServerSetting, b: ServerSetting) =>
  String(a.ports) === String(b.ports) && a.isObserver === b.isObserver;

const hasMoved = (line: ServerSetting, next: List) =>
  next.some(
    (it) => it.id === line.id && ![it, line].some(isWildcard) && String(it.hosts) !== String(line.hosts),
  );

/** A line is right if it is new, or if it agrees with the processes. After a move, only the moved server has the new one. */
function isLineInUse(line: ServerSetting, server: Participant, serving: readonly Participant[]): boolean {
  const known = serving.flatMap((holder) =>
    (runningList(holder) ?? []).filter(({ id }) => id === line.id).map((running) => ({ holder, running })),
  );
  const authority = known.filter(
    ({ holder, running }) => holder.id === line.id && holder !== server && !isWildcard(running),
  );
  const relevant = authority.length > 0 && line.hosts.length === 1 ? authority : known;
  const isHostKnown = known.some(
    ({ holder, running }) =>
      String(running.hosts) === String(line.hosts) && (holder === server || !isWildcard(line)),
  );
  return known.length === 0 || (isHostKnown && relevant.every(({ running }) => hasSamePorts(running, line)));
}

/** Releases 3.5.0 to 3.5.8, 3.6.0 and 3.6.1 let a new leader use the voters of the previous one (ZOOKEEPER-3829). */
const hasMembershipDefect = (server: Participant) =>
  (runsAtLeast(server, '3.5') && !runsAtLeast(server, '3.5.9')) ||
  (runsAtLeast(server, '3.6') && !runsAtLeast(server, '3.6.2'));

function membershipDefect(server: Participant, serving: readonly Participant[]): Obstacles {
  const affected = serving.find((it) => hasMembershipDefect(it) && !usesReconfig(it));
  if (affected === undefined) return [];
  const next = nextList(server);
  const changesVoters = serving.some((it) => {
    const running = runningList(it);
    if (running === null || running.length === 0) return false;
    // Servers may always have known each other by different names, so only its own list shows a move.
    return (
      String(votersIn(running, it)) !== String(votersIn(next, server)) ||
      (it === server && running.some((line) => !line.isObserver && hasMoved(line, next)))
    );
  });
  return changesVoters
    ? unsafe(securityMessages.membershipDefect({ version: versionOf(affected) ?? '' }))
    : [];
}

/** With dynamic reconfiguration, a server replaces the list in its files with the ensemble's, so an edit has no effect. */
function outdatedList(server: Participant, leader: Participant, serving: readonly Participant[]): Obstacles {
  const running = runningList(leader) ?? runningList(server);
  const hasVersion = !hasMembershipDefect(leader) && (runningSettings(leader).get('version') ?? '0') !== '0';
  if (running === null || !(hasVersion || serving.some(usesReconfig))) return [];
  const next = nextList(server);
  const isSame =
    running.length === next.length &&
    running.every(
      (line) => next.some((it) => it.id === line.id && hasSamePorts(it, line)) && !hasMoved(line, next),
    );
  const describe = (list: List) => escapeControls(list.map(({ id, hosts }) => `${id} (${hosts})`).join(', '));
  return isSame
    ? []
    : unsafe(securityMessages.reconfiguredList({ running: describe(running), next: describe(next) }));
}
