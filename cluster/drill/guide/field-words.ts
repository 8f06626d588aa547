/**
 * What the fields mean that a drill file shares with the rest of the console's API: faults, settings, workloads
 * and commands. By `parent[kind].name`, `parent.name` or `name`, the closest one counts.
 */

const texts = { en: 'In English.', zh: 'In Chinese.' };

const settings = {
  elections: '`manual`: nobody campaigns until the operator says so.',
  preVote: 'Members ask whether an election could be won before they start one.',
  checkQuorum: 'A leader that does not hear from a majority steps down.',
  linearizableReads: '`on`: every read waits until the leader is confirmed.',
  slowDiskMs: 'A leader whose fsync p99 stays above this hands over; null: it does not.',
  snapshots: 'When members take snapshots, and how much they keep.',
  everyEntries: 'Entries after which a member takes its next snapshot.',
  everyBytes: 'Bytes of log after which it does.',
  'snapshots.kept': 'Snapshots kept.',
  logEntriesKept: 'Entries kept in the log behind the newest snapshot.',
  'settings.clients': 'Limits that clients meet.',
  packetBytesMax: 'Largest packet a client may send.',
  sessionTimeoutMinMs: 'Shortest session timeout.',
  sessionTimeoutMaxMs: 'Longest session timeout.',
  connectionsPerAddressMax: 'Connections to one member from one address; 0: no limit.',
  connectionsMax: 'Connections to one member.',
  requestsPerSessionMax: 'Unanswered requests of one session.',
  requestsMax: 'Unanswered requests at one member.',
  word: 'A four-letter word.',
  fourLetterWords: 'Four-letter words that are answered; `*`: all.',
  containerCheckMs: 'How often empty containers and outlived znodes go.',
  quotas: 'Whether a hard quota refuses writes.',
  readOnlyMode: 'Whether a member without a quorum serves reads to clients that allow it.',
  tlsPortBase: 'TLS port of member 1, the others follow; null: none.',
  tlsClientAuth: 'Whether a client must show a certificate.',
  identities: 'Who is super user, and who may log in.',
  superDigest: '`user:base64(sha1(user:password))` of the super user.',
  superSubject: 'The subject of the super user in a certificate.',
  saslUsers: 'Users of SASL DIGEST-MD5.',
  'saslUsers.name': 'The name.',
  'saslUsers.latin1Key': 'The same digest over ISO 8859-1 text, where it differs.',
  'saslUsers.key': 'Hexadecimal MD5 of `name:zk-sasl-md5:password`.',
  saslSuperUsers: 'Those of them who may do everything.',
};

const safeguards = {
  emptyVoters:
    '`off`: a voter whose directory is gone makes an empty one under the same identity, and votes.',
  logRepair: '`off`: damage before the end of the log makes a member refuse to start.',
  lostTails: '`off`: a log that is shorter than what its member promised is taken as it is.',
  divergence: '`off`: a member whose store differs goes on serving.',
  epochBump: '`off`: a restored ensemble goes back to the zxids of its backup.',
  givenUpSeats: '`off`: a directory that was given up is not told so.',
};

const workload = {
  profile:
    '`mixed`, `cloud` (discovery, leader election), `iot` (crowds of devices) or `finance` (transfers).',
  clients: 'Clients.',
  operationsPerSecond: 'Operations begun in each second, whether the ensemble keeps up or not.',
  deadlineMs: 'An operation without an answer by then has failed.',
  sessionTimeoutMs: 'Session timeout of the clients.',
  seed: 'Null: one is drawn.',
  serverList:
    '`members`: clients know who belongs to the ensemble; `first`: they keep the list that they began with.',
};

const faults = {
  restartAfterMs: 'Started again after so long; null: when it is healed.',
  cpuShare: 'Part of the processor that is taken away, 0 to 1.',
  memoryBytes: 'Memory that is taken away.',
  point: 'The place in the code at which the process ends.',
  direction: '`to`: what is sent to the targets is lost; `from`: what they send.',
  peers: 'Whose links to the targets are concerned; null: everybody’s.',
  delayMs: 'How long everything takes longer.',
  jitterMs: 'Up to so much more, each time anew.',
  loss: 'Chance that a message is lost, 0 to 1.',
  duplicate: 'Chance that it comes twice.',
  reorder: 'Chance that it comes late.',
  bytesPerSecond: 'What still passes.',
  'fault[breakConnections].how':
    '`reset`: connections break; `halfOpen`: they stay, and nothing comes any more.',
  everyMs: 'How often.',
  'fault[clientLinks].how': 'Whether clients are cut off or delayed.',
  'fault[clientLinks].clients': 'Part of the clients that is struck, 0 to 1.',
  'fault[writeErrors].how': '`full`: no space is left; `failing`: the disk answers with errors.',
  freeBytes: 'What can still be written before.',
  leave: 'Whether the member is running or down afterwards.',
  run: 'The run of a drill; null: this ensemble.',
  part: 'The file that is damaged; of a recording, the number of the part.',
  bytes: 'Bytes in which a bit changes.',
  powerCutAfterMs: 'The power fails after so long; null: it does not.',
  'fault[deleteFiles].what': 'What is deleted.',
  offsetMs: 'How far the clock jumps; below 0: back.',
  rate: 'How many times as fast it goes on; 0: it stands still.',
  'fault[misconfigure].what': 'What the member is told wrongly.',
  'fault[misuseMembership].how':
    '`unreachable`: one more voter where nobody is; `twice`: a member that is there already.',
  'fault[spoilApply].how': '`stall`: nothing is applied any more; `skip`: the next writes are left out.',
  entries: 'Writes that are left out.',
  'fault[spoilApply].path': 'Only writes of this znode and of those below it are left out.',
  'fault[load].how': 'What the harmful clients do.',
  'fault[load].path': 'The znode they work on; `deleteTree` deletes it.',
  'fault[load].clients': 'How many there are.',
  perSecond: 'Requests of all of them in a second.',
  grows:
    'Whether they ask more and more, until most answers are late: what is too much differs from machine to machine.',
  flag: 'A znode: the load goes on only while its value is `on`.',
};

const commands = {
  member: 'The member.',
  fault: 'What is broken.',
  target: 'Whom it strikes: members such as 1,3, or leader, follower, minority, majority, all …',
  durationMs: 'Heals by itself after so long; null: when somebody heals it.',
  probability: 'Chance that each target is struck, 0 to 1.',
  'site.repair.what': 'What is mended.',
  'site.repair.member': 'Where; null: everywhere.',
  'cuts.termEnds': 'The last kept zxid of each of the latest terms.',
  names: 'Names of entries in the archive.',
  cuts: 'What the ensemble was allowed to forget.',
  zxid: 'The last transaction that was kept.',
  fromMs: 'When it was given up, wall time.',
  toMs: 'When it served again, wall time.',
  links: 'Directions of links, each `{ from, to }`.',
  groups: 'Members that hear each other; between groups nothing passes.',
  act: 'What is done to its files.',
  policy: 'The policy; null: all of them.',
  on: 'Whether it is on.',
  change: 'The change.',
  promote: 'Makes it a voter once it has caught up.',
  place: 'Where it is to be reached; left out: ports that are free.',
  clientPort: 'Port for clients.',
  peerPort: 'Port for members.',
  announced: 'The address as clients are told it.',
  host: 'Its host.',
  electionPort: 'The port for elections.',
  clientHost: 'The host for clients.',
  action: 'What is asked of the members.',
  to: 'Who is to lead; null: the one that is furthest.',
  survivor: 'Whose log is kept; null: nobody is chosen yet.',
  epoch: '`new`: zxids go on above everything that clients have seen; `kept`: they go back.',
  plan: 'The id of the plan that was looked at: `$plan.plan.id` after `recovery.plan` with `as: plan`.',
  'recovery.refound.plan':
    'The id of the plan that was looked at: `$plan.plan` after `recovery.planRefounding` with `as: plan`.',
  backup: 'The name of a backup, or a file.',
  upTo: 'As it was right after this transaction; null: not further than the backup.',
  path: 'The path of the znode; `/`: everything.',
  existing: 'What happens to znodes that are there: kept, overwritten, or replaced by exactly what comes.',
  confirm: 'The id of the plan that was looked at, where something that is there would go.',
  schedule: 'When backups are taken by themselves.',
  'schedule.everyMs': 'How often; null: never.',
  'schedule.kept': 'Scheduled backups that are kept.',
  logs: 'Folder with the transaction logs that follow the snapshot.',
  file: 'An absolute path.',
  data: 'The value: `{utf8: TEXT}`, or base64 with its length.',
  base64: 'The bytes.',
  length: 'How many there are.',
  mode: 'What kind of znode it is.',
  ttlMs: 'It goes after so long without a change.',
  isSequential: 'A number is added to its name.',
  acl: 'Who may do what; null: everybody everything.',
  permissions: 'Read 1, write 2, create 4, delete 8, admin 16.',
  scheme: 'Such as `world` or `digest`.',
  id: 'Who it is.',
  version: 'The version that it must have; -1: any.',
  paths: 'The paths of the znodes.',
  'znode.past.zxid': 'Right after this transaction.',
  offset: 'Where the page begins.',
  limit: 'How many at most.',
  detail: 'Names alone, or with their stats.',
  from: 'Where it begins.',
  count: 'How many.',
  filter: 'What the entries have to do with; all that is said must hold.',
  below: 'Also what lies below it.',
  session: 'The id of the session, decimal.',
  term: 'The term.',
  operations: 'What they do; none: anything.',
  refused: 'Only those that were refused.',
  'watch.list.text': 'Only paths that hold it.',
  'log.search.direction': 'Towards which end of the log.',
  'log.search.data': 'Whether to say what was written.',
  'log.find.place': 'What is looked for.',
  'place.zxid': 'The transaction.',
  timeMs: 'Wall time of its proposal.',
  after: 'Only what came after this one.',
};

const words = new Map<string, string>(
  Object.entries({ ...commands, ...texts, ...faults, ...settings, ...safeguards, ...workload }),
);

/** Null: nobody has said it. */
export function fieldWords(field: {
  readonly parent: string;
  /** Of a parent that comes in several kinds. */
  readonly kind: string | null;
  readonly name: string;
}): string | null {
  const { parent, kind, name } = field;
  return words.get(`${parent}[${kind}].${name}`) ?? words.get(`${parent}.${name}`) ?? words.get(name) ?? null;
}
