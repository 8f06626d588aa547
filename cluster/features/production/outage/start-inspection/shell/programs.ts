/** Follows a command into the shell script that it names, recognizes the Java command, and notes the files of any other. */
import { posix } from 'node:path';
import type { Function as FunctionDefinition } from 'unbash';
import type { Condition } from './conditions.ts';
import { type Frame, pathIn, type Reading } from './reading.ts';
import {
  type Ending,
  endWith,
  environmentOf,
  mapEnding,
  mergeEndings,
  newShell,
  type Shell,
} from './state.ts';
import {
  concat,
  known,
  literal,
  noOrigins,
  originsOf,
  separator,
  union,
  type Value,
  wildcard,
} from './values.ts';

export interface ScriptFollower {
  readonly reading: Reading;
  followText(text: string, frame: Frame, shell: Shell): Ending;
  follow(node: FunctionDefinition['body'], frame: Frame, shell: Shell): Ending;
  decide(condition: Condition, shell: Shell, frame: Frame): Ending;
}

export const mainClass = /^org\.apache\.zookeeper\.server\.(?:quorum\.QuorumPeerMain|ZooKeeperServerMain)$/;

/** An update replaces the system's programs and shell libraries at any time, and they do not concern ZooKeeper. */
const isSystemFile = (path: string) =>
  /functions$|^\/lib\/init\//.test(path) ||
  (/^(?:\/usr)?\/s?bin\/[^/]+$/.test(path) && !/zoo|zk|kafka/i.test(posix.basename(path)));
const shellName = /^(?:(?:\/usr)?\/bin\/)?(ba|da|a)?sh$/;
const shebang = /^#! *(?:\S*\/env +|\S*\/)(ba|da|a)?sh(?: +-([a-z]+))? *\n/;
/** Programs that scripts use to compute a text. */
const queries =
  /^(?:[ef]?grep|sed|awk|cat|cut|tr|head|tail|expr|date|printf|ps|uname|hostname|id|ls|nproc|wc|getconf)$/;
/** These programs do not read the files in a folder that they are given. */
const folderPrograms = /^(?:mkdir|chown|chmod|chgrp|install|rm|find|ls|df|mountpoint|restorecon)$/;
/** These commands can set any variable, so the Java command is unknown after a use that is not modelled. */
const assigningCommands =
  /^(?:eval|export|declare|typeset|readonly|local|read|getopts|mapfile|readarray|let)$/;

export const print = ({ isCaptured }: Frame, shell: Shell, text: Value): Shell =>
  isCaptured ? { ...shell, output: concat([shell.output, text]) } : shell;

const fieldsOf = ({ texts }: Value) => texts.flatMap((text) => text.split(separator));

/** Finds a program as the shell would. Returns null if there is no such program, and undefined if that is unknown. */
export function findProgram({ surroundings: { files } }: Reading, name: string, shell: Shell) {
  const folders = name.includes('/') ? [undefined] : known(shell.variables.get('PATH'))?.split(':');
  const paths = folders?.map((folder) =>
    pathIn(shell, folder === undefined ? name : `${folder}/${name}`),
  ) ?? [wildcard];
  const statuses = paths.map((path) => (path.includes(wildcard) ? undefined : files.status(path)));
  const index = statuses.findIndex(
    (it) => it === undefined || (it.kind === 'file' && (it.mode & 0o111) !== 0),
  );
  return index < 0 ? null : statuses[index] && paths[index];
}

/** Follows a file in the current shell, as `.` does. */
export function followFile(reader: ScriptFollower, path: string, frame: Frame, shell: Shell): Ending {
  if (isSystemFile(path)) return endWith(shell, true);
  const { reading } = reader;
  const { files, isRoot } = reading.surroundings;
  const [status, text] = [files.status(path), files.text(path)];
  if (text === undefined || !(isRoot || status?.access.includes('r'))) {
    reading.addInput(path, 'named');
    if (status?.kind !== 'absent') reading.isComplete = false;
    return endWith(shell);
  }
  reading.addInput(path, 'script');
  reading.shellScripts.add(path);
  const returns: Ending[] = [];
  const start = entering(reading, path, frame, shell);
  return mergeEndings(reader.followText(text, { ...frame, file: path, returns }, start), ...returns);
}

/**
 * A changed file can name an old one that the last start did not read, so all of that one depends on the change. The
 * class path shows that the last start has read the scripts of the installation, whatever led to them.
 */
function entering(reading: Reading, path: string, { file }: Frame, shell: Shell): Shell {
  if (!reading.isOfRelease(path))
    return { ...shell, control: union(shell.control, reading.changeOf(file, path)) };
  const parameters = shell.parameters.map(({ texts }) => ({ texts, origins: noOrigins }));
  return { ...shell, control: noOrigins, parameters };
}

interface Child {
  readonly script: string;
  readonly parameters: readonly Value[];
  readonly isBash: boolean;
  readonly options?: string | undefined;
}

function inNewShell(
  child: Child,
  frame: Frame,
  shell: Shell,
  follow: (frame: Frame, shell: Shell) => Ending,
): Ending {
  const { script, parameters, isBash, options = '' } = child;
  const exits: Ending[] = [];
  const environment = new Map(environmentOf(shell)).set(
    'PWD',
    shell.variables.get('PWD') ?? literal(wildcard),
  );
  const { output, control } = shell;
  const start = { ...newShell(environment), parameters, options: new Set(options), output, control };
  const ending = follow({ ...frame, script, isBash, isCondition: false, exits, returns: exits }, start);
  return mapEnding(mergeEndings(ending, ...exits), (it) => ({ ...shell, output: it.output }));
}

function followScript(reader: ScriptFollower, child: Child, frame: Frame, shell: Shell): Ending {
  const { reading } = reader;
  const [path, launchCount] = [pathIn(shell, child.script), reading.launches.length];
  const ending = inNewShell(child, frame, shell, (inner, start) => followFile(reader, path, inner, start));
  // No Java command shows what another script has stopped doing.
  if (reading.launches.length === launchCount && !isSystemFile(path)) reading.addInput(path, 'named');
  return ending;
}

/** Returns the script at a path, or null unless the file is a shell script that can be executed. */
function scriptAt({ surroundings: { files, isRoot } }: Reading, path: string, parameters: readonly Value[]) {
  const [line, dialect, options] = shebang.exec(files.text(path) ?? '') ?? [];
  const status = files.status(path);
  const isExecutable = isRoot ? (status?.mode ?? 0) & 0o111 : status?.access.includes('x');
  return line && isExecutable ? { script: path, parameters, isBash: dialect === 'ba', options } : null;
}

/** `sh FILE` or `sh -c TEXT`. A login shell also reads a profile, so it is not followed. */
function followShell(
  reader: ScriptFollower,
  words: readonly Value[],
  frame: Frame,
  shell: Shell,
): Ending | null {
  const [name = '', first = '', second] = words.map(known);
  const [isShell, dialect] = shellName.exec(name) ?? [];
  const [, options, command] = /^-([eux]*)(c?)$/.exec(first) ?? [];
  const operand = options === undefined ? first : second;
  if (!isShell || !operand || operand.startsWith('-')) return null;
  const parameters = words.slice(options === undefined ? 2 : 3);
  const child = { script: operand, parameters, isBash: dialect === 'ba', options };
  const controlled = { ...shell, control: union(shell.control, originsOf(words.slice(1, 3))) };
  if (!command) return followScript(reader, child, frame, controlled);
  const inline = { ...child, script: known(parameters[0]) ?? name, parameters: parameters.slice(1) };
  return inNewShell(inline, frame, controlled, (inner, start) => reader.followText(operand, inner, start));
}

function addLaunch(
  { reading }: ScriptFollower,
  words: readonly Value[],
  frame: Frame,
  shell: Shell,
): boolean {
  const main = words.findIndex((word) => fieldsOf(word).some((field) => mainClass.test(field)));
  const java = words.findIndex((word) => fieldsOf(word).some((field) => /(?:^|\/)java$/.test(field)));
  const program = words[java];
  if (program === undefined || main <= java) return false;
  const wrapper = words.slice(0, java);
  if (wrapper.length > 0) reading.addStep(frame, shell, wrapper);
  reading.launches.push({
    words: [program, ...words.slice(java + (known(words[java + 1]) === '--' ? 2 : 1))],
    wrapper,
    environment: new Map(environmentOf(shell)).set('PWD', shell.variables.get('PWD') ?? literal(wildcard)),
    outputs: frame.outputs ?? [],
    isInBackground: frame.isInBackground === true || wrapper.some((it) => known(it) === '--background'),
    isFollowed: frame.isFollowed,
  });
  return true;
}

export function runProgram(
  reader: ScriptFollower,
  words: readonly Value[],
  frame: Frame,
  shell: Shell,
): Ending {
  const { reading } = reader;
  const [first = literal(''), second, ...rest] = words;
  const name = known(first) ?? '';
  const program = posix.basename(name);
  if (/^(?:nohup|env|command)$/.test(program) && second && !/^-|=/.test(known(second) ?? ''))
    return runProgram(reader, [second, ...rest], frame, shell);
  if (program === 'env') reading.isComplete = false;
  const inShell = followShell(reader, words, frame, shell);
  if (inShell !== null) return inShell;
  const isOwn = program !== 'java' && name !== '' && !queries.test(name);
  const found = isOwn ? (name.includes('/') ? pathIn(shell, name) : findProgram(reading, name, shell)) : null;
  const path = found && !found.includes(wildcard) && !isSystemFile(found) ? found : null;
  const script = path === null ? null : scriptAt(reading, path, words.slice(1));
  if (script !== null)
    return followScript(reader, { ...script, script: name.includes('/') ? name : script.script }, frame, {
      ...shell,
      control: union(shell.control, first.origins),
    });
  if (path !== null) addProgramFile(reader, path, [], frame, shell);
  if (addLaunch(reader, words, frame, shell)) return endWith(shell, true);
  // The launch shows which Java is used, and the trial shows whether it works.
  const others = words.map((it) => (/(?:^|\/)java$/.test(known(it) ?? '') ? literal('java') : it));
  const input = frame.input ? [frame.input] : [];
  reading.addStep(frame, shell, [...others, ...input], queries.test(program));
  if (assigningCommands.test(name)) reading.isComplete = false;
  addNamedFiles(reader, name === '' ? others : others.slice(1), frame, shell, !folderPrograms.test(program));
  return endWith(print(frame, shell, literal(wildcard, originsOf([...others, ...input]))));
}

/** A program that is not followed, such as `su`, may run the file. The files that it names are then inputs too. */
function addProgramFile(
  reader: ScriptFollower,
  path: string,
  parameters: readonly Value[],
  frame: Frame,
  shell: Shell,
) {
  const { reading } = reader;
  const isNew = reading.inputs.get(path) !== 'named';
  reading.addInput(path, 'named');
  const text = reading.surroundings.files.text(path);
  if (!isNew || !text?.startsWith('#!')) return;
  const unfollowed = { ...frame, isFollowed: false, isCaptured: false };
  const script = scriptAt(reading, path, parameters);
  if (script !== null) followScript(reader, script, unfollowed, shell);
  else addFilesInText(reader, text, { ...unfollowed, file: path }, shell);
}

/**
 * Adds the files named in a text that is not a shell script, such as the file of a supervisor. A variable in a path
 * is a wildcard.
 */
export function addFilesInText(reader: ScriptFollower, text: string, frame: Frame, shell: Shell): void {
  const lines = text.split('\n').filter((line) => !/^\s*[#;]/.test(line));
  const values = lines.map((line) =>
    literal(line.replace(/\$\{[^}]*\}|\$\w+|%\(\w+\)s|%s|\{\w*\}/g, wildcard)),
  );
  for (const value of values) addNamedFiles(reader, [value], frame, shell, false);
}

/** Notes each path in these words as an input. With `readsFolders`, the files in a named folder are inputs too. */
export function addNamedFiles(
  reader: ScriptFollower,
  words: readonly Value[],
  frame: Frame,
  shell: Shell,
  readsFolders = false,
): void {
  const { reading } = reader;
  const { files, isOutput } = reading.surroundings;
  const tokens = words.flatMap(fieldsOf).flatMap((text) => {
    // A whole argument can be a path with a space.
    const isPath = /^\/[^\0\n]* /.test(text) && files.status(text)?.kind === 'file';
    return isPath ? [text] : text.split(/[\s"'`=:;,()<>|&]+/).filter(Boolean);
  });
  for (const [index, token] of tokens.entries()) {
    const name = token.replace(/^[-@+!]+(?=\/)/, '');
    if (!/^[\0/.\w][^\\^$]*$/.test(name) || /^\/\/|^\/$/.test(name) || isOutput(name)) continue;
    for (const path of reading.candidates(name, frame, shell) ?? []) {
      if (isSystemFile(path) || isOutput(path)) continue;
      const kind = files.status(path)?.kind;
      const parameters = tokens.slice(index + 1).map((it) => literal(it));
      // Most relative words are no file names, so only an existing file counts.
      if (kind === 'file') addProgramFile(reader, path, parameters, frame, shell);
      else if (kind !== 'folder' && kind !== 'other' && name.startsWith('/')) reading.addInput(path, 'named');
      else if (kind === 'folder' && readsFolders && name.includes('/'))
        addNamedFiles(reader, [literal(`${path}/${wildcard}`)], frame, shell);
    }
  }
}
