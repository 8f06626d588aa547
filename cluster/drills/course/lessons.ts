/** The lessons of the course. Each prepares one drill, and asks for a prediction before it shows the outcome. */

interface Lesson {
  readonly drill: string;
  /** The position of the correct choice, from 1. */
  readonly answer: number;
  /** The files or log lines that the question is about, which are the same in every language. */
  readonly excerpt?: string;
}

/** The names appear in URLs and in the stored progress. */
const table = {
  election: {
    drill: 'D01',
    answer: 2,
    excerpt: ['member 1  leader', 'member 2  follower', 'member 3  follower'].join('\n'),
  },
  'rolling-restart': { drill: 'D03', answer: 3 },
  'quorum-loss': { drill: 'D05', answer: 1 },
  partition: {
    drill: 'D04',
    answer: 2,
    excerpt: ['site A: members 1 (leader), 2', 'site B: members 3, 4, 5'].join('\n'),
  },
  'slow-member': { drill: 'D08', answer: 1 },
  'data-directory': {
    drill: 'Z01',
    answer: 2,
    excerpt: [
      '$ ls data data/version-2',
      'data:',
      'myid  version-2',
      '',
      'data/version-2:',
      'acceptedEpoch  currentEpoch  log.10000015e  snapshot.10000015d',
    ].join('\n'),
  },
  'server-list': {
    drill: 'Z12',
    answer: 3,
    excerpt: [
      '$ cat data/myid',
      '2',
      '$ grep ^server conf/zoo.cfg',
      'server.1=zk-1:2888:3888',
      'server.2=zk-2:2888:3888',
      'server.3=zk-3:2888:3888',
    ].join('\n'),
  },
  settings: {
    drill: 'Z08',
    answer: 2,
    excerpt:
      'WARN  [NIOServerCxnFactory.AcceptThread] - Error accepting new connection: Too many connections from /10.0.0.7 - max is 10',
  },
  heap: {
    drill: 'Z15',
    answer: 1,
    excerpt: [
      '$ grep Xmx conf/java.env',
      'SERVER_JVMFLAGS="-Xms32m -Xmx512m"',
      '$ zkCli.sh set /features/new-index off',
    ].join('\n'),
  },
  'empty-majority': {
    drill: 'Z09',
    answer: 3,
    excerpt: ['server 1: log.100000001  snapshot.100000320', 'server 2: (empty)', 'server 3: (empty)'].join(
      '\n',
    ),
  },
  zxids: {
    drill: 'Z23',
    answer: 2,
    excerpt: [
      'server 1: Snapshot loaded in 21 ms, highest zxid is 0x100000320',
      'server 2: Snapshot loaded in 18 ms, highest zxid is 0x200000015',
      'server 3: Snapshot loaded in 19 ms, highest zxid is 0x100000090',
    ].join('\n'),
  },
  proposals: {
    drill: 'Z24',
    answer: 1,
    excerpt: [
      'server 1 (down):   … 0x100000320  0x100000321  0x100000322',
      'servers 2 and 3:   … 0x100000320  0x200000001  0x200000002',
    ].join('\n'),
  },
  'deleted-logs': {
    drill: 'Z21',
    answer: 2,
    excerpt: [
      '$ ls -l /proc/4711/fd | grep log',
      'l-wx------ 1 zk zk 64 Jan  1 12:00 57 -> data/version-2/log.100000001 (deleted)',
    ].join('\n'),
  },
  'election-winner': {
    drill: 'Z19',
    answer: 2,
    excerpt: [
      'Notification: my state:LOOKING; n.sid:1, n.leader:1, n.peerEpoch:0x3, n.zxid:0x300000410',
      'Notification: my state:LOOKING; n.sid:2, n.leader:2, n.peerEpoch:0x9, n.zxid:0x100000020',
    ].join('\n'),
  },
  'corrupt-logs': {
    drill: 'Z20',
    answer: 3,
    excerpt: [
      'server 1: CRC ERROR at zxid 0x100000040',
      'server 2: CRC ERROR at zxid 0x100000120',
      'server 3: CRC ERROR at zxid 0x100000200',
    ].join('\n'),
  },
  'two-histories': {
    drill: 'Z18',
    answer: 1,
    excerpt:
      'Refusing session request for client /10.0.0.7:51234 as it has seen zxid 0x20000004f our last zxid is 0x100000031 client must try another server',
  },
};

export type LessonName = keyof typeof table;
export const lessons: Readonly<Record<LessonName, Lesson>> = table;
export const lessonNames = Object.keys(table) as readonly LessonName[];

export interface LessonText {
  readonly title: string;
  readonly paragraphs: readonly string[];
  readonly question: string;
  readonly choices: readonly string[];
  readonly outcome: string;
}
export type LessonTexts = Readonly<Record<LessonName, LessonText>>;

export function lessonBefore(drill: string): LessonName | undefined {
  return lessonNames.find((name) => lessons[name].drill === drill);
}
