/** A finding for each text of each kind, and checks for text that is not meant for users. */
import type { HealthReason } from '../findings/health.ts';

const member = 2;
const members = [1, 2];

export const sampleFindings: readonly HealthReason[] = [
  { kind: 'noQuorum', working: 1, needed: 2 },
  { kind: 'noLeader' },
  { kind: 'electionStorm', termsPerMinute: 30, term: 40 },
  ...(['stopped', 'starting', 'stopping', 'crashed'] as const).map(
    (state) => ({ kind: 'memberDown', member, state, lastOutput: null }) as const,
  ),
  { kind: 'crashLoop', member, crashes: 3, withinMs: 60_000, lastOutput: null },
  ...(['missing', 'elsewhere', 'damaged', 'foreign', 'outdated', 'givenUp'] as const).map(
    (problem) => ({ kind: 'directoryRefused', member, problem, lastOutput: null }) as const,
  ),
  { kind: 'memberPaused', member },
  { kind: 'memberUnresponsive', member, silentMs: 3_000 },
  { kind: 'memberNotServing', member },
  { kind: 'memberStandalone', member },
  { kind: 'clientsRefused', member, problem: '-' },
  { kind: 'serverListDiffers', member, listed: '1, 2', expected: '1, 2, 3' },
  { kind: 'treesDiffer', counts: members.map((id) => ({ member: id, znodes: id })) },
  {
    kind: 'directoryRefused',
    member,
    problem: 'elsewhere',
    lastOutput: null,
    configured: { folder: '/a', file: '/b', line: 9 },
  },
  { kind: 'starved', member, loopLagMs: 900, othersMs: 1 },
  { kind: 'memberLagging', member, behind: 500 },
  { kind: 'applyStalled', member, applied: 7, behind: 500 },
  { kind: 'linkCut', from: 1, to: 2, silentMs: 3_000 },
  { kind: 'linkDown', members, silentMs: 3_000 },
  { kind: 'linkSlow', members, roundTripMs: 300, fastestMs: 1 },
  { kind: 'linkLossy', members, losses: 4 },
  { kind: 'partitioned', groups: [members, [3]] },
  { kind: 'diskError', member, disk: 'full' },
  { kind: 'diskError', member, disk: 'failing' },
  { kind: 'slowDisk', member, fsyncP99Ms: 400, othersMs: null },
  { kind: 'slowDisk', member: 1, fsyncP99Ms: 400, othersMs: 2 },
  { kind: 'diverged', member, index: 7, majority: [] },
  { kind: 'diverged', member, index: 7, majority: [1, 3] },
  { kind: 'memberRepairing', member },
  { kind: 'memberFenced', member, reason: '-' },
  { kind: 'memberLost', member },
  { kind: 'clockSkew', member, offsetMs: 9_000 },
  { kind: 'clockSkew', member, offsetMs: -9_000 },
  { kind: 'voterUnknown', member, voters: 4 },
  { kind: 'removedMemberRunning', member: 3, heardBy: members },
  { kind: 'changeUnfinished', member, change: 'replace' },
  { kind: 'overload', member, waiting: 900, latencyP99Ms: 800, perSecond: 9_000, clients: [] },
  { kind: 'sessionsExpiring', expired: 5, withinMs: 30_000, left: 3 },
  { kind: 'znodesDeleted', before: 900, left: 3 },
  { kind: 'evenVoters', voters: 4 },
  { kind: 'replacementRunning', member },
  { kind: 'learnerNotPromoted', member },
  { kind: 'restartPending', member, settings: ['preVote', 'clients.tlsPortBase'] },
];

/** Names that users know from ZooKeeper, Kafka and HDFS, or that are the same in both languages. */
const productNames =
  /`.*?`|--[\w-]+|\b(initLimit|syncLimit|dataDir|dataLogDir|zoo\.cfg|myid|server|zxid|epoch|fsync|[Zz]node|Muster|Kafka|NameNode)\b/g;

/** Returns the camelCase words and the missing parameters in an English text. */
export function valueNames(text: string): readonly string[] {
  return text.replace(productNames, '').match(/\b[a-z]+[A-Z]\w*|\b(undefined|null|NaN)\b/g) ?? [];
}

/** Returns the English words in a Chinese text. */
export function untranslatedWords(text: string): readonly string[] {
  return text.replace(productNames, '').match(/[a-z]{2,}/g) ?? [];
}
