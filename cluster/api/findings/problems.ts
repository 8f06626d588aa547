/** The catalogue of the problems that the local, remote and log doctors report, with the runbook page on each engine. */

import type { EngineName } from '../engine/engines.ts';
import { type OutageCause, pageOfCause } from '../outage/outage-causes.ts';
import type { PageName } from '../runbook/runbook.ts';
import type { HealthReason } from './health.ts';

interface Problem {
  /** The page for an ensemble that Muster runs. Its steps use commands such as `muster start N`. */
  readonly page?: PageName;
  /** The id under which the log doctor reports the problem. Its page is the one for Apache ZooKeeper. */
  readonly cause?: OutageCause;
  /** The page for Apache ZooKeeper, if no single cause in a log corresponds to the problem. */
  readonly zookeeper?: PageName;
}

const noQuorum = { page: 'no-quorum', cause: 'noQuorum' } as const;
const memberDown = { page: 'member-down', cause: 'serverDown' } as const;
const diverged = { page: 'divergence', cause: 'incompleteTree' } as const;
const listsDiffer = { page: 'membership', cause: 'serverListsDiffer' } as const;
const brokenLink = { page: 'broken-link', cause: 'peerUnreachable' } as const;
const noSession = { page: 'silent-member', cause: 'clientCannotConnect' } as const;

/** By the `kind` in the JSON of the local and remote doctors. Kinds that name the same problem share an entry. */
const problems = {
  noQuorum,
  noLeader: { ...noQuorum, page: 'no-leader' },
  electionStorm: { page: 'election-storm', cause: 'syncTimeout' },
  partitioned: { ...brokenLink, page: 'partition' },
  diverged,
  treesDiffer: diverged,
  memberFenced: diverged,
  memberStandalone: listsDiffer,
  serverListDiffers: listsDiffer,
  voterUnknown: listsDiffer,
  clientsRefused: noSession,
  memberDown,
  crashLoop: { ...memberDown, page: 'crash-loop' },
  memberUnresponsive: { ...memberDown, page: 'silent-member' },
  memberNotServing: { ...memberDown, page: 'lagging-member' },
  memberPaused: { page: 'silent-member' },
  directoryRefused: { page: 'refused-directory' },
  memberLost: { page: 'lost-member', zookeeper: 'zookeeper-resync' },
  applyStalled: { page: 'stalled-member' },
  diskError: { page: 'full-disk', cause: 'diskFull' },
  slowDisk: { page: 'slow-disk', cause: 'diskSlow' },
  linkDown: brokenLink,
  linkCut: brokenLink,
  linkLossy: { page: 'slow-link' },
  linkSlow: { page: 'slow-link' },
  starved: { page: 'starved-member' },
  memberLagging: { page: 'lagging-member', zookeeper: 'zookeeper-overload' },
  memberRepairing: { page: 'corrupt-log' },
  clockSkew: { page: 'wrong-clock' },
  removedMemberRunning: { page: 'removed-member' },
  changeUnfinished: { page: 'unfinished-change' },
  overload: { page: 'overload', zookeeper: 'zookeeper-overload' },
  sessionsExpiring: { page: 'expiring-sessions', cause: 'sessionExpired' },
  znodesDeleted: { page: 'deleted-data' },
  evenVoters: { page: 'membership' },
  replacementRunning: { page: 'membership' },
  learnerNotPromoted: { page: 'membership' },
  restartPending: { page: 'rolling-restart' },
} as const satisfies Readonly<Record<string, Problem>>;

/** Only the remote doctor reports these kinds. An empty entry is a remark that needs no page. */
const remoteProblems = {
  memberReadOnly: noQuorum,
  multipleLeaders: { ...listsDiffer, cause: 'splitBrain' },
  otherEnsemble: listsDiffer,
  notVoting: listsDiffer,
  duplicateServer: { cause: 'duplicateId' },
  noSession,
  unreachable: noSession,
  memberUnreachable: memberDown,
  votersNotSynced: memberDown,
  fileDescriptors: { cause: 'tooManyConnections' },
  zxidDecreased: { cause: 'zxidBehindClients' },
  noChroot: { cause: 'applicationStateMissing' },
  wordsNotAllowed: { cause: 'commandNotAllowed' },
  notBrowsable: {},
  omittedServers: {},
  membershipUnknown: {},
  mixedVersions: {},
  adminServerFailed: {},
  probableLeader: {},
  idUnknown: {},
  recordUnusable: {},
} as const satisfies Readonly<Record<string, Problem>>;

export type ProblemKind = keyof typeof problems | keyof typeof remoteProblems;

/** A page whose steps use only ZooKeeper's own tools, so that they also apply to a remote ensemble. */
export function zookeeperPageOf(kind: ProblemKind): PageName | null {
  return pageForZooKeeper({ ...problems, ...remoteProblems }[kind]) ?? null;
}

export function localPageOf(kind: HealthReason['kind'], engine: EngineName | undefined): PageName {
  return (engine === 'zookeeper' && pageForZooKeeper(problems[kind])) || problems[kind].page;
}

const pageForZooKeeper = ({ cause, zookeeper }: Problem) => (cause ? pageOfCause(cause) : zookeeper);
