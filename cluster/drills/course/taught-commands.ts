/**
 * The commands that the course teaches. Each runs in the folder of one server, and the user replaces the placeholders
 * in capitals. Those that begin with `zk_` are the functions of the routine.
 */

/** The server does not read the newline of `echo`, so it resets the connection, and netcat can lose the answer. */
const sendWord = (word: string) => `printf ${word} | nc -w 3 127.0.0.1 $ZOO_CLIENT_PORT`;

export const taughtCommands = {
  ask: 'zk_ask',
  readLog: 'zk_log',
  serverList: 'zk_conf',
  last: 'zk_last',
  find: 'zk_find ID',
  since: 'zk_since ID',
  compare: 'muster recover --from ../*/zk-copy-*',
  copy: 'zk_copy',
  hold: 'zk_hold',
  stop: 'zk_stop',
  stopQuorum: 'zk_stop --force',
  start: 'zk_start',
  restart: 'zk_stop && zk_start',
  clear: 'zk_stop && zk_clear',
  check: 'zk_check',
  writes: 'zk_writes EPOCH',
  trim: 'zk_stop && zk_trim',
  status: 'zkServer.sh status',
  srvr: sendWord('srvr'),
  mntr: sendWord('mntr'),
  conf: sendWord('conf'),
  dataFolders: 'grep ^data conf/zoo.cfg',
  dataFiles: 'ls -l data/version-2',
  heap: 'grep Xmx conf/java.env',
  heapErrors: 'grep -l OutOfMemoryError log/*',
  list: 'zkCli.sh ls ZNODE',
  get: 'zkCli.sh get ZNODE',
  set: 'zkCli.sh set ZNODE VALUE',
  create: 'zkCli.sh create ZNODE VALUE',
  deletedFiles: 'ls -l /proc/$(zk_pid)/fd | grep deleted',
  corruptRecords: "zk_txns | grep -E '^(0x[^ ]* CRC|Unknown)'",
} as const;

export type TaughtCommand = keyof typeof taughtCommands;

/** Lines as they are printed on ZooKeeper 3.8. The first lesson with the command explains them. */
export const sampleOutputs = {
  ask: [
    'Server 2 on zk-2 (follower)',
    '+ printf srvr | nc 127.0.0.1 2181',
    'Zxid: 0x100000320',
    'Mode: follower',
    'Answer: yes (This server is serving.)',
  ],
  srvr: ['Zxid: 0x100000320', 'Mode: follower', 'Node count: 412'],
  mntr: ['zk_synced_followers\t2'],
  readLog: [
    '223:2027-01-03 06:23:51,665 [myid:1] - ERROR [main:QuorumPeer@1200] - Unable to load database on disk',
    '224:java.io.IOException: CRC check failed',
  ],
  dataFiles: [
    '-rw-r--r-- 1 zk zk 4194320 Jan  3 06:23 log.100000001',
    '-rw-r--r-- 1 zk zk     595 Jan  3 06:23 snapshot.0',
  ],
  last: [
    '+ zkTxnLogToolkit.sh data/version-2/log.100000001',
    'Last: 0x100000080/0x100002a9a250000/0x11@2/1/1798957422',
    '      1/3/27, 6:23:42 AM UTC error -110',
    '128 transactions, 0 corrupt',
    'Answer: yes (its logs can be read without a gap)',
  ],
  find: [
    'Found: 0x100000073/0x10000f3cfb60001/0x2a@2/1/1799151620 (it is in the history of this server)',
    'Answer: yes (this server has these transactions)',
  ],
  since: ['This server has kept running. It started 9 s before that transaction.'],
  compare: [
    'Only in 3: 3068 writes that the other copies lack.',
    'Copy 2 holds no write that the others lack.',
  ],
  serverList: ['data/myid:2', 'conf/zoo.cfg:server.2=127.0.0.1:2888:3888', 'Voters: 1 2 3 (a majority is 2)'],
  copy: ['+ cp -RLp data/version-2 …', 'Complete: 5 files, 88K /var/tmp/zk-copy-1798957500'],
  check: [
    'Server 1: its last transaction is in service.',
    'Server 2: NOT IN SERVICE. The leader lacks its transaction 0x100000080/…',
    '  The copy /var/tmp/zk-copy-1798957500 on zk-2 has it.',
    "Server 2: it serves, with the leader's Node count of 2740 at zxid 0x1000023b8.",
    'NOT VERIFIED: see the servers above.',
  ],
  conf: ['maxClientCnxns=60', 'serverId=2'],
  corruptRecords: ['0x100000080/0x100002a9a250000/0x11 CRC ERROR - 1/3/27, 6:23:42 AM UTC setData /shop,…'],
} as const satisfies Partial<Record<TaughtCommand, readonly string[]>>;

export type SampledCommand = keyof typeof sampleOutputs;

/** Takes a value of `process.platform`. */
export const hasPosixShell = (platform: string): boolean => platform !== 'win32';
