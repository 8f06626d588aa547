/** The English text of the course's lessons. */
import type { LessonTexts } from './lessons.ts';
import type { SampledCommand, TaughtCommand } from './taught-commands.ts';

export const englishLessons: LessonTexts = {
  election: {
    title: 'A majority elects the leader',
    paragraphs: [
      'An ensemble keeps the same tree of znodes on several members. One member, the leader, puts the writes in order, and the followers copy them. A write is committed, and acknowledged to the client, once a majority has stored it. Such a majority is called a quorum.',
      'When the leader fails, the remaining members hold an election. A member that you start again rejoins as a follower and catches up.',
    ],
    question: 'The leader of three members crashes. What happens to writes?',
    choices: [
      'They stop until you start it again.',
      'They pause briefly, and then continue.',
      'They continue without a pause.',
    ],
    outcome:
      'Writes pause until the other two members, which are a quorum, have elected a new leader. They need no help if they can reach each other. One more failure would stop all writes, so the crashed member must still be started.',
    conditions:
      'Only voting members count towards the majority, and observers do not. The outcome assumes that both followers are running and have kept their data.',
  },
  'rolling-restart': {
    title: 'Restarting without an outage',
    paragraphs: [
      'Members read some settings only when they start. A rolling restart applies such a change to one member at a time. Wait until each member has rejoined before you restart the next, so that a quorum always remains.',
      "Restarting the leader causes an election. On Muster's embedded engines, you can transfer leadership to another member first, which keeps the pause short. Apache ZooKeeper has no command for that: its leader is simply restarted, and every client reconnects.",
    ],
    question: 'In which order do you restart three members, to change the leader only once?',
    choices: ['The leader first.', 'The order makes no difference.', 'The leader last.'],
    outcome:
      'If the leader goes first, its successor must be restarted too, which causes a second election. Restart the followers first. Begin only if every member is healthy, and stop if one does not return.',
    conditions:
      'A rolling restart keeps the quorum only with at least three voting members. With one or two, every restart is an outage.',
  },
  'quorum-loss': {
    title: 'When the quorum is lost',
    paragraphs: [
      'Five members need three for a quorum. If three have crashed, there is no leader and writes fail. Every committed write is still in the data directory of at least three members, unless a disk was lost or restored from a backup.',
      "The Recovery screen lets you inspect those directories. It can also force a recovery, which continues from one member's data and discards whatever only the others have.",
    ],
    question:
      'Three of five members are down, and their disks are intact. How many must return before writes resume?',
    choices: ['One.', 'Two.', 'All three.'],
    outcome:
      'One more member makes three, which is a quorum. Any two quorums share a member, so the new leader has every committed write. A forced recovery is only for data that is lost for good.',
    conditions:
      'The three members must reach each other and have the same membership. With `forceSync=no`, ZooKeeper confirms a write before it is on disk, so a power failure can lose committed writes.',
  },
  'lost-disks': {
    title: 'When two disks are lost',
    paragraphs: [
      'A write is acknowledged once two of three members have stored it, so the third may be behind. If those two lose their disks, no restart brings a quorum back. Neither an election nor the autopilot can help, because every way to continue may give up acknowledged writes. A person must decide.',
      'First inspect the data directories on the Recovery screen, and make sure that the lost ones have no copy. A forced recovery then makes one survivor the only voter, and keeps its log. A rebuild starts every member from a backup instead, and is for the case that no member has usable data.',
      'Neither step can be undone, so preview the plan and read what it loses. After a forced recovery, replace the other members one at a time. Until they have joined, one disk holds all the data.',
    ],
    question:
      'Clients have had entries up to 1,000 acknowledged. Which repair loses the least, and what does it lose?',
    choices: [
      'Start members 1 and 2 with empty disks. Nothing is lost.',
      'Force a recovery from member 3. Entries 951 to 1,000 are lost.',
      'Rebuild from the backup. Entries 801 to 1,000 are lost.',
    ],
    outcome:
      'Member 3 has more than the backup, so it loses 50 entries instead of 200. Only the lost disks had those 50, and their clients must repeat them. Empty members cannot bring them back. Two of them are a majority, so on Apache ZooKeeper they could elect a leader and erase the survivor too.',
    conditions:
      "The survivor's files must be readable, and the lost members must not return with their old data. Apache ZooKeeper has no command for a forced recovery. There you copy the survivor's `version-2` to the replaced servers before you start them.",
    shortcut:
      '`muster recover` compares the data directories, and `muster recover --survivor 3` previews the loss.',
  },
  sessions: {
    title: 'Znodes and sessions',
    paragraphs: [
      'A znode has a path, such as `/config/db`, a small value and possibly children. A persistent znode stays until it is deleted. An ephemeral znode belongs to the session that created it, and is deleted when that session ends.',
      'A client keeps its session alive with heartbeats. The session survives a lost connection if the client reaches any member of the quorum within the session timeout. Otherwise the leader expires it. The ensemble expires no session while it has no leader.',
      'Applications build locks from these parts. Each client creates a numbered ephemeral znode, and the lowest number holds the lock. The next client sets a watch, which notifies it when that znode is deleted.',
    ],
    question:
      'Client A holds the lock, and cannot reach the quorum for longer than its session timeout. What happens?',
    choices: [
      'A keeps the lock until it releases it.',
      'The ensemble tells A, and then gives the lock to B.',
      'B gets the lock, while A may still be working.',
    ],
    outcome:
      'The leader expires the session and deletes its znode, but cannot tell A. A must therefore stop its work as soon as it is disconnected. An outage can take away locks and registrations even if no write is lost.',
    conditions:
      "A new ZooKeeper leader gives every session its full timeout again. A client can still give up its own session during a long outage, as Apache's Java client does since release 3.9.3.",
  },
  partition: {
    title: 'A network partition',
    paragraphs: [
      'In a partition, every member runs, but the links between two groups are down. A member cannot tell a partition from a crash of the others.',
      'You can repair the links on the Recovery screen. Do not force a change of the membership, which is the list of members that vote: each side could then form a quorum of its own.',
    ],
    question: 'The link between these two sites fails. Which site can commit writes?',
    choices: ['Site A, because it has the leader.', 'Site B, because it has a majority.', 'Both sites.'],
    outcome:
      'Site B elects a new leader. The old leader cannot reach a quorum, so it acknowledges no further write. When the links return, it discards the entries that the new leader lacks. A write that had already reached site B can still be committed, although its client saw an error.',
    conditions:
      'All five members must have an equal vote. Until site A notices the partition, its members can still answer reads with stale data.',
  },
  'slow-member': {
    title: 'One slow disk',
    paragraphs: [
      'Before a member confirms a write, it flushes its log to disk with fsync. The Metrics screen shows how long that takes on each member.',
      "A write waits for the fastest quorum, and every write passes through the leader. On Muster's embedded engines, you can transfer leadership at once, and repair a disk on the Recovery screen afterwards. Apache ZooKeeper cannot transfer leadership. There you stop a slow leader, provided that the others are a quorum.",
    ],
    question:
      'One follower of three members has a slow disk. What happens to the latency of writes through the leader?',
    choices: ['It hardly changes.', 'It rises to that of the slow disk.'],
    outcome:
      'While the leader and the other follower are healthy, they are a quorum and do not wait. A slow leader is different, because it can delay every write while it still passes its health checks.',
    conditions:
      'The slow disk delays every write as soon as another member fails. A ZooKeeper leader does not wait for its own fsync if its followers alone are a quorum.',
  },
  'four-letter-words': {
    title: 'Asking a server',
    paragraphs: [
      'A ZooKeeper server answers short commands, the four-letter words, on its client port. Since release 3.5.3, only `srvr` is allowed by default. The others must be listed in `4lw.commands.whitelist`.',
      'In a drill, each server has its own shell, as if you had logged in with SSH. There, `$ZOO_CLIENT_PORT` holds the `clientPort` of its `zoo.cfg`. On a real host, type that port, which is usually 2181. Send the word with `printf`, because the answer can get lost after the newline of `echo`.',
    ],
    question: 'A server gives these two answers. What is its state?',
    choices: ['It is healthy.', 'Its process has exited.', 'It is running, but is not part of a quorum.'],
    outcome:
      '`imok` shows only that the process answers. A server that serves clients reports a `Mode`. No answer means that it is stopped, frozen or refusing connections. Ask every server: exactly one must be the leader.',
    conditions:
      'A server in the mode `read-only` or `standalone` serves clients, but is not part of a quorum. `nc` cannot query a port that accepts only TLS.',
    shortcut: '`muster status` asks all servers at once.',
  },
  'data-directory': {
    title: "ZooKeeper's data directory",
    paragraphs: [
      'Each write is a transaction with a number, its zxid. A ZooKeeper server appends it to a transaction log, and sometimes saves the whole tree in a snapshot. At a start, it loads the newest valid snapshot and replays the logs.',
      "These files are its database, which is the folder `version-2` in its `dataDir`: here `data/version-2`. The file `data/myid` holds the server's id. If `zoo.cfg` sets `dataLogDir`, the transaction logs are in a second `version-2` there. They are data, unlike `zookeeper.log`. Always read, copy and move both folders together.",
    ],
    question:
      'Two servers are a working quorum. You move `data/version-2` of the third aside with `mv`, and start it. What happens?',
    choices: [
      'It refuses to start without a database.',
      'It receives a snapshot from the leader.',
      'The other servers lose their data too.',
    ],
    outcome:
      'It logs `Getting a snapshot from leader` and rejoins. This is safe only if the quorum has every transaction of that server, which the next lesson checks. Keep `myid`, without which the server does not start.',
    conditions:
      'A server that has transaction logs but no snapshot refuses to start by default, which happens if you forget `dataLogDir`. If `zookeeper.datadir.autocreate` is `false`, create the empty `version-2` folders yourself.',
  },
  routine: {
    title: 'One routine for every outage',
    paragraphs: [
      'Follow the same four steps in every outage. The first only reads: do it on every server before you start or change anything. Later lessons add branches to the repair.',
      'The commands come from one shell script, which you can save from the runbook and load on your own servers. In a drill they are ready. Each prints the tool that it runs: `zk_stop` runs `zkServer.sh stop`, `zk_start` runs `zkServer.sh start`, and `zk_last` runs `zkTxnLogToolkit.sh`.',
      'The last zxid on disk is the highest one at the end of a log or in the name of a snapshot. Zxids are hexadecimal, so a longer one is higher. A higher zxid does not prove that a server has the transactions of another, so search its logs for them.',
    ],
    question: 'This server has crashed. What is its last zxid on disk?',
    choices: ['`0x100000090`', '`0x100000320`', '`0x100000400`'],
    outcome:
      'A snapshot from a leader can be newer than every log. The line `Snapshot loaded` describes the data at an earlier start, so never compare servers by it. The name of a log gives its first zxid, and not its last.',
    conditions:
      'The comparison assumes that the snapshots are valid and that no log after them is missing. The functions need release 3.4.13 or later, and a client port without TLS.',
    shortcut:
      '`muster recover --from` compares copies of all data directories, and says whether one has writes that the others lack.',
  },
  unknown: {
    title: 'Yes, no or unknown',
    paragraphs: [
      'The routine asks four questions. `zk_ask` says whether a server serves, and `zk_last` whether its logs can be read without a gap. `zk_find` says whether the leader has a transaction, and `zk_check` whether the serving trees agree.',
      "Each answer is yes, no or unknown, which `zk_check` prints as `Verified`, `NOT VERIFIED` or `UNKNOWN`. Unknown means that the command could not observe the answer, for example because a log was purged, a host is down, or ZooKeeper's tool has failed.",
      'Unknown has two branches, and each keeps the copies and ends in your decision. With a leader, you decide whether the failed server may rejoin. Without one, you decide whether a majority may start without a voter that could not be compared. The second incident of the next drill takes the first branch.',
    ],
    question:
      'Server 2 has failed, and the other two are serving. Before any comparison, what do these answers show?',
    choices: [
      'The leader lacks a write of server 2.',
      'The leader has every write of server 2.',
      'Nothing yet about the writes after `0x100000073`.',
    ],
    outcome:
      'The tool has stopped after that transaction, so the ID ends in `/partial`, and the log may hold more. The service is up, so there is time to compare the copies with Muster, which reads past the damage. If the leader lacks no write, clear server 2 and start it.',
    conditions:
      'You can also decide to go on without the comparison. A write that only server 2 has then remains only in its copy. In both cases, `zk_check` on the leader ends in `UNKNOWN`, because it cannot read that log either.',
  },
  'server-list': {
    title: 'How a server finds its place',
    paragraphs: [
      '`conf/zoo.cfg` has one `server.N` line for each server, with its address, its quorum port and its election port. A server takes the line that matches its `myid` as its own, and listens on those ports.',
      'Each server counts the majority from its own list, so all lists must name the same servers. If `dynamicConfigFile` is set, the list is in that file. In a drill, the ports differ between the files, because each link passes through a proxy. Edit a file in the shell, or under Files.',
    ],
    question: 'You change this `myid` to 1 and restart the server, while server 1 is running. What happens?',
    choices: [
      'It replaces server 1.',
      'It notices that its data belongs to server 2.',
      'It tries to listen on the address of server 1.',
    ],
    outcome:
      'The database does not record an id. The server uses the line `server.1` and exits with a `BindException`. If no line matches, it logs `My id 2 not in the peer list`. Correct the file, and leave the database as it is.',
    conditions:
      'The server does not fail if `quorumListenOnAllIPs` is set, or if that line has the address `0.0.0.0`. On a host of its own, it then runs with the duplicate id.',
  },
  settings: {
    title: 'The settings in use',
    paragraphs: [
      'A server reads `zoo.cfg` and `myid` only when it starts, and each server has its own files. They can therefore differ from the settings in use, and from those of the other servers. While a server is serving, the four-letter word `conf` shows its main settings and its `serverId`.',
      'One of them, `maxClientCnxns`, limits the connections from each client address. After a drill, Muster restarts every server, so a mistake in any file shows.',
    ],
    question:
      'You raise `maxClientCnxns` in the `zoo.cfg` of this running server. When does it accept more connections?',
    choices: ['At once.', 'After its next start.', 'After the next election.'],
    outcome:
      'An edit has no effect until that server restarts. The same holds for a mistake, which can stay unnoticed for months. Before you restart a server, compare its `zoo.cfg` and `myid` with its answer to `conf`.',
    conditions:
      'With `reconfigEnabled=true`, the command `reconfig` changes the server list without a restart. `conf` must be in `4lw.commands.whitelist`, and it does not show every setting.',
  },
  heap: {
    title: 'The tree is in memory',
    paragraphs: [
      "Every server holds the whole tree in its Java heap. `-Xmx` in `conf/java.env` sets the size of that heap. A server that needs more fails with an `OutOfMemoryError`, which may appear only in the file with the JVM's output.",
      "Applications decide how large the tree grows. `zkCli.sh` is ZooKeeper's client: `ls` lists znodes, `get` reads one and `set` changes it.",
    ],
    question:
      'The tree has outgrown the heap of a server. You start it again without any change. What happens?',
    choices: ['It runs out of heap again.', 'It starts, because its memory is now empty.'],
    outcome:
      "It must load the same tree again. Stop whatever makes the tree grow, and give the server a larger heap that still fits into its host's memory. Type the size carefully, because Java does not start with an option such as `-Xmx512mb`.",
    conditions:
      "A restart does help for a while if connections or watches filled the heap, and not the tree. Apache's scripts read `conf/java.env` and default to 1,000 MB. Packages and containers may set the heap elsewhere.",
  },
  'empty-majority': {
    title: 'Why an empty majority is dangerous',
    paragraphs: [
      'By default, a server with an empty database starts normally and votes like any other. As soon as a majority is running, it elects one of its own servers. It does not wait for the rest.',
      "A server that joins later must synchronize with that leader, and can lose whatever the leader lacks. It stays out only while its file `acceptedEpoch` is higher than the leader's epoch, a number that rises with each election.",
      'If a host is down, `zk_find` answers unknown, because that server may have the newest data. If it also prints `A majority has data`, you can decide to start without that server. Keep it stopped when its host returns, and examine it first.',
    ],
    question: 'All three servers are down. You start servers 2 and 3 first. What happens?',
    choices: [
      'They wait for server 1.',
      'They fetch the data from server 1 when it starts.',
      'They elect a leader and serve an empty tree.',
    ],
    outcome:
      'Two empty servers are a quorum, and their leader can make server 1 discard the only copy. Copy its data first. Then start server 1 and one empty server, and start the last when those two have synchronized.',
    conditions:
      'Since release 3.6, `zookeeper.db.autocreate=false` keeps an empty server from voting. This repair then needs an empty file `initialize` beside its `version-2`, in `dataLogDir` if that is set.',
  },
  zxids: {
    title: 'Zxids and epochs',
    paragraphs: [
      'Each new leader begins a new epoch. A zxid has the epoch in its upper 32 bits, and counts the transactions of that epoch in the lower 32. `0x100000320` is transaction 0x320 of epoch 1.',
      'Intact files can still be stale, for example after a restore from a disk image. Restored or emptied servers can begin a new epoch from old data, and can even use an epoch a second time. The same zxid then names two different transactions.',
      'You can therefore rely on the server with the highest zxid only if its logs contain the last transaction of each other server. If they do, and no other server has a higher `currentEpoch`, copy its data and start it first. Add a bare majority, and wait for a leader before you start the rest.',
    ],
    question:
      'Servers 2 and 3 were restored from old images, and then ran for a moment. Do they have every write?',
    choices: [
      'Yes, because epoch 2 follows epoch 1.',
      'No, only server 1 has the rest of epoch 1.',
      'Yes, because they are a majority.',
    ],
    outcome:
      'Their zxid is higher, but a search of their logs for `0x100000320` finds nothing. Server 1 would discard its writes if it joined them. A later epoch contains every committed write only if the server lists agree, and no server has lost its disk or was restored.',
    conditions:
      'A search also finds nothing if the logs were purged, or if the server received those transactions in a snapshot. ZooKeeper synchronizes by zxid alone: after an epoch was used twice, a server can join and keep data that differs from that of the leader.',
    shortcut: '`muster recover --from` makes this comparison for every transaction.',
  },
  proposals: {
    title: 'Logged is not committed',
    paragraphs: [
      'A leader sends each transaction to the followers as a proposal, and writes it to its own log at the same time. It commits the proposal and answers the client only when a quorum has logged it.',
      'The log of a failed leader can therefore end with proposals that nobody else has. The logs look the same if the other servers once had those transactions, and were then emptied or restored.',
    ],
    question: 'Was a client told that transaction `0x100000321` succeeded?',
    choices: ['No.', 'Yes.', 'The logs cannot tell.'],
    outcome:
      '`zk_since` observes only whether a server has been running since before that transaction, and has thus kept its disk. If servers 2 and 3 have, and all three have the same server list, the transaction was never committed. You can then decide to give it up: copy the data of server 1, start it, and do not repeat the write. Otherwise, or if you cannot tell, the write may have been acknowledged. Keep server 1 stopped then, because a start discards it.',
    conditions:
      'The logs of servers 2 and 3 must cover that time. A server that has since purged its logs or received a snapshot can have a committed transaction that none of its logs shows.',
  },
  'deleted-logs': {
    title: 'Data that is only in memory',
    paragraphs: [
      'A running server answers from memory, and keeps writing to its open log even if that file has been deleted. It reports no error. Until its next snapshot, its last zxid on disk stays below the one in `srvr`.',
      "A copy of the folder then lacks the recent writes. On Linux, `zk_copy` adds the open log from `/proc`. That completes the copy if the log begins no later than just after the newest snapshot. macOS has no `/proc`, and ZooKeeper's scripts cannot export a tree, so there you need a tool such as `muster export / FILE`.",
    ],
    question:
      'The logs of all three running servers were deleted. What does a restart of all three at once do?',
    choices: [
      'Nothing, because they save a snapshot when they stop.',
      'It loses every write since the last snapshot.',
    ],
    outcome:
      'ZooKeeper writes no snapshot when it stops. Save the data first. Then restart one server at a time, the leader last, and wait until each has a `Mode`. It gets what it lacks from the running leader, and begins a new log.',
    conditions:
      "If a log between two others is missing, the leader can send an incomplete history. Compare the `Node count` in `srvr` after each restart, and stop if it stays different. Apache's script keeps `zookeeper_server.pid` in `dataDir`. Since release 3.9, the AdminServer's command `snapshot` can also save the tree.",
  },
  'election-winner': {
    title: 'Who wins an election',
    paragraphs: [
      'Each vote carries an epoch, a last zxid and a server id. ZooKeeper compares them in that order, and the highest among the voting servers wins. A server that starts while a quorum has a leader follows that leader.',
      'The epoch comes from the file `data/version-2/currentEpoch`, and not from the log. A server does not start if that file is lower than the epoch of its last zxid, or higher than `acceptedEpoch`.',
    ],
    question:
      'Someone wrote 9 into the epoch files of server 2 to make it start. Which server becomes leader?',
    choices: ['Server 1, which has the newest transactions.', 'Server 2, which has stale data.'],
    outcome:
      "The epoch decides before the zxid is compared, and server 1 must then discard its newer transactions. Set `currentEpoch` to the epoch of that server's own last zxid, here 1, and never higher. The file is decimal, while a zxid is hexadecimal. If a stale server would still win, move its database aside.",
    conditions:
      'Change `currentEpoch` only on a stopped server whose file is wrong, and raise `acceptedEpoch` to the same value if it is lower. After an election without a later write, a correct `currentEpoch` can be higher than the epoch of the last zxid.',
  },
  'corrupt-logs': {
    title: 'When every log is corrupt',
    paragraphs: [
      'Each record of a transaction log has a checksum. A server does not start if one is wrong in a log that it must replay. Without a working quorum, no leader can send it a snapshot.',
      'This repair needs a tool that ZooKeeper lacks. `zkTxnLogToolkit.sh` reads one log at a time: `--chop` drops the later transactions, and `--recover` gives the corrupt content a valid checksum. `muster recover --survivor 1` combines the intact records of all servers, and shows what it would lose before it changes anything.',
    ],
    question:
      'These logs all end with the same transaction, `0x100000320`. Up to which zxid can the data be recovered?',
    choices: ['Up to the first corrupt record.', 'Up to the corrupt record of server 3.', 'Up to the end.'],
    outcome:
      'Each corrupt record is intact on two other servers, so the logs can be combined without loss. This holds only for logs of one history, in which no epoch was used twice. Copy the data of every server first, and delete nothing.',
    conditions:
      "The checksum does not cover a record's length or its end marker. If one of those is corrupt, the server can skip the rest of that log and start without its transactions. `--chop` exists since release 3.6.",
  },
  'two-histories': {
    title: 'A quorum with the wrong history',
    paragraphs: [
      'A quorum that serves clients does not always have the right data. Stale or empty servers can form one, and so can servers whose `zoo.cfg` lists too few servers.',
      'Stop such a quorum before another server joins it, and copy the data of every server. List the transactions of the epochs that only the abandoned side has. Its writes to persistent znodes must be repeated on the other side, for example with `create`, but only if the application still needs them and those znodes have not changed there since.',
      'The server with the right data may itself fail to start. After a crash or a full disk, its newest log can be shorter than the header of 16 bytes, which causes an `EOFException`. Such a log holds no transaction. Move only that file aside, and never the database of the last good copy.',
    ],
    question:
      'Every server of a working quorum keeps logging this line, for a client that has used no other ensemble. What does it show?',
    choices: [
      'The quorum lacks transactions that were committed.',
      'The client is faulty and needs a restart.',
    ],
    outcome:
      'The client has seen a transaction that these servers lack. Stop them and move their databases aside. Then start the server that has the transaction, and the others one at a time, so that they synchronize from it. The absence of this line proves nothing, because a stale quorum with a higher epoch accepts the client.',
    conditions:
      'If both sides have used the same epoch, list every transaction after the last one that they share. After the repair, restart any client that is refused because it saw a higher zxid on the abandoned side. Since release 3.9.3, a server deletes a newest log of 0 bytes itself.',
    shortcut: '`muster recover --from` lists the writes that each side alone has.',
  },
};

export const englishCaptions: Readonly<Record<TaughtCommand, string>> = {
  ask: 'Show its start time and its mode',
  readLog: 'Show its warnings, newest last',
  serverList: 'Show its id and its server list',
  last: 'Show its last transaction on disk',
  find: 'Search for the `ID` of another server',
  compare: 'Compare the copies, which on real hosts you fetch first',
  copy: 'Copy its data',
  since: 'Ask whether it has run since before that transaction',
  hold: 'Keep it stopped if it has exited',
  stop: 'Stop it',
  stopQuorum: 'Stop it, although the quorum needs it',
  start: 'Start it',
  restart: 'Restart it',
  clear: 'Move its database aside',
  check: 'Read, write, and compare with step 1',
  writes: 'List the writes of that epoch',
  trim: 'Move out any log without a header',
  corruptRecords: 'List the corrupt records',
  deletedFiles: 'List the deleted files that it has open',
  status: 'Show whether it is the leader or a follower',
  srvr: 'Show its mode, and the zxid in its memory',
  mntr: "Show its metrics, such as the leader's `zk_synced_followers`",
  conf: 'Show the settings in use',
  dataFolders: 'Find its data folders',
  dataFiles: 'List its snapshots and transaction logs',
  heap: 'Show the size of its heap',
  heapErrors: 'List the files that report a full heap',
  list: 'On a working server, list the children of `ZNODE`',
  get: 'Read a znode',
  set: 'Change a znode, for example to turn a feature flag `off`',
  create: 'Create a znode',
};

export const englishOutputNotes: Readonly<Record<SampledCommand, string>> = {
  ask: 'Every command first names its server, so that you notice a wrong shell. A line with `+` is the tool that it runs. A server has failed unless the answer is yes.',
  copy: 'Only a complete copy gets this line. After `FAILED`, the command has changed nothing, and says what it needs.',
  check:
    'The leader prints these lines. It compares its history with the notes of step 1, and then asks each server. Here the service works, but it lacks writes that server 2 had.',
  find: '`Found` gives yes, `Not found` gives no, and `Unknown` means that the logs cannot show it.',
  since: 'This is an observation about one server. It does not say whether the transaction was committed.',
  compare:
    'Each copy is named after its `myid`. The leader, server 3, has every write of server 2, and later ones.',
  readLog:
    'Each kind of message appears once, after its line number. Compare the time with that of the outage, because a healthy server logs warnings too. `CRC check failed` means that a transaction log is corrupt.',
  last: 'The word after `Last:` is the ID of this server. It begins with the zxid, the session of the client and the number of its request, and names the server after `@`. `error -110` is a refused request, and no corruption. An epoch is the number of a term of leadership: a zxid has it before its last eight hexadecimal digits.',
  serverList: 'This is server 2. Its address is followed by its quorum port and its election port.',
  srvr: '`Zxid` is the number of the last write in its memory, `Mode` its role, and `Node count` the size of its tree.',
  mntr: 'Only the leader reports this line. In a healthy ensemble, it counts all other voting servers.',
  dataFiles:
    'A log is named after its first zxid, and a snapshot after its last. A log is padded, so its size does not show how much it holds.',
  conf: 'These are the values that the server read at its start. `serverId` came from `myid`.',
  corruptRecords: 'This record has a wrong checksum, so its content cannot be trusted.',
};
