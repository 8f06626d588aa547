/** The English text of the course's lessons. */
import type { LessonTexts } from './lessons.ts';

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
      'Two of three members are a quorum, so they elect a new leader by themselves. One more failure would stop all writes, so the crashed member must still be started.',
  },
  'rolling-restart': {
    title: 'Restarting without an outage',
    paragraphs: [
      'Members read some settings only when they start. A rolling restart applies such a change to one member at a time. Wait until each member has rejoined before you restart the next, so that a quorum always remains.',
      'Restarting the leader causes an election. You can transfer leadership to another member first, which keeps the pause short.',
    ],
    question: 'In which order do you restart three members, to change the leader only once?',
    choices: ['The leader first.', 'The order makes no difference.', 'The leader last.'],
    outcome:
      'If the leader goes first, its successor must be restarted too, which causes a second election. Restart the followers, transfer leadership to one of them, and restart the former leader.',
  },
  'quorum-loss': {
    title: 'When the quorum is lost',
    paragraphs: [
      'Five members need three for a quorum. With fewer, there is no leader and writes fail. Every committed write is still in the data directory of at least three members.',
      "The Recovery screen lets you inspect those directories. It can also force a recovery, which continues from one member's data and discards whatever only the others have.",
    ],
    question:
      'Three of five members are down, and their disks are intact. How many must return before writes resume?',
    choices: ['One.', 'Two.', 'All three.'],
    outcome:
      'One more member makes three, which is a quorum. Any two quorums share a member, so the new leader has every committed write. A forced recovery is only for data that is lost for good.',
  },
  partition: {
    title: 'A network partition',
    paragraphs: [
      'In a partition, every member runs, but the links between two groups are down. A member cannot tell a partition from a crash of the others.',
      'You can repair the links on the Recovery screen. Do not change the membership, which is the list of members that vote: each side could then form a quorum of its own.',
    ],
    question: 'The link between these two sites fails. Which site can commit writes?',
    choices: ['Site A, because it has the leader.', 'Site B, because it has a majority.', 'Both sites.'],
    outcome:
      'Site B elects a new leader. The old leader cannot reach a quorum, so its latest entries stay uncommitted. It discards them when the links return, and no client was told that they had succeeded.',
  },
  'slow-member': {
    title: 'One slow disk',
    paragraphs: [
      'Before a member confirms a write, it flushes its log to disk with fsync. The Metrics screen shows how long that takes on each member.',
      'A write waits for the fastest quorum, and every write passes through the leader. You can transfer leadership at once, and repair a disk on the Recovery screen afterwards.',
    ],
    question:
      'One follower of three members has a slow disk. What happens to the latency of writes through the leader?',
    choices: ['It hardly changes.', 'It rises to that of the slow disk.'],
    outcome:
      'The leader and the other follower are a quorum, so they do not wait. A slow leader is different, because it can delay every write while it still passes its health checks.',
  },
  'data-directory': {
    title: "ZooKeeper's data directory",
    paragraphs: [
      "Each write is a transaction with a number, its zxid. A ZooKeeper server appends it to a transaction log, and sometimes saves the whole tree in a snapshot. Both are in its database, `data/version-2`. The file `data/myid` holds the server's id.",
      '`zkServer.sh start` loads the newest snapshot and replays the log. If that fails, `log/zookeeper.log` says why. Before you change anything, compare the servers with `muster recover --from ../*/data`, and copy the data with `cp -a data backup`.',
    ],
    question:
      'Two servers are a working quorum. You move `data/version-2` of the third aside with `mv`, and start it. What happens?',
    choices: [
      'It refuses to start without a database.',
      'It receives a snapshot from the leader.',
      'The other servers lose their data too.',
    ],
    outcome:
      'It logs `Getting a snapshot from leader` and rejoins. This is safe only because a working quorum has every transaction. Keep `myid`, without which the server does not start.',
  },
  'server-list': {
    title: 'How a server finds its place',
    paragraphs: [
      '`conf/zoo.cfg` has one `server.N` line for each server, with its address, its quorum port and its election port. A server takes the line that matches its `myid` as its own, and listens on those ports.',
      'In a drill, the ports differ between the files, because each link passes through a proxy. Edit a file in the shell, or under Files.',
    ],
    question: 'You change this `myid` to 1 and restart the server, while server 1 is running. What happens?',
    choices: [
      'It replaces server 1.',
      'It notices that its data belongs to server 2.',
      'It tries to listen on the address of server 1.',
    ],
    outcome:
      'The database does not record an id. The server uses the line `server.1` and exits with a `BindException`. If no line matches, it logs `My id 2 not in the peer list`. Neither mistake damages its data.',
  },
  settings: {
    title: 'The settings in use',
    paragraphs: [
      'A server reads `zoo.cfg` and `myid` only when it starts, and each server has its own files. They can therefore differ from the settings in use, and from those of the other servers. The four-letter word `conf` shows the settings in use.',
      'One of them, `maxClientCnxns`, limits the connections from each client address. After a drill, Muster restarts every server, so a mistake in any file shows.',
    ],
    question:
      'You raise `maxClientCnxns` in the `zoo.cfg` of this running server. When does it accept more connections?',
    choices: ['At once.', 'After its next start.', 'After the next election.'],
    outcome:
      'An edit has no effect until that server restarts. The same holds for a mistake, which can stay unnoticed for months. Compare the files of the servers with `diff` before you restart one.',
  },
  heap: {
    title: 'The tree is in memory',
    paragraphs: [
      'Every server holds the whole tree in its Java heap. `-Xmx` in `conf/java.env` sets the size of that heap. A server that needs more logs `OutOfMemoryError` and exits.',
      "Applications decide how large the tree grows. `zkCli.sh` is ZooKeeper's client: `ls` lists znodes, `get` reads one and `set` changes it.",
    ],
    question: 'A server ran out of heap. You start it again without any change. What happens?',
    choices: ['It runs out of heap again.', 'It starts, because its memory is now empty.'],
    outcome:
      'It must load the same tree again. Give it a larger heap, and stop whatever makes the tree grow. Type the size carefully, because Java does not start with an option such as `-Xmx512mb`.',
  },
  'empty-majority': {
    title: 'Why an empty majority is dangerous',
    paragraphs: [
      'A server with an empty database starts without complaint, and votes like any other. In an election, the servers that are running choose the one with the newest data among them. They do not wait for the rest.',
      'A server that joins later must synchronize with that leader, whatever its own files hold.',
    ],
    question: 'All three servers are down. You start servers 2 and 3 first. What happens?',
    choices: [
      'They wait for server 1.',
      'They fetch the data from server 1 when it starts.',
      'They elect a leader and serve an empty tree.',
    ],
    outcome:
      'Two empty servers are a quorum, and their leader can make server 1 discard the only copy. Copy its data first. Then start server 1 and one empty server, and start the last when those two have synchronized.',
  },
  zxids: {
    title: 'Zxids and epochs',
    paragraphs: [
      'Each new leader begins a new epoch. A zxid has the epoch in its upper 32 bits, and counts the transactions of that epoch in the lower 32. `0x100000320` is transaction 0x320 of epoch 1.',
      'Intact files can still be stale, for example after a restore from a disk image. Only the last zxid shows that.',
    ],
    question: 'Which server has the newest data?',
    choices: ['Server 1.', 'Server 2.', 'Server 3.'],
    outcome:
      'Epoch 2 follows everything in epoch 1, although its counter is lower. Servers 1 and 3 could form a quorum without those transactions, so copy the data of server 2 and start it first.',
  },
  proposals: {
    title: 'Logged is not committed',
    paragraphs: [
      'A leader sends each transaction to the followers as a proposal, and writes it to its own log at the same time. It commits the proposal and answers the client only when a quorum has logged it.',
      'The log of a failed leader can therefore end with proposals that nobody else has. `zkTxnLogToolkit.sh` prints the transactions of a log.',
    ],
    question: 'Was a client told that transaction `0x100000321` succeeded?',
    choices: ['No.', 'Yes.', 'The logs cannot tell.'],
    outcome:
      'Only one of three servers logged it, so it was never committed. Clients have since relied on the history of epoch 2. Keep a copy for review, but do not write such proposals into the tree.',
  },
  'deleted-logs': {
    title: 'Data that is only in memory',
    paragraphs: [
      'A running server answers from memory, and keeps writing to its open log even if that file has been deleted. It reports no error.',
      'A copy of the files then lacks the recent writes. `muster export / FILE` reads the tree through a client connection instead. A follower that restarts gets what it lacks from the leader, and begins a new log.',
    ],
    question:
      'The logs of all three running servers were deleted. What does a restart of all three at once do?',
    choices: [
      'Nothing, because they save a snapshot when they stop.',
      'It loses every write since the last snapshot.',
    ],
    outcome:
      'ZooKeeper writes no snapshot when it stops. Export the tree first. Then restart one server at a time, so that a running leader always has the data.',
  },
  'election-winner': {
    title: 'Who wins an election',
    paragraphs: [
      'Each vote carries an epoch, a last zxid and a server id. ZooKeeper compares them in that order, and the highest wins.',
      'The epoch comes from the file `data/version-2/currentEpoch`, and not from the log. A server does not start if that file is lower than the epoch of its last zxid, or higher than `acceptedEpoch`.',
    ],
    question:
      'Someone wrote 9 into the epoch files of server 2 to make it start. Which server becomes leader?',
    choices: ['Server 1, which has the newest transactions.', 'Server 2, which has stale data.'],
    outcome:
      "The epoch decides before the zxid is compared, and server 1 must then discard its newer transactions. Set `currentEpoch` to the epoch of that server's own last zxid, here 1, and never higher.",
  },
  'corrupt-logs': {
    title: 'When every log is corrupt',
    paragraphs: [
      'Each record of a transaction log has a checksum, and a server does not start if one is wrong. Without a working quorum, no leader can send it a snapshot.',
      'The same zxid is the same transaction on every server. `muster recover --survivor 1` uses that to plan a recovery from the files of all servers, and shows what it would lose before it changes anything.',
    ],
    question: 'These logs all end at `0x100000320`. Up to which zxid can the data be recovered?',
    choices: ['Up to the first corrupt record.', 'Up to the corrupt record of server 3.', 'Up to the end.'],
    outcome:
      'Each corrupt record is intact on two other servers, so the logs can be combined without loss. Copy the data of every server first, and delete nothing.',
  },
  'two-histories': {
    title: 'A quorum with the wrong history',
    paragraphs: [
      'A quorum that serves clients does not always have the right data. Stale or empty servers can form one, and so can servers whose `zoo.cfg` lists too few servers.',
      'Stop such a quorum with `zkServer.sh stop` before another server joins it. Then compare and copy the files. A write that only the abandoned side has must be repeated on the other, for example with `create` in `zkCli.sh`.',
    ],
    question: 'Every server of a working quorum logs this line. What does it show?',
    choices: ['The quorum lacks writes that were acknowledged.', 'The client is faulty and needs a restart.'],
    outcome:
      'The client has seen a transaction that these servers do not have. Find the server that has it, and start that one first. Move the stale databases aside, so that their servers synchronize from it.',
  },
};
