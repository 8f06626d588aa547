/**
 * The routine for every outage of a ZooKeeper ensemble. The lesson, the drill panel, the runbook pages and the scripted
 * operators all read this definition.
 *
 * Each question is answered by what a command prints, and each instruction names its server and its condition. The
 * commands in `api/runbook/routine` enforce what a reader could get wrong. A question that needs the reader's
 * judgement, or a condition that only a sentence states, would break this.
 */
import type { TaughtCommand } from './taught-commands.ts';

export const examination = ['ask', 'readLog', 'serverList', 'last'] as const;

/** The steps, in order. The commands of the repair are in `tree`. */
export const routine = [
  { name: 'examine', commands: examination },
  { name: 'copy', commands: ['hold', 'copy'] },
  { name: 'repair', commands: [] },
  { name: 'verify', commands: ['check'] },
] as const satisfies readonly { name: string; commands: readonly TaughtCommand[] }[];

export type RoutineStep = (typeof routine)[number]['name'];

/** The answer to each question of the tree. `other` stands for every answer that has no branch. */
export interface Answers {
  readonly leaders: 'one' | 'none' | 'other';
  readonly hasFailed: 'yes' | 'no';
  readonly isOnLeader: 'yes' | 'no' | 'unknown' | 'other';
  readonly hasKeptRunning: 'yes' | 'other';
  readonly isNewestComplete: 'yes' | 'unknown' | 'other';
}

export type QuestionName = keyof Answers;
export type Answer = Answers[QuestionName];
export type LeafName =
  | 'healthy'
  | 'rejoin'
  | 'rejoinAndDiscard'
  | 'rejoinUnconfirmed'
  | 'newestFirst'
  | 'majorityFirst'
  | 'compare';
export type RareName = 'twoQuorums' | 'staleQuorum' | 'corruptLogs';

export type Place =
  | 'every'
  | 'leader'
  | 'failed'
  | 'serving'
  | 'followersFirst'
  | 'highest'
  | 'newest'
  | 'others'
  | 'abandoned'
  | 'oneAbandoned';

interface Instruction {
  readonly on?: Place;
  readonly command?: TaughtCommand;
}

/** The text of an instruction gives its condition, if it has one. */
const instructionTable = {
  searchLeader: { on: 'leader', command: 'find' },
  askSince: { on: 'serving', command: 'since' },
  searchNewest: { on: 'highest', command: 'find' },
  removeCause: {},
  correctIds: {},
  restartInTurn: { on: 'followersFirst', command: 'restart' },
  clearDamaged: { on: 'failed', command: 'clear' },
  trimFailed: { on: 'failed', command: 'trim' },
  restartFailed: { on: 'failed', command: 'restart' },
  decideToDiscard: {},
  decideToRejoin: {},
  decideToStart: {},
  keepAbsentStopped: {},
  stopAll: { on: 'every', command: 'stop' },
  clearOthers: { on: 'others', command: 'clear' },
  trimNewest: { on: 'newest', command: 'trim' },
  startNewest: { on: 'newest', command: 'start' },
  startOthers: { on: 'others', command: 'start' },
  changeNothing: {},
  compareCopies: {},
  seeRareCases: {},
  combineLogs: {},
  stopAbandoned: { on: 'abandoned', command: 'stopQuorum' },
  copyAbandoned: { on: 'abandoned', command: 'copy' },
  listWrites: { on: 'oneAbandoned', command: 'writes' },
  clearAbandoned: { on: 'abandoned', command: 'clear' },
  correctLists: {},
  startAbandoned: { on: 'abandoned', command: 'start' },
  repeatWrites: { on: 'leader', command: 'create' },
} as const satisfies Record<string, Instruction>;

export type InstructionName = keyof typeof instructionTable;
export const instructions: Readonly<Record<InstructionName, Instruction>> = instructionTable;

export interface Procedure {
  readonly lines: readonly InstructionName[];
}

export interface Leaf extends Procedure {
  readonly leaf: LeafName;
  /** The drill from which on the course shows this branch. */
  readonly from: string;
  /** The leaf that the reader follows after the decision of this one. */
  readonly afterDecision?: Leaf;
}

/** Its instructions print the answer. */
export interface Question extends Procedure {
  readonly question: QuestionName;
  readonly branches: readonly (readonly [Answer, Question | Leaf])[];
}

const rejoin: Leaf = {
  leaf: 'rejoin',
  from: 'Z01',
  lines: ['removeCause', 'clearDamaged', 'trimFailed', 'restartFailed'],
};

const compare: Leaf = {
  leaf: 'compare',
  from: 'Z01',
  lines: ['changeNothing', 'compareCopies', 'seeRareCases'],
};

const afterSearch: Question = {
  question: 'hasKeptRunning',
  lines: ['askSince'],
  branches: [
    ['yes', { leaf: 'rejoinAndDiscard', from: 'Z24', lines: ['decideToDiscard'], afterDecision: rejoin }],
  ],
};

const withFailedServer: Question = {
  question: 'isOnLeader',
  lines: ['searchLeader'],
  branches: [
    ['yes', rejoin],
    ['no', afterSearch],
    [
      'unknown',
      {
        leaf: 'rejoinUnconfirmed',
        from: 'Z01',
        lines: ['compareCopies', 'decideToRejoin'],
        afterDecision: rejoin,
      },
    ],
  ],
};

const withLeader: Question = {
  question: 'hasFailed',
  lines: [],
  branches: [
    ['no', { leaf: 'healthy', from: 'Z08', lines: ['correctIds', 'restartInTurn'] }],
    ['yes', withFailedServer],
  ],
};

const newestFirst: Leaf = {
  leaf: 'newestFirst',
  from: 'Z09',
  lines: ['stopAll', 'removeCause', 'clearOthers', 'trimNewest', 'startNewest', 'startOthers'],
};

const withoutLeader: Question = {
  question: 'isNewestComplete',
  lines: ['searchNewest'],
  branches: [
    ['yes', newestFirst],
    [
      'unknown',
      {
        leaf: 'majorityFirst',
        from: 'Z09',
        lines: ['decideToStart', 'keepAbsentStopped'],
        afterDecision: newestFirst,
      },
    ],
  ],
};

export const tree: Question = {
  question: 'leaders',
  lines: [],
  branches: [
    ['one', withLeader],
    ['none', withoutLeader],
    ['other', compare],
  ],
};

const abandon = ['stopAbandoned', 'copyAbandoned', 'listWrites', 'clearAbandoned'] as const;

/** The cases behind the last leaf, which have a page of their own. */
export const rareCases: Readonly<Record<RareName, Procedure & Pick<Leaf, 'from'>>> = {
  corruptLogs: { from: 'Z20', lines: ['combineLogs'] },
  staleQuorum: {
    from: 'Z18',
    lines: [...abandon, 'trimNewest', 'startNewest', 'startAbandoned', 'repeatWrites'],
  },
  twoQuorums: { from: 'Z17', lines: [...abandon, 'correctLists', 'startAbandoned', 'repeatWrites'] },
};

export const rareNames = Object.keys(rareCases) as readonly RareName[];

/** An answer without a branch leads to the leaf that changes nothing. */
export function branchFor({ branches }: Question, answer: Answer): Question | Leaf {
  return branches.find(([name]) => name === answer)?.[1] ?? compare;
}

/** Leaves out the leaves that the course has not reached, and the questions that lead only to those. */
export function prunedTree(isReached: (drill: string) => boolean, node: Question = tree): Question {
  const branches = node.branches.flatMap(([answer, next]): Question['branches'] => {
    if ('leaf' in next) return isReached(next.from) ? [[answer, next]] : [];
    const pruned = prunedTree(isReached, next);
    return pruned.branches.length > 0 ? [[answer, pruned]] : [];
  });
  return { ...node, branches };
}

const commandsOf = (node: Question | Leaf): readonly TaughtCommand[] => [
  ...node.lines.flatMap((name) => instructions[name].command ?? []),
  ...('leaf' in node ? [] : node.branches.flatMap(([, next]) => commandsOf(next))),
];

export const routineCommands: readonly TaughtCommand[] = [
  ...new Set([...routine.flatMap(({ commands }) => commands), ...commandsOf(tree)]),
];

interface Section {
  readonly title: string;
  readonly note: string;
}

export interface RoutineTexts {
  readonly title: string;
  readonly introduction: string;
  /** The step that only a real installation needs. */
  readonly setUp: Section;
  readonly settings: string;
  readonly steps: Readonly<Record<RoutineStep, Section>>;
  readonly answers: Readonly<Record<Answer, string>>;
  readonly questions: Readonly<Record<QuestionName, string>>;
  readonly leaves: Readonly<Record<LeafName, string>>;
  /** Each is followed by the text of an instruction. */
  readonly places: Readonly<Record<Place, string>>;
  readonly instructions: Readonly<Record<InstructionName, string>>;
  readonly rare: {
    readonly title: string;
    readonly introduction: string;
    readonly cases: Readonly<Record<RareName, Section>>;
    readonly otherwise: Section;
  };
}
