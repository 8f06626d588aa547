/** ZooKeeper's own shell, `zkCli.sh`, asked command by command. */
import { existsSync } from 'node:fs';
import { fail, ok, type Result } from '../../base/result.ts';
import { findApache } from '../../client/testing/apache.ts';
import type { Answers } from './compare.ts';
import { runForeign } from './foreign-program.ts';

const shell = '/usr/share/zookeeper/bin/zkCli.sh';

/** Where the shell is, or why it cannot be run here. */
export function findShell(): Result<{ readonly shell: string }, string> {
  const apache = findApache();
  if (!apache.ok) return apache;
  return existsSync(shell) ? ok({ shell }) : fail(`Debian's zookeeper is not installed (${shell})`);
}

/** Its greeting, and the state of its connection, which it prints whenever it likes. */
const chatter = /^(Connecting to |Welcome to ZooKeeper|JLine support|WATCHER::|WatchedEvent state:|SLF4J:|$)/;
const watchEvent = /^WatchedEvent .* type:(?!None)/;
/** What differs from run to run: zxids, times, sessions and ports. */
const moments: readonly (readonly [RegExp, string])[] = [
  [/^([cmp]Zxid|[cm]time) = .+$/, '$1 = …'],
  [/^ephemeralOwner = 0x[1-9a-f]\w*$/, 'ephemeralOwner = …'],
  [/^version=.*$/, 'version=…'],
  [/^[0-9a-f]{9,} (?=127)/, 'version … '],
  [/:\d{4,5}\b/g, ':port'],
];

/**
 * What each command prints, on its output and after `!` on its error output. Behind each comes a command that prints a
 * mark on either, since the shell itself says nothing between two commands. Watch events come from another thread, so
 * they are one answer of their own.
 */
export async function askShell(server: string, commands: readonly string[]): Promise<Answers> {
  const input = ['create /mark', ...commands.flatMap((command, at) => [command, ...mark(at)]), 'quit'];
  const { lines, errors } = await runForeign({ command: shell, args: ['-server', server], input });
  const said = betweenMarks(lines, /^(@\d+)$/);
  const complained = betweenMarks(errors.split('\n'), /^Node does not exist: \/(@\d+)$/);
  const answers = new Map<string, string>();
  commands.forEach((command, at) => {
    const complaints = (complained.get(at) ?? ['nothing more']).map((line) => `! ${line}`);
    answers.set(`${at + 1}. ${command}`, [...(said.get(at) ?? ['nothing more']), ...complaints].join(' | '));
  });
  answers.set('watch events', lines.filter((line) => watchEvent.test(line)).join(' | '));
  return answers;
}

function mark(at: number): readonly string[] {
  return [`set /mark @${at}`, 'get /mark', `ls /@${at}`];
}

/** The lines that end with each mark, by its number. */
function betweenMarks(lines: readonly string[], end: RegExp): ReadonlyMap<number, readonly string[]> {
  const found = new Map<number, readonly string[]>();
  let open: string[] = [];
  for (const line of lines) {
    const marked = end.exec(line)?.[1];
    if (marked !== undefined) {
      found.set(Number(marked.slice(1)), open);
      open = [];
    } else if (!chatter.test(line)) {
      open.push(moments.reduce((text, [moment, shown]) => text.replace(moment, shown), line));
    }
  }
  return found;
}
