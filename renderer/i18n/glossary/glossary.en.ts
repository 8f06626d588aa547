/** The glossary of the console and of the manual. Its test generates docs/reference/glossary.md. */

export interface GlossaryEntry {
  readonly name: string;
  readonly meaning: string;
  /** The words that stand for the term in a text. An everyday word, such as "copy", has none. */
  readonly words?: RegExp;
  /** The page of the manual on this subject, relative to docs/reference. */
  readonly page?: string;
}

export const en = {
  zookeeper: {
    name: 'ZooKeeper',
    words: /\bZooKeeper\b/i,
    meaning:
      "Apache's coordination service. Applications keep small but critical data in it, such as their configuration, their locks and the list of their servers. Every engine of Muster serves ZooKeeper's clients.",
    page: 'compatibility.md',
  },
  ensemble: {
    name: 'Ensemble',
    words: /\bensembles?\b/i,
    meaning:
      'A group of servers that hold the same data, so that the service continues when some of them fail.',
  },
  member: {
    name: 'Member',
    words: /\b(?:members?|servers?)\b/i,
    meaning:
      'One server process of an ensemble, with its own copy of the data on disk. Apache ZooKeeper calls it a server.',
  },
  voter: {
    name: 'Voter',
    words: /\bvoters?\b/i,
    meaning: 'A member that takes part in elections and counts towards the quorum.',
  },
  learner: {
    name: 'Learner',
    words: /\b(?:learners?|observers?)\b/i,
    meaning: 'A member that receives the data but does not vote. Apache ZooKeeper calls it an observer.',
  },
  leader: {
    name: 'Leader',
    words: /\bleaders?\b/i,
    meaning:
      'The member that the voters have elected to put all writes in order and send them to the others.',
  },
  follower: {
    name: 'Follower',
    words: /\b(?:followers?|acceptors?)\b/i,
    meaning:
      "A voter that stores the leader's entries and forwards its clients' writes to the leader. Paxos calls it an acceptor.",
  },
  quorum: {
    name: 'Quorum',
    words: /\b(?:quorums?|majority)\b/i,
    meaning:
      'More than half of the voters, such as 2 of 3. Without a quorum, no leader is elected and no write is committed.',
  },
  minority: {
    name: 'Minority',
    words: /\bminority\b/i,
    meaning: 'Too few voters for a quorum, such as 1 of 3.',
  },
  election: {
    name: 'Election',
    words: /\belections?\b/i,
    meaning: 'The vote in which a quorum chooses a new leader. Writes wait until it has ended.',
  },
  term: {
    name: 'Term',
    words: /\bterms?\b/i,
    meaning: 'A number that rises with each Raft election. A term has at most one leader.',
  },
  ballot: {
    name: 'Ballot',
    words: /\bballots?\b/i,
    meaning: 'The number of one attempt to lead in Paxos. A higher ballot replaces a lower one.',
  },
  epoch: {
    name: 'Epoch',
    words: /\bepochs?\b/i,
    meaning: 'A number that rises with each new leader of Apache ZooKeeper.',
  },
  entry: {
    name: 'Entry',
    words: /\b(?:entry|entries|transactions?)\b/i,
    meaning:
      "One change in a member's log, such as a write. All members apply the same entries in the same order. Apache ZooKeeper calls it a transaction.",
  },
  commit: {
    name: 'Commit',
    words: /\b(?:commit(?:s|ted)?|chosen)\b/i,
    meaning:
      'An entry is committed once a quorum has stored it, and every later leader then has it. Paxos calls it chosen. The number beside a member is its last committed entry.',
  },
  replication: {
    name: 'Replication',
    words: /\breplication\b/i,
    meaning: 'The leader sends each entry to the other members, which store it on their own disks.',
  },
  zxid: {
    name: 'zxid',
    words: /\bzxids?\b/i,
    meaning: 'The number by which ZooKeeper orders its writes. A later write has a higher zxid.',
  },
  snapshot: {
    name: 'Snapshot',
    words: /\bsnapshots?\b/i,
    meaning:
      'A file with the whole tree at one entry. A member loads it at its start, and then applies the later entries of its log.',
  },
  znode: {
    name: 'Znode',
    words: /\bznodes?\b/i,
    meaning:
      'One item of the stored data. It has a path such as /app/config, a small value and children, so that all znodes form a tree.',
  },
  ephemeral: {
    name: 'Ephemeral znode',
    words: /\bephemeral znodes?\b/i,
    meaning:
      'A znode that is deleted when the session that created it ends. Locks and registrations consist of them.',
  },
  client: {
    name: 'Client',
    words: /\bclients?\b/i,
    meaning: 'A program that connects to one member to read and write znodes.',
  },
  session: {
    name: 'Session',
    words: /\bsessions?\b/i,
    meaning:
      "A client's registration with the ensemble. It survives a move to another member, and expires if the ensemble does not hear from the client within its timeout.",
  },
  watch: { name: 'Watch', meaning: "A client's request to be notified when a znode changes." },
  lockHolder: {
    name: 'Lock holder',
    words: /\b(?:lock(?:'s)? holders?|locks?)\b/i,
    meaning:
      'The one client that owns a lock, because its ephemeral znode is the first in the queue. It loses the lock when its session ends.',
  },
  acknowledgedWrite: {
    name: 'Acknowledged write',
    words: /\backnowledged writes?\b/i,
    meaning:
      'A write whose client has been told that it succeeded. It survives while a majority of the disks is intact.',
  },
  backup: {
    name: 'Backup',
    words: /\bbackups?\b/i,
    meaning:
      "A copy of the tree at one time, which is kept apart from the members' data. It lacks every later write.",
    page: '../guide/backups.md',
  },
  restore: {
    name: 'Restore',
    meaning: 'Writes earlier znodes from a backup or from the log into an ensemble that is running.',
    page: '../guide/backups.md',
  },
  survivor: {
    name: 'Survivor',
    words: /\bsurvivors?\b/i,
    meaning: 'The member whose data a forced recovery keeps.',
  },
  forcedRecovery: {
    name: 'Forced recovery',
    words: /\bforced recovery\b/i,
    meaning:
      'Restarts an ensemble from one survivor after a quorum of the disks is lost for good. Every write that the survivor lacks is lost, so a person must decide.',
    page: 'recovery.md',
  },
  rebuild: {
    name: 'Rebuild',
    meaning: 'Replaces the data of all members with a backup. Every write after that backup is lost.',
    page: 'recovery.md',
  },
  engine: {
    name: 'Engine',
    meaning: "The implementation of the members: Muster's own with Raft or with Paxos, or Apache ZooKeeper.",
  },
  raft: {
    name: 'Raft',
    words: /\bRaft\b/i,
    meaning:
      "The algorithm by which the members of Muster's default engine elect a leader and agree on the order of the writes.",
    page: '../internals/raft.md',
  },
  paxos: {
    name: 'Paxos',
    words: /\bPaxos\b/i,
    meaning: "The algorithm by which the members of Muster's second engine agree on the order of the writes.",
    page: '../internals/paxos.md',
  },
  localEnsemble: {
    name: 'Local ensemble',
    meaning:
      'The ensemble that Muster runs on your computer. Drills, tests and rehearsals have temporary ones.',
    page: '../guide/local-ensemble.md',
  },
  connection: {
    name: 'Connection',
    meaning: 'The saved address and credentials of one of your own clusters.',
    page: 'connections.md',
  },
  console: {
    name: 'Console',
    meaning: 'The user interface, in the desktop window or in a browser.',
    page: 'console.md',
  },
  experiment: {
    name: 'Experiment',
    words: /\bexperiments?\b/i,
    meaning: 'A fault that the Overview injects to answer one question.',
    page: '../guide/experiments.md',
  },
  workload: {
    name: 'Workload',
    words: /\b(?:workloads?|traffic)\b/i,
    meaning:
      "Muster's own clients, whose requests and results it records and checks. They make the traffic of an experiment.",
    page: 'workloads.md',
  },
  account: {
    name: 'Account',
    meaning: 'The report of one failure, on the Overview and on the command line.',
    page: 'accounts.md',
  },
  timeline: {
    name: 'Timeline',
    words: /\btimeline\b/i,
    meaning: 'The chart of a failure over time, which consists of lanes and marks.',
  },
  lane: {
    name: 'Lane',
    words: /\blanes?\b/i,
    meaning: 'One row of the timeline: the states of the writes, of a member or of a client over time.',
  },
  mark: { name: 'Mark', meaning: 'A fault, a repair, an election or an expiry on the timeline.' },
  finding: {
    name: 'Finding',
    meaning: 'One problem that a health check or a test of an application reports.',
  },
  nextStep: {
    name: 'Next step',
    meaning: 'The one repair that Muster recommends for the present state of a local ensemble.',
  },
  autopilot: {
    name: 'Autopilot',
    words: /\bautopilot\b/i,
    meaning:
      'The service that takes routine next steps without an operator. It leaves every step that can lose data to a person.',
  },
  round: {
    name: 'Round',
    meaning: 'One run of an application under test, with one fault.',
    page: 'application-tests.md',
  },
  control: {
    name: 'Control',
    meaning: 'The round without a fault, with which the other rounds are compared.',
    page: 'application-tests.md',
  },
  drill: {
    name: 'Drill',
    words: /\bdrills?\b/i,
    meaning: 'A scored exercise in which you recover a temporary ensemble from a fault.',
    page: '../guide/drills.md',
  },
  debrief: { name: 'Debrief', meaning: 'The report at the end of a drill.' },
  routine: {
    name: 'Routine',
    meaning: 'The procedure for an outage of ZooKeeper that the course teaches.',
    page: '../guide/drills.md#follow-the-course',
  },
  incident: {
    name: 'Incident',
    words: /\bincidents?\b/i,
    meaning: 'The evidence, decisions and journal of one repair or rolling restart of a cluster.',
    page: 'incidents.md',
  },
  rehearsal: {
    name: 'Rehearsal',
    meaning: "Local servers that run on copies of a cluster's data.",
    page: 'rehearsals.md',
  },
  dataFolder: { name: 'Data folder', meaning: 'All files of an ensemble.' },
  dataDirectory: { name: 'Data directory', meaning: 'The files of one member.' },
  incarnation: {
    name: 'Incarnation',
    meaning: 'A random id that is assigned when a data directory is initialized.',
  },
  source: {
    name: 'Source',
    meaning: "The address by which Muster reaches a server's host, such as ssh://zk-1.",
    page: 'hosts.md',
  },
  collection: {
    name: 'Collection',
    meaning:
      'The configuration, logs, status and optionally data that Muster has read from the servers at one time.',
  },
  copy: {
    name: 'Copy',
    meaning: 'The snapshots and transaction logs of one server at one time, or a backup.',
  },
  history: {
    name: 'History',
    meaning:
      'In a recovery, one sequence of transactions; copies that have diverged belong to different histories. In a consistency check, the recorded operations of the clients.',
  },
} satisfies Record<string, GlossaryEntry>;

export type TermName = keyof typeof en;
export type Glossary = Readonly<Record<TermName, GlossaryEntry>>;
