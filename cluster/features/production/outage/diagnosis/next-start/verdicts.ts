/** Decides for each server whether it is safe to restart. "Yes" needs evidence for every check. */
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import type { CheckedServer } from '#api/outage/restart-check.ts';
import { concatText } from '#i18n/message.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { verdictMessages } from '#i18n/messages/verdict.en.ts';
import { isListed } from '../../repair-plan/predicates.ts';
import type { Member } from '../../repair-plan/situation.ts';
import { startProblems } from '../../repair-plan/start-check.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { dataOf, hasResponded, statusOf } from '../servers/queries.ts';
import { collected } from '../servers/running-state.ts';
import { addressObstacles } from './addresses.ts';
import { basisOfYes, commandObstacles } from './command.ts';
import { configurationObstacles } from './configuration.ts';
import { dataObstacles, epochObstacles } from './data.ts';
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';
import { pendingChanges } from './pending-changes.ts';
import { leadersOf, membershipObstacles, nextListObstacles, quorumObstacles } from './quorum.ts';
import { changeObstacles } from './reported-changes.ts';
import { securityObstacles } from './security.ts';
import { upgradeObstacles } from './upgrade.ts';

interface Servers {
  readonly ensemble: Ensemble;
  readonly members: readonly Member[];
}

interface Diagnosed extends Servers {
  readonly causes: OutageDiagnosis['causes'];
}

const [state, host, data] = [obstaclesOfKind('state'), obstaclesOfKind('host'), obstaclesOfKind('data')];

/** With one of these, an election or a synchronization can discard writes. */
const divergences = ['splitBrain', 'quorumLacksTransactions', 'incompleteTree'];

const siteOf = (server: Participant, { members }: Servers) =>
  members.find(({ site }) => site.name === collected(server, 'name'))?.site;

function ownObstacles(server: Participant, diagnosed: Servers): Obstacles {
  const { ensemble } = diagnosed;
  const site = siteOf(server, diagnosed);
  const leader = leadersOf(ensemble).find((it) => statusOf(it)?.mode === 'leader');
  return [
    ...configurationObstacles(server, ensemble),
    ...addressObstacles(server),
    ...commandObstacles(server),
    ...upgradeObstacles(server),
    ...securityObstacles(server, ensemble),
    ...changeObstacles(server),
    ...(site ? startProblems(site, dataOf(server)?.snapshotBytes) : []).flatMap(({ text }) =>
      host.unsafe(text),
    ),
    ...dataObstacles(server),
    ...epochObstacles(server, leader),
  ];
}

/** The first certain obstacle comes alone, because whatever else is wrong often follows from it. */
function withFirstCertain(own: Obstacles, further: () => Obstacles): Obstacles {
  const certain = own.filter(({ safe }) => safe === 'no');
  return certain.length > 0
    ? certain.filter(({ kind }) => kind === certain[0]?.kind)
    : [...own, ...further()];
}

const isInspected = (server: Participant, servers: Servers) =>
  ['startedAt', 'nextStart'].every((name) => collected(server, name) !== undefined) &&
  siteOf(server, servers)?.start !== undefined;

/** `further` are the obstacles that do not depend on this server alone. */
function obstaclesOf(server: Participant, servers: Servers, further: () => Obstacles): Obstacles {
  const { ensemble } = servers;
  if (statusOf(server) === undefined)
    return [
      ...configurationObstacles(server, ensemble),
      ...addressObstacles(server),
      ...state.unknown(messages.noAnswer),
    ];
  if (!hasResponded(server)) return state.unsafe(messages.notServing, { needsRecovery: true });
  return withFirstCertain(
    [...ownObstacles(server, servers), ...membershipObstacles(server, ensemble)],
    further,
  );
}

function describeServer(server: Participant, all: Obstacles): CheckedServer {
  const obstacles = [...new Map(all.map((it) => [String(it.what), it])).values()];
  const changes = pendingChanges(server);
  return {
    name: collected(server, 'name') ?? server.name,
    id: server.id,
    mode: statusOf(server)?.mode ?? null,
    safe: obstacles.some(({ safe }) => safe === 'no') ? 'no' : obstacles.length > 0 ? 'unknown' : 'yes',
    obstacles,
    pendingChanges: changes,
    ...(obstacles.length === 0 && collected(server, 'nextStart') && { basis: basisOfYes(server, changes) }),
  };
}

/** Whether the server can be restarted now: it would return, and the others would keep serving meanwhile. */
export function judgeServer(server: Participant, diagnosed: Diagnosed): CheckedServer {
  const { ensemble, causes } = diagnosed;
  // After an election, each server reads and writes its data folders.
  const isLeader = leadersOf(ensemble).includes(server);
  const survivesElection = (peer: Participant) =>
    !ownObstacles(peer, diagnosed).some(({ kind, safe }) => safe === 'no' && kind !== 'configuration');
  const reliable = () =>
    ensemble.servers.filter((it) => hasResponded(it) && (!isLeader || survivesElection(it)));
  const active = causes.filter((it) => it.state === 'active' && divergences.includes(it.cause));
  const divergence = active.find(({ member }) => member === server.id) ?? active[0];
  const further = () => [
    ...(isInspected(server, diagnosed) ? [] : state.unknown(messages.processUnread)),
    ...(divergence
      ? data.unsafe(concatText`${divergence.what} ${divergence.fix ?? ''}`, { needsRecovery: true })
      : []),
    ...quorumObstacles(server, ensemble, reliable()),
  ];
  return describeServer(server, obstaclesOf(server, diagnosed, further));
}

/** Whether the server would return after any stop, such as a power cut. The service need not continue meanwhile. */
export function judgeStart(
  server: Participant,
  servers: Servers,
  ifUninspected = state.unknown(messages.processUnread),
): CheckedServer {
  const further = () => [
    ...(isInspected(server, servers) ? [] : ifUninspected),
    ...nextListObstacles(server, servers.ensemble),
  ];
  // An obstacle that concerns only the clients does not prevent the server from starting.
  const obstacles = obstaclesOf(server, servers, further).filter((it) => !it.isTriedByRestart);
  return describeServer(server, obstacles);
}

/**
 * Judges each server's start from evidence without an inspection of the next start. With `areOwnServers`, Muster
 * itself has the command of that start.
 */
export function startsInFiles(
  ensemble: Ensemble,
  members: readonly Member[],
  areOwnServers = members.every(({ site }) => site.supervisor === 'engine'),
): readonly CheckedServer[] {
  const ifUninspected = areOwnServers ? [] : state.unknown(verdictMessages.startNotInFiles);
  return ensemble.servers
    .filter((server) => hasResponded(server) && members.some((it) => it.id === server.id && isListed(it)))
    .map((server) => judgeStart(server, { ensemble, members }, ifUninspected));
}

/**
 * Lists, for a diagnosis, what will keep a running server from starting again, unless a cause already concerns that
 * server.
 */
export function restartRisks(diagnosed: Diagnosed): OutageDiagnosis['risks'] {
  const { ensemble, causes } = diagnosed;
  return ensemble.servers
    .filter((it) => hasResponded(it) || collected(it, 'process') === 'running')
    .filter(({ id }) => !causes.some((it) => it.state === 'active' && it.member === id))
    .flatMap((server) =>
      ownObstacles(server, diagnosed)
        .filter(({ safe }) => safe === 'no')
        .slice(0, 1)
        .map(({ what: reason }) => ({
          risk: 'unsafeRestart',
          member: server.id,
          what: messages.unsafe({ reason }),
          evidence: [],
        })),
    );
}
