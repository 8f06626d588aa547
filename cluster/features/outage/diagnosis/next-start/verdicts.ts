/** Decides for each server whether it is safe to restart. "Yes" needs evidence for every check. */
import type { OutageDiagnosis } from '../../../../api/outage-diagnosis.ts';
import type { CheckedServer } from '../../../../api/restart-check.ts';
import { concatText } from '../../../../i18n/message.ts';
import { restartMessages as messages } from '../../../../i18n/messages/restart.en.ts';
import type { Member } from '../../repair-plan/situation.ts';
import { startProblems } from '../../repair-plan/start-check.ts';
import type { Ensemble, Participant } from '../servers/ensemble.ts';
import { dataOf, hasResponded, statusOf } from '../servers/queries.ts';
import { collected } from '../servers/running-state.ts';
import { commandObstacles } from './command.ts';
import { configurationObstacles } from './configuration.ts';
import { dataObstacles, epochObstacles } from './data.ts';
import { type Obstacles, obstaclesOfKind } from './obstacle.ts';
import { pendingChanges } from './pending-changes.ts';
import { leadersOf, membershipObstacles, quorumObstacles } from './quorum.ts';
import { securityObstacles } from './security.ts';
import { upgradeObstacles } from './upgrade.ts';

interface Diagnosed {
  readonly ensemble: Ensemble;
  readonly members: readonly Member[];
  readonly causes: OutageDiagnosis['causes'];
}

const [state, host, data] = [obstaclesOfKind('state'), obstaclesOfKind('host'), obstaclesOfKind('data')];

/** With one of these, an election or a synchronization can discard writes. */
const divergences = ['splitBrain', 'quorumLacksTransactions', 'incompleteTree'];

const siteOf = (server: Participant, { members }: Diagnosed) =>
  members.find(({ site }) => site.name === collected(server, 'name'))?.site;

function ownObstacles(server: Participant, diagnosed: Diagnosed): Obstacles {
  const [{ ensemble }, site] = [diagnosed, siteOf(server, diagnosed)];
  const leader = leadersOf(ensemble).find((it) => statusOf(it)?.mode === 'leader');
  return [
    ...configurationObstacles(server, ensemble),
    ...commandObstacles(server),
    ...upgradeObstacles(server),
    ...securityObstacles(server, ensemble),
    ...(site ? startProblems(site, dataOf(server)?.snapshotBytes) : []).flatMap(({ text }) =>
      host.unsafe(text),
    ),
    ...dataObstacles(server),
    ...epochObstacles(server, leader),
  ];
}

function obstaclesOf(server: Participant, diagnosed: Diagnosed): Obstacles {
  const { ensemble, causes } = diagnosed;
  if (statusOf(server) === undefined)
    return [...configurationObstacles(server, ensemble), ...state.unknown(messages.noAnswer)];
  if (!hasResponded(server)) return state.unsafe(messages.notServing);
  const own = [...ownObstacles(server, diagnosed), ...membershipObstacles(server, ensemble)];
  // After an election, each server reads and writes its data folders.
  const isLeader = leadersOf(ensemble).includes(server);
  const survivesElection = (peer: Participant) =>
    !ownObstacles(peer, diagnosed).some(({ kind, safe }) => safe === 'no' && kind !== 'configuration');
  const reliable = ensemble.servers.filter((it) => hasResponded(it) && (!isLeader || survivesElection(it)));
  const isInspected =
    ['startedAt', 'nextStart'].every((name) => collected(server, name) !== undefined) &&
    siteOf(server, diagnosed)?.start !== undefined;
  // Whatever else is wrong often follows from the first certain obstacle.
  const certain = own.filter(({ safe }) => safe === 'no');
  if (certain.length > 0) return certain.filter(({ kind }) => kind === certain[0]?.kind);
  return [
    ...own,
    ...(isInspected ? [] : state.unknown(messages.processUnread)),
    ...causes.flatMap((it) =>
      it.state === 'active' && divergences.includes(it.cause)
        ? data.unsafe(concatText`${it.what} ${it.fix ?? ''}`)
        : [],
    ),
    ...quorumObstacles(server, ensemble, reliable),
  ];
}

export function judgeServer(server: Participant, diagnosed: Diagnosed): CheckedServer {
  const obstacles = [...new Map(obstaclesOf(server, diagnosed).map((it) => [String(it.what), it])).values()];
  return {
    name: collected(server, 'name') ?? server.name,
    id: server.id,
    mode: statusOf(server)?.mode ?? null,
    safe: obstacles.some(({ safe }) => safe === 'no') ? 'no' : obstacles.length > 0 ? 'unknown' : 'yes',
    obstacles,
    pendingChanges: pendingChanges(server),
  };
}

/** For a diagnosis: what will keep a running server from starting again, unless a cause already concerns that server. */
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
