/** English messages for the diagnosis of an outage from logs and other files. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const diagnosisTitles = defineMessages('diagnosisTitle', {
  diskFull: 'Disk full',
  permissionDenied: 'Data files are not accessible',
  outOfMemory: 'Out of memory',
  missingMyid: 'Missing myid file',
  idNotInPeerList: 'Server id is not in the server list',
  duplicateId: 'Duplicate server id',
  invalidConfiguration: 'Invalid configuration',
  emptyTransactionLog: 'Empty transaction log',
  corruptLog: 'Corrupt transaction log',
  corruptSnapshot: 'Corrupt snapshot',
  missingSnapshot: 'Missing snapshot',
  inconsistentEpochs: 'Inconsistent epochs',
  unresolvableHost: 'Host name does not resolve',
  addressInUse: 'Port already in use',
  serverListsDiffer: 'Server lists differ',
  splitBrain: 'Split brain',
  quorumLacksTransactions: 'The quorum lacks transactions',
  incompleteTree: 'Incomplete tree',
  deletedFiles: 'Data files were deleted under a running server',
  serverDown: 'Server is not serving',
  contradictoryEvidence: 'Contradictory evidence',
  tlsHandshake: 'TLS handshake fails',
  authenticationFailed: 'SASL authentication fails',
  requestTooLarge: 'Request too large',
  responseTooLarge: 'Response too large',
  zxidBehindClients: 'Clients have seen a higher zxid',
  tooManyConnections: 'Too many connections',
  diskSlow: 'Slow disk',
  peerUnreachable: 'Peer unreachable',
  syncTimeout: 'Peer timed out',
  launchFailed: 'Start script or JVM fails',
  incompatibleClient: 'Incompatible client library',
  applicationStateMissing: 'Application state is missing',
  accessDenied: 'Access denied by an ACL',
  ephemeralNodeExists: 'Ephemeral znode already exists',
  clientCannotConnect: 'Client cannot connect',
  sessionExpired: 'Session expired',
  commandNotAllowed: 'Four-letter word is not allowed',
  unexplainedError: 'Unexplained error',
  noQuorum: 'No quorum',
});

export const diagnosisMessages = defineMessages('diagnosis', {
  unnamedServer: 'a server',
  serverWithId: 'server {member}',
  namedServer: 'server {name}',
  namedServerWithId: 'server {member} ({name})',
  logsMostOften: 'The most frequent warning of {server} was logged {count} times.',
  client: 'the client in {name}',

  diskFull: 'The data volume of {server} has no space left.',
  permissionDenied: 'The process of {server} is not allowed to read or write its files.',
  outOfMemory: 'The JVM of {server} ran out of memory.',
  killedForMemory: 'The operating system killed {server} because it used too much memory.',
  missingMyid: 'The `myid` file of {server} is missing, so it cannot start.',
  invalidMyid: 'The `myid` file of {server} does not hold a number, so it cannot start.',
  idNotInPeerList: 'The id in the `myid` file of {server} is not in its own server list, so it cannot start.',
  duplicateId: 'Another server has the same id as {server}.',
  invalidConfiguration: 'ZooKeeper does not accept the configuration of {server}.',
  foreignAddress: 'The configuration of {server} names an address that its host does not have.',
  emptyTransactionLog: 'A transaction log of {server} has no header, so it cannot load its data.',
  corruptLog: 'A transaction log of {server} is corrupt, so it cannot load its data.',
  corruptSnapshot: 'The snapshots of {server} cannot be read, so it cannot load its data.',
  missingSnapshot: 'There are transaction logs but no snapshot on {server}, so it refuses to start.',
  inconsistentEpochs: 'The epoch files of {server} disagree with its data or with each other.',
  epochAboveLeader: 'The accepted epoch of {server} is higher than the leader’s, so it refuses to follow.',
  unresolvableHost: 'The host name of {server} does not resolve.',
  resolvesNowTitle: 'Host name did not resolve earlier',
  resolvesNow: 'A host name did not resolve when {server} needed it. It resolves now.',
  portFreeNow: 'A port of {server} was in use at its start. It is free now.',
  cannotResolve: 'The name of a ZooKeeper server does not resolve for {server}.',
  addressInUse: 'Another process holds a port of {server}.',
  serverListsDiffer: 'The members disagree about who is in the ensemble. The difference concerns {server}.',
  tlsHandshake: 'TLS handshakes with {server} fail.',
  tlsOnPlainPort: 'A client uses TLS on a plaintext port of {server}.',
  authenticationFailed: 'SASL authentication with {server} fails.',
  requestTooLarge: 'A request exceeded the `jute.maxbuffer` of {server}, which closed the connection.',
  responseTooLarge: 'A value or a child list exceeds the `jute.maxbuffer` of {server}.',
  zxidBehindClients: 'Clients have seen newer data than {server} has, so it refuses them.',
  tooManyConnections: 'Clients have reached the connection limit of {server}.',
  diskSlow: 'Syncing the transaction log of {server} takes seconds.',
  peerUnreachable: 'Connections between {server} and a peer time out. A port is blocked, or a host is off.',
  peerRefuses:
    'The election port of {server} refuses connections although it is running. It listens on another address, or a proxy or firewall intervenes.',
  syncTimeout:
    'A connection between the leader and a follower timed out after `initLimit` or `syncLimit`. It affects {server}.',
  peerSilent:
    'The connection between {server} and a peer went silent. A process has ended or is paused, or a host or the network has failed.',
  notResponding: 'The process of {server} exists, but answers neither its peers nor `srvr`.',
  wildcardAddress:
    'The other servers cannot answer the votes of {server}, because it announces its address as `0.0.0.0` (ZOOKEEPER-2164).',
  readOnlyTitle: 'Volume is read-only',
  readOnlyMount: 'A volume to which {server} must write is mounted read-only.',
  noCredentials: 'A client without credentials was rejected by {server}, which requires authentication.',
  writeFailed: 'A write to a data file of {server} failed, probably because its volume is full.',
  uncreatedFolder:
    'The process of {server} cannot create its data folder. Usually it lacks permission, or the volume is full.',
  orFullVolume:
    'The volume may have no space or inodes left: check `df -h` and `df -i`. Docker Desktop has a disk limit of its own. If the folder exists now, the purge task may have created it at the same moment, which makes that start fail before 3.5.7.',
  hostOutOfMemory: 'The operating system could not give the JVM of {server} the memory that it asked for.',
  invalidPort: 'A port in a server line of {server} is not a number. The host name is not the problem.',
  mistypedDataDir:
    'The `dataDir` of {server} includes a comment or quotes, so ZooKeeper looks for `myid` in the wrong folder.',
  unreadableKeyStore: 'The key store or trust store of {server} cannot be opened.',
  listensOnLoopback:
    'The election port of {server} is bound to a loopback address, so servers on other hosts cannot reach it.',
  launchFailed: 'The start script or the JVM of {server} fails before ZooKeeper runs.',
  incompatibleClient: 'The ZooKeeper library of {server} does not fit the server or its other libraries.',
  clientTooOldForJava:
    'The ZooKeeper 3.4 library of {server} cannot connect on Java 14 or newer, and reports every address as unresolved.',
  clientNotAuthenticated: 'The authentication of {server} fails.',
  applicationStateMissing: 'This tree does not hold the state that {server} expects.',
  accessDenied: 'An ACL requires an identity that {server} does not have.',
  ephemeralNodeExists: 'Another session still owns the znode with which {server} registers itself.',
  clientCannotConnect: 'No server grants {server} a session at the addresses that it uses.',
  sessionExpired:
    'The session of {server} was out of contact for longer than its timeout, and the log shows no new session.',
  commandNotAllowed:
    'A probe uses a four-letter word that is not on the server’s whitelist. The server itself may be working.',
  unexplainedError: 'The process of {server} ended with an error that Muster has no rule for.',
  compareRelease:
    'Another server runs {release}. If this one was given an older release, which may be unable to read the data, install {release} again.',
  unreadableData:
    'The process of {server} could not load or apply its data, with an error that Muster has no rule for.',
  noQuorum: 'Fewer than a majority of the voters are running or in contact.',

  recordTooLarge:
    'A stored record exceeds the default `jute.maxbuffer`, so {server} cannot load it without a higher limit.',
  lengthTooLarge: 'A stored record of {server} exceeds `jute.maxbuffer`, or its length is corrupt.',
  emptySnapshots:
    'The newest snapshots of {server} are empty, usually because its volume is full. It is still serving, but a purge could delete its last valid snapshot.',
  logGap: 'The transaction logs of {server} have a gap, so its tree would lack writes.',
  damagedWhileServing:
    'A data file of {server} is damaged. It is serving from memory, but will not start again.',
  incompleteTree: 'The tree of {server} is not the one that the ensemble’s transactions produce.',
  splitBrain:
    'There is more than one leader or standalone server, and each accepts writes that the others never see.',
  divergedHistories:
    'The servers have committed different writes, so a start would discard those of one side.',
  quorumLacksTransactions: 'The quorum lacks writes that {server} has.',
  quorumLacksWrites: {
    one: 'The quorum lacks one write that {server} has. A server discards such writes when it joins.',
    other: 'The quorum lacks {count} writes that {server} has. A server discards such writes when it joins.',
  },
  serverDown: 'The process of {server} is not running, and the evidence has no error that explains it.',
  deletedFiles:
    'The files of {server} cannot produce the tree in its memory. Do not restart it: that would lose writes.',
  downWithoutVolume: 'The process of {server} is not running, and a volume with its data is not mounted.',
  stoppedByMuster: 'This repair has stopped {server}.',
  noDataTitle: 'Data directory is empty',
  noData: 'There is no data on {server}, although other servers have data.',
  foldersSwapped: 'The settings `dataDir` and `dataLogDir` of {server} are swapped.',
  logsInDataDir: 'The transaction logs of {server} are in `dataDir`, but belong in `dataLogDir`.',
  snapshotsInLogDir: 'The snapshots of {server} are in `dataLogDir`, but belong in `dataDir`.',
  filesInWrongFolder: 'There are snapshots in the `dataLogDir` of {server}, or logs in its `dataDir`.',
  expiredInUseTitle: 'The certificate in use has expired',
  expiredInUse:
    'TLS clients cannot connect to {servers}, because the certificate in use has expired. On {server}, it expired at {time}.',
  rejectedAsExpired: 'TLS clients reject the certificate of {server} as expired.',
  certificateExpired: 'TLS handshakes with {server} fail, because a certificate expired at {time}.',
  upgradeWithoutSnapshot:
    'There are complete transaction logs but no snapshot on {server}, as after an upgrade from 3.4. It starts only with `snapshot.trust.empty`.',
  notJoined: 'The process of {server} is running, but it has not joined the quorum.',
  contradictoryEvidence:
    'These responses to `srvr` contradict each other, or their servers’ logs and files. They are probably older, and do not count as a recovery.',
  withoutQuorum: 'For {duration}, {server} was not part of a quorum ({period}).',
  elections: 'Elections on {server}: {count} ({period}).',
  restarts: 'Restarts of {server}: {count} ({period}).',
  expiredSessions: '{count} sessions expired on {server} ({period}).',
  frequentWarning: 'A warning or error like this one occurs {count} times:',
  summaryIncomplete:
    'A log has too many messages to count them all. The counts are lower bounds, and the periods are approximate.',
  reusedPort: 'The client port of {server} is also in its server line.',
  alreadyRunning: 'The script takes {server} to be running, and does not start it.',
  unknownRequest: 'A client sends a type of request that {server} does not know.',
  schemeUnknown: 'A client uses an authentication scheme that {server} has not enabled.',
  valueTooLarge: 'A value exceeds the size limit of {server}.',
  possibleCause:
    'This error may be another program’s, or may have done no harm. If it keeps ZooKeeper from starting: {fix}',
  notUnderstood: 'Muster does not understand these errors or warnings:',
  possibleRefusal:
    'ZooKeeper refuses these settings, unless other lines or options of the JVM complete them. {fix}',
  inDataCode: 'An error occurred in loading or applying data. {fix}',
  unknownSetting: '`{name}` is not a known ZooKeeper setting. ZooKeeper ignores such keys.',
  misspelledSetting:
    '`{name}` is not a known ZooKeeper setting, and ZooKeeper ignores such keys. The nearest is `{nearest}`.',
  onlySystemProperty: '`{name}` has no effect in the configuration file. Pass it to the JVM with `-D`.',
  nothingRecognized: 'The input contains no ZooKeeper log, configuration or data, so the cause is unknown.',
  unexplained:
    'The evidence shows no active cause, although these servers were not serving when it ends: {servers}.',
  noCause: 'The evidence shows no cause. Files alone cannot show that the ensemble is healthy now.',
  onlyHistory:
    'Every cause in the evidence was followed by a recovery. Files alone cannot show that the ensemble is healthy now.',
  onlyClientLog: 'This is a client’s output, and the server’s log is missing.',
  lacksServerLog: 'The server’s log is missing.',
  lacksServerState: 'The data and the current state of the servers are missing.',
  lacksOtherServers: 'The evidence of the other servers is missing.',
  lacksRule: 'The servers’ own evidence does not explain the error either.',

  otherText: 'It is not a ZooKeeper log, configuration, status or listing.',
  linesShortened:
    'From line {line}, the ends of long lines are missing, which can hide the cause. Save the log to a file instead of copying it from a pager.',
  framesNotUnderstood:
    'From line {line}, stack frames have a prefix or an encoding that was not understood, which can hide the cause. Provide the plain log.',
  restNotUnderstood:
    'The part after line {line} was not understood, because an export or a reversed or wrapped log is limited to {limit} MiB. Provide the plain log or a shorter period.',
  tooManyParticipants:
    'It was not analysed, because the evidence has more than {limit} servers and clients. Diagnose it separately.',
  binaryFile:
    'It is binary, and not a snapshot or transaction log. If it is UTF-16 text without a byte order mark, save it as UTF-8.',
  emptyFile: 'It is empty.',
  notRegularFile: 'It is not a regular file.',
  unreadable: 'It cannot be read to its end: {problem}.',
  archivedLink:
    'It is a link, which has no content of its own. Create the archive with `tar -h --hard-dereference`, or extract it first.',
  encrypted: 'It is encrypted. Extract it first.',
  otherCompression: 'It is compressed with {format}. Decompress it first.',
  nestedTooDeeply: 'It is inside more than {limit} archives. Extract it first.',
  dataTooLarge: 'Its content was not checked, because the data files exceed {limit} GiB in total.',
  zipTooLarge:
    'A zip archive over {limit} MiB can be read only as a file of its own. Extract or save it first.',
});

export const diagnosisSteps = defineMessages('diagnosisStep', {
  compareOwner:
    'Compare the owner and mode of the files with the server’s user, and check that the volume is not mounted read-only.',
  changeOwner: 'Give the files to the server’s user. In Kubernetes, set `securityContext.fsGroup` instead.',
  findFullVolume:
    'Find the full volume. You can enlarge it or remove unrelated files, but do not purge or delete anything in `version-2` yourself.',
  jvmOptions: 'the options of the JVM',
  raiseHeap:
    'In {setting}, raise the heap to several times the size of the newest snapshot, and keep it below the memory of the host or container.',
  raiseMemoryLimit:
    'Raise the memory limit of the container or host, or lower the heap in {setting}. The JVM needs memory beyond its heap, so a larger heap makes this worse.',
  raiseMaxBuffer:
    'To accept this size, add `-Djute.maxbuffer={bytes}` to {setting}. All servers and clients need the same value.',
  compareIds:
    'Compare `myid` with the server line that names this host. If the line is missing, add it. Once the data has been compared, the plan corrects a wrong or missing `myid`.',
  rollingRestart:
    'Restart each changed server that is serving, one at a time and the leader last. Wait for its `Mode` before the next.',
  restartClient: 'Restart the client if you changed its files.',
  findClient:
    'Identify the application by the address or session in the evidence. This command needs `cons` in `4lw.commands.whitelist`.',
  findEarlierData:
    'If no server has the zxid that the clients have seen, the ensemble has lost data. Look for the earlier files, such as on a volume that is not mounted, and diagnose again with `--verify PATH` before clients write again.',
  checkOwnId:
    'Check that `myid` matches this host’s line. Behind NAT, set `quorumListenOnAllIPs=true`. Change the address only if the host has a new one.',
  correctAddress:
    'Put the current address of that server into the line `server.{member}`, or correct the DNS record of its name.',
  reloadAddress:
    'The other servers read a changed line only when they start. Once the data is verified, restart them one at a time, the leader last.',
  raiseHeapTo:
    'In {setting}, raise the heap to at least `-Xmx{gibibytes}g`, or double it if it is already that large. Keep it below the memory of the host or container.',
  loadRenewedCertificate: 'The key store {file} already has a valid certificate, which a restart loads.',
  renewCertificate:
    'Keep a copy of the key store {file}, and replace it with one whose certificate is valid.',
  trustEmptySnapshot:
    'Add `snapshot.trust.empty=true` to the configuration. Remove it once the server has written a snapshot. It needs release 3.5.6 or newer.',
  findGrowth: 'Find the subtree that has grown, and stop the application that fills it.',
  resolveName: 'Resolve the name on the host that logs the error.',
  correctName:
    'Correct the name, or its DNS record. In Kubernetes, check the cluster domain and set `publishNotReadyAddresses: true` on the headless service.',
  findListener:
    'Find the process that holds the port. It may be an earlier ZooKeeper process, or a server with the same `myid`.',
  inspectCertificate:
    'Check that both sides use TLS on this port, and that the certificate is valid and names the host.',
  inspectTrustStore: 'Check that each side trusts the issuer of the other’s certificate.',
  findJaasFile: 'Find the JAAS file of each side.',
  alignCredentials:
    'Make the credentials agree: `Client` with `Server`, and `QuorumLearner` with `QuorumServer`. For Kerberos, check the principals, keytabs and clocks.',
  shrinkRequest: 'Make it send less: smaller values, fewer operations in a multi, or fewer watches.',
  findLargeZnodes: 'Find the largest values and child lists.',
  raiseClientBuffer:
    'Give the client a `jute.maxbuffer` above the logged length. The servers need no change.',
  shrinkZnode:
    'Export the subtree with `muster export`, then remove the children or values that are no longer needed.',
  restartClients: 'If the loss is accepted, restart the clients, so that they forget the zxid.',
  countConnections: 'Count the connections from each address.',
  closeConnections:
    'Restart the application that leaks connections. If many clients share one address, raise `maxClientCnxns` in `zoo.cfg` instead.',
  measureDisk: 'Measure the latency and load of the disk.',
  relieveDisk:
    'Move other work off that disk, or give `dataLogDir` a device of its own. Do not set `forceSync=no`.',
  testPort: 'Test the port from the server that logs the error.',
  checkListener: 'On the peer, check that the host is up and on which address ZooKeeper listens.',
  openPorts:
    'Allow the quorum and election ports in both directions. Behind NAT or a service mesh, set `quorumListenOnAllIPs=true`.',
  findPause:
    'On the server that did not answer, look for a stopped process, swapping or long garbage collections.',
  compareSnapshotSize:
    'If it times out while it joins, check whether the snapshot can be sent and loaded within `initLimit` × `tickTime`.',
  raiseInitLimit:
    'Raise `initLimit` in `zoo.cfg`, for example to ten times its value, so that the snapshot can be transferred. A leader that is serving needs a restart to use it.',
  raiseLimits:
    'If the delay cannot be removed, raise `initLimit` or `syncLimit` in `zoo.cfg`. Keep the data: an empty server needs a whole snapshot.',
  lowerHeap:
    'Compare `-Xms` and `-Xmx` with the free memory of the host or container. Lower them, or add memory.',
  openKeyStore:
    'Open the store with the configured password, and correct its location, type or password in the `ssl.` settings.',
  bindReachableAddress:
    'Remove the line of `/etc/hosts` that maps the name of the server to a loopback address, or set `quorumListenOnAllIPs=true`.',
  correctConnectString:
    'Correct the client’s connection string or the DNS record. A container resolves a service name only on the same network.',
  correctClientCredentials:
    'Give the client credentials that the server knows, and restart the client. For Kerberos, check its principal, keytab and clock.',
  compareVersions: 'Compare the server’s version with the ZooKeeper and Curator jars of the application.',
  replaceLibrary:
    'Give the application one matching version of each library. Java 14 or newer and Curator 5 need ZooKeeper 3.5 or newer. TTL znodes also need `extendedTypesEnabled` on the servers.',
  compareConnectString:
    'Check that the application’s connection string names the right ensemble and chroot, and look for its znodes.',
  findApplicationData:
    'If they are gone, check whether ZooKeeper started with an empty `dataDir`, such as one under `/tmp` or on a volume that is not mounted. Look for the earlier files or a backup.',
  initializeOnlyIfNew:
    'Keep the application’s own files, including Kafka’s `meta.properties`. Initialize its znodes only if this is a new installation.',
  readAcl:
    'Read the ACL of the znode, or of its parent if the client creates or deletes it. Include the client’s chroot in the path.',
  grantAccess:
    'Make the client authenticate with an identity in that ACL, or have an administrator of the znode add the client’s identity.',
  findOwner: 'Read the `ephemeralOwner` of the znode. Include the client’s chroot in the path.',
  awaitExpiry:
    'Wait for one session timeout, then start the application again. If the znode remains, another running instance has the same id: give each its own.',
  askFromClient:
    'From the client’s host or container, ask each server in its connection string for its role.',
  checkConnectString:
    'If there is no answer, check the host, the client port, TLS and firewalls. In a container, `localhost` is that container.',
  diagnoseServers:
    'If a server is stopped, is not serving or closes the connection, diagnose the servers’ logs together with this one.',
  findClientPause:
    'On the client’s host, look for a long garbage collection, swapping or a network interruption at that time.',
  compareOtherClients: 'If other clients lost their sessions at the same time, diagnose the servers’ logs.',
  renewSession:
    'Restart the application if it opens no new session. If the pauses cannot be avoided, raise its session timeout, up to the servers’ `maxSessionTimeout`.',
  allowWord: 'Add `{word}` to `4lw.commands.whitelist` in the configuration of each server.',
  readLastError:
    'Read the quoted error. Its last `Caused by` line is usually the most specific. If it only reports an exit, add the server’s log and standard error.',
});

export const diagnosisRisks = defineMessages('diagnosisRisk', {
  noAutopurge:
    '`autopurge.purgeInterval` is not set above 0. Unless another job removes old snapshots and logs, they will fill the disk.',
  noSnapshot:
    'There are complete logs but no snapshot, which is normal on 3.4. After an upgrade, the server starts only with `snapshot.trust.empty=true`.',
  wildcardHost:
    'A server line has `0.0.0.0`, with which a restarted server cannot rejoin on 3.5.0 to 3.5.7 and 3.6.0. Use the host’s name, if necessary with `quorumListenOnAllIPs=true`.',
  evenVoters: 'The number of voters is even. It tolerates no more failures than one voter fewer.',
  differentLists: 'The server lists differ, so the servers may count different majorities.',
  temporaryDataDir: '`dataDir` or `dataLogDir` is in a temporary folder, which the system may empty.',
  noForceSync: 'With `forceSync=no`, a power failure can lose acknowledged writes.',
  skipsAcl: 'With `skipACL=yes`, every client can change every znode.',
  unlimitedConnections: 'With `maxClientCnxns=0`, one client can use all of the server’s file descriptors.',
});

export const diagnosisErrors = defineErrors('diagnosis', {
  unreadablePath: {
    code: 'invalidInput',
    what: 'Cannot read the evidence: {problem}.',
    todo: 'Check the path and its permissions.',
  },
  noEarlierData: {
    code: 'invalidInput',
    reason: 'noEarlierData',
    what: 'The paths after `--verify` hold no snapshot or transaction log.',
    todo: 'Name a data directory, a backup, or an archive from `muster collect --with-data`.',
  },
  tooMuchInput: {
    code: 'invalidInput',
    what: 'The evidence has more than {files} files or {size} GiB.',
    todo: 'Name only ZooKeeper’s logs, configuration and data directories.',
  },
});
