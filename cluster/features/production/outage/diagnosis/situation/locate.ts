/** Where and how one server runs, as far as the evidence shows it. */

import { posix } from 'node:path';
import type { DeploymentName, SupervisorName } from '#api/outage/repair-plan.ts';
import { escapeControls } from '#base/command-text.ts';
import { isLoopback } from '#base/loopback.ts';
import { withoutBrackets } from '#base/server-setting.ts';
import { type Deployment, deployments } from '../../repair-plan/deployments.ts';
import type { Site } from '../../repair-plan/site.ts';
import type { Manifest } from '../input/evidence.ts';
import { pathOfManifest } from '../input/manifest.ts';
import type { Participant } from '../servers/ensemble.ts';
import { listenersOf } from '../servers/listeners.ts';
import { originalOf } from '../servers/names.ts';
import { documentsOf, factOf } from '../servers/queries.ts';
import { propertyOf, runningSettings } from '../servers/running-state.ts';
import { commonProcess, startFactsOf } from './start-facts.ts';

export interface SiteOptions {
  readonly deployment?: DeploymentName | undefined;
  readonly supervisor?: SupervisorName | undefined;
  readonly namespace?: string | undefined;
  /** The container, pod or SSH destination by server id. */
  readonly names?: Readonly<Record<number, string>> | undefined;
  /** The name of the operator's computer. */
  readonly localHost?: string;
  /** The data folder of the ZooKeeper engine, if the servers are its members. */
  readonly engineFolder?: string;
}

interface Located {
  readonly id: number | null;
  readonly server: Participant | undefined;
  /** All servers in the evidence. */
  readonly present?: readonly Participant[];
  /** Another server, whose installation is assumed if this one's is unknown. */
  readonly sibling: Participant | undefined;
  /** Another server whose data is known. */
  readonly complete?: Participant | undefined;
  /** What a failed collection has recorded about a server without any other evidence. */
  readonly attempt?: Manifest | undefined;
  readonly host: string | undefined;
  readonly sharesHost: boolean;
}

const peersOf = ({ server, present = [] }: Located) => present.filter((it) => it !== server);

const containerId = /^[\da-f]{12}$/;
const asName = (value: string | undefined) => (/^\w[\w.:@-]*$/.test(value ?? '') ? value : undefined);

/** A command must never name the root folder, or depend on the working directory. */
function asPath(value: string | undefined): string | undefined {
  if (value === undefined || /[\p{Cc}\p{Cf}]/u.test(value)) return undefined;
  if (/^[A-Za-z]:[\\/]/.test(value)) return value.replace(/\\bin\\+\.\./, '');
  return (value.startsWith('/') && posix.normalize(value).replace(/\/$/, '')) || undefined;
}

export function configOf(server: Participant | undefined): string | undefined {
  if (server === undefined) return undefined;
  const [logged, folder] = [factOf(server, 'configFile'), factOf(server, 'userDir')];
  return (
    asPath(server.manifest?.values['config']) ??
    asPath(logged) ??
    asPath(logged && folder && `${folder}/${logged}`)
  );
}

function recognize(server: Participant | undefined): DeploymentName | null {
  const programs = `${server?.manifest?.values['startScript']} ${server && factOf(server, 'classPath')}`;
  // The folder `conf` of an installation can be a link to a folder with any name.
  const [[name = null] = []] = [configOf(server), server?.manifest?.values['startConfig']].flatMap((path) =>
    Object.entries(deployments).filter(
      ([, { config, program }]) => config.test(path ?? '') && (program?.test(programs) ?? true),
    ),
  );
  return name as DeploymentName | null;
}

function supervisorOf(
  found: Manifest['values'] | undefined,
  deployment: Deployment | undefined,
  hostNames: readonly (string | undefined)[],
): SupervisorName {
  const container = (['docker', 'kubernetes'] as const).find((name) => name === found?.['container']);
  // A tarball can also be installed in a container that stands for a host.
  const isContainer = deployment?.image !== undefined || found?.['pid'] === '1';
  if (found?.['source'] === undefined) {
    if (deployment?.image?.operator !== undefined || /\.svc\b/.test(hostNames.join(' '))) return 'kubernetes';
    if (isContainer && container !== undefined) return container;
    if (isContainer && hostNames.some((name) => containerId.test(name ?? ''))) return 'docker';
  } else if (container !== undefined) return container;
  const given = (['manual', 'script'] as const).find((name) => name === found?.['givenSupervisor']);
  if (given !== undefined) return given;
  if ((found?.['possibleUnits'] ?? found?.['supervisor']) !== undefined) return 'manual';
  if ((found === undefined ? deployment?.unit : found['unit']) !== undefined) return 'systemd';
  return deployment?.scripts !== undefined && (found === undefined || 'startScript' in found)
    ? 'script'
    : 'manual';
}

/** Without a process of its own, a server is taken to be supervised if a running peer is, or if its script has left no trace. */
function withPeerSupervisor(
  found: Manifest['values'] | undefined,
  peers: readonly Participant[],
): typeof found {
  if (found === undefined || ['pid', 'former_pid', 'supervisor'].some((key) => key in found)) return found;
  const running = peers.flatMap(({ manifest }) =>
    manifest?.values['pid'] && !manifest.values['containerName'] ? [manifest.values] : [],
  );
  const supervisor = running.find((it) => 'supervisor' in it)?.['supervisor'];
  if (supervisor !== undefined) return { ...found, supervisor };
  if ('initScript' in found) {
    const { initScript: _unused, ...withoutInitScript } = found;
    return running.length === 0 || running.some((it) => 'initScript' in it) ? found : withoutInitScript;
  }
  const { startScript: _assumed, ...withoutScript } = found;
  if ('scriptUnused' in found && running.length === 0) return withoutScript;
  const unit = running.find((it) => 'unit' in it && it['host'] !== found['host'])?.['unit'];
  if (unit === undefined || 'unit' in found) return found;
  const { possibleUnits, ...rest } = found;
  if (possibleUnits?.split(' ').includes(unit)) return { ...rest, unit };
  return 'pidFile' in found ? found : { ...found, supervisor: 'systemd' };
}

/** The owner of the data is the weakest evidence: root also owns a folder that was restored or newly mounted. */
function userOf(located: Located, deployment: Deployment | undefined): string | undefined {
  const [{ server }, peers] = [located, peersOf(located)];
  const own = server?.manifest?.values ?? {};
  return asName(
    (own['pid'] === undefined ? own['former_user'] : own['user']) ??
      own['givenUser'] ??
      asName(server && factOf(server, 'userName')) ??
      deployment?.user ??
      (own['user'] === 'root' ? commonProcess(peers)?.user : undefined) ??
      own['user'],
  );
}

/** The generated configuration of a crashed container can be gone. Its peers have the same port. */
function clientOf(located: Located, deployment: Deployment | undefined): Site['client'] {
  const { id, server } = located;
  const peers = peersOf(located);
  const line = server?.settings.get(`server.${id}`)?.server?.client;
  const bound = server?.settings.get('clientPortAddress')?.value ?? withoutBrackets(line?.host ?? '');
  const ofPeers =
    (located.sharesHost ? undefined : server?.manifest?.values['source']) &&
    peers.flatMap(({ manifest }) => manifest?.values['client'] ?? [])[0];
  const asked = (server?.manifest?.values['client'] || ofPeers)?.split(':').at(-1);
  const port = server?.settings.get('clientPort')?.value ?? line?.port ?? asked ?? deployment?.port;
  return {
    // A collection names another address if only that one has answered.
    host:
      (bound === '0.0.0.0' ? undefined : asName(bound)) ??
      asName(server?.manifest?.values['clientHost'] ?? '') ??
      'localhost',
    port: /^\d+$/.exec(String(port))?.[0] ?? '2181',
    isLoopbackOnly: isLoopback(bound),
  };
}

/** Without a configuration or a logged folder, a separate `dataLogDir` is possible, so it stays unknown. */
function foldersOf(server: Participant | undefined): Pick<Site, 'dataDir' | 'dataLogDir'> {
  // The folders of a collection that left the data unknown may be the very mistake.
  const isDoubtful =
    server !== undefined && documentsOf(server, 'data').some(({ state }) => state.kind === 'unknown');
  const stated = (name: string) =>
    server?.manifest?.values[isDoubtful ? `configuredD${name.slice(1)}` : name] ??
    server?.settings.get(name)?.value;
  const logs = stated('dataLogDir') ?? (server?.settings.has('dataDir') ? stated('dataDir') : undefined);
  const logged = (name: string) =>
    server && stated('dataDir')?.startsWith('/') !== true ? asPath(factOf(server, name)) : undefined;
  return {
    dataDir: asPath(stated('dataDir')) ?? logged('dataDir'),
    dataLogDir: asPath(logs) ?? logged('dataLogDir'),
  };
}

const folderSettingsOf = (server: Participant) =>
  documentsOf(server, 'configuration')
    .filter(({ file }) => file === server.settings.get('dataDir')?.file)
    .flatMap(({ assignments }) => assignments)
    .flatMap(({ name, value }) => (/^data(?:Log)?Dir/.test(name) ? `${name}=${value}` : []));

/** A container's archive and log are usually named after it, as in `proj-zoo1-1.log`. */
function nameInFiles(server: Participant | undefined): string | undefined {
  const files = server?.manifest
    ? [pathOfManifest(server.manifest)]
    : (server?.streams ?? []).flatMap(({ file, label }) => (label === '' ? file : []));
  return files.flatMap(
    (file) =>
      /(?:^|[/:])(?!before-|evidence|zookeeper-.*server-)(\w[\w-]*\d)\.(?:log|tar\.gz|tgz)$/.exec(
        file,
      )?.[1] ?? [],
  )[0];
}

/** The names that the operator or the platform has stated take precedence over those in the files. */
function namesOf(
  { id, server, sibling, attempt, sharesHost }: Located,
  { host, supervisor }: Pick<Site, 'host' | 'supervisor'>,
  options: SiteOptions,
): Pick<Site, 'name' | 'ssh' | 'container' | 'pod'> {
  const own = (server?.manifest ?? attempt)?.values ?? {};
  const given = asName(options.names?.[id ?? 1]);
  const collected = sharesHost && own['source'] === undefined ? undefined : asName(own['name']);
  const label = sharesHost
    ? undefined
    : /^[\d.]+$|:/.test(host ?? '')
      ? host?.replaceAll(':', '_')
      : host?.split('.')[0];
  const numbered = `server-${id ?? 1}`;
  if (supervisor === 'kubernetes')
    return {
      name: given ?? collected ?? label ?? nameInFiles(server) ?? numbered,
      pod: given ?? asName(own['pod']),
      container: asName(own['containerName'] ?? sibling?.manifest?.values['containerName']),
    };
  if (supervisor === 'docker') {
    // The host name of a container is its id by default, and need not be its name otherwise.
    const isUnnamed = own['name'] === own['host'] && own['containerName'] === undefined;
    const hostName = own['containerId'] ?? own['host'] ?? (server && factOf(server, 'hostName'));
    const container =
      given ?? (isUnnamed ? containerId.exec(hostName ?? '')?.[0] : asName(own['containerName']));
    return {
      name: given ?? (isUnnamed ? (nameInFiles(server) ?? label) : collected) ?? container ?? numbered,
      container,
    };
  }
  const destination = given ?? asName(own['sshDestination']);
  const port = /^\d+$/.exec(own['sshPort'] ?? '')?.[0];
  return {
    name: collected ?? label ?? numbered,
    ssh: destination === undefined ? undefined : { destination, port },
  };
}

/** An edit may have removed the setting, so a key store without a secure port counts too. */
const mayUnifyPorts = (server: Participant) =>
  [
    propertyOf(server, 'client.portUnification'),
    runningSettings(server).get('client.portUnification'),
  ].includes('true') ||
  (propertyOf(server, 'ssl.keyStore.location') !== undefined && !server.settings.has('secureClientPort'));

function secureClientOf({ id, server }: Located): Site['secureClient'] {
  const setting = (name: string) => server?.settings.get(name);
  const port = /^\d+$/.exec(setting('secureClientPort')?.value ?? '')?.[0];
  const host = asName(setting('secureClientPortAddress')?.value.replace(/^0\.0\.0\.0$/, '')) ?? 'localhost';
  const isOnly = !setting('clientPort') && !setting(`server.${id}`)?.server?.client;
  return port === undefined ? undefined : { host, port, isOnly };
}

/** An older collection has only the targets of the links. */
const startPathsOf = (values: Manifest['values'] | undefined): Site['startPaths'] =>
  values?.['startConfig'] === undefined
    ? undefined
    : {
        script: asPath(values['startScript']),
        config: asPath(values['startConfig']),
        folder: asPath(values['startFolder']),
      };

/** ZooKeeper's default `tickTime` is 3 s. */
const initLimitMsOf = ({ settings }: Participant) =>
  Number(settings.get('initLimit')?.value) * Number(settings.get('tickTime')?.value ?? 3_000) || undefined;

export function locate(located: Located, options: SiteOptions): Site {
  const { id, server, sibling, complete, attempt, host: listed, sharesHost } = located;
  const peers = peersOf(located);
  const model = configOf(server) === undefined ? (sibling ?? server) : server;
  const own = (server?.manifest ?? attempt)?.values;
  // A log does not show the supervisor, so it is taken from a collected server with the same installation.
  const peer = recognize(sibling) === recognize(model) && !sharesHost ? sibling : undefined;
  const found = withPeerSupervisor(
    own?.['source'] === undefined ? (model?.manifest ?? peer?.manifest)?.values : own,
    peers,
  );
  const deploymentName = options.deployment ?? recognize(model);
  const deployment = deploymentName === null ? undefined : deployments[deploymentName];
  const ownHost = own?.['host'] ?? (server && factOf(server, 'hostName'));
  const host = asName(listed === undefined || isLoopback(listed) ? (ownHost ?? listed) : listed);
  const supervisor =
    options.engineFolder === undefined
      ? (options.supervisor ?? supervisorOf(found, deployment, [host, model && factOf(model, 'hostName')]))
      : 'engine';
  const original = originalOf(located.server);
  const names = { ...namesOf(located, { host, supervisor }, options), ...(original && { original }) };
  const config = configOf(server) ?? (deployment?.image && deployment.configurations[0]);
  const user = userOf(located, deployment);
  return {
    id,
    ...names,
    host,
    hostName: asName(own?.['host']),
    pid: /^\d+$/.exec(own?.['pid'] ?? '')?.[0],
    isLocal:
      own?.['source']?.startsWith('local:') ??
      (names.ssh === undefined && (isLoopback(host) || (host !== undefined && host === options.localHost))),
    sharesHost,
    usesSudo: (found?.['sudo'] ?? own?.['unreadable']) !== undefined,
    deploymentName,
    deployment,
    supervisor,
    engineFolder: options.engineFolder,
    home: deployment?.config.exec(config ?? '')?.groups?.['home'],
    config,
    startPaths: startPathsOf(own),
    initScript:
      (options.supervisor ?? found?.['givenSupervisor']) ? undefined : asPath(found?.['initScript']),
    // The containers of one image differ only in their ids.
    ...foldersOf(
      deployment?.image && foldersOf(server).dataLogDir === undefined ? (complete ?? server) : server,
    ),
    folderSettings: server === undefined ? [] : folderSettingsOf(server),
    user,
    otherSupervisor: found?.['supervisor'] && escapeControls(found['supervisor']),
    start: startFactsOf(server, peers, user),
    unit: asName(found?.['unit'] ?? deployment?.unit),
    dependentUnits: own?.['dependentUnits']?.match(/\S+/g)?.map(escapeControls),
    context: /^\w[ -~]*$/.exec(found?.['context'] ?? '')?.[0],
    mayBeAbsent: own?.['pid'] === undefined && !server?.streams.length,
    namespace: asName(
      options.namespace ?? found?.['namespace'] ?? /\.([\w-]+)\.svc\b/.exec(`${host} ${ownHost}`)?.[1],
    ),
    client: {
      ...clientOf(located, deployment),
      ...(located.server && mayUnifyPorts(located.server) && { mayUseTls: true }),
    },
    secureClient: secureClientOf(located),
    listeners: server && listenersOf(server),
    initLimitMs: server && initLimitMsOf(server),
  };
}
