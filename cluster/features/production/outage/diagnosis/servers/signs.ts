/** Log messages that show what a server is doing. None of them is a cause of an outage. */

import type { LoggedRole } from '#api/outage/outage-diagnosis.ts';
import { tlsProbeName } from '#base/tls-probe-name.ts';
import type { Observation, Signature } from '../input/evidence.ts';

/**
 * - `role`: the server has taken a role, but it may still fail to synchronize.
 * - `synchronizing`: a follower has begun to load the leader's data. Before 3.6 it logs nothing when it is done.
 * - `serving`: the server has joined a quorum, or has started in standalone mode.
 * - `session`: the server has handled a request, so it is serving.
 * - `listening`: a standalone server has bound its port. Release 3.4 logs nothing after that.
 * - `contact`, `joined`, `unreachable`: the state of the connection to `peer`.
 * - `connected`: a client has a session. `authenticated`: the server has accepted a client's credentials.
 * - `probe`: the preceding TLS handshake was Muster's own.
 * - `fact`: the message only supplies values.
 */
type SignKind =
  | 'start'
  | 'exit'
  | 'role'
  | 'synchronizing'
  | 'serving'
  | 'session'
  | 'listening'
  | 'contact'
  | 'joined'
  | 'unreachable'
  | 'connected'
  | 'authenticated'
  | 'probe'
  | 'fact';

export interface Sign extends Signature {
  readonly sign: SignKind;
  readonly role?: LoggedRole;
}

export const signOf = ({ signature }: Observation): Sign | null =>
  'sign' in signature ? (signature as Sign) : null;

/** The `host` and `port` of `name/10.0.0.1:3888`, `/10.0.0.1:3888` or `name:3888`. */
export const address = String.raw`\/?(?<host>[\w.-]+)(?:\/\S*)?:(?<port>\d+)`;
export const electionPeer = new RegExp(
  String.raw`channel to (?<peer>\d+) at election address(?: \[?${address})?`,
);

const facts = (keyword: string, pattern: RegExp): Sign => ({ sign: 'fact', keyword, pattern, isFact: true });

const connected = (keyword: string, pattern = /^/): Sign => ({
  sign: 'connected',
  keyword,
  pattern,
  isFromClient: true,
});

export const signs: readonly Sign[] = [
  {
    sign: 'start',
    keyword: 'Reading configuration from',
    startsProcess: true,
    event: 'start',
    pattern: /from:? ?(?<configFile>.*?\.(?:cfg|properties)(?!\S)|\S*)/,
  },
  { sign: 'role', keyword: 'Either no config or no quorum', role: 'standalone', repeatsStart: true },
  { sign: 'exit', keyword: 'exiting abnormally' },
  { sign: 'exit', keyword: 'Exiting JVM with code' },
  { sign: 'exit', keyword: 'Unable to load database on disk' },
  { sign: 'exit', keyword: 'Severe unrecoverable error' },
  { sign: 'exit', keyword: 'Exiting normally' },
  { sign: 'exit', keyword: 'Terminating due to java' },
  { sign: 'exit', keyword: 'ain process exited', pattern: /zookeeper|\bzk/i },
  { sign: 'exit', keyword: 'FAILED TO START', pattern: /zookeeper \.\.\. |^FAILED TO START/ },
  {
    sign: 'exit',
    keyword: 'Exception in thread ',
    pattern: /"main"[\s\S]*(?:QuorumPeer|ZooKeeperServer)Main/,
  },
  ...[
    'SERVER DID NOT START',
    'Not able to truncate the log',
    'but next pending txn',
    'Got unexpected packet from leader',
  ].map((keyword): Sign => ({ sign: 'exit', keyword })),
  { sign: 'exit', keyword: 'Thread[main,5,main] died' },
  { sign: 'exit', keyword: 'A fatal error has been detected by the Java' },
  { sign: 'exit', keyword: 'ontrol process exited', pattern: /zookeeper|\bzk/i },

  {
    sign: 'role',
    keyword: 'New election. My id',
    role: 'looking',
    event: 'election',
    pattern: /New election(?:.*proposed zxid=(?<proposedZxid>0x[\da-f]+))?/,
  },
  { sign: 'role', keyword: 'Peer state changed: looking', role: 'looking' },
  {
    sign: 'role',
    keyword: 'Notification time out',
    role: 'looking',
    isFact: true,
    pattern: /time out(?:: (?<waitMs>\d+))?/,
  },
  { sign: 'role', keyword: 'shutdown Follower', role: 'looking' },
  { sign: 'role', keyword: 'Not sufficient followers synced', role: 'looking' },
  { sign: 'role', keyword: 'Exception when following the leader', role: 'looking' },
  { sign: 'role', keyword: 'FOLLOWING - LEADER ELECTION TOOK', role: 'follower' },
  { sign: 'role', keyword: 'LEADING - LEADER ELECTION TOOK', role: 'leader' },
  { sign: 'role', keyword: 'OBSERVING', role: 'observer', unless: /Notification/ },
  { sign: 'synchronizing', event: 'quorum', keyword: 'Getting a diff from the leader' },
  { sign: 'synchronizing', event: 'quorum', keyword: 'Getting a snapshot from leader' },
  { sign: 'synchronizing', event: 'quorum', keyword: 'Truncating log to get in sync' },
  { sign: 'serving', event: 'quorum', keyword: 'following - broadcast', role: 'follower' },
  { sign: 'serving', event: 'quorum', keyword: 'leading - broadcast', role: 'leader' },
  { sign: 'serving', event: 'quorum', keyword: 'observing - broadcast', role: 'observer' },
  { sign: 'serving', event: 'quorum', keyword: 'Learner received UPTODATE' },
  {
    sign: 'serving',
    event: 'quorum',
    keyword: 'Have quorum of supporters',
    role: 'leader',
    pattern: /Have quorum(?:.*zxid: 0x(?<zxid>[\da-f]+))?/,
  },
  { sign: 'serving', event: 'quorum', keyword: 'Using checkIntervalMs' },
  { sign: 'session', keyword: 'Established session' },
  { sign: 'session', keyword: 'Committing global session' },
  {
    sign: 'listening',
    keyword: 'binding to port',
    isFact: true,
    pattern: /to port(?: \S*:(?<boundPort>\d+))?/,
  },
  { sign: 'authenticated', keyword: 'Successfully authenticated client' },
  { sign: 'authenticated', keyword: 'Authenticated Id ' },
  { sign: 'probe', keyword: tlsProbeName },
  connected('ession establishment complete'),
  connected('State change: ', /State change: (?:RE)?CONNECTED/),
  connected('SyncConnected', /state:SyncConnected|changed \(SyncConnected/),
  connected('Forcing RECONNECTED'),
  connected('Zookeeper connection established'),
  connected('uthenticated: id='),
  connected('onnected to ZooKeeper', /Connected to ZooKeeper|Client is connected/),
  connected('Connection with ZooKeeper reestablished'),
  connected('] Connected.', /ZooKeeperClient/),
  connected('Initialized, hosts: ', /ZooKeeper/),
  connected('Registered broker ', /at path \/brokers/),

  { sign: 'contact', keyword: 'Notification: ', pattern: /(?<=n\.sid:|, (?=\d+ \(n\.sid\)))(?<peer>\d+)/ },
  { sign: 'contact', keyword: 'Have smaller server identifier', pattern: /(?:--> sid:|: \()(?<peer>\d+)/ },
  {
    sign: 'contact',
    keyword: 'Follower sid: ',
    pattern: /^(?=(?:.*LearnerHandler-(?<handler>[^\s\]]*?:\d+))?).*Follower sid: (?<peer>\d+) : info/,
  },
  { sign: 'joined', keyword: 'Synchronizing with ', pattern: /(?:Follower|Learner) sid: (?<peer>\d+)/ },
  { sign: 'unreachable', keyword: 'Cannot open channel to', pattern: electionPeer },
  { sign: 'unreachable', keyword: 'Cannot open secure channel to', pattern: electionPeer },

  { sign: 'fact', keyword: 'Peer state changed' },
  facts('ZooKeeperServer not running', /(?<refusesClients>ZooKeeperServer not running)/),
  facts('IOException: ZK down', /(?<refusesClients>ZK down)/),
  facts('Server environment:zookeeper.version', /zookeeper\.version=(?<version>\d+(?:\.\d+)+)/),
  { sign: 'fact', keyword: 'zookeeper ... STARTED' },
  { sign: 'fact', keyword: 'Expiring session', event: 'expiry' },
  facts('Client environment:zookeeper.version', /zookeeper\.version=(?<clientVersion>\d+(?:\.\d+)+)/),
  facts('Initiating client connection', /(?:connectString|host)=(?<serverHost>[\w.-]+):(?<serverPort>\d+)/),
  facts('autopurge.purgeInterval set to', /set to (?<purgeInterval>\d+)/),
  facts(
    'Opening socket connection to server',
    /to server \/?(?<serverHost>[\w.-]+)(?:\/\S*)?:(?<serverPort>\d+)/,
  ),
  ...['tickTime', 'initLimit', 'syncLimit', 'snapRetainCount'].map((name) =>
    facts(`${name} set to`, new RegExp(String.raw`${name} set to (?<${name}>\d+)`)),
  ),
  facts(' quorum communication', /Using (?<quorumTransport>insecure|TLS)/),
  facts('Port unification ', /Port unification (?<portUnification>enabled|disabled)/),
  facts('communication is not secured', /(?<withoutSasl>QuorumPeer communication is not secured)/),
  ...['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map((name) =>
    facts(`${name} set to`, new RegExp(`${name} set to (?<${name}>true|false)`)),
  ),
  facts('Resolved hostname: ', /\[main\b.*Resolved hostname: (?<listedHost>\S+)/),
  facts('Server environment:os.memory.max', /max=(?<heap>\d+M)B/),
  facts('ACL checks will be skipped', /(?<skipsAcl>skipACL)/),
  facts('Non-optim', /(?<evenVoters>consider an odd number of servers)/),
  facts(
    'Snapshotting: 0x',
    /ting: (?<snapshotZxid>0x[\da-f]+)(?: to (?<dataDir>\/.+?)\/version-2\/snapshot\.)?/,
  ),
  facts('jute.maxbuffer value is', /value is (?<maxBuffer>\d+)/),
  facts('Server environment:host.name', /host\.name=(?<hostName>[\w.-]+)/),
  facts('election bind port', /election bind port: \S*?\/(?<bound>\S+):(?<electionPort>\d+)/),
  facts('Reading snapshot', /Reading snapshot (?<dataDir>\/.+?)\/version-2\/snapshot\./),
  facts(
    'Created server with',
    /data(?:Log)?dir (?<dataLogDir>\/.+?)\/version-2 snapdir (?<dataDir>\/.+?)\/version-2/,
  ),
  facts('First digest mismatch on txn', /(?<mismatch>First digest mismatch)/),
  facts('Server environment:user.name', /user\.name=(?<userName>[\w.-]+)/),
  facts('Server environment:user.dir', /user\.dir=(?<userDir>.+)/),
  facts('Server environment:java.class.path', /class\.path=(?<classPath>.{0,2000})/),
  facts('Creating new log file', /file: log\.(?<createdLog>(?<zxid>[\da-f]+))/),
  facts('Got zxid 0x', /Got zxid (?<receivedZxid>0x(?<zxid>[\da-f]+)) expected 0x1\b/),
  facts('Set the current epoch to', /epoch to (?<epoch>\d+)/),
];
