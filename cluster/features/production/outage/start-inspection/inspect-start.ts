/**
 * Inspects the next start of a running server by reading files on its host, and describes it as lines of the manifest.
 * The scripts and the variables that it reads can hold secrets, so they stay in memory.
 */
import { posix } from 'node:path';
import { parseServerSetting } from '#base/server-setting.ts';
import { withoutSecrets } from '../collection/script.ts';
import { findChanges, type StartChanges } from './changes.ts';
import { type CheckedCommand, checkCommand } from './check-command.ts';
import { isTriedSetting, propertyIn, securityName, sortFlags } from './flags.ts';
import { type GivenSupervisor, startScriptOf } from './follow-start.ts';
import { HostFacts, HostFiles } from './host-files.ts';
import { type RunningProcess, runningProcess } from './running-process.ts';
import type { FactsRequest } from './scripts.ts';
import { runTrial, type TrialCommand, type TrialHost, type TrialResult, trialMemoryKiBMin } from './trial.ts';

export interface StartCheck {
  /** The fingerprints of the inputs that earlier checks have seen in use. */
  readonly fingerprints: readonly string[];
  /** The settings that an earlier check has seen in use, by the name of the server. */
  readonly settings: ReadonlyMap<string, ReadonlyMap<string, string>>;
  /** The file queries of the previous check, by server name. */
  readonly questions?: ReadonlyMap<string, readonly string[]>;
  readonly withTrial: boolean;
}

/** A file of a container whose source on the host may have been replaced. */
export interface MountedFile {
  readonly path: string;
  /** The file as the next start will see it, or null if it cannot be read from the host. */
  readonly next: {
    readonly text: string;
    readonly mode: number;
    readonly uid: number;
    readonly gid: number;
  } | null;
  /** The running container sees the same content. */
  readonly isSame: boolean;
}

export interface InspectedHost {
  readonly supervisor: GivenSupervisor;
  /**
   * This method and the next return the records that the host has printed, or null if its script did not run to the
   * end.
   */
  readFacts(request: FactsRequest): Promise<string | null>;
  readonly runTrial: TrialHost['run'];
  readMountedFiles(paths: readonly string[]): Promise<readonly MountedFile[]>;
  announceTrial(): void;
}

/** What a collection has found. */
export interface CollectedServer {
  readonly values: ReadonlyMap<string, string>;
  /** The settings of the configuration and its dynamic file, without secrets. */
  readonly settings: ReadonlyMap<string, string>;
}

export interface NextStart {
  readonly running: RunningProcess;
  readonly files: HostFiles;
  readonly changes: StartChanges;
  readonly command: CheckedCommand;
  readonly mounted: readonly MountedFile[];
  /** `NAME=ADDRESS` for each name on which the configuration has the server listen. */
  readonly addresses: readonly string[];
}

const roundsMax = 24;
const questionsMax = 5_000;

/** An inspector belongs to one host, and keeps what makes a repeated check quick. */
export class StartInspector {
  /** The questions of the previous check. The next one probably has the same, and asks them all in its first round. */
  #questions: readonly string[] | undefined;
  readonly #trials = new Map<string, TrialResult>();

  /** Returns the server's next start, or null if the process or its files could not be inspected. */
  async read(host: InspectedHost, server: CollectedServer, check: StartCheck): Promise<NextStart | null> {
    const { values } = server;
    const [pid, startedAt] = [values.get('pid'), Number(values.get('startedAt'))];
    if (pid === undefined || !startedAt) return null;
    const facts = new HostFacts();
    const files = new HostFiles(facts, { startedAt, isContainer: values.has('container') });
    const process = {
      unit: values.has('unit') ? `${values.get('unit')}.service` : '',
      loginUser: (startScriptOf(values, host.supervisor) && values.get('user')) ?? '',
    };
    let questions = this.#questions ?? check.questions?.get(values.get('name') ?? '') ?? [];
    for (let round = 0; round < roundsMax && facts.asked.size <= questionsMax; round += 1) {
      const output = await host.readFacts({ pid, process: round === 0 ? process : null, questions });
      facts.add(output ?? '');
      const running = runningProcess(facts, values);
      if (output === null || running === null) return null;
      facts.asked.clear();
      const changes = findChanges({
        running,
        files,
        supervisor: host.supervisor,
        fingerprints: new Set(check.fingerprints),
      });
      const command = checkCommand(changes, running, files);
      const addresses = resolveNames(server.settings, changes.command.flags, files);
      questions = facts.open;
      if (questions.length > 0) continue;
      this.#questions = [...facts.asked];
      const judged =
        values
          .get('judgedFiles')
          ?.split('\t')
          .filter((path) => files.status(path)?.kind === 'file') ?? [];
      const mounted = await host.readMountedFiles([...new Set([...judged, ...changes.inputs])]);
      return { running, files, changes, command, mounted, addresses };
    }
    return null;
  }

  /** Runs the trial if the command or the configuration has changed. `server` may be a later collection than that of `read`. */
  async describe(host: InspectedHost, server: CollectedServer, next: NextStart, check: StartCheck) {
    const { changes, command, files } = next;
    const { start } = changes;
    const mounts = judgeMounts(next, server.values);
    const { unusable, notUnderstood } = sortObstacles(next, mounts);
    const { hasNewJava, hasNewJars, hasNewFlags, hasNewSizes } = command;
    const hasChange =
      hasNewJava || hasNewJars || hasNewFlags || hasNewSizes || server.values.has('editedConfig');
    // The running command cannot stand in for a start that was not followed and has changed.
    const isCommandKnown = !start.fails && (start.launch !== null || changes.notUnderstood.length === 0);
    const trial =
      hasChange && isCommandKnown && unusable.length === 0 && !command.unusable.includes(command.java)
        ? await this.#try(host, server, next, check)
        : {};
    const provider = server.settings.get('metricsProvider.className');
    // The trial has no metrics provider, so it does not show that the new libraries lack it.
    if (
      hasNewJars &&
      provider?.includes('Prometheus') &&
      !command.jars.some((jar) => /prometheus-metrics/.test(jar))
    )
      notUnderstood.push(provider);
    // With reconfiguration on, ZooKeeper moves the server lines into a file of their own, and keeps a backup.
    const rewrites =
      /^true$/i.test(server.settings.get('reconfigEnabled') ?? '') &&
      !server.settings.has('dynamicConfigFile');
    const ports = namedPorts(next, changes.command.flags);
    const list = (paths: readonly string[]) =>
      [...new Set(paths.map((path) => posix.normalize(path)))].join('\t');
    const before = (key: string) => server.values.get(key)?.split('\t').filter(Boolean) ?? [];
    const recorded = check.settings.get(server.values.get('name') ?? '') ?? [];
    const removed = server.values.get('removedSettings')?.match(/\S+/g) ?? [];
    return {
      nextStart: start.launch === null ? 'opaque' : 'launched',
      launcher: start.launcher,
      startFailure: start.fails
        ? start.reader.reading.lastMessage || changes.changed.join(' ') || 'exit 1'
        : undefined,
      rejectedUnits: start.rejected?.join('\t'),
      reloadPending: start.pendingReload,
      nextFlags: withoutSecrets(changes.command.flags).join(' '),
      javaVersion: command.versions.running,
      nextJavaVersion: command.versions.next,
      editedFiles: list([
        ...before('editedFiles'),
        ...changes.changed,
        ...mounts.notUnderstood,
        ...(hasNewJava ? [command.java] : []),
      ]),
      untestedFiles: list(notUnderstood),
      unusableFiles: list(unusable),
      unwritableFolder: rewrites ? command.readOnlyFolder : undefined,
      unreadFiles: list(changes.unreadable),
      unfollowedFiles: list([...start.reader.reading.withUnknownInputs]),
      unseenScripts: list(changes.unseen),
      newestInputAt: String(newestChange([...before('judgedFiles'), ...changes.inputs], files)),
      untriedSettings: [...server.settings, ...recorded, ...removed.map((name) => [name, ''])]
        .flatMap(([name, value]) => (isTriedSetting(`${name}=${value}`) ? [] : name))
        .join(' '),
      untriedFlags: command.untriedFlags.join(' '),
      usedPort: command.usedPort,
      changedJars: hasNewJars ? 'yes' : undefined,
      changedSecrets: [...before('changedSecrets'), ...changedSecrets(next)].join('\t'),
      nextAddresses: next.addresses.join(' '),
      namedPorts: ports.join(' '),
      droppedPorts: namedPorts(next, next.running.command.flags)
        .filter((it) => !ports.includes(it))
        .join(' '),
      ephemeralPorts: files.facts.record('ephemeralPorts').trim().replace(/\s+/, ' '),
      inputFingerprints: [server.values.get('inputFingerprints'), ...changes.fingerprints].join(' '),
      fileQuestions: files.questionsAboutExisting().join('\t'),
      ...trial,
    };
  }

  async #try(host: InspectedHost, { values, settings }: CollectedServer, next: NextStart, check: StartCheck) {
    const { running, command, files } = next;
    if (!check.withTrial) return { trial: 'skipped' };
    const isReplicated = [...settings.keys()].some((name) => name.startsWith('server.'));
    const usedPorts =
      [values.get('listeningPorts'), ...settings.values()].join(' ').match(/\d+/g)?.map(Number) ?? [];
    const attempt = async (trial: TrialCommand): Promise<TrialResult> => {
      const key = JSON.stringify([{ ...trial, settings: [...trial.settings] }, command.changeTimes]);
      const earlier = this.#trials.get(key);
      if (earlier?.kind === 'passed') return earlier;
      if (!(Number(files.facts.record('availableKiB')) >= trialMemoryKiBMin)) return { kind: 'noMemory' };
      host.announceTrial();
      const result = await runTrial(trial, { pid: values.get('pid') ?? '', usedPorts, run: host.runTrial });
      this.#trials.set(key, result);
      return result;
    };
    const result = await attempt({ ...next.changes.command, ...command, settings, isReplicated });
    if (result.kind !== 'failed')
      return { trial: result.kind, nextRelease: result.kind === 'passed' ? result.release : undefined };
    // The running command is known to work, so if it fails here too, the trial proves nothing.
    const jars = running.openFiles.filter((path) => /\.jar(?: \(deleted\))?$/.test(path));
    const isIntact = [running.program, ...jars].every((path) => files.status(path)?.isEdited === false);
    const earlier = values.has('editedConfig')
      ? (check.settings.get(values.get('name') ?? '') ?? basicSettings(settings))
      : settings;
    const unchanged = {
      ...running.command,
      java: running.program,
      jars,
      settings: earlier,
      isReplicated,
      hasNewSizes: false,
    };
    const control = isIntact && jars.length > 0 ? await attempt(unchanged) : undefined;
    const isAlike =
      control?.kind === 'failed' &&
      control.output.replace(/\S*[\d/]\S*/g, '') === result.output.replace(/\S*[\d/]\S*/g, '');
    return { trial: isAlike ? 'inconclusive' : 'failed', trialOutput: result.output };
  }
}

const newestChange = (paths: readonly string[], files: HostFiles): number =>
  Math.max(
    0,
    ...paths.map((path) => files.status(path)).map((it) => (it?.kind === 'file' ? it.changedAt : 0)),
  );

/** The security flags with a new value that the manifest hides. Opening a store tests its password. */
function changedSecrets({ changes, running }: NextStart): readonly string[] {
  const [before, after] = [running.command.flags, changes.command.flags];
  const hidden = withoutSecrets(before);
  return withoutSecrets(after.filter((flag) => securityName.test(flag) && !before.includes(flag)))
    .filter((flag) => hidden.includes(flag) && !flag.includes('Store.password='))
    .map((flag) => flag.replace(/=.*/, ''));
}

/** A change that Muster does not understand may create a path that is missing now. */
function sortObstacles({ changes, command, files }: NextStart, mounts: ReturnType<typeof judgeMounts>) {
  const { start } = changes;
  const unusable = [start, command, mounts].flatMap((it) => it.unusable);
  const unproven = command.unusable.filter(
    (it) => changes.notUnderstood.length > 0 && files.status(it)?.kind === 'absent',
  );
  return {
    unusable: unusable.filter((path) => !unproven.includes(path)),
    notUnderstood: [...[changes, command, mounts].flatMap((it) => it.notUnderstood), ...start.inactive],
  };
}

/** What an empty server needs, for a process whose own settings are no longer known. */
const basicSettings = (settings: ReadonlyMap<string, string>) =>
  new Map([
    ['initLimit', '10'],
    ['syncLimit', '5'],
    ['admin.enableServer', settings.get('admin.enableServer') ?? 'true'],
  ]);

/** Java resolves a name to its first IPv4 address, and takes it from `jdk.net.hosts.file` if that is set. */
function resolveNames(settings: ReadonlyMap<string, string>, flags: readonly string[], files: HostFiles) {
  const names = [...settings].flatMap(([name, value]) => {
    const server = parseServerSetting(name, value);
    if (server) return [...server.hosts, server.client?.host ?? ''];
    return /Address$|httpHost$/.test(name) ? value : [];
  });
  const hostsFile = propertyIn(flags, 'jdk.net.hosts.file');
  return [...new Set(names)]
    .filter((name) => /^[a-z][\w.-]*$/i.test(name))
    .map((name) => {
      const lines = hostsFile
        ? files
            .text(hostsFile)
            ?.split('\n')
            .filter((line) => line.replace(/#.*/, '').split(/\s+/).includes(name))
        : files.facts.ask('addresses', name)?.split('\n');
      const found = lines?.flatMap((line) => /^\s*([\da-f.:]+)\s/i.exec(line)?.[1] ?? []) ?? [];
      return `${name}=${found.find((it) => !it.includes(':')) ?? found[0] ?? ''}`;
    });
}

/** The ports of the running process that these flags name, directly or in a file such as that of an agent. */
function namedPorts({ running, changes, files }: NextStart, flags: readonly string[]): readonly string[] {
  const { outside } = sortFlags(flags);
  const texts = changes.inputs
    .filter((path) => outside.some((flag) => flag.includes(path)))
    .map((path) => files.text(path));
  // Jolokia's agent has a default port.
  const numbers = new Set(
    [...outside, ...texts]
      .join(' ')
      .replace(/jolokia/g, ' 8778 ')
      .match(/\d+/g),
  );
  return (
    running.collected
      .get('ownPorts')
      ?.split(' ')
      .filter((port) => numbers.has(port)) ?? []
  );
}

/** A mount of a single file keeps showing it after an editor has replaced it on the host. */
const staleMounts = (files: HostFiles): readonly string[] =>
  [...files.facts.record('mounts').matchAll(/^\S+ \S+ \S+ \S+\/\/deleted (\S+) /gm)].map(
    ([, path = '']) => path,
  );

function judgeMounts({ mounted, files, running, changes }: NextStart, values: ReadonlyMap<string, string>) {
  const isReadable = ({ next }: MountedFile) => {
    const shift =
      String(next?.uid) === running.user.id ? 6 : running.groupIds.includes(String(next?.gid)) ? 3 : 0;
    return next === null || running.user.id === '0' || ((next.mode >> shift) & 4) !== 0;
  };
  const isChecked = ({ path, isSame, next }: MountedFile) =>
    isSame || (path === values.get('config') && next !== null);
  const inputs = [...changes.inputs, ...(values.get('judgedFiles')?.split('\t') ?? [])];
  const unread = staleMounts(files).filter(
    (path) => inputs.includes(path) && !mounted.some((it) => it.path === path),
  );
  return {
    unusable: mounted.flatMap((it) => (isReadable(it) ? [] : it.path)),
    notUnderstood: [...mounted.flatMap((it) => (isChecked(it) ? [] : it.path)), ...unread],
  };
}
