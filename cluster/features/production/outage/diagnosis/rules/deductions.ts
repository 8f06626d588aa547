/** Causes that follow from configuration files, listings and data directories, or from comparing servers. */

import { isLoopback } from '#base/loopback.ts';
import { diagnosisMessages as messages, diagnosisSteps as texts } from '#i18n/messages/diagnosis.en.ts';
import type { Observation } from '../input/evidence.ts';
import { cached } from '../servers/cached.ts';
import { type Ensemble, mostCommon, type Participant } from '../servers/ensemble.ts';
import { type Listener, listenersOf, listenerText } from '../servers/listeners.ts';
import { copyName } from '../servers/owners.ts';
import {
  documentsOf,
  evidenceOf,
  factOf,
  hasStopped,
  isServing,
  needsSnapshot,
  serverWithId,
  servingVoters,
  signsOf,
  versionOf,
} from '../servers/queries.ts';
import { collected, collectedWords } from '../servers/running-state.ts';
import { signOf } from '../servers/signs.ts';
import type { Deduction } from './cause-rule.ts';
import { findRefusals } from './refused-configuration.ts';
import { step } from './steps.ts';
import { connectionRefused } from './system-errors.ts';

export type Deduce = (ensemble: Ensemble) => readonly Deduction[];

/** Applies a check of one server's files, unless that server is serving and so disproves it. */
const ownFiles =
  (check: (server: Participant) => Deduction['evidence']): Deduce =>
  ({ servers }) =>
    servers.flatMap((server) => {
      const evidence = isServing(server) ? [] : check(server);
      return evidence.length === 0 ? [] : [{ scope: 'startup', server, evidence }];
    });

/** A server that has reached an election has read its configuration and its data. */
export const hasStarted = ({ history, manifest }: Participant): boolean =>
  manifest?.values['process'] !== 'stopped' && ['looking', 'follower', 'leader'].includes(history.role);

export const serverLines = ({ settings }: Participant) =>
  [...settings.values()].filter(({ server }) => server !== null);

/** A server that is serving has its tree in memory, and finds the damage only at its next start. */
export const damagedFiles =
  (name: RegExp): Deduce =>
  ({ servers }) =>
    servers.flatMap((server): Deduction[] => {
      const evidence = documentsOf(server, 'damage').flatMap((file) =>
        name.test(file.name) ? [file.evidence] : [],
      );
      const variant = isServing(server) ? { what: messages.damagedWhileServing } : {};
      return evidence.length === 0 ? [] : [{ scope: 'startup', server, evidence, ...variant }];
    });

export const emptyLogs = ownFiles((server) =>
  documentsOf(server, 'listedFile').flatMap(({ name, isEmpty, evidence }) =>
    isEmpty && name.startsWith('log.') && !hasStarted(server) ? [evidence] : [],
  ),
);

/** Epoch files are stored with the snapshots, so they show that the listing is not of a separate `dataLogDir`. */
export const logsWithoutSnapshot = ownFiles((server) => {
  const files = documentsOf(server, 'listedFile');
  const named = (pattern: RegExp) => files.filter(({ name }) => pattern.test(name));
  const isMissing = named(/^snapshot/).length === 0 && named(/Epoch/).length > 0;
  return needsSnapshot(server) && isMissing && !hasStarted(server)
    ? named(/^log/).map(({ evidence }) => evidence)
    : [];
});

/** ZooKeeper ignores a truncated snapshot, and then reports that it has none. */
export const ignoredSnapshots = ownFiles((server) => {
  const error = currentAttempt(server).findLast(({ signature }) =>
    signature.keyword.startsWith('No snapshot found'),
  );
  const snapshots = documentsOf(server, 'listedFile').filter(({ name }) => name.startsWith('snapshot.'));
  return error === undefined || snapshots.length === 0
    ? []
    : [...evidenceOf(error), ...snapshots.map(({ evidence }) => evidence)];
});

/** The volumes in the output of `df` that hold the server's data. */
export function dataVolumes(server: Participant) {
  const volumes = documentsOf(server, 'volume').toSorted((a, b) => b.mount.length - a.mount.length);
  const folders = ['dataDir', 'dataLogDir'].flatMap(
    (name) => server.settings.get(name)?.value ?? factOf(server, name) ?? [],
  );
  if (folders.length === 0) return volumes.filter(({ mount }) => /zookeeper|\bzk/i.test(mount));
  return folders.flatMap(
    (folder) => volumes.find(({ mount }) => `${folder}/`.startsWith(mount.replace(/\/?$/, '/'))) ?? [],
  );
}

export const hasSpace = (server: Participant): boolean =>
  dataVolumes(server).length > 0 && !dataVolumes(server).some(({ isFull }) => isFull);

export const fullVolumes = ownFiles((server) =>
  dataVolumes(server).flatMap(({ isFull, evidence }) => (isFull ? [evidence] : [])),
);

/** Release 3.4 keeps serving when it cannot write a snapshot. One empty snapshot may still be in progress. */
export const emptySnapshots: Deduce = ({ servers }) =>
  servers.flatMap((server): Deduction[] => {
    const byName = new Map(documentsOf(server, 'listedFile').map((file) => [file.name, file]));
    const newest = [...byName.values()]
      .filter(({ name }) => name.startsWith('snapshot.'))
      .sort((a, b) => Number(`0x${a.name.split('.')[1]}`) - Number(`0x${b.name.split('.')[1]}`))
      .slice(-2);
    if (
      newest.length < 2 ||
      !newest.every(({ isEmpty }) => isEmpty) ||
      !isServing(server) ||
      hasSpace(server)
    )
      return [];
    return [
      {
        scope: 'process',
        server,
        evidence: newest.map(({ evidence }) => evidence),
        what: messages.emptySnapshots,
        needsData: true,
      },
    ];
  });

export const unlistedIds = ownFiles((server) => {
  const [myid] = documentsOf(server, 'myid');
  const listed = server.listed?.all ?? [];
  const isUnlisted = typeof myid?.id === 'number' && listed.length > 1 && !listed.includes(myid.id);
  return isUnlisted && !hasStarted(server) ? [myid.evidence, ...serverLines(server)] : [];
});

/** Any later message shows that ZooKeeper has accepted its configuration. */
export function hasAcceptedConfiguration(server: Participant): boolean {
  const run = server.observations.at(-1)?.entry.run;
  return isServing(server) || hasStarted(server) || (run !== undefined && run.id !== null);
}

export const refusedConfigurations: Deduce = ({ servers }) =>
  servers
    .filter((server) => !hasAcceptedConfiguration(server))
    .flatMap((server) =>
      findRefusals(server).certain.map(
        (refusal): Deduction => ({ scope: 'startup', server, evidence: refusal.evidence, refusal }),
      ),
    );

/** A comment or quotes become part of the path, so ZooKeeper looks for `myid` in a folder that does not exist. */
export const hasMistypedDataDir = ({ settings }: Participant): boolean =>
  /\s#|^["']/.test(settings.get('dataDir')?.value ?? '');

/** A server whose client port is also its quorum or election port reports that another process uses it. */
export function reusedPortLines({ id, settings }: Participant): Deduction['evidence'] {
  const [own, client] = [settings.get(`server.${id}`), settings.get('clientPort')];
  const port = Number(client?.value ?? own?.server?.client?.port);
  const hasOwnAddress =
    settings.has('clientPortAddress') || (own?.server?.client?.host ?? '0.0.0.0') !== '0.0.0.0';
  return own?.server?.ports.includes(port) && !hasOwnAddress ? [...(client ? [client] : []), own] : [];
}

export const reusedPorts = ownFiles(reusedPortLines);

export const sharedIds: Deduce = ({ servers }) => {
  const withId = (id: number) =>
    servers.filter(
      (server) => server.id === id && server.history.role !== 'standalone' && !copyName.test(server.name),
    );
  const shared = [...new Set(servers.flatMap(({ id }) => id ?? []))].filter((id) => withId(id).length > 1);
  // If several ids occur twice, the evidence is of two ensembles, or was collected twice.
  return (shared.length === 1 ? shared : []).flatMap((id): Deduction[] => {
    const twins = withId(id);
    const server = twins.findLast((twin) => !isServing(twin)) ?? twins.at(-1);
    const evidence = twins.flatMap((twin) => {
      const logged = twin.observations.findLast(({ entry }) =>
        new RegExp(`myid[:=]${id}\\b`).test(entry.text),
      );
      const [myid] = documentsOf(twin, 'myid');
      const shown = logged ?? twin.observations.at(-1);
      return myid?.id === id ? [myid.evidence] : shown === undefined ? [] : evidenceOf(shown).slice(0, 1);
    });
    return [{ scope: 'startup', server, evidence }];
  });
};

/** The servers whose list is not the most common one. */
export const deviatingServers = cached(({ servers }: Ensemble): readonly Participant[] => {
  const lists = servers.flatMap(({ listed }) => (listed === null ? [] : [listed.voters]));
  // Of equally common lists, that of a serving member is the ensemble's.
  const serving = servers.flatMap((server) =>
    isServing(server) && server.listed?.voters.length ? [server.listed.voters] : [],
  );
  const expected = String(mostCommon([...serving, ...lists.filter((list) => list.length > 0)]) ?? '');
  return servers.filter(({ listed }) => listed !== null && String(listed.voters) !== expected);
});

export function listEvidence(server: Participant, { servers }: Ensemble): Deduction['evidence'] {
  const other = servers.find(
    ({ listed }) => listed?.voters.length && String(listed.voters) !== String(server.listed?.voters),
  );
  const [own, others] = [serverLines(server), other === undefined ? [] : serverLines(other)];
  const without = (lines: typeof own, present: typeof own) =>
    lines.filter(({ text }) => !present.some((line) => line.text.split('=')[0] === text.split('=')[0]));
  const differing = [...without(own, others), ...without(others, own)];
  const standalone = own.length === 0 ? documentsOf(server, 'status').map(({ evidence }) => evidence) : [];
  return [...standalone, ...(differing.length > 0 ? differing : own)];
}

/** A server that runs standalone, although the others try to reach it as a member. */
export const standaloneMembers: Deduce = ({ servers }) =>
  servers.flatMap((server) => {
    if (server.history.role !== 'standalone' || server.listed !== null || server.id === null) return [];
    const start = server.observations.findLast((it) => signOf(it)?.role === 'standalone');
    const wanted = servers
      .filter((other) => other !== server)
      .flatMap((other) => signsOf(other, 'unreachable', 'contact'))
      .findLast(({ values }) => Number(values['peer']) === server.id);
    if (start === undefined || wanted === undefined) return [];
    return [{ scope: 'peer', server, evidence: [start, wanted].flatMap(evidenceOf) }];
  });

/** A difference is only a risk while all servers work in one quorum. */
export const differingLists: Deduce = (ensemble) => {
  const { servers, voters } = ensemble;
  const roleOf = (server: Participant) => documentsOf(server, 'status').at(-1)?.mode ?? server.history.role;
  const isSplit = servingVoters(ensemble).filter((server) => roleOf(server) === 'leader').length > 1;
  const isStuck = (server: Participant) =>
    server.history.state === 'notServing' && !hasStopped(server, ensemble);
  const hasNoState = servers.every(({ history }) => history.state === 'unknown');
  return deviatingServers(ensemble).flatMap((server) => {
    const isAlone = server.listed?.all.length === 0;
    // A standalone server without a member's id may have nothing to do with the ensemble.
    const isMember = voters.includes(server.id ?? -1);
    const isHarmful = isAlone ? isMember : isSplit || hasNoState || servers.some(isStuck);
    return isHarmful ? [{ scope: 'peer', server, evidence: listEvidence(server, ensemble) }] : [];
  });
};

/** The observations since the server last served or started. */
function currentAttempt({ observations, history }: Participant): readonly Observation[] {
  const start = observations.findLastIndex(({ signature }) => signature.startsProcess);
  return observations.slice(Math.max(0, start, history.recoveries.at(-1) ?? 0));
}

/** The last failed connection to each peer from which nothing has been heard since. */
function unreachablePeers(server: Participant): readonly Observation[] {
  const latest = new Map<string | undefined, Observation>();
  for (const observation of currentAttempt(server))
    if (['unreachable', 'contact'].includes(signOf(observation)?.sign ?? ''))
      latest.set(observation.values['peer'], observation);
  return [...latest.values()].filter((observation) => signOf(observation)?.sign === 'unreachable');
}

/** Allows for a server that is about to bind its port, and for clocks that differ slightly. */
const marginMs = 5_000;

/** A refused connection is normally a stopped peer. Here the peer's own log shows that it was listening. */
export const refusingPeers: Deduce = (ensemble) =>
  ensemble.servers.flatMap((reporter) =>
    unreachablePeers(reporter).flatMap((refusal) => {
      const peer = serverWithId(ensemble, Number(refusal.values['peer']));
      const bind = peer?.observations.findLast(({ values }) => values['bound'] !== undefined);
      const at = refusal.entry.at;
      if (peer === undefined || bind === undefined || at === null || peer.history.state === 'down') return [];
      const { run } = bind.entry;
      const wasRunning =
        (bind.entry.at ?? at) < at - marginMs && Math.min(run.lastAt ?? 0, peer.lastAt ?? 0) > at;
      const isLatest = peer.observations.at(-1)?.entry.run === run;
      const hasJoined = isServing(peer) && isServing(reporter);
      if (!wasRunning || !isLatest || hasJoined || !connectionRefused.test(refusal.entry.text)) return [];
      const evidence = [...evidenceOf(refusal), ...evidenceOf(bind)];
      return [{ scope: 'peer', server: peer, evidence, what: messages.peerRefuses }];
    }),
  );

/** Returns the election sockets of the process if all are on loopback and a listed peer runs on another host. */
function hiddenElectionSockets(server: Participant, servers: readonly Participant[]): readonly Listener[] {
  const port = Number(server.settings.get(`server.${server.id}`)?.server?.ports[1]);
  const sockets = listenersOf(server).filter((it) => it.port === port);
  const addressesOf = (it: Participant) =>
    collectedWords(it, 'addresses').filter((word) => !isLoopback(word));
  const isRemote = (peer: Participant) =>
    server.settings.has(`server.${peer.id}`) &&
    (addressesOf(peer).some((address) => !addressesOf(server).includes(address)) ||
      (collected(peer, 'machine') !== collected(server, 'machine') &&
        collectedWords(peer, 'peerPorts').includes(`${server.id}:election:${port}:refused`)));
  return sockets.every(({ address }) => isLoopback(address)) && servers.some(isRemote) ? sockets : [];
}

/** Debian maps a host's own name to 127.0.1.1, where peers on other hosts cannot reach it. */
export const loopbackListeners: Deduce = ({ servers }) =>
  servers.flatMap((server): Deduction[] => {
    const what = messages.listensOnLoopback;
    const steps = () => [step(texts.bindReachableAddress)];
    const [socket] = isServing(server) ? [] : hiddenElectionSockets(server, servers);
    if (socket !== undefined) {
      const text = `the process listens on ${listenerText(socket)}`;
      const evidence = [{ file: server.manifest?.folder ?? server.name, line: null, text }];
      // The process keeps this socket after the name has been corrected, so the plan restarts it.
      return [{ scope: 'process', server, evidence, what, steps }];
    }
    const bind = server.observations.findLast(({ values }) => values['bound'] !== undefined);
    if (isServing(server) || bind === undefined || !isLoopback(bind.values['bound'])) return [];
    const remote = unreachablePeers(server).find(({ entry }) =>
      /address \S*\/(?!127\.|0\.)\d+\./.test(entry.text),
    );
    if (remote === undefined) return [];
    return [{ scope: 'peer', server, evidence: [bind, remote].flatMap(evidenceOf), what, steps }];
  });

/**
 * A server with a higher id closes an election connection, and connects back to the address that was announced in it.
 * Releases 3.5.0 to 3.5.7 and 3.6.0 do so even for the wildcard address (ZOOKEEPER-2164).
 */
export const mayAnnounceWildcard = (server: Participant): boolean =>
  /^3\.(?:5(?:\.[0-7])?|6\.0)$/.test(versionOf(server) ?? '3.5');

export function announcedWildcard(server: Participant): Deduction['evidence'] {
  if (!mayAnnounceWildcard(server)) return [];
  const own = server.settings.get(`server.${server.id}`);
  if (own !== undefined) return own.server?.hosts[0] === '0.0.0.0' ? [own] : [];
  const bind = server.observations.findLast(({ values }) => values['bound'] !== undefined);
  return bind?.entry.text.includes('port: /0.0.0.0:') ? evidenceOf(bind) : [];
}

export const wildcardAddresses: Deduce = (ensemble) =>
  ownFiles((server) => {
    const contacts = currentAttempt(server).filter((it) => signOf(it)?.sign === 'contact');
    const isDropped = ({ signature }: Observation) => signature.keyword.startsWith('Have smaller');
    const last = contacts.findLast(isDropped);
    const withPeer = contacts.filter(({ values }) => values['peer'] === last?.values['peer']);
    const address = announcedWildcard(server);
    return last && withPeer.length > 1 && withPeer.every(isDropped) && address.length > 0
      ? [...address, ...evidenceOf(last)]
      : [];
  })(ensemble).map((found) => ({ ...found, what: messages.wildcardAddress }));

/** The wait for votes doubles each time, so it reaches this value after about as long without a vote. */
const longElectionMs = 25_600;

/** A server also refuses clients during an ordinary election, so only a longer period counts. */
function lastingRefusals(attempt: readonly Observation[]): readonly Observation[] {
  const refusals = attempt.filter(({ values }) => values['refusesClients'] !== undefined);
  const [first, last] = [refusals[0], refusals.at(-1)];
  return first && last && (last.entry.at ?? 0) - (first.entry.at ?? 0) >= longElectionMs ? [first, last] : [];
}

export const lostQuorum: Deduce = (ensemble) => {
  const { servers, voters, voterCount, majority } = ensemble;
  const serving = servingVoters(ensemble);
  if (serving.length >= majority) return [];
  const isLooking = (server: Participant) =>
    ['notServing', 'unknown'].includes(server.history.state) && !hasStopped(server, ensemble);
  // A log without INFO entries shows no election, but a follower warns of the first proposal that it gets.
  const proposals = servers.flatMap(
    ({ observations }) =>
      observations.findLast(({ values }) => values['receivedZxid'] !== undefined)?.entry.at ?? [],
  );
  const isCurrent = ({ entry }: Observation) => proposals.every((at) => (entry.at ?? at) >= at);
  const isolated = servers.filter(isLooking).flatMap((server) => {
    // The log of a leader that stays silent after this server gave up is older, not a sign of a quorum.
    const attempt = currentAttempt(server);
    const since = attempt.find((it) => signOf(it)?.role === 'looking')?.entry.at ?? 0;
    if (
      serving.some(
        (other) => documentsOf(other, 'status').length > 0 || (other.lastAt ?? 0) > since + marginMs,
      )
    )
      return [];
    const peers = unreachablePeers(server).filter(
      (it) => isCurrent(it) && voters.includes(Number(it.values['peer'])),
    );
    const resigned = attempt.filter(({ signature }) =>
      signature.keyword.startsWith('Not sufficient followers'),
    );
    if (voterCount - peers.length < majority) return [...resigned.slice(-1), ...peers];
    const longWaits = attempt.filter(({ values }) => Number(values['waitMs']) >= longElectionMs);
    return serving.length === 0 && signsOf(server, 'contact').length === 0
      ? [...resigned.slice(-1), ...longWaits.slice(-1), ...lastingRefusals(attempt)]
      : [];
  });
  const responses = servers.flatMap((server) =>
    isServing(server) ? [] : documentsOf(server, 'status').slice(-1),
  );
  const isConfirmed = serving.length === 0 && voterCount - responses.length < majority;
  if (isolated.length === 0 && !isConfirmed) return [];
  const evidence = [...isolated.flatMap(evidenceOf), ...responses.map(({ evidence }) => evidence)];
  return [{ scope: 'quorum', server: undefined, evidence }];
};
