/** Finds the places to which a typed command may have copied files. It guesses, because only their content counts. */
import { homedir, tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { entriesOf } from './database-files.ts';

const copyingCommand = /(?:^|[\s;&|(/])(?:cp|mv|tar|rsync|zip|gzip|xz|cpio|dd|cat|install|export)\s/;

/** `folders` are those in which the shell may be, the latest first. The result also has them after this command. */
export function namedPaths(
  command: string,
  folders: readonly string[],
): { readonly paths: readonly string[]; readonly folders: readonly string[] } {
  const words = [...command.matchAll(/(?:"[^"]*"|'[^']*'|\$\([^)]*\)|[^\s"';&|<>()=])+/g)].map(([word]) =>
    withHome(word.replace(/["']/g, '')).replace(/^\$\{?TMPDIR\}?(?=\/|$)/, () => tmpdir()),
  );
  let current = folders;
  const paths = words.flatMap((word, index) => {
    // The value of a variable is unknown, so it could name any folder.
    const found = word.startsWith('$') ? [] : current.map((folder) => resolve(folder, word));
    if (words[index - 1] === 'cd') current = [...new Set([...found, ...current])].slice(0, 10);
    return word.startsWith('-') || !copyingCommand.test(command) ? [] : found;
  });
  return { paths: paths.filter((path) => path !== dirname(path)), folders: current };
}

export const withHome = (path: string): string =>
  path.replace(/^(?:~|\$HOME|\$\{HOME\})(?=\/|$)/, () => homedir());

/** In `/tmp/backup-$(date +%s)`, only the start of the name is known. Call it after the command has run. */
export function expandPath(path: string): readonly string[] {
  const [start = path, rest] = path.split(/[$*?`]/);
  if (rest === undefined) return [path];
  const folder = dirname(`${start}x`);
  const prefix = basename(`${start}x`).slice(0, -1);
  return prefix === ''
    ? [folder].filter((it) => it !== dirname(it))
    : entriesOf(folder).flatMap(({ name }) => (name.startsWith(prefix) ? join(folder, name) : []));
}
