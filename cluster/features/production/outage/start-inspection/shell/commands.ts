/** The commands that change only the shell's own state, or that compute a text from their arguments. */
import { posix } from 'node:path';
import { testArguments } from './conditions.ts';
import { findProgram, followFile, print, runProgram, type ScriptFollower } from './programs.ts';
import { type Frame, pathIn } from './reading.ts';
import {
  type Ending,
  endWith,
  mapEnding,
  mergeEndings,
  type Shell,
  unreachable,
  withVariable,
} from './state.ts';
import {
  concat,
  dependingOn,
  known,
  literal,
  mapValue,
  originsOf,
  separator,
  union,
  type Value,
  wildcard,
} from './values.ts';

interface Invocation {
  readonly words: readonly Value[];
  /** The variables that it assigns. `shell` has their new values, and `before` does not. */
  readonly assigned: readonly string[];
  readonly frame: Frame;
  readonly shell: Shell;
  readonly before: Shell;
}

interface Call extends Invocation {
  readonly reader: ScriptFollower;
  readonly operands: readonly Value[];
  /** Records the command as one whose effect is not worked out. */
  addStep(): void;
}

/** Returns null for a use that it does not model, which is then treated as any other program. */
type Builtin = (call: Call) => Ending | null;

const exporting = (shell: Shell, names: readonly string[]): Shell => ({
  ...shell,
  exported: new Set([...shell.exported, ...names]),
});

export function runCommand(reader: ScriptFollower, invocation: Invocation): Ending {
  const { words, assigned, frame, shell, before } = invocation;
  const [first, ...operands] = words;
  if (first === undefined) return endWith(shell, true);
  const name = known(first) ?? '';
  const definition = shell.functions.get(name);
  if (definition !== undefined) {
    const returns: Ending[] = [];
    const inner = { ...frame, file: definition.file, returns, depth: frame.depth + 1 };
    const ending = reader.follow(definition.body, inner, { ...shell, parameters: operands });
    return mapEnding(mergeEndings(ending, ...returns), (it) => ({ ...it, parameters: shell.parameters }));
  }
  const addStep = () => reader.reading.addStep(frame, shell, words);
  const builtin = builtins.get(name.replace(/^(?:\/usr)?\/bin\//, ''));
  // An assignment before a built-in command does not last, which is not modelled.
  if (builtin && builtin !== declare && assigned.length > 0) addStep();
  const result = builtin?.({ ...invocation, reader, operands, addStep });
  if (result) return result;
  const ending = runProgram(reader, words, frame, exporting(shell, assigned));
  return mapEnding(ending, ({ output }) => ({ ...before, output }));
}

const declare: Builtin = ({ words, assigned, shell, addStep }) => {
  const [command, ...names] = words.map((it) => known(it) ?? '');
  if (!names.every((it) => /^(?:\w+|-a)$/.test(it))) return null;
  if (command !== 'export') addStep();
  return endWith(command === 'export' ? exporting(shell, [...assigned, ...names]) : shell, true);
};

const test: Builtin = ({ words, operands, reader, frame, shell, addStep }) => {
  const isBracket = known(words[0]) === '[';
  if (isBracket && known(operands.at(-1)) !== ']') addStep();
  return reader.decide(
    testArguments(isBracket ? operands.slice(0, -1) : operands, reader.reading, shell),
    shell,
    frame,
  );
};

const source: Builtin = ({ words, operands: [name, ...parameters], reader, frame, shell, addStep }) => {
  if (name === undefined) return null;
  if (known(name) === undefined || (known(words[0]) === 'source' && !frame.isBash)) addStep();
  const control = union(shell.control, name.origins);
  const start = { ...shell, control, parameters: parameters.length === 0 ? shell.parameters : parameters };
  const endings = name.texts.map((text) => {
    const paths = reader.reading.candidates(text, frame, shell);
    if (paths === null || (paths.length === 0 && !text.startsWith('/')))
      reader.reading.withUnknownInputs.add(frame.file);
    const followed = (paths ?? []).map((path) => followFile(reader, path, frame, start));
    return mergeEndings(...followed, text.includes(wildcard) ? endWith(shell) : unreachable);
  });
  return mergeEndings(...endings);
};

const leave =
  (list: 'exits' | 'returns'): Builtin =>
  ({ operands: [status], frame, shell, addStep }) => {
    if (list === 'exits') addStep();
    const text = known(status);
    frame[list].push(endWith(shell, text === undefined ? undefined : text === '0'));
    return unreachable;
  };

const leaveLoop =
  (list: 'breaks' | 'continues'): Builtin =>
  ({ operands, frame, shell }) => {
    if (frame.loop === undefined || operands.length > 0) return null;
    frame.loop[list].push(shell);
    return unreachable;
  };

const echo: Builtin = ({ operands, reader, frame, shell }) => {
  const option = /^-[ne]+$/.exec(known(operands[0]) ?? '')?.[0];
  const joined = concat(operands.slice(option ? 1 : 0), ' ');
  const text = mapValue(joined, (it) => (it.includes('\\') ? wildcard : it.replaceAll(separator, ' ')));
  if (!frame.isCaptured) reader.reading.lastMessage = known(text) ?? '';
  return endWith(print(frame, shell, concat([text, literal(option?.includes('n') ? '' : '\n')])), true);
};

const printLine = ({ frame, shell }: Call, value: Value) =>
  endWith(print(frame, shell, concat([value, literal('\n')])), true);

/** Models a command that prints a function of its only argument. */
const computing =
  (compute: (text: string, call: Call) => string | undefined, option?: RegExp): Builtin =>
  (call) => {
    const [operand, other] = call.operands.filter(
      (it) => known(it) !== '--' && !option?.test(known(it) ?? ''),
    );
    if (operand === undefined || other !== undefined) return null;
    return printLine(
      call,
      mapValue(operand, (text) => (text.includes(wildcard) ? undefined : compute(text, call)) ?? wildcard),
    );
  };

const realPath = (text: string, { reader, shell }: Call) =>
  reader.reading.surroundings.files.status(pathIn(shell, text))?.realPath;

const changeFolder: Builtin = (call) => {
  const { operands, reader, shell } = call;
  const name = operands.at(-1);
  const path = pathIn(shell, known(name) ?? wildcard);
  const status = path.includes(wildcard) ? undefined : reader.reading.surroundings.files.status(path);
  if (status !== undefined && status.kind !== 'folder') return endWith(shell, false);
  const folder = known(operands[0]) === '-P' ? status?.realPath : status && posix.resolve(path);
  return endWith(
    withVariable(shell, 'PWD', literal(folder ?? wildcard, originsOf(operands))),
    status && true,
  );
};

const locate: Builtin = (call) => {
  const { words, operands, reader, shell } = call;
  const [option, name] = known(words[0]) === 'which' ? ['-v', known(operands[0])] : operands.map(known);
  if (!/^-[vpP]$/.test(option ?? '') || name === undefined) return null;
  const path = findProgram(reader.reading, name, shell);
  if (path === undefined) return null;
  return path === null ? endWith(shell, false) : printLine(call, literal(path, originsOf(operands)));
};

const setOptions: Builtin = ({ words, operands, shell, addStep }) => {
  addStep();
  const texts = operands.map((it) => known(it) ?? '');
  if (texts[0] === '--') return endWith({ ...shell, parameters: operands.slice(1) }, true);
  const letters: Readonly<Record<string, string>> = {
    errexit: 'e',
    nounset: 'u',
    allexport: 'a',
    noglob: 'f',
  };
  const options = new Set(shell.options);
  const isShopt = known(words[0]) === 'shopt';
  let isOn = true;
  for (const text of texts) {
    const isSwitch = /^[-+]/.test(text);
    if (isSwitch) isOn = isShopt ? text === '-s' : text.startsWith('-');
    for (const option of isSwitch ? (isShopt ? [] : [...text.slice(1)]) : [letters[text] ?? text])
      if (isOn) options.add(option);
      else options.delete(option);
  }
  return endWith({ ...shell, options }, true);
};

/** Kafka's scripts select their jars with `echo FILE | grep -E PATTERN`. */
const filter: Builtin = (call) => {
  const [line, texts] = [known(call.frame.input), call.words.map(known)];
  const [, pattern] = /^(?:egrep|grep -E) ([\w.()|$-][\w\\.()|$*+-]*)$/.exec(texts.join(' ')) ?? [];
  if (line === undefined || pattern === undefined || line.trimEnd().includes('\n')) return null;
  try {
    if (!new RegExp(pattern).test(line.trimEnd())) return endWith(call.shell, false);
  } catch {
    // With a pattern that JavaScript rejects, `grep` is treated like any other program.
    return null;
  }
  return endWith(print(call.frame, call.shell, dependingOn(literal(line), originsOf(call.words))), true);
};

const answer: Builtin = (call) => {
  const text = call.reader.reading.surroundings.answers.get(call.words.map(known).join(' '));
  return text === undefined ? null : printLine(call, literal(text));
};

/** `mkdir -p` needs no earlier start to prove it, if the user may create each folder. */
const createFolders: Builtin = ({ operands: [option, ...names], reader, shell }) => {
  const { files, isRoot } = reader.reading.surroundings;
  const canCreate = (name: Value) => {
    const path = pathIn(shell, known(name) ?? wildcard);
    const nearest = path.includes(wildcard) ? undefined : files.nearestExisting(path);
    return nearest?.kind === 'folder' && (isRoot || /wx/.test(nearest.access));
  };
  if (known(option) !== '-p' || names.length === 0 || !names.every(canCreate)) return null;
  for (const name of names)
    reader.reading.createdFolders.add(posix.resolve(pathIn(shell, known(name) ?? '')));
  return endWith(shell, true);
};

const replaceShell: Builtin = (call) => {
  const { operands, reader, frame, shell, assigned } = call;
  if (operands.length === 0) return endWith(shell, true);
  frame.exits.push(runProgram(reader, operands, frame, exporting(shell, assigned)));
  return unreachable;
};

const builtins = new Map<string, Builtin>(
  Object.entries<Builtin>({
    ': true': ({ shell }) => endWith(shell, true),
    false: ({ shell }) => endWith(shell, false),
    'export declare typeset readonly local': declare,
    unset: ({ operands, shell }) => {
      const names = operands.map(known);
      return endWith(
        { ...shell, variables: new Map([...shell.variables].filter(([it]) => !names.includes(it))) },
        true,
      );
    },
    shift: ({ operands: [count = literal('1')], shell }) =>
      endWith({ ...shell, parameters: shell.parameters.slice(Number(known(count))) }),
    'test [': test,
    '. source': source,
    exit: leave('exits'),
    return: leave('returns'),
    break: leaveLoop('breaks'),
    continue: leaveLoop('continues'),
    exec: replaceShell,
    'set shopt': setOptions,
    cd: changeFolder,
    pwd: (call) => {
      const folder = call.shell.variables.get('PWD') ?? literal(wildcard);
      const isPhysical = known(call.operands[0]) === '-P';
      return isPhysical ? computing(realPath)({ ...call, operands: [folder] }) : printLine(call, folder);
    },
    echo,
    dirname: computing(posix.dirname),
    basename: computing((text) => posix.basename(text)),
    realpath: computing(realPath),
    readlink: (call) =>
      /^-[fem]$/.test(known(call.operands[0]) ?? '') ? computing(realPath, /^-[fem]$/)(call) : null,
    'command type which': locate,
    'grep egrep': filter,
    'uname hostname id whoami': answer,
    mkdir: createFolders,
    // Apache's script tests with `ls` whether a pattern matches a file.
    ls: ({ operands, reader, frame, shell }) =>
      frame.isCaptured || operands.length === 0 || operands.some((it) => !known(it)?.startsWith('/'))
        ? null
        : reader.decide(
            testArguments([literal('-e'), ...operands.slice(0, 1)], reader.reading, shell),
            shell,
            frame,
          ),
  }).flatMap(([names, builtin]) => names.split(' ').map((name) => [name, builtin] as const)),
);
