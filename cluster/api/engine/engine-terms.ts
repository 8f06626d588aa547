/** How the CLI and reports name roles and log positions on each engine. */
import { termText } from '#i18n/message.ts';
import type { MemberView } from '../ensemble/ensemble.ts';
import type { EngineName } from './engines.ts';

/** A member that has not reported for this long is unresponsive, and its role is unknown. */
export const unresponsiveAfterMs = 2_000;

export interface EngineTerms {
  readonly term: string;
  /** How far the term advances with each round of elections. */
  readonly termsPerRound: number;
  /** Precedes the member that has the vote. */
  readonly votedFor: string;
  readonly index: string;
  readonly commit: string;
  readonly committed: string;
  /** The heading of the applied position. */
  readonly position: string;
  /** The commit index is reported separately from the applied position. */
  readonly hasCommitIndex: boolean;
  /** The admin port is open by default. */
  readonly hasAdminPort: boolean;
  formatPosition(position: number): string;
  statusOf(member: MemberView): string;
  /** Null without a report. */
  roleOf(member: MemberView): string | null;
}

const raft: EngineTerms = {
  term: 'term',
  termsPerRound: 1,
  votedFor: 'voted for',
  index: 'index',
  commit: 'commit',
  committed: 'committed',
  position: 'applied',
  hasCommitIndex: true,
  hasAdminPort: true,
  formatPosition: String,
  statusOf: ({ membership }) => String(termText(membership)),
  roleOf: ({ report }) => (report === null ? null : String(termText(report.role))),
};

const paxosRoles = {
  leader: 'leader',
  follower: 'acceptor',
  preCandidate: 'polling',
  candidate: 'preparing',
} as const;

export const engineTerms: Readonly<Record<EngineName, EngineTerms>> = {
  raft,
  paxos: {
    ...raft,
    term: 'ballot',
    termsPerRound: 10,
    votedFor: 'promised to',
    index: 'slot',
    commit: 'chosen',
    committed: 'chosen',
    roleOf: ({ report }) => (report === null ? null : paxosRoles[report.role]),
  },
  zookeeper: {
    ...raft,
    term: 'epoch',
    position: 'zxid',
    hasCommitIndex: false,
    hasAdminPort: false,
    // A server that has not served requests since its start does not report a zxid.
    formatPosition: (zxid) => (zxid === 0 ? '-' : `0x${zxid.toString(16)}`),
    statusOf: ({ membership }) => (membership === 'learner' ? 'observer' : String(termText(membership))),
    roleOf({ report, membership }) {
      if (report?.isStandalone) return 'standalone';
      if (report?.role === 'candidate') return 'looking';
      return report?.role === 'follower' && membership === 'learner' ? 'observer' : (report?.role ?? null);
    },
  },
};
