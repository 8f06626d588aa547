/** The commands that stop and start a server and reach its files, for each kind of supervisor. */
import { shellQuote as quote } from '#base/command-text.ts';
import { concatText, type DisplayText, joinText } from '#i18n/message.ts';
import { hostsMessages } from '#i18n/messages/hosts.en.ts';
import { planMessages as messages } from '#i18n/messages/plan.en.ts';
import { startMessages } from '#i18n/messages/start.en.ts';
import type { Site, StartFacts } from '../site.ts';
import { isSecurityFlag, requiredPart } from '../start-check.ts';
import {
  type Arguments,
  type CommandSequence,
  printCommand,
  printSteps,
  variable,
} from './command-sequence.ts';
import { dockerCommands, folderVariables, stoppedStatuses } from './docker.ts';
import { PodCommands, stoppedImage } from './kubernetes.ts';

export interface Command {
  /** The shell command, or null if the evidence does not show a command. */
  readonly command: string | null;
  readonly runOn: 'local' | 'server' | 'client';
  readonly user?: string | undefined;
}

export interface Supervisor {
  /** The stop command also keeps the server from being restarted. */
  readonly stop: Command;
  readonly stopNote: DisplayText;
  readonly start: Command;
  /** The part of `start` that an interrupted run can have left undone although the server runs. */
  readonly finishStart?: string;
  /** Runs in the same place as `start`, and fails if that is missing or forbidden. It runs none of the server's scripts. */
  readonly checkStart?: string | undefined;
  /** Runs the start script to have it print its command, and fails if that command would not work. */
  readonly previewStart?: string | undefined;
  /** The unit, script or container that `stop` and `start` use. */
  readonly name?: string;
  /** Tests for the place where `stop` and `start` run. By default, a server that is not running is stopped. */
  readonly isRunning: string;
  readonly isStopped?: string;
  /** Tests, while there is no process, whether the supervisor is still running the start. */
  readonly isStarting?: string;
  /** Tests whether the process in the evidence still runs. */
  readonly isSameProcess?: string | undefined;
  /** Runs a script beside the running server. */
  inServer(script: string): Command;
  /** Runs a script on the files of the stopped server. */
  onFiles(script: string | null): Command;
  /** A local command that passes its standard input to such a script. */
  withInput(script: string): string | null;
  /** A local command that runs the script of `muster collect` from its standard input. */
  readonly shell: string | null;
  /** The same in a second container, for a server that has no process or crashes during the collection. */
  readonly helperShell?: string;
  /** Local commands that save what that script cannot reach, in files whose names start with `stem`. */
  readonly saveOutput?: (stem: string) => string;
  /** Undoes what `stop` did to the whole ensemble. */
  readonly resume?: string;
}

export const local = (command: string | null): Command => ({ command, runOn: 'local' });

const processesCommand = ({ config = '', dataDir = '' }: Site) => `zkpids ${quote(config)} ${quote(dataDir)}`;

/** A server with `zookeeper.datadir.autocreate=false` does not start on a new disk until its folders exist. */
const createFolders = ({ start, dataDir, dataLogDir }: Site): readonly string[] =>
  dataDir && dataLogDir && start?.expected?.flags.includes('-Dzookeeper.datadir.autocreate=false')
    ? ['create_like "$D"/version-2 "$D"', 'create_like "$L"/version-2 "$L"']
    : [];

/** The command names no value that may be secret, because the collection has removed those. */
function chooseLauncher(script: string, { expected, launcher }: StartFacts): string {
  const flags = expected?.flags ?? [];
  // The check has judged the flags that this launcher gives, and a person may have changed them on purpose.
  if (launcher !== undefined) return `choose_launcher ${script} '' '' ${launcher}`;
  const required = flags.filter(isSecurityFlag).map(requiredPart);
  const shown = flags.map((flag) => flag.replace('[removed]', ''));
  return `choose_launcher ${script} ${quote(required.join(' '))} ${quote(shown.join(' '))}`;
}

function onHost(site: Site): Supervisor {
  const { ssh, isLocal, usesSudo, user } = site;
  const host = `${ssh?.port === undefined ? '' : `-p ${ssh.port} `}${ssh?.destination ?? site.host ?? 'HOST'}`;
  const posixOnly = (command: string | null) => (site.deploymentName === 'windows' ? null : command);
  const run = (script: string | null): Command => ({ command: posixOnly(script), runOn: 'server', user });
  const sh = usesSudo ? 'sudo sh' : 'sh';
  return {
    stop: run(null),
    stopNote: site.deploymentName === 'windows' ? messages.stopWindows : messages.stopManual,
    start: run(null),
    isRunning: `${processesCommand(site)} | grep -q .`,
    isSameProcess: site.pid && `${processesCommand(site)} | grep -qw ${site.pid}`,
    inServer: run,
    onFiles: run,
    withInput(script) {
      const inShell = `${sh} -c ${quote(script)}`;
      return posixOnly(isLocal ? inShell : `ssh ${host} ${quote(usesSudo ? inShell : script)}`);
    },
    shell: posixOnly(isLocal ? sh : `ssh ${host} ${sh}`),
  };
}

/** Ends the process if the stop script has left it running. */
function endProcess(site: Site): readonly string[] {
  const { isSameProcess, isRunning } = onHost(site);
  const kill = (signal: string) => (isSameProcess ? `! ${isSameProcess} || kill ${signal}${site.pid}` : ':');
  return [
    kill(''),
    `n=0; while ${isRunning}; do [ $((n += 1)) -lt 30 ] || exit; [ $n != 10 ] || ${kill('-9 ')}; sleep 1; done`,
  ];
}

const asRoot = (...statements: readonly string[]): Command => ({
  command: statements.join('; '),
  runOn: 'server',
  user: 'root',
});

function withInitScript(site: Site, name: string): Supervisor {
  return {
    ...onHost(site),
    name,
    checkStart: `check_script ${name}`,
    stop: asRoot(`${name} stop`, ...endProcess(site)),
    stopNote: messages.stopScript,
    start: asRoot(...createFolders(site), `${name} start`),
  };
}

function withScripts(site: Site): Supervisor {
  if (site.initScript !== undefined) return withInitScript(site, quote(site.initScript));
  const host = onHost(site);
  const { sharesHost, deployment, startPaths } = site;
  const scripts = deployment?.scripts;
  const config = startPaths?.config ?? site.config;
  const home = /^(.+)\/bin\/[^/]+$/.exec(startPaths?.script ?? '')?.[1] ?? site.home;
  if (
    scripts === undefined ||
    config === undefined ||
    (home === undefined && scripts.start.includes('{home}'))
  )
    return host;
  const filled = (template: string) =>
    template.replace(/\{(home|config)\}/g, (_, name) => quote(name === 'home' ? (home ?? '') : config));
  const name = filled(scripts.start.replace(/ .*/, ''));
  // Relative paths in its settings depend on the folder in which it was started.
  const enterFolder = startPaths?.folder ? `cd ${quote(startPaths.folder)} 2>/dev/null || cd /; ` : '';
  const previewStart = site.start && `${enterFolder}${chooseLauncher(name, site.start)}`;
  const checkStart = site.start && `check_script ${name}`;
  const cleanUp = site.dataDir === undefined ? [] : ['remove_stale_pid_file'];
  // Without its pid file, `zkServer.sh stop` does nothing and exits with 0. A frozen JVM ignores its signal.
  const stop = [
    ...(previewStart && site.pid ? [previewStart] : []),
    ...cleanUp,
    `${previewStart && site.pid ? '$launcher ' : ''}${filled(scripts.stop)}`,
    ...endProcess(site),
  ];
  const launch = `${previewStart ? `${previewStart}; $launcher ` : ''}${filled(scripts.start)}`;
  const start = host.onFiles([...createFolders(site), ...cleanUp, launch].join('; '));
  if (sharesHost && scripts.stopsAll) return { ...host, name, start, checkStart, previewStart };
  return {
    ...host,
    name,
    start,
    checkStart,
    previewStart,
    stop: host.onFiles(stop.join('; ')),
    stopNote: messages.stopScript,
  };
}

/** Names the other units that a stop of this server affects. */
export const dependentUnitTexts = ({ name: server, supervisor, dependentUnits = [] }: Site) =>
  supervisor === 'systemd' && dependentUnits.length > 0
    ? [startMessages.dependentUnits({ server, units: dependentUnits.join(', ') })]
    : [];

function withSystemd(site: Site): Supervisor {
  const unit = `${site.unit ?? 'zookeeper'}.service`;
  return {
    ...onHost(site),
    name: unit,
    checkStart: `! systemctl show -p LoadState ${unit} | grep -E '=(masked|not-found|bad-setting|error)'`,
    stop: asRoot(`stop_unit ${unit}`),
    stopNote: joinText([messages.stopSystemd, ...dependentUnitTexts(site)], ' '),
    start: asRoot(...createFolders(site), `start_unit ${unit}`),
    // The unit of an init script stays active without a process, and one that keeps failing waits in `auto-restart`.
    isStarting: `unit_property ${unit} SubState | grep -Eq '^(running|start|condition|reload)'`,
    finishStart: `start_dependents ${unit}`,
    isStopped: `! ${onHost(site).isRunning} && ! systemctl is-active ${unit} | grep -q ^activ`,
  };
}

const subshell = (commands: readonly string[]) => `( ${commands.join(' &&\n      ')} )`;

function withDocker({ name, container = name, context }: Site): Supervisor {
  const docker = dockerCommands(container, context);
  const inspect = (format: string) => printCommand(docker.inspect(format));
  const status = inspect('{{.State.Status}}');
  const expansions: Readonly<Record<string, string>> = {
    image: `"$(${inspect('{{.Image}}')})"`,
    user: `"$(${inspect('{{.Config.User}}')})"`,
    variables: `$(${inspect('{{range .Config.Env}}{{println .}}{{end}}')} | sed -En 's,^(${folderVariables}=[^ ]*)$,-e \\1,p')`,
  };
  const helper = (...options: Arguments) =>
    printCommand(docker.helperShell(variable('image'), variable('user'), options)).replace(
      /"\$(\w+)"/g,
      (text, key) => expansions[key] ?? text,
    );
  const withInput = (script: string) => `${helper()} -c ${quote(script)}`;
  // The next plan takes the archive's name for the container, unless the manifest has another.
  const identity = container === name ? [] : ['-e', `MUSTER_CONTAINER=${container}`];
  return {
    stop: local(subshell(printSteps(docker.stop))),
    stopNote: messages.stopDocker,
    name: `container/${container}`,
    start: local(subshell(printSteps(docker.start))),
    isRunning: `${status} | grep -qx running`,
    isStopped: `${status} | grep -Eqx '${stoppedStatuses.join('|')}'`,
    inServer: (script) => local(`${printCommand(docker.exec())} ${script}`),
    onFiles: (script) => local(script && withInput(script)),
    withInput,
    shell: `${printCommand(docker.exec('-i', ...identity))} sh`,
    helperShell: `${helper(variable('variables'), ...identity)} -s volumes`,
    saveOutput: (stem) => `${printCommand(docker.logs)} > ${stem}.log 2>&1`,
  };
}

function withKubernetes(site: Site): Supervisor {
  const { name, pod = name, context, namespace, deployment, container = deployment?.image?.container } = site;
  const operator = deployment?.image?.operator;
  const statefulSet =
    site.mayBeAbsent && operator !== 'strimzi' ? /^(.+)-[1-9]\d*$/.exec(pod)?.[1] : undefined;
  const strimziCluster = operator === 'strimzi' ? pod.replace(/-zookeeper-\d+$/, '') : undefined;
  const commands = new PodCommands({
    context,
    namespace,
    pod,
    statefulSet,
    strimziCluster,
    container: container ?? variable('c'),
  });
  // A collection records the container's name. Until then, it is the first that is not named like a sidecar.
  const names = commands.get(
    '{.spec.containers[*].name}',
    `pod/${statefulSet === undefined ? pod : `${statefulSet}-0`}`,
  );
  const lookUp = `c=$(${printCommand(names)} | tr ' ' '\\n' | grep -Ev 'exporter|jmx|metrics|proxy|sidecar' | head -n 1)`;
  const inPod = (command: string) => (container === undefined ? `{ ${lookUp} && ${command}; }` : command);
  const print = (sequence: CommandSequence) => subshell(printSteps(sequence));
  const inServer = (script: string) => inPod(`${printCommand(commands.exec(pod))} ${script}`);
  const inHelper = `${printCommand(commands.exec(commands.helper, '-i'))} sh`;
  const withInput = (script: string) => inPod(`${inHelper} -c ${quote(script)}`);
  const note = messages.stopKubernetes({ copy: commands.helper });
  const resume = commands.operator()?.resume;
  return {
    name: `pod/${pod}`,
    stop: local(inPod(print(commands.stop()))),
    stopNote: operator === 'pravega' ? concatText`${hostsMessages.stopOperator} ${note}` : note,
    start: local(inPod(print(commands.start()))),
    isRunning: inServer('true 2>/dev/null'),
    isStopped: `${inPod(printCommand(commands.state()))} | grep -qx ${stoppedImage},`,
    inServer: (script) => local(inServer(script)),
    onFiles: (script) => local(script && withInput(script)),
    withInput,
    shell: inPod(`${printCommand(commands.exec(pod, '-i'))} sh`),
    helperShell: inPod(`{ ${print(commands.createHelper())} >&2 && ${inHelper} -s volumes; }`),
    saveOutput: (stem) =>
      `${inPod(`{ ${commands.logs().map(printCommand).join(' 2>/dev/null; ')}; }`)} > ${stem}.log`,
    ...(resume && { resume: printCommand(resume) }),
  };
}

function withEngine(site: Site): Supervisor {
  const member = `${site.id} --data ${quote(site.engineFolder ?? '')}`;
  return {
    ...onHost({ ...site, isLocal: true }),
    stop: local(`muster stop ${member}`),
    stopNote: '',
    start: local(`muster start ${member}`),
    inServer: local,
    onFiles: local,
  };
}

const supervisors = {
  manual: onHost,
  script: withScripts,
  systemd: withSystemd,
  docker: withDocker,
  kubernetes: withKubernetes,
  engine: withEngine,
};

export const supervisorFor = (site: Site): Supervisor => supervisors[site.supervisor](site);
