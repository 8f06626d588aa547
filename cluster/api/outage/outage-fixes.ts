/** The fixes for each cause of an outage. The diagnosis selects one, and the cause's runbook page lists them all. */

import type { DisplayText } from '#i18n/message.ts';
import { fixMessages } from '#i18n/messages/fix.en.ts';
import type { OutageCause } from './outage-causes.ts';

type FixName = keyof typeof fixMessages;

export interface Fix {
  /** Without `on`, it is also the name of the cause, or of the message in `diagnosisMessages` for its variant. */
  readonly name: FixName;
  /** The error must contain one of these texts. `…` separates parts that it must all contain. */
  readonly on?: readonly string[];
  /**
   * The messages in `on` also show the cause, so they need no signature in its rule. `anywhere` is for the words with
   * which only ZooKeeper refuses to start, and `inServer` for those that another program can also log.
   */
  readonly detects?: 'anywhere' | 'inServer';
  /** The other explanations, the likeliest first. */
  readonly others?: readonly FixName[];
}

/** What a fix shows for a value that is not in the evidence. */
export const fixPlaceholders = {
  config: 'zoo.cfg',
  dataDir: 'DATA_DIR',
  dataLogDir: 'DATA_LOG_DIR',
  file: 'DATA_DIR',
  host: 'HOST',
  port: 'PORT',
  address: 'HOST:2181',
  bytes: 'BYTES',
  pid: 'PID',
  setting: 'SETTING',
  value: 'VALUE',
  variable: 'NAME',
  word: 'ruok',
  znode: 'PATH',
};

export function fixText(name: FixName, values = fixPlaceholders): DisplayText {
  const message = fixMessages[name];
  return typeof message === 'function' ? message(values) : message;
}

const refusal = (name: FixName, ...on: readonly string[]): Fix => ({ name, on, detects: 'anywhere' });
const serverError = (name: FixName, ...on: readonly string[]): Fix => ({ name, on, detects: 'inServer' });

const serverLibraries = [
  'com/codahale/metrics',
  'org/xerial/snappy/SnappyOutputStream',
  'org/xerial/snappy/SnappyInputStream',
];

/** The messages in which ZooKeeper and systemd report a value of ZooKeeper's `ExitCode`. */
const exitCode = (code: number) => [`JVM with code ${code}`, `code=exited, status=${code}/`];

/** The messages of these fixes are specific enough to be explained without a cause too. */
export const loginFixes: readonly Fix[] = [
  { name: 'clockSkew', on: ['Clock skew too great'] },
  {
    name: 'kerberosRealm',
    on: ['Cannot locate default realm', 'Cannot locate KDC', 'Cannot get kdc for realm'],
  },
  { name: 'kerberosRule', on: ['NoMatchingRule', 'name based on Kerberos authentication rules'] },
  { name: 'keytab', on: ['No password provided', 'Unable to obtain password', 'asked for a password'] },
  {
    name: 'outdatedKeytab',
    on: [
      'Pre-authentication information was invalid',
      'Mechanism level: Checksum failed',
      'LoginException: Checksum failed',
      'Cannot find key of appropriate type',
    ],
  },
  { name: 'unknownPrincipal', on: ['Client not found in Kerberos'] },
  {
    name: 'unreachableKdc',
    on: [
      'LoginException: Connection refused',
      'LoginException: Receive timed out',
      'LoginException: ICMP Port Unreachable',
      'Krb5LoginModule…PortUnreachableException',
    ],
  },
  { name: 'kdcReply', on: ['Message stream modified (41)'] },
  { name: 'fipsMode', on: ['FIPS mode…DIGEST-MD5'] },
];

export const emptyTrustStoreFix: Fix = {
  name: 'emptyTrustStore',
  on: ['trustAnchors parameter must be non-empty'],
};

/** The first fix that applies is selected. The last of each cause always applies. */
export const outageFixes: Readonly<Record<OutageCause, readonly Fix[]>> = {
  deletedFiles: [{ name: 'deletedFiles' }],
  diskFull: [{ name: 'emptySnapshots' }, { name: 'diskFull', others: ['orInodes'] }],
  permissionDenied: [
    { name: 'readOnlyMount' },
    { name: 'logFolder', on: ['.out:', '../logs', 'gc.log'] },
    { name: 'bitnamiVolume', on: ['/bitnami'], others: ['orSelinux'] },
    { name: 'failedChown', on: ['chown:'], others: ['orSelinux'] },
    { name: 'permissionDenied', others: ['orDataPath', 'orIgnoredGroup', 'orSelinux'] },
  ],
  outOfMemory: [
    { name: 'killedForMemory', others: ['orGrowth'] },
    { name: 'hostOutOfMemory', others: ['orSeccomp'] },
    { name: 'threadLimit', on: ['native thread', '(EAGAIN)'] },
    { name: 'otherMemory', on: ['irect buffer memory', 'Metaspace'] },
    { name: 'outOfMemory', others: ['orGrowth'] },
  ],
  missingMyid: [{ name: 'missingMyid', others: ['orMyidElsewhere', 'orSingleServer'] }],
  idNotInPeerList: [{ name: 'idNotInPeerList', others: ['orDynamicList', 'orListPosition'] }],
  duplicateId: [{ name: 'duplicateId', others: ['orOwnAddress'] }],
  invalidConfiguration: [
    { name: 'invalidMyid', others: ['orSingleServer'] },
    { name: 'foreignAddress', others: ['orStaleAddress'] },
    { name: 'wildcardAddress' },
    { name: 'invalidPort' },
    { name: 'mistypedDataDir' },
    { name: 'unreadableKeyStore' },
    { name: 'foldersSwapped' },
    { name: 'logsInDataDir' },
    { name: 'snapshotsInLogDir' },
    { name: 'filesInWrongFolder' },
    { name: 'reusedPort' },
    refusal(
      'anonymousLogin',
      'Set the environment variable ALLOW_ANONYMOUS_LOGIN',
      'ZOO_ENABLE_AUTH environment variable',
    ),
    refusal('bitnamiServers', 'should follow the next syntax'),
    refusal(
      'bitnamiVariable',
      'ZOO_…should have the same length',
      'ZOO_…bound to the same port',
      'allowed values for ZOO_',
      'ZOO_PEER_TYPE environment',
    ),
    refusal('emptyVariable', 'libzookeeper.sh…value is required'),
    { name: 'missingVariable', on: ['ZOOKEEPER_…is required', 'environment variable'] },
    refusal(
      'dynamicFile',
      'must be in a separate dynamic config',
      'dynamic file should…version inside',
      'ConfigException: Unrecognised parameter',
    ),
    refusal('peerType', 'Unrecognised peertype'),
    refusal('electionAlgorithm', 'Invalid electionAlg value', 'Election Algorithm …is not supported'),
    refusal('noParticipants', 'number of participants should be', 'Observers w/o '),
    refusal(
      'serverGroups',
      'Server …is in multiple groups',
      'Server …is not in a group',
      'must be in exactly one group',
    ),
    refusal('samePorts', 'and election port must be different'),
    refusal('multiAddress', 'Multiple address feature is disabled', 'addresses should have similar roles'),
    refusal('sessionTimeouts', 'must not be larger than maxSessionTimeout'),
    refusal('quorumSasl', 'so cannot enable quorum.auth'),
    refusal(
      'authScheme',
      'No auth provider configured for the SSL',
      'enforce.auth.schemes must be',
      'Authentication scheme …is not available',
      'SSLContext with specified auth provider',
    ),
    refusal('digestAlgorithm', 'support this ACL digest algorithm'),
    refusal('metricsProvider', 'metrics provider class was not found', 'Cannot boot MetricsProvider'),
    refusal('largeId', 'but Server ID is too large'),
    refusal('valueTooLow', 'numSelectorThreads must be at least', 'Buffer starting size…must be greater'),
    refusal(
      'missingFolder',
      'automatic data directory creation is disabled',
      'fix the path or run initialize',
    ),
    refusal('storeType', 'Unable to auto-detect store file type', 'Bad value for zookeeper.ssl'),
    refusal('passwordFile', 'when reading secret from file'),
    refusal('canonicalName', 'ConfigException: Unable to canonicalize'),
    refusal('clientAddress', 'QuorumPeerConfig$ConfigException…UnknownHostException'),
    serverError('className', "Couldn't instantiate", 'SSLContext from supplier source'),
    serverError('notABoolean', "Invalid option …Choose 'true'"),
    serverError('portRange', 'port out of range'),
    serverError('privilegedPort', 'Permission denied…Net.bind'),
    refusal(
      'missingSetting',
      'dataDir is not set',
      'Exception: clientPort is not set',
      'lientPortAddress is set but',
      'tickTime is not set',
      'initLimit is not set',
      'syncLimit is not set',
      'Unable to determine dataDir',
    ),
    { name: 'missingDynamicFile', on: ['.dynamic…No such file', '.dynamic…file is missing'] },
    {
      name: 'missingConfiguration',
      on: ['file is missing', 'o such file or directory'],
      others: ['orImage'],
    },
    refusal(
      'extraArgument',
      'Invalid number of arguments:[',
      'NumberFormatException: For input string…zoo.cfg"',
      'Invalid arguments, exiting…NumberFormatException',
    ),
    refusal(
      'serverLine',
      'does not have the form',
      'Missing election port for server',
      "but has no matching ']:'",
      'have a port after colon',
      'IndexOutOfBounds…QuorumPeerConfig.parseProperties',
      'NumberFormatException…|…QuorumPeerConfig.parseProperties',
      'NumberFormatException…;218…QuorumPeerConfig.parseProperties',
    ),
    { name: 'serviceVariable', on: ['tcp://'] },
    { name: 'notANumber', on: ['NumberFormatException'] },
    { name: 'backslashes', on: ['Malformed \\u'] },
    refusal('needsNetty', "SSL isn't supported in NIOServerCnxn"),
    refusal('twoClientPorts', 'is different from client address'),
    { name: 'invalidConfiguration' },
  ],
  emptyTransactionLog: [{ name: 'emptyTransactionLog' }],
  corruptLog: [
    { name: 'damagedWhileServing' },
    { name: 'logGap' },
    { name: 'corruptLog', others: ['orDisposable'] },
  ],
  corruptSnapshot: [{ name: 'corruptSnapshot', others: ['orDisposable'] }],
  missingSnapshot: [
    { name: 'upgradeWithoutSnapshot' },
    { name: 'missingSnapshot', others: ['orResynchronize', 'orDisposable'] },
  ],
  inconsistentEpochs: [
    { name: 'epochAboveLeader' },
    { name: 'inconsistentEpochs', others: ['orResynchronize'] },
  ],
  incompatibleClient: [
    { name: 'clientTooOldForJava' },
    { name: 'serverLibraries', on: serverLibraries },
    { name: 'newerClient', on: ['Unimplemented', 'unknown type'], others: ['orExtendedTypes'] },
    { name: 'incompatibleClient' },
  ],
  unresolvableHost: [
    { name: 'resolvesNow' },
    { name: 'cannotResolve', others: ['orConnectString', 'orClusterDns', 'orOldClient'] },
    {
      name: 'leaderLookup',
      on: ["Couldn't bind to", 'Leader failed to initialize'],
      others: ['podName', 'unresolvableHost'],
    },
    { name: 'podName', on: ['.svc', 'headless'], others: ['orClusterDns', 'orEarlyLookup'] },
    { name: 'unresolvableHost', others: ['orEarlyLookup'] },
  ],
  addressInUse: [
    { name: 'portFreeNow' },
    { name: 'adminPort', on: ['AdminServer', ':8080'] },
    { name: 'metricsPort', on: ['MetricsProvider'] },
    { name: 'agentPort', on: ['jmx', 'by the agent', 'prometheus', 'sun.instrument'] },
    refusal('reservedPort', ':2181…forbidden by its access permissions'),
    refusal('publishedPort', ':2181…port is already allocated', ':2181: bind: '),
    {
      name: 'peerPort',
      on: ['QuorumCnxManager', 'quorum.Leader', "Couldn't bind"],
      others: ['orDifferentIds'],
    },
    { name: 'addressInUse', others: ['orReservedPort'] },
  ],
  launchFailed: [
    { name: 'stalePid', on: ['already running as process'] },
    { name: 'openFileLimit', on: ['file descriptor table'] },
    serverError('blockedThreads', 'pthread_create failed (EPERM)'),
    serverError('nativeLibrary', 'UnsatisfiedLinkError', 'FAILED_TO_LOAD_NATIVE_LIBRARY'),
    serverError('emulatedImage', 'qemu: uncaught target signal'),
    refusal('scriptUsage', 'Usage: …start-foreground|stop', 'USAGE: …zookeeper.properties'),
    { name: 'cgroups', on: ['cgroupv2'] },
    serverError(
      'oldJava',
      'UnsupportedClassVersion',
      'NoSuchMethodError: java.',
      "NoSuchMethodError: 'java.nio",
    ),
    { name: 'serverLibraries', on: serverLibraries },
    { name: 'missingJar', on: ['NoClassDefFoundError', 'NoSuchMethodError'] },
    {
      name: 'sourceArchive',
      on: ['QuorumPeerMain', 'Classpath is empty', 'main class…org.apache.'],
      others: ['orSpaces', 'orImage'],
    },
    { name: 'strayArgument', on: ['main class'], others: ['sourceArchive'] },
    { name: 'jvmOption', on: ['Unrecognized'] },
    { name: 'ownHostName', on: ['Local host name unknown'] },
    { name: 'agentPort', on: ['Port already in use'] },
    { name: 'javaAgent', on: ['agent', 'JAR manifest'] },
    { name: 'jvmSettings', on: ['heap size', 'initialization of', 'Could not create the Java'] },
    { name: 'longPath', on: ['input line is too long'] },
    { name: 'notExecutable', on: ['ermission denied', '203/EXEC'] },
    { name: 'architecture', on: ['xec format error', 'cannot execute binary'] },
    {
      name: 'noKafkaScript',
      on: ['zookeeper-server-start.sh: No such', 'config/zookeeper.properties: No such'],
    },
    { name: 'environmentFile', on: ['java.env: ', 'zookeeper-env.sh: '] },
    { name: 'missingJava', on: ['JAVA_HOME', 'java', 'Java', 'JVM'] },
    { name: 'wrongShell', on: ['yntax error', 'Bad substitution', 'bad interpreter', '[[:', "\\r'"] },
    { name: 'launchFailed', others: ['orImage'] },
  ],
  serverListsDiffer: [{ name: 'serverListsDiffer' }],
  splitBrain: [{ name: 'splitBrain' }],
  quorumLacksTransactions: [{ name: 'quorumLacksTransactions' }],
  incompleteTree: [{ name: 'incompleteTree' }],
  tlsHandshake: [
    { name: 'certificateExpired' },
    { name: 'expiredInUse' },
    {
      name: 'certificateDates',
      on: ['certificate_expired', 'validity check failed', 'CertificateNotYetValid'],
    },
    { name: 'tlsOnPlainPort' },
    emptyTrustStoreFix,
    { name: 'certificateName', on: ['Failed to verify', 'subject alternative', 'No name matching'] },
    {
      name: 'plainOnTlsPort',
      on: [
        'not an SSL/TLS record',
        'unrecognized SSL message',
        'Unrecognized SSL message',
        'Blocked insecure connection',
      ],
    },
    { name: 'cipherSuites', on: ['cipher suites', 'protocol_version', 'No available authentication scheme'] },
    { name: 'untrustedIssuer', on: ['PKIX path building failed'] },
    { name: 'rejectedCertificate', on: ['alert: certificate_unknown'], others: ['orCertificateDates'] },
    { name: 'tlsHandshake', others: ['orCertificateDates'] },
  ],
  authenticationFailed: [
    { name: 'noCredentials' },
    ...loginFixes,
    refusal('serverJaas', "section named 'Server' was found", 'this configuration: Server cannot start'),
    { name: 'loginModule', on: ['No LoginModule found', 'unable to find LoginModule'] },
    { name: 'jaasFile', on: ['Configuration Error', 'loading Zookeeper JAAS', 'No such file'] },
    { name: 'jaasSection', on: ['JAAS configuration', 'saslServer'], others: ['orWithoutSasl'] },
    { name: 'rejectedTicket', on: ['saslToken is null…GSSAPI'], others: ['orKerberosClock'] },
    { name: 'kerberos', on: ['GSS', 'Kerberos', 'Krb'], others: ['orKerberosClock', 'orWithoutSasl'] },
    { name: 'quorumLogin', on: ['authenticate using SASL…EOFException', 'not trying to authenticate'] },
    { name: 'serverLogin', on: ['authenticate itself properly'] },
    { name: 'authenticationFailed', others: ['orServerSasl', 'orWithoutSasl'] },
  ],
  requestTooLarge: [
    { name: 'lengthTooLarge', others: ['orResynchronize'] },
    { name: 'recordTooLarge' },
    { name: 'requestTooLarge' },
  ],
  responseTooLarge: [{ name: 'responseTooLarge' }],
  zxidBehindClients: [{ name: 'zxidBehindClients', others: ['orLaggingServer'] }],
  tooManyConnections: [{ name: 'tooManyConnections' }],
  diskSlow: [{ name: 'diskSlow', others: ['orLongerTimeouts'] }],
  peerUnreachable: [
    { name: 'listensOnLoopback' },
    { name: 'peerRefuses', others: ['orFirewall'] },
    { name: 'peerUnreachable', others: ['orStaleAddress', 'orMesh'] },
  ],
  syncTimeout: [{ name: 'peerSilent' }, { name: 'syncTimeout' }],
  serverDown: [{ name: 'noData' }, { name: 'notJoined' }, { name: 'notResponding' }, { name: 'serverDown' }],
  noQuorum: [{ name: 'noQuorum', others: ['orFirewall', 'orDifferentIds', 'orStuckElection'] }],
  contradictoryEvidence: [{ name: 'contradictoryEvidence' }],
  applicationStateMissing: [
    { name: 'clusterId', on: ['clusterId', 'ClusterId', 'cluster.id'] },
    { name: 'hbaseParent', on: ['hbase'], others: ['orLostTree'] },
    {
      name: 'replicaMetadata',
      on: ['No metadata in ZooKeeper', 'metadata was not found'],
      others: ['orLostTree'],
    },
    { name: 'applicationStateMissing', others: ['orLostTree'] },
  ],
  accessDenied: [
    { name: 'missingProvider', on: ['Missing AuthenticationProvider'] },
    { name: 'invalidAcl', on: ['InvalidACL'] },
    { name: 'accessDenied', others: ['orPrincipal', 'orSuperUser'] },
  ],
  ephemeralNodeExists: [{ name: 'ephemeralNodeExists', others: ['orStopOrder'] }],
  clientCannotConnect: [
    {
      name: 'blockedClient',
      on: [
        'NoRouteToHost',
        'No route',
        'is unreachable',
        'Connection timed out:',
        'ConnectException: Connection timed out',
        'i/o timeout',
      ],
    },
    {
      name: 'refusedLocally',
      on: ['localhost…refused', '127.0.0.1…refused', 'localhost…ConnectException'],
      others: ['orIpv6', 'orClientPort'],
    },
    { name: 'refusedClient', on: ['refused', 'ConnectException'], others: ['orClientPort', 'orLocalhost'] },
    {
      name: 'closedByServer',
      on: ['server has closed socket', 'Connection reset', 'connection broken', 'Broken pipe'],
      others: ['orConnectionLimit', 'orTlsPort', 'orNewerZxid', 'orLargeRequest'],
    },
    { name: 'clientCannotConnect', others: ['orSlowLookup', 'orLocalhost', 'orTlsPort', 'orLargeRequest'] },
  ],
  sessionExpired: [
    { name: 'xidOverflow', on: ['XID overflow'] },
    { name: 'sessionExpired', others: ['orSlowServers'] },
  ],
  commandNotAllowed: [{ name: 'commandNotAllowed' }],
  unexplainedError: [
    { name: 'failedSync', on: ['truncate the log', 'but next pending txn', 'unexpected packet from leader'] },
    { name: 'electionListener', on: ['leaving the listener thread', ...exitCode(14)] },
    { name: 'jvmCrash', on: ['A fatal error has been detected'] },
    { name: 'unreadableData', others: ['orResynchronize', 'orDisposable'] },
    { name: 'unwritableData', on: ['access datadir', ...exitCode(3)] },
    { name: 'unreadConfiguration', on: ['Invalid config', ...exitCode(2)] },
    { name: 'hiddenError', on: ['FAILED TO START', 'SERVER DID NOT START', 'process exited'] },
    { name: 'unexplainedError' },
  ],
};
