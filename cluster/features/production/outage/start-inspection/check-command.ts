/** Checks the Java command of the next start against the files of its host, and decides whether it needs a trial. */
import { posix } from 'node:path';
import type { StartChanges } from './changes.ts';
import { isPlainJmxFlag, jmxPortOf, sortFlags } from './flags.ts';
import type { HostFiles } from './host-files.ts';
import { inFolder, type JavaCommand } from './java-command.ts';
import type { RunningProcess } from './running-process.ts';
import { wildcard } from './shell/values.ts';

export interface CheckedCommand {
  readonly java: string;
  readonly jars: readonly string[];
  readonly versions: { readonly running: string | undefined; readonly next: string | undefined };
  readonly hasNewJava: boolean;
  readonly hasNewJars: boolean;
  readonly hasNewFlags: boolean;
  readonly hasNewSizes: boolean;
  /** Changes with each replacement of the Java or of a jar. */
  readonly changeTimes: string;
  readonly unusable: readonly string[];
  /** The folder of the configuration, if the server's user cannot write to it. */
  readonly readOnlyFolder: string | undefined;
  readonly notUnderstood: readonly string[];
  /** The names of the flags that the trial does not get, and that the running process has not proved. */
  readonly untriedFlags: readonly string[];
  /** A new JMX port on which another process listens. */
  readonly usedPort: string | undefined;
}

const homeOf = (java: string) => java.replace(/\/bin\/java$/, '');
const majorOf = (version = '') => /^(?:1\.)?\d+/.exec(version)?.[0];

/** Java 8 has a second `java` in the folder `jre` of its home. */
const versionOf = (java: string, files: HostFiles) =>
  ['release', '../release']
    .map((name) => /^JAVA_VERSION="(.*)"/m.exec(files.text(`${homeOf(java)}/${name}`) ?? '')?.[1])
    .find(Boolean);

function findJava({ java, searchPath, folder }: JavaCommand, files: HostFiles): string {
  if (java.includes('/')) return java;
  const paths = searchPath.split(':').map((entry) => `${inFolder(folder, entry)}/${java}`);
  // All candidates are asked for in one round.
  return paths.filter((path) => files.status(path)?.access.includes('x'))[0] ?? java;
}

const jarsOf = ({ classPath }: JavaCommand, files: HostFiles) =>
  classPath
    .flatMap((entry) => (entry.endsWith('/*') ? (files.matching(`${entry}.jar`, '*') ?? []) : entry))
    .filter((path) => !path.includes('*') && files.status(path)?.kind === 'file');

const differ = (a: readonly string[], b: readonly string[]) => String(a.toSorted()) !== String(b.toSorted());

export function checkCommand(
  changes: StartChanges,
  running: RunningProcess,
  files: HostFiles,
): CheckedCommand {
  const { command, start } = changes;
  const { collected, program } = running;
  const java = findJava(command, files);
  const status = java.includes('/') ? files.status(java) : undefined;
  const realJava = status?.realPath ?? java;
  const newestChange = status && files.facts.ask('newest_change', homeOf(realJava));
  const isReplaced = files.status(program)?.isEdited !== false;
  const versions = {
    running: isReplaced ? undefined : versionOf(program, files),
    next: status && versionOf(realJava, files),
  };
  const hasNewJava =
    realJava !== program || isReplaced || Number(newestChange) > Number(collected.get('startedAt'));
  const hasOtherMajor = hasNewJava && majorOf(versions.running) !== majorOf(versions.next);
  const jars = jarsOf(command, files);
  const realPaths = (paths: readonly string[]) => paths.map((path) => files.status(path)?.realPath ?? path);
  // The process shows the present name of each jar that it has opened, also of one that another jar names.
  const used = [...jars, ...running.openFiles.filter((path) => /\.jar(?: \(deleted\))?$/.test(path))];
  const isEdited = used.map((path) => path.endsWith('(deleted)') || files.status(path)?.isEdited);
  const [next, before] = [sortFlags(command.flags), sortFlags(running.command.flags)];
  // An agent may not support the next release of Java.
  const isProved = (flag: string) =>
    before.outside.includes(flag) && !(hasOtherMajor && /^-(?:java)?agent/.test(flag));
  const folder = posix.dirname(collected.get('config') ?? command.config);
  const listed = (name: string) => collected.get(name)?.split(' ') ?? [];
  const ports = next.outside.flatMap((flag) => jmxPortOf(flag) ?? []);
  return {
    java,
    jars,
    versions,
    hasNewJava,
    hasNewJars: differ(realPaths(jars), realPaths(jarsOf(running.command, files))) || isEdited.includes(true),
    hasNewFlags: differ(next.tried, before.tried),
    hasNewSizes: differ(next.sizes, before.sizes) || hasNewJava || differ(next.tried, before.tried),
    changeTimes: String([newestChange, ...used.map((path) => files.status(path)?.changedAt)]),
    unusable: [...(status?.access.includes('x') ? [] : [java]), ...unusablePaths(changes, running, files)],
    readOnlyFolder: files.status(folder)?.access.includes('w') ? undefined : folder,
    notUnderstood: [
      ...(start.launch?.isChosen && hasOtherMajor ? [java] : []),
      ...(isSameServer(command, running, files) ? [] : [command.config]),
    ],
    untriedFlags: next.outside
      .filter((flag) => !isProved(flag) && !isPlainJmxFlag(flag, command.flags))
      .map((flag) => flag.replace(/=.*/s, '')),
    usedPort: ports.find(
      (port) => listed('listeningPorts').includes(port) && !listed('ownPorts').includes(port),
    ),
  };
}

/** The other checks have read the configuration of the running process, and resolved its folders as that does. */
function isSameServer(command: JavaCommand, running: RunningProcess, files: HostFiles): boolean {
  const isSame = (a: string, b = '') => files.status(a)?.realPath === files.status(b)?.realPath;
  const config = running.collected.get('config');
  const hasRelativePath = /^\s*(?:data(?:Log)?Dir|dynamicConfigFile)\s*[=:]\s*[^/\s]/m.test(
    files.text(command.config) ?? '',
  );
  return (
    isSame(command.config, config) &&
    command.mainClass === running.command.mainClass &&
    (!hasRelativePath || isSame(command.folder, running.command.folder))
  );
}

/** What the server's user must read, enter or write, and cannot. */
function unusablePaths({ command, start }: StartChanges, { collected }: RunningProcess, files: HostFiles) {
  const { launches, surroundings } = start.reader.reading;
  const lacks = (path: string, right: string) => files.status(path)?.access.includes(right) === false;
  const agents = command.flags.flatMap((flag) => /^-(?:javaagent|agentpath):([^=]+)/.exec(flag)?.[1] ?? []);
  const folders = ['dataDir', 'dataLogDir'].flatMap((key) => collected.get(key) ?? []);
  const isCreated = (folder: string) => start.reader.reading.createdFolders.has(posix.normalize(folder));
  const isUnwritable = (path: string) => {
    const folder = posix.dirname(path);
    if (folder.includes(wildcard) || isCreated(folder)) return [];
    const hasFile = !path.includes(wildcard) && files.status(path)?.kind === 'file';
    return lacks(hasFile ? path : folder, 'w') ? posix.normalize(hasFile ? path : folder) : [];
  };
  const outputs = start.launch === null || surroundings.isRoot ? [] : launches.flatMap((it) => it.outputs);
  return [
    ...[command.config, ...agents.map((path) => inFolder(command.folder, path))].filter((path) =>
      lacks(path, 'r'),
    ),
    ...folders.filter((path) => files.status(path)?.kind === 'folder' && lacks(path, 'x')),
    ...[...outputs, ...sortFlags(command.flags).logFiles].flatMap(isUnwritable),
  ];
}
