/** How the entry points of the official, Bitnami and Confluent images turn variables into settings. */
import { type Container, splitAssignment } from './container.ts';

export interface Image {
  readonly name: 'official' | 'bitnami' | 'confluent';
  readonly reference: RegExp;
  readonly idVariable: string;
  readonly defaultId?: string;
  readonly serversVariable: string;
  /** A valid value of `serversVariable`. */
  readonly example: string;
  readonly splitServers: (list: string) => readonly (readonly [name: string, value: string, entry: string])[];
  /** The variable of each setting, and the value without it. */
  readonly settings: Readonly<Record<string, readonly [variable: string, fallback?: string]>>;
  /** The variable that takes any other setting as `NAME=VALUE`. */
  readonly extraVariable?: string;
  /** The entry point exits unless one of these is set. */
  readonly required: readonly string[];
  /** A mounted configuration file replaces the variables. */
  readonly keepsConfiguration: boolean;
}

const official: Image = {
  name: 'official',
  reference:
    /^(?:[\w-]+[.:][\w.:-]+\/)?(?:(?:docker\/)?library\/|arm64v8\/|amd64\/|31z4\/)?zookeeper(?:[:@]|$)/,
  idVariable: 'ZOO_MY_ID',
  defaultId: '1',
  serversVariable: 'ZOO_SERVERS',
  example: 'server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181',
  splitServers: (list) => list.split(/\s+/).map((entry) => [...splitAssignment(entry), entry]),
  settings: {
    dataDir: ['ZOO_DATA_DIR'],
    dataLogDir: ['ZOO_DATA_LOG_DIR'],
    tickTime: ['ZOO_TICK_TIME'],
    initLimit: ['ZOO_INIT_LIMIT'],
    syncLimit: ['ZOO_SYNC_LIMIT'],
    maxClientCnxns: ['ZOO_MAX_CLIENT_CNXNS'],
    standaloneEnabled: ['ZOO_STANDALONE_ENABLED'],
    'admin.enableServer': ['ZOO_ADMINSERVER_ENABLED'],
    'autopurge.purgeInterval': ['ZOO_AUTOPURGE_PURGEINTERVAL'],
    'autopurge.snapRetainCount': ['ZOO_AUTOPURGE_SNAPRETAINCOUNT'],
    '4lw.commands.whitelist': ['ZOO_4LW_COMMANDS_WHITELIST'],
  },
  extraVariable: 'ZOO_CFG_EXTRA',
  required: [],
  keepsConfiguration: true,
};

const bitnami: Image = {
  name: 'bitnami',
  reference: /(?:^|\/)bitnami\w*\/zookeeper(?:[:@]|$)/,
  idVariable: 'ZOO_SERVER_ID',
  defaultId: '1',
  serversVariable: 'ZOO_SERVERS',
  example: 'zk1:2888:3888,zk2:2888:3888',
  splitServers: (list) =>
    (list.match(/[^;,\s]+/g) ?? []).map((entry, index) => {
      const [address = '', id = index + 1] = entry.split(/::(?=\d+$)/);
      return [`server.${id}`, address, entry];
    }),
  settings: {
    dataDir: ['ZOO_DATA_DIR'],
    dataLogDir: ['ZOO_DATA_LOG_DIR'],
    clientPort: ['ZOO_PORT_NUMBER', '2181'],
    secureClientPort: ['ZOO_TLS_PORT_NUMBER'],
    tickTime: ['ZOO_TICK_TIME'],
    initLimit: ['ZOO_INIT_LIMIT'],
    syncLimit: ['ZOO_SYNC_LIMIT'],
    maxClientCnxns: ['ZOO_MAX_CLIENT_CNXNS'],
    maxSessionTimeout: ['ZOO_MAX_SESSION_TIMEOUT'],
    peerType: ['ZOO_PEER_TYPE'],
    reconfigEnabled: ['ZOO_RECONFIG_ENABLED'],
    quorumListenOnAllIPs: ['ZOO_LISTEN_ALLIPS_ENABLED'],
    'admin.enableServer': ['ZOO_ENABLE_ADMIN_SERVER'],
    'admin.serverPort': ['ZOO_ADMIN_SERVER_PORT_NUMBER'],
    'metricsProvider.httpPort': ['ZOO_PROMETHEUS_METRICS_PORT_NUMBER'],
    'autopurge.purgeInterval': ['ZOO_AUTOPURGE_INTERVAL'],
    'autopurge.snapRetainCount': ['ZOO_AUTOPURGE_RETAIN_COUNT'],
    '4lw.commands.whitelist': ['ZOO_4LW_COMMANDS_WHITELIST'],
  },
  required: ['ZOO_ENABLE_AUTH', 'ALLOW_ANONYMOUS_LOGIN'],
  keepsConfiguration: true,
};

/** Confluent's variable for each of these is its name in upper case with underscores. */
const confluentSettings =
  `clientPort secureClientPort clientPortAddress tickTime initLimit syncLimit maxClientCnxns
  minSessionTimeout maxSessionTimeout forceSync skipACL quorumListenOnAllIPs serverCnxnFactory sslQuorum electionAlg
  admin.enableServer admin.serverPort autopurge.purgeInterval autopurge.snapRetainCount`.split(/\s+/);

const confluent: Image = {
  name: 'confluent',
  reference: /(?:^|\/)cp-zookeeper(?:[:@]|$)/,
  idVariable: 'ZOOKEEPER_SERVER_ID',
  serversVariable: 'ZOOKEEPER_SERVERS',
  example: 'zk1:2888:3888;zk2:2888:3888',
  splitServers: (list) => list.split(';').map((entry, index) => [`server.${index + 1}`, entry.trim(), entry]),
  settings: Object.fromEntries(
    confluentSettings.map((name) => [
      name,
      [`ZOOKEEPER_${name.replace(/\.|(?<=[a-z])(?=[A-Z])/g, '_').toUpperCase()}`],
    ]),
  ),
  required: ['ZOOKEEPER_CLIENT_PORT', 'ZOOKEEPER_SECURE_CLIENT_PORT'],
  keepsConfiguration: false,
};

export const images = [official, bitnami, confluent] as const;

/** The variable of each setting, of the id and of the server lines. */
export const variablesOf = ({ idVariable, serversVariable, settings }: Image): ReadonlyMap<string, string> =>
  new Map([
    ['myid', idVariable],
    ['server.N', serversVariable],
    ...Object.entries(settings).map(([name, [variable]]) => [name, variable] as const),
  ]);

export const namedImage = ({ image }: Container): Image | undefined =>
  images.find(({ reference }) => reference.test(image ?? ''));

/** If the image is unknown, the names of its environment variables identify its type. */
export function imageOf(container: Container): Image | undefined {
  const { variables, image } = container;
  const known = namedImage(container) ?? images.find(({ idVariable }) => variables.has(idVariable));
  if (known !== undefined) return known;
  // Applications use the same names for their connection strings, which have one port for each host.
  const has = (name: string, pattern: RegExp) => pattern.test(variables.get(name)?.value ?? '');
  if (has('ZOO_SERVERS', /server\.\d/)) return official;
  if (has('ZOO_SERVERS', /:\d+:\d/)) return bitnami;
  if (has('ZOOKEEPER_SERVERS', /:\d+:\d/)) return confluent;
  return image === null
    ? images.find(({ required }) => required.some((name) => variables.has(name)))
    : undefined;
}

export const isZooKeeper = (container: Container): boolean =>
  imageOf(container) !== undefined || /zookeeper(?:[:@]|$)/.test(container.image ?? '');
