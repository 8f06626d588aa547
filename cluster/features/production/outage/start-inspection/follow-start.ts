/** Reads the next start of a server from its unit, from its start script, or else from what its process shows. */
import { posix } from 'node:path';
import { flagName } from '../repair-plan/start-check.ts';
import type { HostFiles } from './host-files.ts';
import { type ResolvedLaunch, resolveLaunch } from './java-command.ts';
import { type RunningProcess, variablesIn } from './running-process.ts';
import { addFilesInText, addNamedFiles, followFile, runProgram } from './shell/programs.ts';
import { type Frame, Reading, type Surroundings } from './shell/reading.ts';
import { afterAny, isFailure, newShell, type Shell, withVariable } from './shell/state.ts';
import { ScriptReader } from './shell/statements.ts';
import { literal, wildcard } from './shell/values.ts';
import { followUnit, isReloadPending, readUnit, settingOf, type UnitStart } from './unit.ts';

/** `host` if the evidence must show the supervisor. */
export type GivenSupervisor = 'host' | 'script' | 'other';

export interface FollowedStart extends UnitStart {
  readonly reader: ScriptReader;
  /** The launch of the server, or null if the start was not followed up to one Java command. */
  readonly launch: ResolvedLaunch | null;
  /** The environment in which Muster would run the start script. */
  readonly launcher?: 'env' | 'with_profile' | undefined;
  /** The unit whose files differ from what systemd has loaded. */
  readonly pendingReload?: string | undefined;
}

export interface StartContext {
  readonly running: RunningProcess;
  readonly files: HostFiles;
  readonly supervisor: GivenSupervisor;
  hasChanged(path: string): boolean;
}

/** The start script that Muster itself would run, if no supervisor starts the server. */
export function startScriptOf(
  collected: ReadonlyMap<string, string>,
  supervisor: GivenSupervisor,
): string | undefined {
  const isScript = supervisor === 'script' || (supervisor === 'host' && !collected.has('supervisor'));
  const initScript = supervisor === 'host' ? collected.get('initScript') : undefined;
  return isScript && !collected.has('unit') ? (initScript ?? collected.get('expectedScript')) : undefined;
}

function newReader(
  { running, files, hasChanged }: StartContext,
  isRoot = running.user.id === '0',
): ScriptReader {
  const system = files.facts.record('system').trim();
  const host = system.split(' ')[1] ?? wildcard;
  const { id, name } = isRoot ? { id: '0', name: 'root' } : running.user;
  const answers = {
    uname: 'Linux',
    'uname -s': 'Linux',
    'uname -a': system,
    'uname -n': host,
    hostname: host,
    'id -u': id,
    'id -un': name,
    whoami: name,
    $UID: id,
    $EUID: id,
    $HOSTNAME: host,
    $OSTYPE: 'linux-gnu',
    $BASH: '/bin/bash',
    $BASH_VERSION: `5${wildcard}`,
  };
  const surroundings: Surroundings = {
    files,
    environment: running.environment,
    answers: new Map(Object.entries(answers)),
    scriptFolder: running.collected.get('innerScript')?.replace(/\/[^/]*$/, ''),
    usualFolders: ['config', 'innerScript']
      .flatMap((key) => running.collected.get(key) ?? [])
      .map(posix.dirname),
    isRoot,
    hasChanged,
    isOutput: running.isOutput,
  };
  return new ScriptReader(new Reading(surroundings));
}

export const topFrame = (isFollowed: boolean): Frame => ({
  file: '',
  script: 'bash',
  isBash: true,
  depth: 0,
  exits: [],
  returns: [],
  isFollowed,
});

export const shellWith = (environment: ReadonlyMap<string, string>, folder: string): Shell =>
  withVariable(
    newShell(new Map([...environment].map(([name, text]) => [name, literal(text)]))),
    'PWD',
    literal(folder),
  );

/** Returns the common launch, or null unless all launches give the same command. */
export function commonLaunch(
  { launches, steps, surroundings }: Reading,
  { words }: RunningProcess,
): ResolvedLaunch | null {
  const hasNewCommands = steps.some(({ file }) => surroundings.hasChanged(file));
  const resolved = launches.map((launch) => resolveLaunch(launch, words, hasNewCommands));
  return new Set(resolved.map((it) => JSON.stringify(it?.command))).size === 1 ? (resolved[0] ?? null) : null;
}

const followedLaunch = (reading: Reading, running: RunningProcess) =>
  reading.isComplete && reading.launches.every(({ isFollowed }) => isFollowed)
    ? commonLaunch(reading, running)
    : null;

export function followStart(context: StartContext): FollowedStart {
  const { running, supervisor } = context;
  const [unit, script] = [running.collected.get('unit'), startScriptOf(running.collected, supervisor)];
  const start: FollowedStart =
    unit !== undefined
      ? fromUnit(`${unit}.service`, context)
      : script !== undefined
        ? fromScript(script, context)
        : { reader: newReader(context), launch: null, unusable: [], inactive: [], fails: false };
  if (start.launch === null) addInputsOfProcess(start.reader, running, (unit ?? script) === undefined);
  return start;
}

function fromUnit(name: string, context: StartContext): FollowedStart {
  const { running, files } = context;
  const unit = readUnit(name, files, files.facts.record('system').split(' ')[1] ?? wildcard);
  // Each reload generates the unit of an init script again.
  const source = unit.paths[0]?.startsWith('/run/systemd/generator')
    ? settingOf(unit, 'SourcePath')
    : undefined;
  const hasChanged = (path: string) => context.hasChanged(path === unit.paths[0] ? (source ?? path) : path);
  const reader = newReader(
    { ...context, hasChanged },
    ['root', '0'].includes(settingOf(unit, 'User') ?? 'root'),
  );
  if (unit.paths.length === 0) reader.reading.withUnknownInputs.add(name);
  return {
    ...followUnit(unit, reader, running),
    reader,
    launch: followedLaunch(reader.reading, running),
    pendingReload: isReloadPending(unit) ? name : undefined,
  };
}

function scriptWords(script: string, verb: string, config = ''): readonly string[] {
  if (script.endsWith('-start.sh')) return verb === 'start' ? [script, '-daemon', config] : [script, config];
  return /^\/(?:usr\/share|etc\/init\.d)\//.test(script) ? [script, verb] : [script, verb, config];
}

/**
 * An init script runs as root. Any other script runs as the server's user, with the login profile if the resulting
 * command is closer to that of the running process.
 */
function fromScript(script: string, context: StartContext): FollowedStart {
  const { running, files } = context;
  const { collected, user } = running;
  const words = scriptWords(script, 'start', collected.get('startConfig')).map((word) => literal(word));
  const login = variablesIn(files.facts.record('login'));
  const isInitScript = script === collected.get('initScript');
  function follow(launcher: 'env' | 'with_profile') {
    const reader = newReader(context, isInitScript || user.id === '0');
    let shell = shellWith(login.size > 0 ? login : running.environment, collected.get('startFolder') ?? '/');
    if (launcher === 'with_profile') {
      const own = ['.bash_profile', '.bash_login', '.profile'].map(
        (it) => `${login.get('HOME') ?? user.home}/${it}`,
      );
      const isPresent = (path: string) => files.status(path)?.kind !== 'absent';
      for (const path of [['/etc/profile'], own].flatMap((some) => some.find(isPresent) ?? []))
        shell = afterAny(followFile(reader, path, topFrame(true), shell)) ?? shell;
    }
    const fails = isFailure(runProgram(reader, words, topFrame(true), shell));
    const command = commonLaunch(reader.reading, running)?.command;
    const lost = [running.command.java, ...running.command.flags].filter(
      (word) => command?.java !== word && !command?.flags.includes(word),
    );
    const launch = login.size > 0 ? followedLaunch(reader.reading, running) : null;
    const unusable = files.status(script)?.kind === 'absent' ? [script] : [];
    return {
      reader,
      launch,
      launcher: launch ? launcher : undefined,
      fails,
      unusable,
      inactive: [],
      command,
      lost,
    };
  }
  const plain = follow('env');
  if (isInitScript || (plain.launch !== null && plain.lost.length === 0)) return plain;
  const withProfile = follow('with_profile');
  const isSame =
    JSON.stringify(plain.command) ===
    JSON.stringify({ ...withProfile.command, searchPath: plain.command?.searchPath });
  // A part of the profile that Muster cannot follow may set a flag that is otherwise missing.
  const lacksFlag = plain.lost.some(
    (flag) => !plain.command?.flags.some((it) => flagName(it) === flagName(flag)) && flag.startsWith('-'),
  );
  const isPlainBetter = isSame
    ? withProfile.launch !== null || !lacksFlag
    : plain.lost.length < withProfile.lost.length;
  return plain.launch !== null && isPlainBetter ? plain : withProfile;
}

const wrapperProgram = /\.sh$|^(?:(?:ba|da)?sh|run|su|sudo|runuser)$|entrypoint/;

/**
 * Where the start itself was not followed, the process still shows files that it has read: the script on its class
 * path, the files of its supervisor or its container, and the scripts that are its ancestors. They are only inputs.
 * Where a unit or a script performs the next start, the ancestors of the running process have no part in it.
 */
function addInputsOfProcess(reader: ScriptReader, running: RunningProcess, usesAncestors: boolean): void {
  const { collected, command, environment } = running;
  const { files } = reader.reading.surroundings;
  const [frame, shell] = [topFrame(false), shellWith(environment, command.folder)];
  const script = collected.get('innerScript');
  if (script !== undefined && reader.reading.launches.length === 0 && !reader.reading.inputs.has(script)) {
    const words = scriptWords(script, 'start-foreground', collected.get('startConfig'));
    runProgram(
      reader,
      words.map((word) => literal(word)),
      frame,
      shell,
    );
  }
  const ancestors = files.facts
    .record('ancestors')
    .split('\n')
    .map((line) => line.split('\x01'));
  const wrappers = ancestors.slice(
    0,
    ancestors.findIndex(([program = '']) => !wrapperProgram.test(program)),
  );
  for (const words of usesAncestors ? wrappers : [])
    addNamedFiles(
      reader,
      words.slice(1).map((word) => literal(word)),
      frame,
      shell,
    );
  const file = collected.get('supervisorFile');
  if (file !== undefined) {
    reader.reading.addInput(file, 'named');
    addFilesInText(reader, files.text(file) ?? '', { ...frame, file }, shell);
  }
  if (collected.has('container'))
    addNamedFiles(
      reader,
      mountedFiles(files).map((path) => literal(path)),
      frame,
      shell,
    );
}

const platformMount =
  /^\/(?:dev|proc|sys|etc\/(?:hosts|hostname|resolv\.conf)$)|\/secrets\/.*serviceaccount|containerenv$/;

/** An entry point may copy a mounted file, such as one of a ConfigMap, into the configuration. */
function mountedFiles(files: HostFiles): readonly string[] {
  const points = files.facts
    .record('mounts')
    .split('\n')
    .flatMap((line) => {
      const [, , , root, point] = line.split(' ');
      // A whole file system is no single file, and only one in memory can be a Secret. It may be a share that is down.
      const isWholeVolume = root === '/' && !/ - (?:tmpfs|ramfs) /.test(line);
      return point === undefined || isWholeVolume ? [] : point;
    });
  return points
    .filter((point) => !platformMount.test(point))
    .flatMap((point) => {
      if (files.status(point)?.kind === 'file') return point;
      return files.status(`${point}/..data`)?.kind === 'folder' ? `${point}/${wildcard}` : [];
    });
}
