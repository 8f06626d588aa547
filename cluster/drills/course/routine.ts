/**
 * The routine for every outage of a ZooKeeper ensemble. The lesson, the drill panel, the runbook page and the scripted
 * player of `npm run drills` all read these tables.
 */
import type { TaughtCommand } from './taught-commands.ts';

/** The steps, in order. The commands of the repair are in `repairs`. */
export const routine = [
  { name: 'ask', commands: ['status', 'srvr'] },
  { name: 'readLog', commands: ['errors', 'warnings', 'lastStart', 'myid', 'serverList'] },
  { name: 'findZxid', commands: ['dataFiles', 'epochs', 'lastTransactions', 'findTransaction'] },
  { name: 'copy', commands: ['copy'] },
  { name: 'repair', commands: [] },
  { name: 'verify', commands: ['readRoot', 'write'] },
] as const satisfies readonly { name: string; commands: readonly TaughtCommand[] }[];

export type RoutineStep = (typeof routine)[number]['name'];

/**
 * What the first three steps show. The reference server is the leader, or without one the server with the highest zxid.
 * It is compared with each other server that has no `Mode`.
 */
export interface Findings {
  readonly leaders: 'none' | 'one' | 'several';
  readonly areAllServing: boolean;
  /** The reference server has logged `CRC check failed`. */
  readonly isReferenceCorrupt: boolean;
  /** The reference server refuses clients that have seen a zxid of the epoch at which a compared server ends. */
  readonly refusesClients: boolean;
  readonly doListsAgree: boolean;
  /** A majority serves and has run since before the compared transactions, so it was neither emptied nor restored. */
  readonly hasKeptRunning: boolean;
  /**
   * The worst result of the search for the compared servers' last transactions. `purged`: the oldest log of the
   * reference server begins after it. `different`: the zxid names another transaction. `unreadable`: it was found, but
   * a log of the compared server cannot be read to its end.
   */
  readonly search: 'found' | 'unreadable' | 'purged' | 'missing' | 'different';
}

interface Repair {
  readonly name: string;
  /** The values that each listed finding may have. */
  readonly when: { readonly [Name in keyof Findings]?: readonly Findings[Name][] };
  readonly commands: readonly TaughtCommand[];
}

const abandonment = ['stop', 'transactionsOfEpoch', 'moveDatabase'] as const;
const cannotTell = { name: 'cannotTell', when: {}, commands: ['get'] } as const;

/** The first row whose condition holds applies. */
export const repairs = [
  {
    name: 'twoQuorums',
    when: { leaders: ['several'] },
    commands: [...abandonment, 'start', 'create'],
  },
  {
    name: 'allServing',
    when: { leaders: ['one'], areAllServing: [true] },
    commands: ['deletedFiles', 'copyDeletedLog', 'restart'],
  },
  {
    name: 'quorumHasAll',
    when: { leaders: ['one'], search: ['found'] },
    commands: ['moveDatabase', 'restart'],
  },
  {
    name: 'staleQuorum',
    when: { leaders: ['one'], refusesClients: [true], hasKeptRunning: [false] },
    commands: [...abandonment, 'moveLog', 'start', 'create'],
  },
  {
    name: 'unreadable',
    when: { leaders: ['one'], search: ['unreadable'], doListsAgree: [true], hasKeptRunning: [true] },
    commands: ['moveDatabase', 'restart'],
  },
  {
    name: 'purged',
    when: { leaders: ['one'], search: ['purged'], doListsAgree: [true], hasKeptRunning: [true] },
    commands: ['restart'],
  },
  {
    name: 'uncommitted',
    when: { leaders: ['one'], search: ['missing'], doListsAgree: [true], hasKeptRunning: [true] },
    commands: ['restart'],
  },
  { name: 'corruptWithoutQuorum', when: { leaders: ['none'], isReferenceCorrupt: [true] }, commands: [] },
  {
    name: 'noQuorum',
    when: { leaders: ['none'], search: ['found'] },
    commands: ['setEpoch', 'moveDatabase', 'start'],
  },
  cannotTell,
] as const satisfies readonly Repair[];

export type RepairName = (typeof repairs)[number]['name'];

export function repairFor(findings: Findings): RepairName {
  const applies = ({ when }: Repair) =>
    Object.entries<readonly unknown[]>(when).every(([name, values]) =>
      values.includes(findings[name as keyof Findings]),
    );
  return (repairs.find(applies) ?? cannotTell).name;
}

export const repairCommands: readonly TaughtCommand[] = [
  ...new Set(repairs.flatMap(({ commands }) => commands)),
];

export const routineCommands: readonly TaughtCommand[] = [
  ...routine.flatMap(({ commands }) => commands),
  ...repairCommands,
];

export interface RoutineTexts {
  readonly title: string;
  /** How to apply the commands to a real installation. */
  readonly introduction: string;
  readonly steps: Readonly<Record<RoutineStep, { readonly title: string; readonly note: string }>>;
  /** Each condition is a clause that begins with "If". */
  readonly repairs: Readonly<Record<RepairName, { readonly condition: string; readonly action: string }>>;
}
