/** Runs commands in `zkCli.sh` and captures the output of each. */
import { existsSync } from 'node:fs';
import { fail, ok, type Result } from '../../base/result.ts';
import { findApache } from '../../client/testing/apache.ts';
import type { Answers } from './compare.ts';
import { runForeign } from './foreign-program.ts';

const shell = '/usr/share/zookeeper/bin/zkCli.sh';

/** Returns the path of `zkCli.sh`, or the missing prerequisite. */
export function findShell(): Result<{ readonly shell: string }, string> {
  const apache = findApache();
  if (!apache.ok) return apache;
  return existsSync(shell) ? ok({ shell }) : fail(`Debian's zookeeper is not installed (${shell})`);
}

/** The banner and asynchronous connection messages. */
const chatter = /^(Connecting to |Welcome to ZooKeeper|JLine support|WATCHER::|WatchedEvent state:|SLF4J:|$)/;
const watchEvent = /^WatchedEvent .* type:(?!None)/;
/** Masks values that vary between runs: zxids, times, session IDs and ports. */
const moments: readonly (readonly [RegExp, string])[] = [
  [/^([cmp]Zxid|[cm]time) = .+$/, '$1 = …'],
  [/^ephemeralOwner = 0x[1-9a-f]\w*$/, 'ephemeralOwner = …'],
  [/^version=.*$/, 'version=…'],
  [/^[0-9a-f]{9,} (?=127)/, 'version … '],
  [/:\d{4,5}\b/g, ':port'],
];

/**
 * Returns the output of each command, with stderr lines prefixed by `!`. The shell prints no separators, so
 * extra commands write a marker to both streams. Watch events are asynchronous and get a separate entry.
 */
export async function askShell(server: string, commands: readonly string[]): Promise<Answers> {
  const input = ['create /mark', ...commands.flatMap((command, at) => [command, ...mark(at)]), 'quit'];
  const { lines, errors } = await runForeign({ command: shell, args: ['-server', server], input });
  const said = betweenMarks(lines, /^(@\d+)$/);
  const complained = betweenMarks(errors.split('\n'), /^Node does not exist: \/(@\d+)$/);
  const answers = new Map<string, string>();
  commands.forEach((command, at) => {
    const complaints = (complained.get(at) ?? ['missing marker']).map((line) => `! ${line}`);
    answers.set(`${at + 1}. ${command}`, [...(said.get(at) ?? ['missing marker']), ...complaints].join(' | '));
  });
  answers.set('watch events', lines.filter((line) => watchEvent.test(line)).join(' | '));
  return answers;
}

function mark(at: number): readonly string[] {
  return [`set /mark @${at}`, 'get /mark', `ls /@${at}`];
}

/** Groups lines by the number of the marker that follows them. */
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
