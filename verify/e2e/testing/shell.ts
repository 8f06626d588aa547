/** Runs commands in `zkCli.sh` and captures the output of each. */
import { existsSync } from 'node:fs';
import { fail, ok, type Result } from '#base/result.ts';
import { findApache } from '#client/testing/apache.ts';
import { quickStartFlags } from '#client/testing/real-server.ts';
import type { Responses } from './compare.ts';
import { runExternal } from './external-program.ts';

const shell = '/usr/share/zookeeper/bin/zkCli.sh';

/** Returns the path of `zkCli.sh`, or the missing prerequisite. */
export function findShell(): Result<{ readonly shell: string }, string> {
  const apache = findApache();
  if (!apache.ok) return apache;
  return existsSync(shell) ? ok({ shell }) : fail(`Debian's zookeeper is not installed (${shell})`);
}

/** Runs the commands in one session. */
export function runShell(server: string, commands: readonly string[]): ReturnType<typeof runExternal> {
  const env = { CLIENT_JVMFLAGS: quickStartFlags.join(' ') };
  return runExternal({ command: shell, args: ['-server', server], env, input: [...commands, 'quit'] });
}

/** The banner and asynchronous connection messages. */
export const ignoredLine =
  /^(Connecting to |Welcome to ZooKeeper|JLine support|WATCHER::|WatchedEvent state:|SLF4J:|$)/;
const watchEvent = /^WatchedEvent .* type:(?!None)/;
/** Masks values that vary between runs: zxids, times, session IDs and ports. */
const masks: readonly (readonly [RegExp, string])[] = [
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
export async function runShellCommands(server: string, commands: readonly string[]): Promise<Responses> {
  const input = [
    'create /mark',
    ...commands.flatMap((command, index) => [command, ...markerCommands(index)]),
  ];
  const { lines, errors } = await runShell(server, input);
  const stdout = splitAtMarkers(lines, /^(@\d+)$/);
  const stderr = splitAtMarkers(errors.split('\n'), /^Node does not exist: \/(@\d+)$/);
  const responses = new Map<string, string>();
  commands.forEach((command, index) => {
    const errorLines = (stderr.get(index) ?? ['missing marker']).map((line) => `! ${line}`);
    responses.set(
      `${index + 1}. ${command}`,
      [...(stdout.get(index) ?? ['missing marker']), ...errorLines].join(' | '),
    );
  });
  responses.set('watch events', lines.filter((line) => watchEvent.test(line)).join(' | '));
  return responses;
}

function markerCommands(index: number): readonly string[] {
  return [`set /mark @${index}`, 'get /mark', `ls /@${index}`];
}

/** Groups lines by the number of the marker that follows them. */
function splitAtMarkers(lines: readonly string[], end: RegExp): ReadonlyMap<number, readonly string[]> {
  const groups = new Map<number, readonly string[]>();
  let pending: string[] = [];
  for (const line of lines) {
    const marked = end.exec(line)?.[1];
    if (marked !== undefined) {
      groups.set(Number(marked.slice(1)), pending);
      pending = [];
    } else if (!ignoredLine.test(line)) {
      pending.push(masks.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), line));
    }
  }
  return groups;
}
