/**
 * Finds the inputs of a start that have changed since the server started, and those changes that Muster does not
 * understand. A change is understood if it is a plain assignment that reaches nothing but the Java command, which is
 * then checked and tried.
 */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { sortFlags } from './flags.ts';
import {
  commonLaunch,
  type FollowedStart,
  followStart,
  type StartContext,
  shellWith,
  topFrame,
} from './follow-start.ts';
import { contentBytesMax, type HostFiles } from './host-files.ts';
import { type JavaCommand, optionVariables } from './java-command.ts';
import type { RunningProcess } from './running-process.ts';
import { addNamedFiles } from './shell/programs.ts';
import type { Reading, Step } from './shell/reading.ts';
import { fileOf, known, literal } from './shell/values.ts';

export interface StartChanges {
  readonly start: FollowedStart;
  /** The Java command of the next start. It is the running one unless the start was followed. */
  readonly command: JavaCommand;
  /** The existing files that the start reads. */
  readonly inputs: readonly string[];
  readonly changed: readonly string[];
  readonly notUnderstood: readonly string[];
  readonly unreadable: readonly string[];
  /** The changed scripts of the operator whose earlier text no check has seen. */
  readonly unseen: readonly string[];
  /**
   * The fingerprints of the inputs that the running process has used. A later check recognizes those inputs by them.
   */
  readonly fingerprints: readonly string[];
}

interface Request extends Omit<StartContext, 'hasChanged'> {
  /** The fingerprints that earlier checks have recorded. */
  readonly fingerprints: ReadonlySet<string>;
}

/** A mistake in the log settings does not stop a server. */
const logSettings = /\/(?:log4j[^/]*\.\w+|logback[^/]*\.xml|configuration\.xsl)$/;
/** The loader, the JVM or the shell reads these, whether or not a script does. */
const systemVariable =
  /^(?:LD_|MALLOC_|GLIBC_|LC_|LANG|BASH|KRB5|(?:PATH|ENV|TZ|SHELLOPTS|POSIXLY_CORRECT)$)/;
/** A start sets these itself, or only builds the Java command from them. */
const replaceableVariable =
  /JVM|JAVA|JMX|OPTS|FLAGS|HEAP|^(?:_|SHLVL|(?:OLD)?PWD|HOME|USER|LOGNAME|LANG|CLASSPATH|JOURNAL_STREAM|SYSTEMD\w*|MEMORY_PRESSURE\w*|NOTIFY_SOCKET|PIDFILE|MAINPID)$/;

/** A value may name other variables, but it runs no command and has no other expansion. */
const valuePart = String.raw`\$\w|\$\{\w+(?::?-[\w./-]*)?\}`;
const plainLine = new RegExp(
  String.raw`^[ \t]*(?:(?:export +)?[A-Za-z_]\w*=(?:[\w.,:/=+*@%-]|'[^']*'|"(?:[^"$\`\\]|\\\n|${valuePart})*"|${valuePart})*|export +\w+)?[ \t]*(?:(?<!\S)#.*)?(?:\n|$(?!\r))`,
  'gm',
);

/** Returns a script without its comments and its lines with one plain assignment. */
const otherLines = (text = '') => text.replace(plainLine, '');

/** The key has random addresses that only the host knows, so a fingerprint does not help to guess a password. */
function fingerprinter({ running: { collected }, files }: Pick<Request, 'running' | 'files'>) {
  const key = [files.facts.record('key'), collected.get('pid'), collected.get('startedAt')];
  const of = (...parts: readonly unknown[]) =>
    createHash('sha256')
      .update(JSON.stringify([key, parts]))
      .digest('hex')
      .slice(0, 32);
  return {
    /** Returns the fingerprint of a file, or undefined if the content is unknown. */
    file(path: string, view: HostFiles): string | undefined {
      const { kind, access, mode = 0 } = view.status(path) ?? {};
      const content = kind === 'absent' ? '' : view.content(path);
      return content === undefined
        ? undefined
        : of(posix.normalize(path), kind, access, kind === 'file' && mode & 0o111, content);
    },
    steps: (file: string, steps: readonly Step[]) =>
      of(
        posix.normalize(file),
        steps.flatMap((it) => (it.file === file ? it.text : [])),
      ),
    otherLines: (file: string) => of(posix.normalize(file), otherLines(files.text(file))),
    /** Shows that the steps of this file were recorded. */
    seen: (file: string) => of(posix.normalize(file)),
  };
}

/** After a link was switched to a new release, the open jars show the folder of the old one. */
function switchedLink({ collected, openFiles }: RunningProcess, files: HostFiles) {
  const [, link, script] = /^(.+)(\/bin\/[^/]+)$/.exec(collected.get('innerScript') ?? '') ?? [];
  const status = link === undefined ? undefined : files.status(link);
  if (link === undefined || !status?.isEdited) return null;
  const homes = openFiles.flatMap((path) => /^(.+?)(?:\/libs?)?\/[^/]*\.jar$/.exec(path)?.[1] ?? []);
  const [target] = [...new Set(homes)].filter((home) => files.status(home + script)?.kind === 'file');
  return target === undefined || target === status.realPath ? null : { link, target };
}

export function findChanges(request: Request): StartChanges {
  const redirection = switchedLink(request.running, request.files);
  const former = redirection && compare({ ...request, files: request.files.redirected(redirection) }, []);
  if (former === null || former.start.launch === null || former.notUnderstood.length > 0)
    return compare(request, []);
  // The start of the old release is known to work, so the new one may have the same files and the same steps.
  const fingerprints = new Set([...request.fingerprints, ...former.fingerprints]);
  return compare({ ...request, fingerprints }, former.start.reader.reading.steps);
}

const shown = (paths: readonly string[]) => [...new Set(paths.map((path) => posix.normalize(path)))].sort();

const isOwnScript = (path: string, reading: Reading) =>
  reading.shellScripts.has(path) && !reading.isOfRelease(path);

function compare(request: Request, formerSteps: readonly Step[]): StartChanges {
  const { running, files, fingerprints } = request;
  const fingerprint = fingerprinter(request);
  const isKnown = (digest = '') => fingerprints.has(digest);
  const start = followStart({
    ...request,
    hasChanged: (path) =>
      path !== '' && files.status(path)?.isEdited === true && !isKnown(fingerprint.file(path, files)),
  });
  const { reading } = start.reader;
  const { hasChanged } = reading.surroundings;
  // Under a supervisor, the environment is the same at each start, so the running command holds until an input changes.
  const isFromFiles = start.launcher !== undefined || [...reading.inputs.keys()].some(hasChanged);
  const command = (isFromFiles && start.launch?.command) || running.command;
  const named = sortFlags(command.flags).namingFiles.map((flag) => literal(flag));
  addNamedFiles(start.reader, named, topFrame(false), shellWith(running.environment, command.folder));
  const logFiles = logSettingsOf(command, files);
  const inputs = ownInputs(reading, running, command);
  const isPresent = (path: string) => files.status(path)?.kind === 'file';
  const changed = inputs.filter(hasChanged);
  const isUnderstood = understanding(start, running);
  const unexplained =
    start.launch === null
      ? []
      : unexplainedFiles(start, running, (step) => {
          const isAsBefore =
            formerSteps.some(({ text }) => text === step.text) ||
            (formerSteps.length > 0 && step.isQuery && /\/bin\/[^/]+$/.test(step.file));
          return isAsBefore || isKnown(fingerprint.steps(step.file, reading.steps));
        });
  const hasOtherEdits = (path: string) => {
    if (formerSteps.length === 0 && isKnown(fingerprint.seen(path)))
      return !isKnown(
        reading.shellScripts.has(path)
          ? fingerprint.otherLines(path)
          : fingerprint.steps(path, reading.steps),
      );
    // Without an earlier text, the scripts of the release itself can be judged only by the commands that they reach.
    const hasCommands = isOwnScript(path, reading) && otherLines(files.text(path)) !== '';
    return hasCommands && !isKnown(fingerprint.otherLines(path));
  };
  const notUnderstood = [
    ...changed.filter((path) => !isUnderstood(path) || hasOtherEdits(path)),
    ...unexplained,
  ];
  const scripts = inputs.filter((path) => reading.inputs.get(path) === 'script');
  const isAsStarted = notUnderstood.length === 0 && !changed.some(isPresent) && formerSteps.length === 0;
  return {
    start,
    command,
    inputs: shown(inputs.filter(isPresent)),
    changed: shown([
      ...changed.filter((path) => isPresent(path) && reading.inputs.get(path) !== 'tested'),
      ...notUnderstood,
      ...logFiles.filter(hasChanged),
    ]),
    notUnderstood: shown(notUnderstood),
    unseen: shown(changed.filter((path) => isOwnScript(path, reading) && !isKnown(fingerprint.seen(path)))),
    unreadable: shown(inputs.filter((path) => isUnreadable(path, reading))),
    fingerprints: [
      ...[...inputs, ...logFiles].flatMap((path) =>
        (reading.inputs.get(path) === 'tested' && isPresent(path)) || hasChanged(path)
          ? []
          : (fingerprint.file(path, files) ?? []),
      ),
      ...(isAsStarted
        ? scripts.flatMap((path) => [
            fingerprint.seen(path),
            fingerprint.otherLines(path),
            fingerprint.steps(path, reading.steps),
          ])
        : []),
    ],
  };
}

/** The logging library finds its settings through a flag, or beside the configuration. */
const logSettingsOf = ({ flags, config }: JavaCommand, files: HostFiles) =>
  [
    ...flags.flatMap((flag) => /^-Dlog\w+\.configuration\w*=(?:file:)?(\/.*)/.exec(flag)?.[1] ?? []),
    ...['logback.xml', 'log4j.properties'].map((name) => posix.join(config, '..', name)),
  ].filter((path) => files.status(path)?.kind === 'file');

/** Other checks judge the configuration, the credentials, the Java and the libraries. */
function ownInputs(
  { inputs, surroundings: { files } }: Reading,
  { collected }: RunningProcess,
  command: JavaCommand,
) {
  const realPathOf = (path: string) => files.status(path)?.realPath ?? path;
  const judged = new Set(
    [...(collected.get('judgedFiles')?.split('\t') ?? []), command.config].filter(Boolean).map(realPathOf),
  );
  const libraries = new Set(command.classPath.map((path) => posix.normalize(path)));
  const isLibrary = (path: string) =>
    /\/bin\/java$/.test(path) ||
    libraries.has(posix.normalize(path)) ||
    (path.endsWith('.jar') && libraries.has(posix.join(path, '../*')));
  return [...inputs.keys()].filter(
    (path) => !logSettings.test(path) && !isLibrary(path) && !judged.has(realPathOf(path)),
  );
}

function isUnreadable(path: string, { inputs, surroundings: { files } }: Reading): boolean {
  const status = files.status(path);
  // A large file, such as an agent, is never read. Its change time stands for it.
  const isSmallFile = status?.kind === 'file' && status.bytes <= contentBytesMax;
  return (
    status === undefined || (inputs.get(path) === 'named' && isSmallFile && files.content(path) === undefined)
  );
}

/** Whether the change of an input shows in the steps and the Java command. */
function understanding({ reader: { reading }, launch }: FollowedStart, running: RunningProcess) {
  // Any edit in a folder looks as if an optional file had been removed from it. Such a file would have given flags.
  const flags = commonLaunch(reading, running)?.command.flags;
  const hasAllFlags = running.command.flags.every((flag) => flags?.includes(flag));
  return (path: string): boolean => {
    const use = reading.inputs.get(path);
    if (launch !== null || use === 'named') return use !== 'named';
    const kind = reading.surroundings.files.status(path)?.kind;
    return use === 'tested' && (kind === 'absent' ? hasAllFlags : kind === 'folder' && !path.endsWith('/'));
  };
}

/** The changed files on which something other than the Java command depends. */
function unexplainedFiles(
  { reader: { reading }, launch, launcher }: FollowedStart,
  running: RunningProcess,
  isKnownToWork: (step: Step) => boolean,
): readonly string[] {
  const ofSteps = reading.steps.flatMap((step) =>
    step.origins.size === 0 || isKnownToWork(step) ? [] : [...step.origins],
  );
  const environment = new Map(reading.launches.flatMap((it) => [...it.environment]));
  const ofVariables = [...environment].flatMap(([name, value]) => {
    const isInCommand =
      [...optionVariables, 'PWD'].includes(name) ||
      (reading.usedVariables.has(name) && !systemVariable.test(name));
    const findsPrograms = name === 'PATH' && known(value)?.split(':').includes('/usr/bin');
    return isInCommand || findsPrograms || known(value) === running.environment.get(name)
      ? []
      : [...value.origins];
  });
  // A unit gives the same variables at each start, so one that the process has and the files lack was removed.
  const hasLostVariable =
    launcher === undefined &&
    [...running.environment.keys()].some((name) => !environment.has(name) && !replaceableVariable.test(name));
  const { hasChanged } = reading.surroundings;
  return [
    ...[...ofSteps, ...ofVariables].filter((origin) => !launch?.confirmed.has(origin)).map(fileOf),
    ...(hasLostVariable
      ? [...reading.inputs].flatMap(([path, use]) => (use === 'script' && hasChanged(path) ? path : []))
      : []),
  ];
}
