/** Determines what the user has to type to run this installation's `muster` command. */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { shellQuote } from '#base/command-text.ts';

export interface Invocation {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The script that Node was started with. */
  readonly script: string;
}

/** The result works in every folder. `MUSTER_COMMAND` takes precedence; the npm scripts and the desktop app set it. */
export function musterCommand(
  { env, script }: Invocation = { env: process.env, script: process.argv[1] ?? '' },
): string {
  if (env['MUSTER_COMMAND']) return env['MUSTER_COMMAND'];
  const program = 'muster/dist/node/muster.js';
  // On Windows, npm writes a .cmd file instead of a symbolic link: beside node_modules, or in its .bin folder.
  const leadsHere = (folder: string) =>
    isSameFile(join(folder, 'muster'), script) ||
    isWrapperOf(join(folder, 'muster'), script) ||
    (existsSync(join(folder, 'muster.cmd')) &&
      ['node_modules', '..'].some((modules) => isSameFile(join(folder, modules, program), script)));
  return searchPath(env).some(leadsHere) ? 'muster' : `node ${quoteArgument(script)}`;
}

/** Prefers the link through which the user has run Muster. The result also works in every folder. */
export function typedCommand(
  invocation: Invocation = { env: process.env, script: process.argv[1] ?? '' },
): string {
  const { env, script } = invocation;
  const command = musterCommand(invocation);
  if (env['MUSTER_COMMAND'] || !command.startsWith('node ')) return command;
  // A shell sets this variable to the program that it runs.
  const typed = env['_'] ?? '';
  return isSameFile(typed, script) ? quoteArgument(resolve(typed)) : command;
}

const wrapperBytesMax = 4_096;

/** Whether the file is a shell script that passes its arguments to this installation. */
function isWrapperOf(file: string, script: string): boolean {
  if (script === '' || !existsSync(file)) return false;
  const stats = statSync(file);
  const isPublicProgram = stats.isFile() && (stats.mode & 0o555) === 0o555;
  return (
    isPublicProgram &&
    stats.size <= wrapperBytesMax &&
    readFileSync(file, 'utf8').replace(/['"]/g, '').includes(` ${script} $@`)
  );
}

/** The user's own PATH, without the folders that npm adds while it runs a script. */
export function searchPath(env: Invocation['env']): readonly string[] {
  const isRunByNpm = env['npm_config_local_prefix'] !== undefined;
  return (env['PATH'] ?? '')
    .split(delimiter)
    .filter((folder) => folder !== '' && !(isRunByNpm && /node_modules.\.bin$/.test(folder)));
}

export function quoteArgument(text: string, platform = process.platform): string {
  if (platform === 'win32') return /^[\w.:\\/-]+$/.test(text) ? text : `"${text}"`;
  return shellQuote(text);
}

export function isSameFile(a: string, b: string): boolean {
  return existsSync(a) && existsSync(b) && realpathSync(a) === realpathSync(b);
}
