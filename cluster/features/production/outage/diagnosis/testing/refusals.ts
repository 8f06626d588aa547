/** The fatal errors in ZooKeeper's source and start scripts that `record-refusals.sh` does not produce. */
import type { Fix } from '#api/outage/outage-fixes.ts';
import { failure, serverLine } from './excerpts.ts';

const thrown = (message: string, ...frames: readonly string[]) =>
  failure(`java.io.IOException: ${message}`, ...frames);
const script = (line: string) => `ZooKeeper JMX enabled by default\n${line}\n`;

export const unrecordedRefusals: readonly (readonly [fix: Fix['name'], log: string])[] = [
  [
    'missingConfiguration',
    failure(
      'org.apache.zookeeper.server.quorum.QuorumPeerConfig$ConfigException: Error processing a.cfg\nCaused by: java.lang.IllegalArgumentException: a.cfg file is missing',
    ),
  ],
  [
    'extraArgument',
    `${serverLine('Invalid arguments, exiting abnormally')}java.lang.IllegalArgumentException: Invalid number of arguments:[]`,
  ],
  [
    'largeId',
    failure('java.lang.RuntimeException: extendedTypesEnabled is true but Server ID is too large.'),
  ],
  ['multiAddress', thrown('Multiple addresses should have similar roles: OBSERVER vs PARTICIPANT')],
  ['addressInUse', failure('java.net.BindException: Address already in use')],
  ['adminPort', serverLine('Problem starting AdminServer on address 0.0.0.0, port 8080')],
  [
    'metricsPort',
    thrown('Cannot boot MetricsProvider a.B\nCaused by: java.net.BindException: Address already in use'),
  ],
  ['privilegedPort', failure('java.net.BindException: Permission denied', 'sun.nio.ch.Net.bind0')],
  [
    'electionListener',
    serverLine("As I'm leaving the listener thread") + serverLine('Exiting JVM with code 14'),
  ],
  ['unreadableKeyStore', failure('org.apache.zookeeper.common.X509Exception$KeyManagerException: no key')],
  ['unreadableKeyStore', failure('org.apache.zookeeper.common.X509Exception$TrustManagerException: no file')],
  ['storeType', thrown('Bad value for zookeeper.ssl.keyStore.type: P13')],
  ['storeType', thrown('Unable to auto-detect store file type from file name: /tls/store')],
  ['passwordFile', thrown('Exception occurred when reading secret from file /tls/word')],
  ['className', thrown("Could not retrieve the SSLContext from supplier source 'a.B'")],
  ['authScheme', thrown('Could not create SSLContext with specified auth provider: other')],
  ['serverJaas', thrown("Could not find a 'Server' entry in this configuration: Server cannot start.")],
  ['permissionDenied', thrown('Cannot write to data directory /d/version-2')],
  ['permissionDenied', thrown('Cannot write to snap directory /d/version-2')],
  ['permissionDenied', thrown('Unable to create snap directory /d/version-2')],
  ['filesInWrongFolder', thrown('Check if dataLogDir and dataDir configuration is correct.')],
  ['missingSnapshot', thrown('No snapshot found, but there are log entries.')],
  ['corruptSnapshot', thrown('Not able to find valid snapshots in /d/version-2')],
  ['corruptLog', thrown('CRC check failed')],
  ['corruptLog', thrown('Transaction log: log.1 has invalid magic number 0')],
  ['corruptLog', thrown('Failed to process transaction type: 1')],
  ['emptyTransactionLog', failure('java.io.EOFException', 'FileHeader.deserialize')],
  ['emptyTransactionLog', thrown('Failed to delete empty tail log file: log.9')],
  ['inconsistentEpochs', thrown('The current epoch, 1, is older than the last zxid, 8589934593')],
  ['inconsistentEpochs', thrown('The accepted epoch, 1 is less than the current epoch, 2')],
  ['inconsistentEpochs', thrown('Found null in /d/version-2/currentEpoch')],
  ['failedSync', serverLine('Not able to truncate the log 0x5')],
  ['failedSync', serverLine('Got unexpected packet from leader: 9, exiting ... ')],
  ['failedSync', serverLine('Committing zxid 0x7 but next pending txn 0x6')],
  ['missingJava', script('Error: JAVA_HOME is not set and java could not be found in PATH.')],
  ['missingJava', script('Error: JAVA_HOME is incorrectly set.')],
  ['missingFolder', script('ZooKeeper data directory is missing at /d fix the path or run initialize')],
  ['missingSetting', script('Unable to determine dataDir from /etc/a.cfg')],
  ['permissionDenied', script('Starting zookeeper ... FAILED TO WRITE PID')],
  ['hiddenError', script('Starting zookeeper ... FAILED TO START')],
  ['hiddenError', script('Starting zookeeper ... SERVER DID NOT START')],
  [
    'stalePid',
    script('already running as process 7.\nError contacting service. It is probably not running.'),
  ],
  ['scriptUsage', script('Usage: zkServer.sh {start|start-foreground|stop|status}')],
];
