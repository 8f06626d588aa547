/** The parts of a server's Java command, and the command that a launch in a script stands for. */
import { posix } from 'node:path';
import { mainClass } from './shell/programs.ts';
import type { Launch } from './shell/reading.ts';
import {
  known,
  type Origins,
  patternOf,
  separator,
  undecided,
  type Value,
  wildcard,
} from './shell/values.ts';

export interface JavaCommand {
  /** The Java program as it was called, so it may be a name on `searchPath`. */
  readonly java: string;
  readonly searchPath: string;
  readonly flags: readonly string[];
  readonly classPath: readonly string[];
  readonly mainClass: string;
  readonly config: string;
  readonly folder: string;
}

/** The JVM takes flags from these too. */
export const optionVariables = ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS'];
const classPathOption = /^(?:-cp|-classpath|--class-path)$/;

export const inFolder = (folder: string, path: string): string =>
  path.startsWith('/') ? path : `${folder.replace(/\/$/, '')}/${path}`;

/** Returns the parts of a Java command, or null unless the words start a server. */
export function splitCommand(
  [java = '', ...words]: readonly string[],
  environment: ReadonlyMap<string, string>,
  folder: string,
): JavaCommand | null {
  const main = words.findIndex((word) => mainClass.test(word));
  const [name, config] = words.slice(main);
  if (main < 0 || name === undefined || config === undefined) return null;
  const options = words.slice(0, main);
  const isPath = (index: number) => classPathOption.test(options[index - 1] ?? '');
  const [tool = [], launcher = [], last = []] = optionVariables.map(
    (it) => environment.get(it)?.match(/\S+/g) ?? [],
  );
  const own = options.filter((word, index) => !classPathOption.test(word) && !isPath(index));
  const classPath = options.findLast((_, index) => isPath(index)) ?? environment.get('CLASSPATH') ?? '';
  return {
    java: java.includes('/') ? inFolder(folder, java) : java,
    searchPath: environment.get('PATH') ?? '/usr/bin:/bin',
    flags: [...tool, ...launcher, ...own, ...last],
    classPath: classPath.split(':').flatMap((entry) => (entry === '' ? [] : inFolder(folder, entry))),
    mainClass: name,
    config: inFolder(folder, config),
    folder,
  };
}

export interface ResolvedLaunch {
  readonly command: JavaCommand;
  /** The assignments that give only words which the running process has too. */
  readonly confirmed: Origins;
  /**
   * A word had several possible texts, and that of the running process was taken. Another Java could select another
   * one.
   */
  readonly isChosen: boolean;
}

/** Paths are compared without `..`, because a script that is called by another path builds other ones. */
const normalized = (word: string) => (word.includes('/.') ? posix.normalize(word) : word);

/**
 * The running process fills in what the scripts leave open, such as a date in the name of a log file. It cannot do
 * that for a whole word, or choose between texts that a condition or a command in a changed file may select. The result
 * is then null.
 */
export function resolveLaunch(
  { words, environment }: Launch,
  runningWords: readonly string[],
  hasNewCommands: boolean,
): ResolvedLaunch | null {
  const running = new Set(runningWords.map(normalized));
  const isNew = (field: string) => !running.has(normalized(field));
  const fill = (field: string) => {
    if (!field.includes(wildcard)) return field;
    const matches = runningWords.filter((word) => patternOf(field).test(word));
    return matches.length === 1 && !field.startsWith(wildcard) ? (matches[0] ?? field) : field;
  };
  const choose = ({ texts, origins }: Value) => {
    const options = texts
      .map((text) => (text === '' && texts.length > 1 ? [] : text.split(separator).map(fill)))
      .map((fields) => ({ fields, added: fields.filter(isNew) }))
      .sort((a, b) => a.added.length - b.added.length || b.fields.length - a.fields.length);
    const isAmbiguous = new Set(options.map(({ added }) => String(added))).size > 1;
    const isOpen = [...origins].some((origin) => hasNewCommands || origin.endsWith(`\n${undecided}`));
    return isAmbiguous && (isOpen || options[0]?.added.length) ? undefined : options[0];
  };
  const chosen = words.map(choose);
  const fields = chosen.flatMap((it) => it?.fields ?? wildcard);
  const variables = [...optionVariables, 'CLASSPATH', 'PATH', 'PWD'].flatMap((name) =>
    environment.has(name) ? [[name, known(environment.get(name)) ?? wildcard] as const] : [],
  );
  const command = splitCommand(fields, new Map(variables), known(environment.get('PWD')) ?? wildcard);
  if (command === null) return null;
  const { java, searchPath, flags, classPath, config } = command;
  if ([java, java.includes('/') ? '' : searchPath, ...flags, ...classPath, config].join().includes(wildcard))
    return null;
  const originsWhere = (isUnchanged: boolean) =>
    words.flatMap(({ texts, origins }, index) =>
      (chosen[index]?.added.length === 0 && !String(texts).includes(wildcard)) === isUnchanged
        ? [...origins]
        : [],
    );
  const changing = originsWhere(false);
  return {
    command,
    confirmed: new Set(originsWhere(true).filter((origin) => !changing.includes(origin))),
    isChosen: words.some(({ texts }) => texts.length > 1),
  };
}
