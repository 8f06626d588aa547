/** The lessons of the course. Each prepares one drill, and asks for a prediction before it shows the outcome. */
import { examination, routineCommands } from './routine.ts';
import type { TaughtCommand } from './taught-commands.ts';

interface Lesson {
  readonly drill: string;
  /** Later drills that have no lesson of their own, and start from this one. */
  readonly laterDrills?: readonly string[];
  /** The commands that the lesson shows. */
  readonly commands?: readonly TaughtCommand[];
  /** The position of the correct choice, from 1. */
  readonly answer: number;
  /** The files or log lines that the question is about, which are the same in every language. */
  readonly excerpt?: string;
  /** The run of the Lab with which the lesson opens. */
  readonly replay?: 'election' | 'quorum' | 'partition' | 'uncommitted';
}

/** The names appear in URLs and in the stored progress. */
const table = {
  election: {
    drill: 'D01',
    replay: 'election',
    answer: 2,
  },
  'rolling-restart': { drill: 'D03', answer: 3 },
  'quorum-loss': { drill: 'D05', replay: 'quorum', answer: 1 },
  'lost-disks': {
    drill: 'D18',
    answer: 2,
    excerpt: [
      'member 1: no data',
      'member 2: no data',
      'member 3: log ends at entry 950',
      'backup:   tree at entry 800',
    ].join('\n'),
  },
  sessions: {
    drill: 'D04',
    answer: 3,
    excerpt: [
      '/locks/billing/lock-0000000007  ephemeral, session of A',
      '/locks/billing/lock-0000000008  ephemeral, session of B',
    ].join('\n'),
  },
  partition: {
    drill: 'D04',
    replay: 'partition',
    answer: 2,
    excerpt: ['site A: members 1 (leader), 2', 'site B: members 3, 4, 5'].join('\n'),
  },
  'slow-member': { drill: 'D08', answer: 1 },
  'four-letter-words': {
    drill: 'Z01',
    commands: ['status', 'srvr', 'mntr'],
    answer: 3,
    excerpt: ['ruok: imok', 'srvr: This ZooKeeper instance is not currently serving requests'].join('\n'),
  },
  'data-directory': {
    drill: 'Z01',
    commands: ['dataFolders', 'dataFiles'],
    answer: 2,
    excerpt: [
      'data:            myid  version-2',
      'data/version-2:  acceptedEpoch  currentEpoch  log.10000015e  snapshot.10000015d',
    ].join('\n'),
  },
  routine: {
    drill: 'Z01',
    commands: routineCommands,
    answer: 3,
    excerpt: [
      'zookeeper.log:   Snapshot loaded in 21 ms, highest zxid is 0x100000090',
      'data/version-2:  log.100000091  snapshot.100000090  snapshot.100000400',
      'log.100000091:   … session 0x1000a2b0000 cxid 0x51 zxid 0x100000320 setData /jobs/7',
      '                 EOF reached after 656 txns.',
    ].join('\n'),
  },
  unknown: {
    drill: 'Z01',
    commands: ['compare'],
    answer: 3,
    excerpt: [
      'server 2, zk_last:  Last: 0x100000073/0x10000f3cfb60001/0x2a@2/1/1799151620/partial',
      '                    Answer: unknown (a log may be damaged, or only the tool may have failed)',
      'leader, zk_find:    Answer: unknown (the logs cannot show whether this server has them)',
    ].join('\n'),
  },
  'server-list': {
    drill: 'Z12',
    laterDrills: ['Z04', 'Z05'],
    commands: ['serverList'],
    answer: 3,
    excerpt: [
      'myid: 2',
      'server.1=zk-1:2888:3888',
      'server.2=zk-2:2888:3888',
      'server.3=zk-3:2888:3888',
    ].join('\n'),
  },
  settings: {
    drill: 'Z08',
    laterDrills: ['Z25'],
    commands: ['conf', 'restart'],
    answer: 2,
    excerpt:
      'WARN  [NIOServerCxnFactory.AcceptThread] - Error accepting new connection: Too many connections from /10.0.0.7 - max is 10',
  },
  heap: {
    drill: 'Z15',
    commands: ['heapErrors', 'heap', 'list', 'get', 'set'],
    answer: 1,
    excerpt: 'SERVER_JVMFLAGS="-Xms32m -Xmx512m"',
  },
  'empty-majority': {
    drill: 'Z09',
    commands: ['dataFiles', 'last'],
    answer: 3,
    excerpt: ['server 1: log.100000001  snapshot.100000320', 'server 2: (empty)', 'server 3: (empty)'].join(
      '\n',
    ),
  },
  zxids: {
    drill: 'Z23',
    commands: ['last', 'find'],
    answer: 2,
    excerpt: [
      'server 1: log ends at 0x100000320',
      'server 2: log ends at 0x200000015, and goes from 0x100000090 to 0x200000001',
      'server 3: log ends at 0x200000015, and goes from 0x100000090 to 0x200000001',
    ].join('\n'),
  },
  proposals: {
    drill: 'Z24',
    replay: 'uncommitted',
    commands: ['find', 'since', 'serverList'],
    answer: 3,
    excerpt: [
      'server 1 (down):   … 0x100000320  0x100000321  0x100000322',
      'servers 2 and 3:   … 0x100000320  0x200000001  0x200000002',
    ].join('\n'),
  },
  'deleted-logs': {
    drill: 'Z21',
    commands: ['deletedFiles', 'copy'],
    answer: 2,
    excerpt: 'l-wx------ 1 zk zk 64 Jan  1 12:00 57 -> data/version-2/log.100000001 (deleted)',
  },
  'election-winner': {
    drill: 'Z19',
    commands: ['last', 'clear'],
    answer: 2,
    excerpt: [
      'Notification: my state:LOOKING; n.sid:1, n.leader:1, n.peerEpoch:0x3, n.zxid:0x300000410',
      'Notification: my state:LOOKING; n.sid:2, n.leader:2, n.peerEpoch:0x9, n.zxid:0x100000020',
    ].join('\n'),
  },
  'corrupt-logs': {
    drill: 'Z20',
    commands: ['corruptRecords'],
    answer: 3,
    excerpt: [
      'server 1: CRC ERROR at zxid 0x100000040',
      'server 2: CRC ERROR at zxid 0x100000120',
      'server 3: CRC ERROR at zxid 0x100000200',
    ].join('\n'),
  },
  'two-histories': {
    drill: 'Z18',
    laterDrills: ['Z17'],
    commands: ['stopQuorum', 'writes', 'trim', 'clear', 'create'],
    answer: 1,
    excerpt:
      'Refusing session request for client /10.0.0.7:51234 as it has seen zxid 0x20000004f our last zxid is 0x100000031 client must try another server',
  },
} satisfies Record<string, Lesson>;

export type LessonName = keyof typeof table;
export const lessons: Readonly<Record<LessonName, Lesson>> = table;
export const lessonNames = Object.keys(table) as readonly LessonName[];

export interface LessonText {
  readonly title: string;
  readonly paragraphs: readonly string[];
  readonly question: string;
  readonly choices: readonly string[];
  readonly outcome: string;
  /** The assumptions of the lesson's rules, and the settings and releases with which ZooKeeper behaves differently. */
  readonly conditions: string;
  /** How Muster does the same, which the lesson shows last. */
  readonly shortcut?: string;
}
export type LessonTexts = Readonly<Record<LessonName, LessonText>>;

export function lessonsBefore(drill: string): readonly LessonName[] {
  return lessonNames.filter((name) => lessons[name].drill === drill);
}

/** The lesson on whose page the drill starts; undefined if the drill is not in the course. */
export function lessonOf(drill: string): LessonName | undefined {
  return (
    lessonsBefore(drill).at(-1) ?? lessonNames.find((name) => lessons[name].laterDrills?.includes(drill))
  );
}

const questionCommands: Readonly<Record<string, readonly TaughtCommand[]>> = {
  Z25: ['serverList', 'conf'],
  Z15: ['heap'],
  Z21: ['ask', 'last', 'deletedFiles'],
  Z20: ['corruptRecords'],
};

/** The commands whose output answers the question of a drill on ZooKeeper. */
export function commandsForQuestion(drill: string): readonly TaughtCommand[] {
  return questionCommands[drill] ?? examination;
}

export function firstLessonWith(command: TaughtCommand): LessonName | undefined {
  return lessonNames.find((name) => lessons[name].commands?.includes(command));
}
