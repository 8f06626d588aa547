/** Changes to the files of a running server. Each is a script that root runs in the folder of its host. */

const set = (name: string, value: string) =>
  `sed -i '/^${name}=/d' conf/zoo.cfg; echo '${name}=${value}' >> conf/zoo.cfg`;
const edit = (expression: string) => `sed -i "${expression}" conf/zoo.cfg`;
const flags = (text: string) => `echo 'JVMFLAGS="$JVMFLAGS ${text}"' > conf/java.env`;
const overwrite = (file: string, offset: string) =>
  `printf '\\252\\125' | dd of=${file} bs=1 seek=$((${offset})) conv=notrunc`;
const folder = 'data/version-2';

/** `ID` is the server, `LEADER` its leader, `LOG` and `SNAPSHOT` its newest files, and `N` a seeded number. */
export const changes: Readonly<Record<string, string>> = {
  nothing: ':',
  commentLine: 'echo "# ticket $N" >> conf/zoo.cfg',
  commentAfterValue: edit('s/^syncLimit=.*/& # raised/'),
  trailingSpace: edit('s/^tickTime=.*/&  /'),
  windowsLineEnds: edit('s/$/\\r/'),
  higherInitLimit: set('initLimit', '90'),
  noInitLimit: edit('/^initLimit/d'),
  connectionLimit: set('maxClientCnxns', '500'),
  purgeWithUnit: set('autopurge.purgeInterval', '1 hour'),
  unknownSetting: set('maxClientConnections', '10'),
  invalidBoolean: set('reconfigEnabled', 'yes'),
  invalidPeerType: set('peerType', 'voter'),
  sessionTimeouts: set('minSessionTimeout', '900000'),
  unknownFactory: set('serverCnxnFactory', 'org.apache.zookeeper.server.NettyFactory'),
  unknownCompression: set('snapshot.compression.method', 'zstd'),
  quorumTls: set('sslQuorum', 'true'),
  quorumSasl: set('quorum.auth.enableSasl', 'true'),
  missingDynamicFile: set('dynamicConfigFile', '/opt/zookeeper/conf/absent'),
  logFolderAdded: set('dataLogDir', '/var/lib/zookeeper-log'),
  dataFolderChanged: set('dataDir', '/var/lib/zookeeper-log'),
  ownLineRemoved: edit('/^server.$ID=/d'),
  leaderLineRemoved: edit('/^server.$LEADER=/d'),
  leaderPortChanged: edit('/^server.$LEADER=/s/2888/2889/'),
  listRemoved: edit('/^server/d'),
  twoVotersAdded: `${set('server.4', 'zk-4:2888:3888')}; ${set('server.5', 'zk-5:2888:3888')}`,
  configurationUnreadable: 'chown root conf/zoo.cfg; chmod 600 conf/zoo.cfg',
  myidUnlisted: 'echo $((N + 10)) > data/myid',
  myidOfLeader: 'echo $LEADER > data/myid',
  myidPadded: 'echo "$ID " > data/myid',
  myidRewritten: 'printf $ID > data/myid',
  myidDeleted: 'rm data/myid',
  largerHeap: flags('-Xmx300m'),
  heapWithoutUnit: flags('-Xmx512'),
  unknownFlag: flags('-XX:+UseMissingGC'),
  ownedByRoot: `chown -R root ${folder}`,
  logUnreadable: 'chmod 0 $LOG',
  stricterModes: `chmod -R go-rwx ${folder}`,
  unrelatedFile: `echo note > ${folder}/README`,
  logCorrupt: overwrite('$LOG', '30 + N % 16'),
  logHeaderCorrupt: overwrite('$LOG', '0'),
  logEmptied: ': > $LOG',
  snapshotCorrupt: overwrite('$SNAPSHOT', '200 + N'),
  snapshotTruncated: 'truncate -s $((100 + N)) $SNAPSHOT',
  snapshotsDeleted: `rm ${folder}/snapshot.*`,
  oldestSnapshotDeleted: `rm $(ls -tr ${folder}/snapshot.* | head -n 1)`,
  epochTooLow: `printf 0 > ${folder}/currentEpoch`,
  epochTooHigh: `printf $((N + 50)) > ${folder}/acceptedEpoch`,
  epochEmpty: `: > ${folder}/currentEpoch`,
  volumeFull: 'fallocate -l $(df -B1 --output=avail data | tail -n 1) data/filler',
};
