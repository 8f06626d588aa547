/**
 * The commands that the course teaches. Each runs in the folder of one server, and the user replaces the placeholders
 * in capitals.
 */

/** The server does not read the newline of `echo`, so it resets the connection, and netcat can lose the answer. */
const sendWord = (word: string) => `printf ${word} | nc -w 3 127.0.0.1 $ZOO_CLIENT_PORT`;
const dumpEachLog = 'for F in data/version-2/log.*; do zkTxnLogToolkit.sh "$F"';
const eachKindOnce = `awk '{ k = $0; gsub(/.*\\] - |[0-9][0-9a-f]+/, "", k) } !seen[k]++'`;

export const taughtCommands = {
  status: 'zkServer.sh status',
  srvr: sendWord('srvr'),
  mntr: sendWord('mntr'),
  conf: sendWord('conf'),
  errors: "grep -E 'Exception|Error' log/zookeeper.log | tail -5",
  // ZooKeeper logs a refused client and an election as INFO. One repeated warning must not hide the others.
  warnings: `grep -nE 'WARN|ERROR|Refusing|ELECTION TOOK' log/zookeeper.log | sort -rn | ${eachKindOnce} | head`,
  dataFolders: 'grep ^data conf/zoo.cfg',
  dataFiles: 'ls -l data/version-2',
  // A value can be very long and contain line breaks and binary data, so `tail` alone may not show a zxid.
  lastTransactions: `${dumpEachLog} | grep -aE ' zxid 0x|^EOF' | tail -2; done | cut -b 1-150`,
  findTransaction: `${dumpEachLog}; done | grep -a ' zxid ZXID ' | cut -b 1-150`,
  copy: 'cp -a data backup',
  moveDatabase: 'mv data/version-2 old-version-2',
  stop: 'zkServer.sh stop',
  start: 'zkServer.sh start',
  restart: 'zkServer.sh restart',
  readRoot: 'zkCli.sh ls /',
  write: 'zkCli.sh create -e -s /check-',
  myid: 'cat data/myid',
  serverList: "grep 'server\\.[0-9]' conf/zoo.cfg",
  heap: 'grep Xmx conf/java.env',
  heapErrors: 'grep -l OutOfMemoryError log/*',
  list: 'zkCli.sh ls ZNODE',
  get: 'zkCli.sh get ZNODE',
  set: 'zkCli.sh set ZNODE VALUE',
  create: 'zkCli.sh create ZNODE VALUE',
  lastStart: "grep 'Reading configuration' log/zookeeper.log | tail -1",
  deletedFiles: 'ls -l /proc/$(cat zookeeper_server.pid)/fd | grep deleted',
  copyDeletedLog: 'cp /proc/$(cat zookeeper_server.pid)/fd/NUMBER backup/version-2/FILE',
  epochs: 'grep . data/version-2/*Epoch',
  setEpoch: 'echo $((ZXID >> 32)) > data/version-2/currentEpoch',
  corruptRecords: `${dumpEachLog}; done | grep -a '^CRC ERROR'`,
  transactionsOfEpoch: `${dumpEachLog}; done | grep -aE ' zxid 0xEPOCH[0-9a-f]{8} '`,
  moveLog: 'mv data/version-2/FILE .',
} as const;

export type TaughtCommand = keyof typeof taughtCommands;

/** Lines as ZooKeeper 3.8 prints them, for each kind of output. The first lesson with the command explains them. */
export const sampleOutputs = {
  srvr: ['Zxid: 0x100000320', 'Mode: follower', 'Node count: 412'],
  mntr: ['zk_synced_followers\t2'],
  errors: ['java.io.IOException: CRC check failed'],
  warnings: [
    '223:2027-01-03 06:23:51,665 [myid:1] - ERROR [main:QuorumPeer@1200] - Unable to load database on disk',
  ],
  dataFiles: [
    '-rw-r--r-- 1 zk zk 4194320 Jan  3 06:23 log.100000001',
    '-rw-r--r-- 1 zk zk     595 Jan  3 06:23 snapshot.0',
  ],
  epochs: ['data/version-2/acceptedEpoch:1', 'data/version-2/currentEpoch:1'],
  lastTransactions: [
    '1/3/27, 6:23:42 AM UTC session 0x100002a9a250000 cxid 0x11 zxid 0x100000080 error -110',
    'EOF reached after 128 txns.',
  ],
  serverList: ['server.2=127.0.0.1:2888:3888'],
  conf: ['maxClientCnxns=60', 'serverId=2'],
  corruptRecords: [
    'CRC ERROR - 1/3/27, 6:23:42 AM UTC session 0x100002a9a250000 cxid 0x11 zxid 0x100000080 setData /shop,…',
  ],
} as const satisfies Partial<Record<TaughtCommand, readonly string[]>>;

export type SampledCommand = keyof typeof sampleOutputs;

/** Takes a value of `process.platform`. */
export const hasPosixShell = (platform: string): boolean => platform !== 'win32';
