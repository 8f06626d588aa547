/**
 * Descriptions of the API fields that drill files use. Keys are `parent[kind].name`, `parent.name` or `name`;
 * the most specific key wins.
 */

const texts = { en: 'English text.', zh: 'Chinese text.' };

const settings = {
  elections: '`manual`: only the operator starts elections.',
  preVote: 'Members run a pre-vote round before starting an election.',
  checkQuorum: 'A leader steps down when it loses contact with a quorum.',
  linearizableReads: '`on`: every read waits for a quorum to confirm the leader.',
  slowDiskMs: 'A leader transfers leadership if its fsync p99 stays above this value; null: disabled.',
  snapshots: 'Snapshot frequency and retention.',
  everyEntries: 'Log entries between snapshots.',
  everyBytes: 'Log bytes between snapshots.',
  'snapshots.kept': 'Number of snapshots to retain.',
  logEntriesKept: 'Log entries to retain before the newest snapshot.',
  'settings.clients': 'Client limits.',
  packetBytesMax: 'Maximum size of a client packet.',
  sessionTimeoutMinMs: 'Minimum session timeout.',
  sessionTimeoutMaxMs: 'Maximum session timeout.',
  connectionsPerAddressMax: 'Maximum connections per member from one address; 0: unlimited.',
  connectionsMax: 'Maximum connections per member.',
  requestsPerSessionMax: 'Maximum outstanding requests per session.',
  requestsMax: 'Maximum outstanding requests per member.',
  word: 'A four-letter word.',
  fourLetterWords: 'Enabled four-letter words; `*`: all.',
  containerCheckMs: 'Interval for deleting empty container znodes and expired TTL znodes.',
  quotas: 'Whether hard quotas are enforced.',
  readOnlyMode: 'Whether a member without a quorum serves reads to clients that allow it.',
  tlsPortBase: 'TLS port of member 1; other members use the following ports. Null disables TLS.',
  tlsClientAuth: 'Whether clients must present a certificate.',
  identities: 'Superusers and SASL accounts.',
  superDigest: '`user:base64(sha1(user:password))` of the superuser.',
  superSubject: 'Certificate subject of the superuser.',
  saslUsers: 'SASL DIGEST-MD5 accounts.',
  'saslUsers.name': 'The user name.',
  'saslUsers.latin1Key': 'The key computed over ISO 8859-1 text, if it differs.',
  'saslUsers.key': 'Hexadecimal MD5 of `name:zk-sasl-md5:password`.',
  saslSuperUsers: 'SASL users with superuser rights.',
};

const safeguards = {
  emptyVoters: '`off`: a voter that lost its data directory restarts empty with the same identity and votes.',
  logRepair: '`off`: a member refuses to start if the middle of its log is corrupt.',
  truncatedLogs: '`off`: a member accepts a log that lacks entries it acknowledged.',
  divergence: '`off`: a diverged member keeps serving clients.',
  epochBump: '`off`: a restored ensemble continues from the zxid of the backup.',
  removedMembers: '`off`: removed members are not fenced.',
};

const workload = {
  profile:
    '`mixed`, `cloud` (discovery, leader election), `iot` (many devices), `finance` (transfers), `kafka` or `hdfs`.',
  'workload.control.process': 'A process of the Kafka or HDFS workload.',
  clients: 'Number of clients.',
  operationsPerSecond: 'Operations started per second, regardless of response times.',
  deadlineMs: 'Timeout of each operation.',
  sessionTimeoutMs: 'Session timeout of the clients.',
  seed: 'Random seed; null: generated.',
  serverList: '`dynamic`: clients follow membership changes; `static`: they keep their initial server list.',
};

const commands = {
  member: 'The member id.',
  run: 'A drill run; null: this ensemble.',
  part: 'The part number of a recording.',
  fault: 'The fault to inject.',
  target: 'The target members: ids such as 1,3, or leader, follower, minority, majority, all …',
  durationMs: 'Heals the fault automatically after this duration; null: never.',
  probability: 'Probability that each target is affected, 0 to 1.',
  'component.repair.component': 'The component to repair.',
  'component.repair.member': 'The member id; null: all members.',
  'permittedLosses.termEnds': 'The last retained zxid of each recent term.',
  names: 'Names of entries in the archive.',
  permittedLosses: 'Ranges of writes whose loss is permitted.',
  zxid: 'The last retained transaction.',
  fromMs: 'Wall time at which the loss window starts.',
  toMs: 'Wall time at which service resumed.',
  links: 'Directed links, each `{ from, to }`.',
  groups: 'Groups of members; traffic between groups is dropped.',
  'directory.modify.operation': 'The action on the data directory.',
  policy: 'The policy; null: all policies.',
  on: 'Whether the policy is enabled.',
  change: 'The membership change.',
  promote: 'Promotes the learner to voter once it has caught up.',
  endpoints: 'Address of the new member; defaults to free ports.',
  clientPort: 'The client port.',
  peerPort: 'The peer port.',
  announced: 'The address advertised to clients.',
  host: 'The host name.',
  electionPort: 'The election port.',
  clientHost: 'The host name for clients.',
  action: 'The action to run.',
  to: 'The new leader; null: the most up-to-date member.',
  survivor: 'The member whose log is retained; null: not selected yet.',
  epoch: '`new`: zxids continue above any that clients have seen; `kept`: zxids move backwards.',
  discardSurvivor: 'Rebuilds although a data directory is readable.',
  plan: 'The id of the reviewed plan: `$plan.plan.id` after `recovery.plan` with `as: plan`.',
  'recovery.rebuild.plan':
    'The id of the reviewed plan: `$plan.plan` after `recovery.planRebuild` with `as: plan`.',
  backup: 'The name of a backup, or a file.',
  upTo: 'The last zxid to restore; null: the state of the backup.',
  path: 'The znode path; `/`: the entire tree.',
  recreate: 'Also creates the znodes that clients have deleted since an earlier restore of this source.',
  existing: 'Whether existing znodes are kept, overwritten, or replaced with the exact source tree.',
  confirm: 'The id of the reviewed plan. Required if existing data would be lost.',
  schedule: 'The automatic backup schedule.',
  'schedule.everyMs': 'Interval between backups; null: disabled.',
  'schedule.kept': 'Number of scheduled backups to retain.',
  logs: 'Folder with the transaction logs that follow the snapshot.',
  file: 'An absolute path.',
  data: 'The value: `{utf8: TEXT}`, or base64 with its length.',
  base64: 'The data in base64.',
  length: 'Length in bytes.',
  mode: 'The znode type.',
  ttlMs: 'The znode expires if it is not modified for this duration.',
  isSequential: 'Appends a sequence number to the name.',
  acl: 'The access control list; null: unrestricted.',
  permissions: 'Read 1, write 2, create 4, delete 8, admin 16.',
  scheme: 'The ACL scheme, such as `world` or `digest`.',
  id: 'The identifier.',
  version: 'The expected version; -1: any.',
  initialVersion: 'The data version with which a persistent znode is created; the default is 0.',
  undo: 'Has no effect in a drill, because only a remote cluster has undo files.',
  paths: 'The paths of the znodes.',
  'znode.getAt.zxid': 'Reads the state immediately after this transaction.',
  offset: 'Offset of the first result.',
  limit: 'Maximum number of results.',
  detail: 'Whether to return only names, or stats too.',
  from: 'The source or start position.',
  count: 'Number of items.',
  filter: 'Conditions that entries must all match.',
  below: 'Includes descendants.',
  session: 'The session id, in decimal.',
  term: 'The term.',
  operations: 'Operation types to match; empty: all.',
  refused: 'Matches only rejected operations.',
  'watch.list.text': 'Matches paths that contain this text, and recursive watches on its ancestors.',
  'log.search.direction': 'The search direction.',
  'log.search.data': 'Whether to include the written data.',
  'log.find.position': 'The log position to find.',
  'place.zxid': 'The transaction.',
  timeMs: 'Wall time at which the entry was proposed.',
  after: 'Returns only items after this one.',
  'serverFile.read.path': "A path in the server's directory.",
  'serverFile.write.path': "A path in the server's directory.",
  'serverFile.moveAside.path': "A path in the server's directory.",
  'serverFile.makeWritable.path': "A path in the server's directory.",
  'serverFile.moveBack.path': 'The path that `serverFile.moveAside` returned.',
  'serverFile.write.text': 'The new content.',
  'serverFile.write.expected': 'The write fails unless this is the current content.',
  'serverFile.set.file': 'The file in `conf`.',
  'serverFile.set.name': 'The name of the property.',
  'serverFile.set.value': 'The value as a string; null removes the property.',
};

const descriptions = new Map<string, string>(
  Object.entries({ ...commands, ...texts, ...settings, ...safeguards, ...workload }),
);

export function describeField(field: {
  readonly parent: string;
  /** The discriminator, if the parent is a union. */
  readonly kind: string | null;
  readonly name: string;
}): string | null {
  const { parent, kind, name } = field;
  return (
    descriptions.get(`${parent}[${kind}].${name}`) ??
    descriptions.get(`${parent}.${name}`) ??
    descriptions.get(name) ??
    null
  );
}
