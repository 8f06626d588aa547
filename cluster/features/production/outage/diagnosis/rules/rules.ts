/**
 * The rule for each cause: the messages that show it, as ZooKeeper 3.4 to 3.9 log them, and the advice for it.
 * `outageCauses` gives the order from the most fundamental cause.
 */

import type { OutageCause } from '#api/outage/outage-causes.ts';
import { diagnosisMessages as messages, diagnosisSteps as texts } from '#i18n/messages/diagnosis.en.ts';
import { askCommand } from '../../repair-plan/steps/shell-script.ts';
import type { Observation, Values } from '../input/evidence.ts';
import { foreignFrame } from '../input/writers.ts';
import type { Participant } from '../servers/ensemble.ts';
import {
  dataOf,
  documentsOf,
  hasLogged,
  isOutsideProbes,
  isServing,
  needsSnapshot,
} from '../servers/queries.ts';
import { address, electionPeer } from '../servers/signs.ts';
import type { CauseRule } from './cause-rule.ts';
import { clientRules, rejectedCredentials, unresolvedInClient } from './client-rules.ts';
import {
  contradictions,
  deletedFiles,
  hasValidRecordAboveOwnLimit,
  incompleteTrees,
  logGaps,
  misplacedFiles,
  oversizedRecords,
  splitBrains,
  stoppedServers,
  writesOutsideQuorum,
} from './data-deductions.ts';
import {
  damagedFiles,
  differingLists,
  emptyLogs,
  emptySnapshots,
  fullVolumes,
  hasMistypedDataDir,
  hasSpace,
  ignoredSnapshots,
  logsWithoutSnapshot,
  loopbackListeners,
  lostQuorum,
  refusedConfigurations,
  refusingPeers,
  reusedPorts,
  sharedIds,
  standaloneMembers,
  unlistedIds,
  wildcardAddresses,
} from './deductions.ts';
import { expiredCertificates, presentsExpired } from './expired-certificate.ts';
import { launchFailed } from './launch-rule.ts';
import {
  findPause,
  hasNewPermissions,
  refineAccess,
  refineBind,
  refineLogin,
  refineLookup,
  refineTimeout,
  repeatedTransfers,
} from './refinements.ts';
import {
  afterUpgrade,
  changeOwner,
  compareIds,
  findLargeZnodes,
  inspectTls,
  oversizedRecord,
  peerHost,
  raiseBuffer,
  raiseHeap,
} from './server-advice.ts';
import {
  allOf,
  anyOf,
  atStartup,
  hasSign,
  inClient,
  inClientCode,
  inProcess,
  inRequest,
  inScope,
  inScript,
  inShell,
  optional,
  withPeer,
} from './signatures.ts';
import { argument, dataPaths, settingOf, step } from './steps.ts';
import { addressNotAvailable, noPermission, noSpace, otherWriteError } from './system-errors.ts';

const dataFile = /(?<dataDir>\/[^\s:'"]+?)\/(?:version-2|myid)\b/;
const fileExceptions = ['IOException: ', 'FileNotFoundException: ', 'FileSystemException: '];
const inPeerCode = /QuorumCnxManager|UnifiedServerSocket|\bLearner|\bLeader\b|QuorumPeer\b/;
const leaderAddress = new RegExp(`connecting to ${address}`);
const learnerHandler = optional(/LearnerHandler-(?<handler>[^\s\]]*?:\d+)/);
const boundPort = allOf(optional(/(?:bind to|address) \S*(?::|, port )(?<port>\d+)/));
const timeouts = [
  'onnect timed out',
  'Connection timed out',
  'NoRouteToHostException',
  'Network is unreachable',
  'Host is unreachable',
];

/** The first four bytes of another protocol are also read as a length: text, or the header of a TLS record. */
function isRealLength({ size }: Values): boolean {
  const length = Number(size);
  const isText = [24, 16, 8, 0].every((shift) =>
    /[\t\n\r -~]/.test(String.fromCharCode((length >>> shift) & 0xff)),
  );
  return length > 0 && length < 0x1400_0000 && !isText;
}
/** A record that a server once accepted is at most a few times `jute.maxbuffer`. A corrupt length is arbitrary. */
const isPlausibleRecord = ({ size }: Values) => Number(size) > 0 && Number(size) < 64 * 2 ** 20;
const unreasonableLength = /Unreasonable length = (?<size>-?\d+)/;
const isServerId = ({ peer }: Values) => Number(peer) >= 0 && Number(peer) < 10_000;

/** A probe that closes its connection or sends a four-letter word or HTTP is no failed client. */
const tlsProbe =
  /Remote host (?:terminated|closed)|peer shut down incorrectly|ClosedChannelException|TLS record: (?:(?:[67][\da-f]){4}(?:0d)?(?:0a)?\b|47455420|48454144|504f5354|0d?0a\b)/;
const expiry = optional(/CertificateExpiredException: NotAfter: (?<expiry>[\w :+-]+)/);
const inNetty = /(?<clientConnection>NettyServerCnxn|nioEventLoopGroup|epollEventLoopGroup)/;
const tlsErrors = [
  'SSLHandshakeException',
  'SSLPeerUnverifiedException',
  'NotSslRecordException',
  'SSLException: ',
];

/** Creating a session needs a write. */
const hasSessionAfter = (delayMs: number) => (later: Observation, error: Observation) =>
  hasSign('session')(later) && (later.entry.at ?? 0) - (error.entry.at ?? Number.POSITIVE_INFINITY) > delayMs;
const hasLargerBuffer = (later: Observation, error: Observation) =>
  Number(later.values['maxBuffer']) > Number(error.values['size']);

/** If the start after a repair is refused, as at systemd's start limit, the log still ends with the old error. */
const hasNewFiles: NonNullable<CauseRule['isRepaired']> = (server) =>
  server.manifest?.values['newlyInstalled'] !== undefined && dataOf(server)?.isLoadable === true;

/** ZooKeeper falls back to an older snapshot, so only the files or a failure to load them show that none is valid. */
function lacksValidSnapshot(server: Participant): boolean {
  const data = dataOf(server);
  const failures = ['No snapshot found', 'Not able to find valid snapshots', 'Unable to load database'];
  return data === null ? failures.some((text) => hasLogged(server, text)) : data.snapshotZxid === null;
}

/** Whether the evidence has a copy with what the client has seen, so that nobody has to look for one. */
function hasCopyUpTo(server: Participant | undefined, zxid: number): boolean {
  const copies = server && dataOf(server)?.lacks.keys();
  return [...(copies ?? [])].some(({ lastZxid }) => lastZxid >= zxid);
}

export const rules: Readonly<Record<OutageCause, CauseRule>> = {
  deletedFiles: {
    signatures: [],
    deduce: deletedFiles,
    explains: ['corruptLog', 'corruptSnapshot', 'missingSnapshot'],
    what: messages.deletedFiles,
    needsData: true,
    drill: 'Z21',
  },
  diskFull: {
    signatures: [
      ...inProcess(['No space left on device', 'Disk quota exceeded', 'not enough space on the disk'], {
        isGeneric: true,
        pattern: allOf(optional(dataFile)),
        // The volume of the process log may be another one.
        unless: /^(?![\s\S]*(?:version-2|persistence\.))[\s\S]*(?:log4j|logback)/,
      }),
      ...inProcess(fileExceptions, {
        isGeneric: true,
        pattern: allOf(noSpace, optional(dataFile)),
        unless: /log4j|logback/,
      }),
      // In any other language or encoding, the frames show that a write to a data file failed.
      ...inProcess(['FileOutputStream.writeBytes', 'write0(Native'], {
        pattern:
          /IOException: .+\n\s*at \S+\.(?:writeBytes|p?write0)\([\s\S]*zookeeper\.(?:server\.persistence|common\.Atomic)/,
        unless: new RegExp(`${otherWriteError.source}|${noSpace.source}|space|quota|log4j|logback`),
        what: messages.writeFailed,
      }),
    ],
    isRepaired: hasSpace,
    deduce: (ensemble) => [...fullVolumes(ensemble), ...emptySnapshots(ensemble)],
    explains: [
      'permissionDenied',
      'missingMyid',
      'emptyTransactionLog',
      'corruptLog',
      'corruptSnapshot',
      'missingSnapshot',
      'inconsistentEpochs',
    ],
    what: messages.diskFull,
    steps: (situation) => [step(texts.findFullVolume, `df -h ${dataPaths(situation)}`)],
    drill: 'Z13',
  },
  permissionDenied: {
    signatures: [
      ...inProcess(
        ['ermission denied', 'AccessDeniedException', 'Read-only file system', 'Access is denied'],
        {
          isGeneric: true,
          pattern: allOf(
            /version-2|myid|persistence\.|zoo\.cfg|^(?:mkdir|touch|cp|\S+\.sh): |EACCES|FAILED TO WRITE|Atomic\w*File/,
            optional(dataFile),
          ),
          unless: /log4j|logback|BindException|ConnectException|SocketException|(?:\.sh|\/java): Permission/,
        },
      ),
      ...inProcess(fileExceptions, {
        isGeneric: true,
        pattern: allOf(noPermission, dataFile),
        unless: /Permission denied/,
      }),
      ...inScript(['writable] FAILED', 'FAILED TO WRITE PID']),
      ...inShell(['Operation not permitted', 'ermission denied', 'Read-only file system'], {
        pattern: /^\s*(?:Starting zookeeper \.\.\. )?(?!find:)[^\s:]+: /,
        unless: /Exception|(?:\.sh|\/java)[\\"]*: [Pp]ermission/,
      }),
      ...atStartup(['Cannot write to data directory', 'Cannot write to snap directory'], {
        pattern: allOf(optional(dataFile)),
      }),
      // Java's `mkdirs` does not return the reason.
      ...atStartup(['Unable to create data directory', 'Unable to create snap directory'], {
        pattern: allOf(optional(dataFile)),
        what: messages.uncreatedFolder,
        alternative: messages.orFullVolume,
      }),
    ],
    explains: ['launchFailed', 'missingMyid', 'invalidConfiguration', 'corruptSnapshot', 'missingSnapshot'],
    refine: refineAccess,
    isRepaired: hasNewPermissions,
    what: messages.permissionDenied,
    steps: changeOwner,
    drill: 'Z16',
  },
  outOfMemory: {
    signatures: [
      ...inProcess(['java.lang.OutOfMemoryError', 'pthread_create failed (EAGAIN)'], {
        isGeneric: true,
        holds: (server) => !hasLogged(server, 'pthread_create failed (EPERM)'),
      }),
      ...atStartup('insufficient memory for the Java Runtime', {
        isGeneric: true,
        endsProcess: true,
        // The JVM also prints this if it cannot create a thread.
        holds: (server) => !hasLogged(server, 'pthread_create failed'),
        what: messages.hostOutOfMemory,
        steps: () => [step(texts.lowerHeap, 'free -m')],
      }),
      ...inProcess(['OOMKilled', 'Out of memory: Kill', "result 'oom-kill'"], {
        isGeneric: true,
        pattern: /OOMKilled|\(java\)|zookeeper/i,
        what: messages.killedForMemory,
        steps: (situation) => [step(texts.raiseMemoryLimit(settingOf(situation, 'heap')))],
      }),
    ],
    explains: ['corruptSnapshot', 'diskSlow'],
    what: messages.outOfMemory,
    steps: (situation) => [raiseHeap(situation), step(texts.findGrowth, 'muster du --dir COPY')],
    drill: 'Z15',
  },
  missingMyid: {
    signatures: atStartup('myid file is missing', {
      holds: (server) => !hasMistypedDataDir(server),
      pattern: allOf(optional(dataFile)),
    }),
    isRepaired: (server) => server.manifest !== undefined && documentsOf(server, 'myid').length > 0,
    what: messages.missingMyid,
    steps: compareIds,
    drill: 'Z12',
  },
  idNotInPeerList: {
    signatures: atStartup(['not in the peer list', 'No QuorumServer correspoding to myid']),
    deduce: unlistedIds,
    what: messages.idNotInPeerList,
    steps: compareIds,
    drill: 'Z12',
  },
  duplicateId: {
    signatures: withPeer('from a server with our own ID', { concerns: 'reporter' }),
    deduce: sharedIds,
    explains: ['addressInUse', 'invalidConfiguration', 'serverListsDiffer'],
    what: messages.duplicateId,
    steps: compareIds,
    drill: 'Z04',
  },
  invalidConfiguration: {
    signatures: [
      ...atStartup('QuorumPeerConfig$ConfigException', {
        // `Error processing` also wraps a missing `myid`, so an excerpt that ends before its cause shows nothing.
        unless:
          /^(?![\s\S]*Caused by)[\s\S]*Error processing|myid file is missing|serverid .* is not a number|Permission denied|UnknownHostException/,
      }),
      ...atStartup('is not a number', {
        pattern: /serverid .* is not a number/,
        what: messages.invalidMyid,
        steps: compareIds,
        isAboutMyid: true,
      }),
      ...atStartup('Invalid arguments, exiting', { yieldsTo: 'sameServer' }),
      ...atStartup('QuorumPeerConfig.parse', {
        pattern: /NumberFormatException|Malformed/,
        yieldsTo: 'sameServer',
      }),
      ...atStartup(['.cfg file is missing', 'zookeeper.properties file is missing']),
      ...atStartup('Check if dataLogDir and dataDir configuration', {
        // With the files, `misplacedFiles` says which are in the wrong folder, if any still are.
        holds: (server) =>
          server.manifest === undefined || !(dataOf(server)?.isLoadable || dataOf(server)?.misplaced.length),
        what: messages.filesInWrongFolder,
        drill: 'Z22',
        steps: () => [],
        needsData: true,
      }),
      ...inProcess('BindException', {
        isGeneric: true,
        pattern: addressNotAvailable,
        what: messages.foreignAddress,
        hasWrongAddress: true,
        steps: ({ member }) => [
          step(texts.checkOwnId),
          { ...step(texts.correctAddress({ member: member ?? 'N' })), isForAll: true },
          step(texts.reloadAddress),
        ],
      }),
      // Despite its words, ZooKeeper throws this when a port is not a number.
      ...atStartup('Address unresolved: ', { isGeneric: true, what: messages.invalidPort }),
      ...atStartup('myid file is missing', {
        holds: hasMistypedDataDir,
        what: messages.mistypedDataDir,
        changesFolders: true,
      }),
      ...inProcess(
        [
          'X509Exception$KeyManagerException',
          'X509Exception$TrustManagerException',
          'eystore password was incorrect',
          'Keystore was tampered with',
        ],
        {
          isGeneric: true,
          unless: inClientCode,
          what: messages.unreadableKeyStore,
          steps: () => [step(texts.openKeyStore, 'keytool -list -keystore FILE')],
        },
      ),
      ...inScript(['is required', 'environment variable'], {
        pattern: /ZOOKEEPER_(?!CONNECT)\w+\)? is required|ERROR.* ZOO_\w+/,
        unless: /KAFKA_ZOOKEEPER/,
      }),
      ...inScript('o such file or directory', {
        pattern: /^grep: .*\.cfg: /,
      }),
    ],
    deduce: (ensemble) => [
      ...refusedConfigurations(ensemble),
      ...reusedPorts(ensemble).map((found) => ({ ...found, what: messages.reusedPort })),
      ...misplacedFiles(ensemble),
      ...wildcardAddresses(ensemble),
    ],
    explains: ['addressInUse', 'unresolvableHost', 'launchFailed'],
    what: messages.invalidConfiguration,
    steps: ({ fix }) => [step(fix)],
    drill: 'Z05',
  },
  emptyTransactionLog: {
    signatures: [
      ...atStartup('FileHeader.deserialize', { pattern: /EOFException/, unless: /FileSnap|snap file/ }),
      ...atStartup('Failed to delete empty tail log file'),
      // An excerpt can end before the frames. ZooKeeper handles the end of a file everywhere but in a log's header.
      ...atStartup(['Unable to load database on disk', 'exiting abnormally'], {
        pattern: /^.*\s+java\.io\.EOFException/,
        unless: /\bat org\.apache\.zookeeper/,
      }),
    ],
    deduce: emptyLogs,
    explains: ['corruptLog'],
    what: messages.emptyTransactionLog,
    needsData: true,
    drill: 'Z13',
  },
  corruptLog: {
    signatures: [
      ...atStartup('CRC check failed', { isGeneric: true }),
      ...atStartup(['has invalid magic number', 'Failed to process transaction type'], { isGeneric: true }),
      ...atStartup('Unreasonable length', {
        pattern: allOf(unreasonableLength, /FileTxnLog|readTxnBytes/),
        accepts: (values) => !isPlausibleRecord(values),
      }),
      // From 3.9.4, a server checks for a gap when it loads its logs and when it applies a leader's transactions.
      ...inProcess('proposal cached out of order', { what: messages.logGap }),
    ],
    deduce: (ensemble) => [...damagedFiles(/^log\./)(ensemble), ...logGaps(ensemble)],
    isRepaired: hasNewFiles,
    what: messages.corruptLog,
    needsData: true,
    drill: 'Z01',
  },
  corruptSnapshot: {
    signatures: [
      ...atStartup('Not able to find valid snapshots'),
      ...atStartup(
        [
          'problem reading snap file',
          'Invalid snapshot ',
          'Invalid Datatree, unable to find',
          'mismatching magic headers',
        ],
        {
          holds: lacksValidSnapshot,
          isClearedBy: (later) =>
            hasSign('role')(later) || later.signature.keyword.startsWith('Snapshotting'),
          isTolerated: true,
          isGeneric: true,
        },
      ),
    ],
    deduce: (ensemble) => [...damagedFiles(/^snapshot\./)(ensemble), ...ignoredSnapshots(ensemble)],
    explains: ['missingSnapshot'],
    isRepaired: hasNewFiles,
    what: messages.corruptSnapshot,
    needsData: true,
    drill: 'Z02',
  },
  missingSnapshot: {
    signatures: atStartup('No snapshot found, but there are log entries', {
      unless: /only be allowed during upgrading/,
      holds: (server) => !dataOf(server)?.predatesSnapshots,
    }),
    deduce: (ensemble) => [
      ...ensemble.servers.flatMap((server) => {
        const data = needsSnapshot(server) && !isServing(server) ? dataOf(server) : null;
        return data?.predatesSnapshots
          ? [{ scope: 'startup' as const, server, evidence: [data.evidence], ...afterUpgrade }]
          : [];
      }),
      ...logsWithoutSnapshot(ensemble),
    ],
    isRepaired: hasNewFiles,
    what: messages.missingSnapshot,
    needsData: true,
    drill: 'Z02',
  },
  inconsistentEpochs: {
    signatures: [
      ...atStartup([
        'is older than the last zxid',
        'is less than the current epoch',
        'is less than the accepted epoch',
      ]),
      ...atStartup('IOException: Found ', { pattern: /Found .* in .*(?:current|accepted)Epoch/ }),
      ...inProcess(
        ['is less than accepted epoch', 'is less than our accepted epoch', 'Epoch of leader is lower'],
        {
          what: messages.epochAboveLeader,
        },
      ),
    ],
    deduce: damagedFiles(/Epoch$/),
    what: messages.inconsistentEpochs,
    needsData: true,
    drill: 'Z03',
  },
  unresolvableHost: {
    signatures: [
      ...inProcess('Unresolved address', {
        isGeneric: true,
        pattern: allOf(optional(/(?:address|bind to) (?<host>[\w.-]+)[/:]/)),
      }),
      ...inProcess('Exception while listening to address', {
        pattern: /to address (?<host>[\w.-]+)\/<unresolved>/,
      }),
      // A resolved address is printed as `name/10.0.0.1:2888`.
      ...inProcess('Leader failed to initialize any of', {
        pattern: /sockets: \[(?<host>[\w.-]+)(?::|\/<unresolved>)/,
      }),
      ...withPeer(['UnknownHostException', 'UnresolvedAddressException'], {
        isGeneric: true,
        pattern: allOf(
          inPeerCode,
          optional(/UnknownHostException: (?<host>[\w-]+(?:\.[\w-]+)*)(?=[.:\n]|$)/),
          optional(/channel to (?<peer>\d+)/),
        ),
        unless: inClientCode,
        whatIfOwn: messages.cannotResolve,
      }),
      ...unresolvedInClient,
    ],
    explains: ['clientCannotConnect'],
    // Each name has its own DNS record.
    staysWithPeer: true,
    refine: refineLookup,
    what: messages.unresolvableHost,
    steps: (situation) => [
      step(texts.resolveName, `getent hosts ${peerHost(situation)}`),
      step(texts.correctName),
    ],
    drill: 'Z11',
  },
  addressInUse: {
    signatures: [
      ...inProcess(['Address already in use', 'Address in use'], {
        isGeneric: true,
        pattern: boundPort,
      }),
      ...inProcess('BindException', {
        isGeneric: true,
        pattern: boundPort,
        unless: new RegExp(`${addressNotAvailable.source}|${noPermission.source}| in use`),
      }),
      // An excerpt often ends before the `BindException`.
      ...inProcess('Problem starting AdminServer on address', {
        pattern: /port (?<port>\d+)/,
        unless: /Caused by(?!: java\.io\.IOException: Failed to bind)/,
      }),
    ],
    explains: ['launchFailed'],
    refine: refineBind,
    what: messages.addressInUse,
    steps: ({ values, fix }) => [
      step(
        texts.findListener,
        values['port'] === undefined ? 'ss -ltnp' : `ss -ltnp sport = :${values['port']}`,
      ),
      step(fix),
    ],
    drill: 'Z04',
  },
  launchFailed,
  serverListsDiffer: {
    signatures: withPeer(
      [
        'Invalid server id: ',
        'not in the current config',
        'from non-quorum member sid',
        'for non-cluster member sid',
        "Couldn't find the leader with id",
      ],
      {
        pattern: /(?:server id:|member sid|Follower sid:|leader with id =) (?<peer>\d+)/,
        accepts: isServerId,
      },
    ),
    deduce: (ensemble) => [...differingLists(ensemble), ...standaloneMembers(ensemble)],
    what: messages.serverListsDiffer,
    explains: ['splitBrain'],
    needsData: true,
    drill: 'Z05',
  },
  splitBrain: {
    signatures: [],
    deduce: splitBrains,
    what: () => messages.splitBrain,
    needsData: true,
    drill: 'Z17',
  },
  quorumLacksTransactions: {
    signatures: [],
    deduce: writesOutsideQuorum,
    what: messages.quorumLacksTransactions,
    needsData: true,
    drill: 'Z18',
  },
  incompleteTree: {
    signatures: [],
    deduce: incompleteTrees,
    what: messages.incompleteTree,
    needsData: true,
    drill: null,
  },
  tlsHandshake: {
    signatures: [
      ...withPeer(tlsErrors, {
        isGeneric: true,
        isLate: true,
        pattern: allOf(inPeerCode, optional(/channel to (?<peer>\d+)/), expiry),
        unless: new RegExp(
          `${tlsProbe.source}|Socket closed|Connection reset|Broken pipe|Read timed out|NettyServerCnxn`,
        ),
      }),
      // Some releases log a failed handshake only as a session without a protocol. A port scan can cause a single one.
      ...withPeer('Accepted TLS connection from', {
        pattern: /from \S*\/(?<host>\S+):\d+ - NONE - /,
        sufficesAlone: () => false,
      }),
      ...withPeer('Blocked insecure connection attempt', { sufficesAlone: () => false }),
      ...withPeer(
        ['Failed to verify hostname', 'Failed to verify host address', 'Failed to verify both host address'],
        { isTolerated: true },
      ),
      ...inRequest(tlsErrors, {
        isGeneric: true,
        pattern: allOf(inNetty, expiry),
        unless: new RegExp(`${tlsProbe.source}|${inClientCode.source}|closed already|Connection reset`),
        holds: isOutsideProbes,
        isClearedBy: hasSign('authenticated'),
      }),
      ...inRequest('alert: certificate_expired', {
        pattern: inNetty,
        unless: inClientCode,
        what: messages.rejectedAsExpired,
        isClearedBy: hasSign('authenticated'),
      }),
      // An exception without its log header does not show who logged it, but the fix is the same on both sides.
      ...inRequest([...tlsErrors, 'CertificateExpiredException'], {
        pattern: allOf(
          /^\s*(?:Caused by: )?(?:javax?|io\.netty|sun)\./,
          /[Cc]ertificate|PKIX|TLS record|cipher suites/,
          expiry,
        ),
        unless: anyOf(tlsProbe, inPeerCode, inClientCode, inNetty, foreignFrame),
        isSymptom: true,
      }),
      ...inRequest('Len error', {
        pattern: /(?:Len error|length of) (?<size>\d+)/,
        accepts: ({ size }) => Number(size) >>> 16 === 0x1603,
        what: messages.tlsOnPlainPort,
      }),
      ...inClient(tlsErrors, {
        pattern: allOf(inClientCode, expiry),
        unless: /closed already/,
        steps: (situation) => [...inspectTls(situation), step(texts.restartClient)],
        isClearedBy: hasSign('connected'),
      }),
    ],
    deduce: expiredCertificates,
    // The deduction gives the reason for these entries, so it ranks first when the two are merged.
    refine: (finding, reporter) =>
      finding.scope === 'request' && presentsExpired(reporter)
        ? { ...finding, variant: { isSymptom: true } }
        : finding,
    explains: ['clientCannotConnect'],
    what: (names, { expiry: time }) =>
      time === undefined ? messages.tlsHandshake(names) : messages.certificateExpired({ ...names, time }),
    steps: (situation) => [...inspectTls(situation), step(texts.rollingRestart)],
    drill: null,
  },
  authenticationFailed: {
    signatures: [
      ...withPeer(
        [
          'Authentication failed against server addr',
          'Failed to authenticate using SASL',
          'Server failed to authenticate quorum learner',
          'not trying to authenticate and authentication is required',
        ],
        {
          pattern: allOf(optional(/connecting, id: (?<peer>\d+)/)),
          unless: /EOFException|Connection reset/,
        },
      ),
      // A server without SASL ends each connection instead of logging in. One that is stopped does that once.
      ...withPeer('Failed to authenticate using SASL', {
        pattern: /EOFException/,
        sufficesAlone: () => false,
      }),
      ...atStartup([
        'SASL configuration did not allow the',
        'Failed to initialize authentication mechanism',
        'SASL-authentication failed because',
      ]),
      ...inRequest(
        [
          'failed to SASL authenticate',
          'did not initialize its saslServer',
          'due to SASL authentication failure',
        ],
        { isClearedBy: hasSign('authenticated') },
      ),
      ...inRequest(['server requires client SASL auth', 'Client authentication scheme(s)'], {
        // The message names no client, and Muster itself connects to a server that it reaches through a source.
        holds: ({ manifest }) => manifest?.values['source'] === undefined,
        isClearedBy: hasSign('authenticated'),
        what: messages.noCredentials,
        steps: () => [step(texts.correctClientCredentials)],
      }),
      ...rejectedCredentials,
    ],
    explains: ['accessDenied', 'clientCannotConnect'],
    refine: refineLogin,
    what: messages.authenticationFailed,
    steps: () => [
      step(texts.findJaasFile, "ps -ef | grep -o 'java.security.auth.login.config=[^ ]*'"),
      step(texts.alignCredentials),
      step(texts.restartClient),
      step(texts.rollingRestart),
    ],
    drill: null,
  },
  requestTooLarge: {
    signatures: [
      ...inRequest('Len error', { pattern: /(?:Len error|length of) (?<size>\d+)/, accepts: isRealLength }),
      ...inClient('Data size larger than 1M', {
        what: messages.valueTooLarge,
        steps: () => [step(texts.shrinkRequest)],
      }),
      ...atStartup('Unreasonable length', {
        ...oversizedRecord,
        what: messages.lengthTooLarge,
        needsData: true,
        // With the files, `oversizedRecords` or `corruptLog` says which it is.
        holds: (server) => dataOf(server) === null,
        pattern: allOf(unreasonableLength, /FileTxnLog|readTxnBytes/),
        accepts: isPlausibleRecord,
      }),
      ...atStartup('Unreasonable length', {
        ...oversizedRecord,
        holds: hasValidRecordAboveOwnLimit,
        pattern: allOf(unreasonableLength, /FileTxnLog|readTxnBytes/),
        accepts: isPlausibleRecord,
      }),
      ...inProcess('Unreasonable length', {
        ...oversizedRecord,
        pattern: allOf(unreasonableLength, /Learner\.|Follower\.|Observer\./),
        accepts: isPlausibleRecord,
      }),
    ],
    deduce: (ensemble) => oversizedRecords(ensemble).map((found) => ({ ...found, ...oversizedRecord })),
    what: messages.requestTooLarge,
    steps: (situation) => [
      step(texts.findClient, `bash -c '${askCommand('cons', situation.site?.client)}'`),
      step(texts.shrinkRequest),
      raiseBuffer(situation),
    ],
    drill: 'Z14',
  },
  responseTooLarge: {
    signatures: [
      ...inClient('is out of range!', {
        pattern: /Packet len ?(?<size>\d+)/,
        isClearedBy: hasLargerBuffer,
        accepts: isRealLength,
      }),
      ...inClient('Unreasonable length', {
        pattern: allOf(unreasonableLength, inClientCode),
        isClearedBy: hasLargerBuffer,
        accepts: isRealLength,
      }),
    ],
    explains: ['clientCannotConnect'],
    what: messages.responseTooLarge,
    steps: () => [
      findLargeZnodes,
      step(texts.raiseClientBuffer, 'CLIENT_JVMFLAGS=-Djute.maxbuffer=BYTES zkCli.sh -server HOST:2181'),
      step(texts.shrinkZnode),
    ],
    drill: 'Z14',
  },
  zxidBehindClients: {
    signatures: inRequest('our last zxid is 0x', {
      recurs: true,
      pattern: allOf(optional(/seen zxid (?<seenZxid>0x[\da-f]+)/)),
    }),
    what: messages.zxidBehindClients,
    needsData: true,
    steps: ({ server, values }) =>
      hasCopyUpTo(server, Number(values['seenZxid']))
        ? [step(texts.restartClients)]
        : [step(texts.findEarlierData), step(texts.restartClients)],
    drill: 'Z10',
  },
  tooManyConnections: {
    signatures: inRequest('Too many connections', {
      pattern: /Too many connections .*max (?:allowed )?is/,
      recurs: true,
    }),
    what: messages.tooManyConnections,
    steps: (situation) => [
      step(
        texts.countConnections,
        `ss -Htn sport = :${situation.site?.client.port ?? 2181} | awk '{ sub(/:[0-9]+$/, "", $5); print $5 }' | sort | uniq -c`,
      ),
      step(texts.closeConnections),
      step(texts.rollingRestart),
    ],
    drill: 'Z08',
  },
  diskSlow: {
    signatures: inScope('latency')('fsync-ing the write ahead log', {
      pattern: /took (?<ms>\d+) ?ms/,
      accepts: ({ ms }) => Number(ms) >= 1_000,
      sufficesAlone: ({ ms }) => Number(ms) >= 2_000,
      isClearedBy: hasSessionAfter(30_000),
    }),
    explains: ['syncTimeout'],
    what: messages.diskSlow,
    steps: () => [step(texts.measureDisk, 'iostat -dx 1 10'), step(texts.relieveDisk)],
    drill: null,
  },
  peerUnreachable: {
    signatures: [
      ...withPeer(timeouts, { pattern: electionPeer, isLate: true }),
      ...withPeer(timeouts, { pattern: allOf(/Unexpected exception/, leaderAddress), isLate: true }),
    ],
    deduce: (ensemble) => [...loopbackListeners(ensemble), ...refusingPeers(ensemble)],
    explains: ['syncTimeout'],
    what: messages.peerUnreachable,
    steps: (situation) => [
      step(texts.testPort, `nc -zv -w 5 ${peerHost(situation)} ${situation.values['port'] ?? '3888'}`),
      step(texts.checkListener, 'ss -ltnp'),
      step(texts.openPorts),
    ],
    drill: 'D04',
  },
  syncTimeout: {
    signatures: [
      ...withPeer('Read timed out', {
        pattern: allOf(/LearnerHandler/, learnerHandler),
        isSilence: true,
        concerns: 'follower',
      }),
      ...withPeer('Read timed out', {
        pattern: /when following the leader|when observing the leader|Learner\.readPacket/,
        concerns: 'leader',
        isSilence: true,
      }),
      ...withPeer('due to transaction timeout', { isSilence: true, concerns: 'follower' }),
    ],
    deduce: repeatedTransfers,
    refine: refineTimeout,
    what: messages.syncTimeout,
    steps: (situation) => [
      findPause,
      step(texts.compareSnapshotSize, `ls -lh ${argument(situation.site?.dataDir, 'DATA_DIR')}/version-2`),
      step(texts.raiseLimits),
      step(texts.rollingRestart),
    ],
    drill: 'Z06',
  },
  serverDown: { signatures: [], deduce: stoppedServers, what: messages.serverDown, drill: 'D01' },
  noQuorum: {
    signatures: [],
    deduce: lostQuorum,
    what: () => messages.noQuorum,
    drill: 'D05',
  },
  contradictoryEvidence: {
    signatures: [],
    deduce: contradictions,
    what: () => messages.contradictoryEvidence,
    drill: null,
  },
  ...clientRules,
  commandNotAllowed: {
    signatures: [
      ...inRequest(' towards ZK host', {
        isSymptom: true,
        isFromClient: true,
        pattern: /whitelist=(?<word>[a-z,]+)/,
      }),
      ...inRequest('is not executed because it is not', {
        isSymptom: true,
        pattern: /\b(?<word>[a-z]{4}) is not executed/,
      }),
    ],
    what: () => messages.commandNotAllowed,
    steps: ({ values }) => [
      step(texts.allowWord({ word: values['word'] ?? 'ruok' })),
      step(texts.rollingRestart),
    ],
    drill: null,
  },
  unexplainedError: {
    signatures: [],
    what: messages.unexplainedError,
    steps: () => [step(texts.readLastError)],
    drill: null,
  },
};
