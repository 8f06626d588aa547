/**
 * The commands that the course teaches. Each runs in the folder of one server, and the user replaces the placeholders
 * in capitals. The lessons, the drill panel and the scripted player of `npm run drills` all read this table.
 */

/** The server does not read the newline of `echo`, so it resets the connection, and netcat can lose the answer. */
const sendWord = (word: string) => `printf ${word} | nc -w 3 127.0.0.1 $ZOO_CLIENT_PORT`;
const dumpEachLog = 'for F in data/version-2/log.*; do zkTxnLogToolkit.sh "$F"';

export const taughtCommands = {
  status: 'zkServer.sh status',
  srvr: sendWord('srvr'),
  mntr: sendWord('mntr'),
  conf: sendWord('conf'),
  errors: "grep -E 'Exception|Error' log/zookeeper.log | tail -5",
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

/** The steps that every repair follows, in order. */
export const routine = [
  { name: 'ask', commands: ['status', 'srvr'] },
  { name: 'readLog', commands: ['errors'] },
  { name: 'findZxid', commands: ['dataFiles', 'lastTransactions', 'findTransaction'] },
  { name: 'copy', commands: ['copy'] },
  { name: 'repair', commands: ['start', 'restart'] },
  { name: 'verify', commands: ['readRoot', 'write'] },
] as const satisfies readonly { name: string; commands: readonly TaughtCommand[] }[];

/** Takes a value of `process.platform`. */
export const hasPosixShell = (platform: string): boolean => platform !== 'win32';
