/** Compares the ids and the server lists of the containers that form one ensemble. */
import { majorityOf } from '../../../../base/majority.ts';
import { containerMessages as messages } from '../../../../i18n/messages/container.en.ts';
import { serverLines } from '../rules/deductions.ts';
import { cached } from '../servers/cached.ts';
import { localHost } from './container.ts';
import type { ContainerCheck, Problem } from './container-check.ts';
import { type DeclaredServer, variableLine } from './translate.ts';
import { hasMalformedList } from './variable-checks.ts';

/** Empty for a standalone server, and for a list that is unresolved or malformed. */
const entriesOf = cached((server: DeclaredServer) => {
  const entries = serverLines(server).flatMap((line) =>
    line.server ? { ...line.server, host: line.server.hosts[0] ?? '', line } : [],
  );
  return entries.length > 1 && !hasMalformedList(server) ? entries : [];
});

/** The evidence can hold several ensembles, and several versions of one definition. */
function peersOf(server: DeclaredServer, all: readonly DeclaredServer[]): readonly DeclaredServer[] {
  const isAlone = (it: DeclaredServer) =>
    all.every((other) => other === it || other.container.file !== it.container.file);
  const isOther = (other: DeclaredServer) =>
    other.container.form === server.container.form &&
    (other.container.file === server.container.file
      ? other.name !== server.name
      : isAlone(server) && isAlone(other));
  const isListed = (other: DeclaredServer) =>
    entriesOf(server).some(
      ({ host, ports }) =>
        other.container.hostNames.includes(host) ||
        entriesOf(other).some((it) => it.host === host && !localHost.test(host) && it.ports[0] === ports[0]),
    ) || listOf(server).text === listOf(other).text;
  return entriesOf(server).length === 0
    ? []
    : all.filter((other) => entriesOf(other).length > 0 && isOther(other) && isListed(other));
}

const namesOf = ({ image }: DeclaredServer) => ({ id: image.idVariable, list: image.serversVariable });
const idOf = ({ container, image }: DeclaredServer) => variableLine(container, image.idVariable);
const listOf = cached(({ container, image }: DeclaredServer) =>
  variableLine(container, image.serversVariable),
);

/** Finds the first entry of the server's list that is wrong. `owner` is the container with the entry's id. */
const entryCheck =
  (
    message: typeof messages.localPeer,
    isWrong: (
      entry: ReturnType<typeof entriesOf>[number],
      context: {
        server: DeclaredServer;
        owner: DeclaredServer | undefined;
        members: readonly DeclaredServer[];
      },
    ) => boolean,
  ) =>
  (server: DeclaredServer, all: readonly DeclaredServer[]): Problem | null => {
    const members = [server, ...peersOf(server, all)];
    if (
      new Set(members.map(({ id }) => id)).size < members.length ||
      !entriesOf(server).some(({ id }) => id === server.id)
    )
      return null;
    const entry = entriesOf(server).find((it) =>
      isWrong(it, { server, members, owner: members.find(({ id }) => id === it.id) }),
    );
    return entry === undefined
      ? null
      : { fix: message({ ...namesOf(server), member: entry.id }), evidence: [idOf(server), entry.line] };
  };

const isNamed =
  (host: string) =>
  ({ container }: DeclaredServer) =>
    container.hostNames.includes(host);

export const memberChecks: Readonly<Record<string, ContainerCheck>> = {
  unlistedId: {
    effect: ['idNotInPeerList', 'startup'],
    find(server) {
      const ids = entriesOf(server).map(({ id }) => id);
      if (server.id === null || ids.length === 0 || ids.includes(server.id)) return null;
      return {
        fix: messages.unlistedId({ ...namesOf(server), ids: ids.join(', ') }),
        evidence: [idOf(server), listOf(server)],
      };
    },
  },
  sharedId: {
    effect: ['duplicateId', 'peer'],
    find(server, all) {
      if (server.id === null || entriesOf(server).length === 0) return null;
      if ((server.container.replicas ?? 1) > 1)
        return {
          fix: messages.replicatedId(namesOf(server)),
          evidence: [idOf(server)],
          isUncertain: !server.container.isComplete,
        };
      const twin = peersOf(server, all).find(({ id }) => id === server.id);
      return twin === undefined
        ? null
        : { fix: messages.sharedId(namesOf(server)), evidence: [server, twin].map(idOf) };
    },
  },
  differentLists: {
    effect: ['serverListsDiffer', 'peer'],
    find(server, all) {
      const other = peersOf(server, all).find(
        ({ listed }) => String(listed?.voters) !== String(server.listed?.voters),
      );
      return other === undefined
        ? null
        : { fix: messages.differentLists(namesOf(server)), evidence: [server, other].map(listOf) };
    },
  },
  localPeer: {
    effect: ['invalidConfiguration', 'peer'],
    find: entryCheck(
      messages.localPeer,
      ({ id, host }, { server }) =>
        server.container.hasOwnNetwork &&
        localHost.test(host) &&
        (id !== server.id || (host !== '0.0.0.0' && !listensEverywhere(server))),
    ),
  },
  otherContainer: {
    effect: ['invalidConfiguration', 'peer'],
    find: entryCheck(messages.otherContainer, ({ id, host }, { members }) => {
      const named = members.filter(isNamed(host));
      return (
        named.length > 0 && named.every((it) => it.container.hasOwnNetwork && it.id !== null && it.id !== id)
      );
    }),
  },
  otherPeerPorts: {
    effect: ['invalidConfiguration', 'peer'],
    find: entryCheck(
      messages.otherPeerPorts,
      ({ id, host, ports }, { owner }) =>
        owner !== undefined &&
        isNamed(host)(owner) &&
        entriesOf(owner).some((own) => own.id === id && String(own.ports) !== String(ports)),
    ),
  },
  unknownName: {
    find: entryCheck(
      messages.unknownName,
      ({ host }, { owner, members }) =>
        owner?.container.hasOwnNetwork === true &&
        /^[\w-]+$/.test(host) &&
        !localHost.test(host) &&
        !members.some(isNamed(host)),
    ),
  },
  hostAddress: {
    find: entryCheck(
      messages.hostAddress,
      ({ id, host, ports }, { server }) =>
        id === server.id &&
        server.container.hasOwnNetwork &&
        host.includes('.') &&
        !localHost.test(host) &&
        !isNamed(host)(server) &&
        !listensEverywhere(server) &&
        server.container.ports.some(({ target }) => ports.includes(Number(target))),
    ),
  },
  tooFewReplicas: {
    effect: ['noQuorum', 'peer'],
    find(server) {
      const {
        name,
        container: { replicas, form },
      } = server;
      const voters = entriesOf(server).filter(({ isObserver }) => !isObserver);
      const arePods =
        form === 'kubernetes' && voters.every(({ host }) => host.replace(/-\d+\..*/, '') === name);
      if (!arePods || replicas === null || replicas >= voters.length) return null;
      return {
        fix: messages.tooFewReplicas({ ...namesOf(server), voters: voters.length }),
        evidence: [listOf(server)],
        isUncertain: replicas >= majorityOf(voters.length),
      };
    },
  },
  standaloneReplicas: {
    find: (server) =>
      server.hasDefaults &&
      (server.container.replicas ?? 1) > 1 &&
      !server.container.variables.has(server.image.serversVariable)
        ? { fix: messages.standaloneReplicas(namesOf(server)), evidence: [listOf(server)] }
        : null,
  },
  unlistedServers: {
    find(server, all) {
      const lacksList = ({ hasDefaults, container, image }: DeclaredServer) =>
        hasDefaults &&
        container.file === server.container.file &&
        container.variables.has(image.idVariable) &&
        !container.variables.has(image.serversVariable);
      const other = lacksList(server) ? all.find((it) => lacksList(it) && it.id !== server.id) : undefined;
      return other === undefined
        ? null
        : { fix: messages.unlistedServers(namesOf(server)), evidence: [server, other].map(idOf) };
    },
  },
};

const listensEverywhere = ({ settings }: DeclaredServer): boolean =>
  settings.get('quorumListenOnAllIPs')?.value === 'true';
