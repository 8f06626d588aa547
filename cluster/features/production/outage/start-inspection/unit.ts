/** Reads the commands of a unit from its files. systemd itself says whether those are loaded and valid. */
import { posix } from 'node:path';
import type { HostFiles } from './host-files.ts';
import { type RunningProcess, variablesIn } from './running-process.ts';
import { addNamedFiles, runProgram, type ScriptFollower } from './shell/programs.ts';
import type { Frame, Reading } from './shell/reading.ts';
import { isFailure, newShell, type Shell, withVariable } from './shell/state.ts';
import { concat, dependingOn, known, literal, union, type Value, wildcard } from './shell/values.ts';

interface Setting {
  readonly file: string;
  readonly name: string;
  readonly value: string;
}

export interface Unit {
  readonly name: string;
  readonly paths: readonly string[];
  readonly settings: readonly Setting[];
  /** What `systemctl show` has reported. */
  readonly loaded: string;
}

export interface UnitStart {
  /** The files and folders that it needs but lacks. */
  readonly unusable: readonly string[];
  /** The units that it needs, and that are not active. */
  readonly inactive: readonly string[];
  /** The units that systemd has not loaded, each with its `LoadState`. */
  readonly rejected?: readonly string[];
  /** One of the unit's commands certainly fails. */
  readonly fails: boolean;
}

/** A change of these settings either has no effect on the start, or shows in the commands that are followed. */
const understoodSetting = new RegExp(
  [
    '(?:Description|Documentation|After|Before|Wants|WantedBy|Alias|Restart|RestartSec|StartLimit\\w*|SuccessExitStatus)=.*',
    '(?:Environment|EnvironmentFile|ExecStart|WorkingDirectory|Type|RemainAfterExit|User)=.*',
    '(?:ExecReload|TimeoutStopSec|SyslogIdentifier|Nice|OOMScoreAdjust|LimitCORE|LimitMEMLOCK|ExecStop)=.*',
    'Limit(?:NOFILE|NPROC)=(?:\\d{4,6}|1048576|infinity)',
    'Timeout(?:Start)?Sec=(?:0|[1-9]\\d+s?|[1-9]\\d*min|infinity)',
    'Standard(?:Output|Error)=(?:journal|syslog|null|inherit)',
    'KillMode=(?:control-group|mixed)',
    'UMask=0?0[0-7]{2}',
    'Requires=(?:[a-z-]+\\.target ?)+',
  ]
    .map((pattern) => `^${pattern}$`)
    .join('|'),
);
const unitSettings =
  /^(?:Description|Documentation|After|Before|Wants|Requires|StartLimit\w*|WantedBy|Alias)$/;

const logicalLines = (text: string) =>
  text
    .replace(/^[ \t]*[#;].*\n?/gm, '')
    .replace(/\\\r?\n/g, ' ')
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);

const loadedValues = ({ loaded }: Pick<Unit, 'loaded'>, name: string) =>
  loaded.split('\n').flatMap((line) => (line.startsWith(`${name}=`) ? line.slice(name.length + 1) : []));
const loadedPaths = (unit: Pick<Unit, 'loaded'>) =>
  ['FragmentPath', 'DropInPaths'].flatMap((name) => loadedValues(unit, name)[0]?.match(/\S+/g) ?? []);

export function readUnit(name: string, files: HostFiles, host: string): Unit {
  const loaded = files.facts.record('unit');
  const [fragment, ...dropIns] = loadedPaths({ loaded });
  const added = files.matching(`/etc/systemd/system/${name}.d/*.conf`, '*') ?? [];
  const byName = new Map([...dropIns, ...added].map((path) => [posix.basename(path), path]));
  const ordered = [...byName].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, path]) => path);
  const paths = fragment
    ? [fragment, ...ordered.filter((path) => files.status(path)?.kind !== 'absent')]
    : [];
  const [, stem = '', instance = ''] = /^(.*?(?:@(.*))?)\.service$/.exec(name) ?? [];
  const specifiers: Readonly<Record<string, string>> = {
    '%': '%',
    i: instance,
    I: instance,
    n: name,
    N: stem,
    H: host,
  };
  const settings = paths.flatMap((file) => {
    let section = '';
    return logicalLines(files.text(file) ?? '').flatMap((line) => {
      if (/^\[(?:Unit|Service|Install)\]$/.test(line)) section = line;
      if (section === line) return [];
      const [, key = line, value = ''] = /^(\w+)\s*=\s*(.*)$/.exec(line) ?? [];
      // systemd ignores a setting in the wrong section, so it is not understood here either.
      const isPlaced =
        section === '[Service]' || unitSettings.test(key) || !understoodSetting.test(`${key}=${value}`);
      const text = value.replace(/%([%a-zA-Z])/g, (_, letter) => specifiers[letter] ?? wildcard);
      return { file, name: isPlaced ? key : `${section}${key}`, value: text };
    });
  });
  return { name, paths, settings, loaded };
}

/** An empty value resets the list. */
function listOf({ settings }: Unit, name: string): readonly Setting[] {
  const all = settings.filter((it) => it.name === name);
  return all.slice(all.findLastIndex(({ value }) => value === '') + 1);
}

export const settingOf = (unit: Unit, name: string): string | undefined => listOf(unit, name).at(-1)?.value;

/** Escapes are not interpreted, and an unclosed quote makes systemd reject the line. */
const splitWords = (text: string): readonly string[] =>
  (text.match(/(?:"[^"]*"|'[^']*'|[^\s"'])+|["'].*/g) ?? []).map((word) =>
    word.includes('\\') || !/^(?:"[^"]*"|'[^']*'|[^"'])*$/.test(word)
      ? word.replace(/^["']?(\w+=)?.*/s, `$1${wildcard}`)
      : word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'),
  );

/** Until a reload, a restart uses the settings that systemd has loaded, but a reboot uses the files. */
export function isReloadPending(unit: Unit): boolean {
  // systemd does not notice the first drop-in of a unit.
  const hasNewFile = unit.paths.some((path) => !loadedPaths(unit).includes(path));
  return hasNewFile || loadedValues(unit, 'NeedDaemonReload')[0] === 'yes';
}

/** A value that is not plain or simply quoted is unknown. */
const environmentFileEntries = (text: string) =>
  logicalLines(text).flatMap((line) => {
    const [, name, value = ''] = /^([A-Za-z_]\w*)\s*=\s*(.*)$/.exec(line) ?? [];
    const [match, ...forms] = /^(?:"([^"\\]*)"|'([^']*)'|([^"'\\]*))$/.exec(value) ?? [];
    return name === undefined ? [] : [[name, match === undefined ? wildcard : forms.join('')] as const];
  });

function startingShell(unit: Unit, reading: Reading, running: RunningProcess, unusable: string[]): Shell {
  const { files, isRoot } = reading.surroundings;
  const { name, home } = running.user;
  const inherited = /^(?:\w+_DIRECTORY|INVOCATION_ID|SHELL)$/;
  const given = [
    ...Object.entries({ PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' }),
    ...Object.entries(isRoot ? {} : { USER: name, LOGNAME: name, HOME: home }),
    ...[...running.environment].filter(([key]) => inherited.test(key)),
    ...variablesIn(files.facts.record('managerEnvironment'), '\n'),
  ];
  const environment = new Map(given.map(([key, value]) => [key, literal(value)]));
  const assign = (file: string, key: string, text: string) =>
    environment.set(key, literal(text, reading.assignmentOrigins(file, key, literal(text))));
  for (const { file, value } of listOf(unit, 'Environment'))
    for (const [key, text] of variablesIn(splitWords(value).join('\x01'))) assign(file, key, text);
  for (const { file, value } of listOf(unit, 'EnvironmentFile')) {
    const pattern = value.replace(/^-/, '').replaceAll('*', wildcard);
    const paths = pattern.includes(wildcard) ? files.matching(pattern, wildcard) : [pattern];
    if (paths === undefined) reading.withUnknownInputs.add(file);
    for (const path of paths ?? []) {
      const [text, isAbsent] = [files.text(path), files.status(path)?.kind === 'absent'];
      reading.addInput(path, isAbsent ? 'tested' : text === undefined ? 'named' : 'script');
      if (isAbsent && !value.startsWith('-')) unusable.push(path);
      if (!isAbsent && text === undefined) reading.isComplete = false;
      // The unit can name another file that is older than the process.
      const source = reading.surroundings.hasChanged(path) ? path : file;
      for (const [key, entry] of environmentFileEntries(text ?? '')) assign(source, key, entry);
    }
  }
  const [, optional, folder = '/'] = /^(-?)(.+)$/.exec(settingOf(unit, 'WorkingDirectory') ?? '') ?? [];
  const path = folder === '~' ? home : folder;
  const status = files.status(path);
  const isUsable =
    status === undefined || (status.kind === 'folder' && (isRoot || status.access.includes('x')));
  if (!isUsable && !optional) unusable.push(path);
  return withVariable(newShell(environment), 'PWD', literal(isUsable ? path : '/'));
}

/** `$NAME` as a word is split, and `${NAME}` is not. */
function commandWords({ file, value }: Setting, reading: Reading, { variables }: Shell): readonly Value[] {
  const variable = (name: string) => {
    reading.usedVariables.add(name);
    return variables.get(name) ?? literal('');
  };
  return splitWords(value).flatMap((word, index) => {
    const origins = reading.changeOf(file, `${value} ${index}`);
    const name = /^\$(\w+)$/.exec(word)?.[1];
    if (name !== undefined) {
      const whole = dependingOn(variable(name), origins);
      return splitWords(known(whole) ?? wildcard).map((field) => literal(field, whole.origins));
    }
    const parts = word
      .split(/\$\{(\w+)\}/)
      .map((part, at) => (at % 2 ? variable(part) : literal(part.replaceAll('$$', '$'))));
    return dependingOn(concat(parts), origins);
  });
}

/** With the wrong Type, systemd waits for a command that never returns, or ends a server whose command has returned. */
function fitsType(unit: Unit, isInBackground: boolean): boolean {
  const type = settingOf(unit, 'Type') ?? 'simple';
  const remains = /^(?:yes|true|on|1)$/.test(settingOf(unit, 'RemainAfterExit') ?? '');
  if (!isInBackground) return type === 'simple' || type === 'exec';
  return type === 'forking' || (remains && (type === 'oneshot' || type === 'simple'));
}

/** The running process shows that these two work. */
function isInUse(
  { name, value }: Setting,
  { collected, groupIds }: RunningProcess,
  files: HostFiles,
): boolean {
  if (name === 'Group') return files.facts.ask('group', value)?.split(':')[2] === groupIds[0];
  return name === 'PIDFile' && files.text(value)?.trim() === collected.get('pid');
}

export function followUnit(unit: Unit, reader: ScriptFollower, running: RunningProcess): UnitStart {
  const { reading } = reader;
  const { files } = reading.surroundings;
  const unusable: string[] = [];
  for (const path of unit.paths) reading.addInput(path, files.text(path) === undefined ? 'named' : 'script');
  reading.addInput(`/etc/systemd/system/${unit.name}.d/`, 'tested');
  const shell = startingShell(unit, reading, running, unusable);
  const frameOf = (file: string, isFollowed: boolean): Frame => ({
    file,
    script: '',
    isBash: false,
    depth: 0,
    exits: [],
    returns: [],
    isFollowed,
  });
  for (const setting of unit.settings) {
    const line = `${setting.name}=${setting.value}`;
    if (understoodSetting.test(line) || isInUse(setting, running, files)) continue;
    reading.addStep(setting, shell, [literal(line)]);
    if (/^(?:Condition|Assert)/.test(setting.name))
      addNamedFiles(reader, [literal(setting.value)], frameOf(setting.file, false), shell);
  }
  const commands = ['ExecCondition', 'ExecStartPre', 'ExecStart', 'ExecStartPost'].flatMap((name) =>
    listOf(unit, name),
  );
  const failures = commands.map((setting) => {
    const [, prefix = '', value = ''] = /^([-@+!:]*)(.*)$/s.exec(setting.value) ?? [];
    const words = commandWords({ ...setting, value }, reading, shell);
    const program = known(words[0]) ?? '';
    const status = program.startsWith('/') ? files.status(program) : undefined;
    const isOptional = prefix.includes('-');
    if (status && !isOptional && (status.kind !== 'file' || (status.mode & 0o111) === 0))
      unusable.push(program);
    // The other prefixes change the user, the expansion or the name of the program.
    const isFollowed = setting.name === 'ExecStart' && /^-?$/.test(prefix);
    return isFailure(runProgram(reader, words, frameOf(setting.file, isFollowed), shell)) && !isOptional;
  });
  // A setting that was removed leaves no line, so these two steps depend on every file of the unit.
  const whole = { ...shell, control: union(...unit.paths.map((path) => reading.changeOf(path))) };
  const [file = unit.name, user] = [unit.paths[0], settingOf(unit, 'User') ?? 'root'];
  const { name, id } = running.user;
  const switchesUser = reading.launches.some(({ wrapper }) =>
    wrapper.some((it) => known(it)?.split(':')[0] === name),
  );
  if (user !== name && user !== id && !(user === 'root' && switchesUser))
    reading.addStep({ file }, whole, [literal(`User=${user}`)]);
  if (
    listOf(unit, 'ExecStart').length !== 1 ||
    reading.launches.some((it) => !fitsType(unit, it.isInBackground))
  ) {
    const control = union(whole.control, ...[...reading.inputs.keys()].map((path) => reading.changeOf(path)));
    reading.addStep({ file }, { ...shell, control }, [literal(`Type=${settingOf(unit, 'Type')}`)]);
  }
  return { unusable, ...requiredUnits(unit, files), fails: failures.includes(true) };
}

/** Asks systemd for the state of the unit and of those that it requires. */
function requiredUnits(unit: Unit, { facts }: HostFiles): Pick<UnitStart, 'inactive' | 'rejected'> {
  const required = ['Requires', 'Requisite', 'BindsTo']
    .flatMap((it) => listOf(unit, it).flatMap(({ value }) => value.match(/\S+/g) ?? []))
    .map((name) => ({ name, loaded: facts.ask('unit_state', name) ?? '' }));
  const isReady = (it: Pick<Unit, 'name' | 'loaded'>) =>
    loadedValues(it, 'ActiveState')[0] === 'active' || (it.name.endsWith('.target') && it.loaded !== '');
  return {
    inactive: required.flatMap((it) => (isReady(it) ? [] : it.name)),
    rejected: [unit, ...required].flatMap((it) =>
      loadedValues(it, 'LoadState').flatMap((state) => (state === 'loaded' ? [] : `${it.name} (${state})`)),
    ),
  };
}
