import { expect, it } from 'vitest';
import { failure, serverLine } from '../testing/excerpts.ts';
import { diagnoseFiles, loginLogs } from '../testing/outages.ts';

const warning = (message: string) => serverLine(message, 0, 'WARN');
const failedHandshake = (reason: string) =>
  `${warning('Cannot open channel to 2')}javax.net.ssl.SSLHandshakeException: ${reason}\n`;
const alert = failedHandshake('Received fatal alert: certificate_unknown');

async function answers(log: string): Promise<readonly string[]> {
  const { causes, notes } = await diagnoseFiles({ log });
  const texts = [...causes.map(({ fix }) => fix), ...notes.map(({ what }) => what)];
  return texts.map((text) => (typeof text === 'object' ? (text?.key.replace(/^\w+\./, '') ?? '') : text));
}

it.each([
  ['noPlatform', 'no matching manifest for linux/arm64 in the manifest list entries'],
  ['containerName', 'Conflict. The container name "/zk" is already in use by container "1f".'],
  ['optionAfterImage', 'entrypoint.sh: line 9: exec: -p: invalid option'],
  ['unquotedSwitch', 'services.zk.environment.A contains false, which is an invalid type'],
  ['unboundClaim', '0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.'],
  ['volumeZone', '0/3 nodes are available: 3 node(s) had volume node affinity conflict.'],
  ['noNodeForPod', '0/3 nodes are available: 3 Insufficient memory.'],
  ['attachedVolume', 'Multi-Attach error for volume "data-zk-0"'],
  ['securityPolicy', 'pods "zk-0" is forbidden: violates PodSecurity "restricted:latest"'],
  ['removedApi', 'no matches for kind "ZookeeperCluster" in version "v1"'],
  ['immutableField', 'Forbidden: updates to statefulset spec for fields other than replicas are forbidden'],
  ['missingRole', 'User "system:serviceaccount:a:b" cannot watch resource "pods"'],
  ['missingRelease', 'GET /zookeeper-3.6.1.tar.gz returned 404'],
  ['invalidUnit', 'zookeeper.service: Service has no ExecStart=, ExecStop=, or SuccessAction=. Refusing.'],
  ['stoppedUnit', 'zookeeper.service: Main process exited, code=exited, status=143/n/a'],
  ['clockSkew', 'KrbException: Clock skew too great (37)'],
  ['kerberos', 'KrbException: Server not found in Kerberos database (7)'],
  ['kerberosRealm', 'KrbException: Cannot locate default realm'],
  ['emptyTrustStore', 'the trustAnchors parameter must be non-empty'],
  ['authenticationFailed', warning("User 'app' not found in list of DIGEST-MD5 authenticateable users.")],
  ['connectString', 'java.lang.IllegalArgumentException: A HostProvider may not be empty!'],
  ['notANumber', 'java.lang.NumberFormatException: For input string: "1e+06"'],
  ['clientPaused', 'ZOO_WARN@zookeeper_interest@1: Exceeded deadline by 12000ms'],
  ['unwrittenConfiguration', serverLine('Error writing next dynamic config file to disk')],
  ['failedPurge', serverLine('Error occurred while purging.')],
  ['twoServers', warning('No server failure will be tolerated. You need at least 3 servers.')],
  ['hbaseManaged', 'java.io.IOException: Could not start ZK at requested port of 2181.'],
  ['kafkaConnect', 'Missing required configuration "zookeeper.connect" which has no default value.'],
  ['noBrokers', 'Replication factor: 3 larger than available brokers: 0.'],
  ['readOnlyTable', 'DB::Exception: Table is in readonly mode'],
  ['bookieCookie', 'org.apache.bookkeeper.bookie.BookieException$InvalidCookieException: not matching'],
  ['noKafkaScript', 'bash: bin/zookeeper-server-start.sh: No such file or directory'],
  ['missingProbeTool', 'Liveness probe failed: sh: nc: not found'],
  ['unhealthyContainer', 'container demo-zookeeper-1 is unhealthy'],
  ['expiredSession', serverLine('Expiring session 0x1, timeout of 6000ms exceeded', 0, 'INFO')],
  ['otherProtocol', 'Len error. A message from /192.0.2.1:4000 with advertised length of 1347375956 is'],
  ['unwritableData', 'Starting ZooKeeper\nzookeeper.service: Main process exited, code=exited, status=3/X'],
  [
    'cannotResolve',
    'INFO Initiating client connection, connectString=zk:2181\nERROR java.net.UnknownHostException: zk',
  ],
  ['possibleCause', 'The input line is too long.'],
  ['unwritableData', serverLine('Unable to access datadir, exiting abnormally')],
  ['strayArgument', 'Starting ZooKeeper\nError: Could not find or load main class Files'],
  ['serverLibraries', 'java.lang.ClassNotFoundException: com.codahale.metrics.Reservoir'],
  ['reservedPort', 'listen tcp 0.0.0.0:2181: bind: a socket in a way forbidden by its access permissions'],
  ['unresolvableHost', serverLine('Exception while listening to address zk-1/<unresolved>:3888')],
  [
    'leaderLookup',
    serverLine("Couldn't bind to zk-1/<unresolved>:2888\njava.net.SocketException: Unresolved address"),
  ],
  [
    'epochAboveLeader',
    `${warning('Exception when following the leader')}java.io.IOException: Error: Epoch of leader is lower`,
  ],
  [
    'kdcReply',
    failure('java.io.IOException: SASL configuration did not allow the server: Message stream modified (41)'),
  ],
  ['rejectedCertificate', alert],
  ['untrustedIssuer', `${failedHandshake('PKIX path building failed')}${alert}`],
])('answers first with %s', async (key, log) => {
  expect((await answers(log))[0]).toBe(key);
});

it.each([
  'java.lang.NumberFormatException: For input string: "a"\n\tat com.example.Order.parse(Order.java:1)',
  'The PersistentVolumeClaim "data-zk-0" is invalid: spec: field is immutable',
  'Exceeded deadline by 12ms, which is an error',
])('gives no advice for %j', async (log) => {
  expect(await answers(log)).toEqual(['notUnderstood']);
});

it.each([
  ['skippedSnapshot', ''],
  ['addressInUse', failure('java.net.BindException: Address already in use')],
  ['corruptSnapshot', failure('java.io.IOException: No snapshot found, but there are log entries.')],
])('blames a skipped snapshot only if the data did not load: %s', async (key, end) => {
  const skipped = serverLine('Invalid snapshot snapshot.20000001c. len = 4096, byte = 0', 0, 'INFO');
  expect((await answers(skipped + end))[0]).toBe(key);
});

it('does not call the standalone mode harmless, because the server may be a member', async () => {
  const { notes } = await diagnoseFiles({ log: serverLine('only one server specified (ignoring)') });
  expect(String(notes[0]?.what)).toContain('keep clients off it');
});

it('explains a known error beside a symptom, but not beside the cause of an exit', async () => {
  const skew = 'KrbException: Clock skew too great (37)\n';
  const lost = 'ERROR Reading from ZooKeeper failed with CONNECTIONLOSS\n';
  const routine = 'INFO Will not attempt to authenticate using SASL\n';
  expect(await answers(routine + skew + lost)).toEqual(['clientCannotConnect', 'clockSkew']);
  const full = failure('java.io.IOException: No space left on device');
  expect(await answers(skew + full)).toEqual(['diskFull']);
});

it.each([
  [['killed'], 'zookeeper_1 exited with code 137'],
  [['openFiles'], serverLine('Error accepting new connection: Too many open files')],
  [['differentData'], serverLine('ACL not available for long 7')],
  [[], warning('Timeout while waiting for epoch from quorum')],
])('explains %j beside a slow disk', async (keys, log) => {
  const slow = warning('fsync-ing the write ahead log in SyncThread:1 took 14000ms');
  expect(await answers(slow + log)).toEqual(['diskSlow', ...keys]);
});

it('explains a Kerberos error beside the rejection of the client', async () => {
  const reason = 'ERROR KrbException: Cannot locate default realm\n';
  const rejection = 'ERROR KeeperException$AuthFailedException: KeeperErrorCode = AuthFailed for /a\n';
  expect(await answers(reason + rejection)).toEqual(['authenticationFailed', 'kerberosRealm']);
});

it.each([...(await loginLogs())])('answers first with the fix for the recorded %s', async (name, log) => {
  expect((await answers(log))[0]).toBe(name.split('-')[0]);
});

it('reads only the containers from the source of a script', async () => {
  const line = 'echo "ZooKeeper is already running as process $pid"\n';
  const scripts = {
    'zkServer.sh': `#!/bin/sh\n${line}`,
    'bin/zookeeper-server-start': `#!/bin/sh\n${line}`,
    'zkServer.cmd': `@echo off\n${line}`,
  };
  expect(await diagnoseFiles(scripts)).toMatchObject({ causes: [], notes: [], inputs: [] });
  expect((await diagnoseFiles({ 'output.sh': line })).notes).toHaveLength(1);
  const { fix } = await diagnoseFiles({ 'run.sh': '#!/bin/sh\ndocker run bitnami/zookeeper\n' });
  expect(String(fix)).toContain('ALLOW_ANONYMOUS_LOGIN');
});
