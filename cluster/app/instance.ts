/**
 * Starts an instance: the ensemble, its console server and the file through which the CLI discovers it. The
 * CLI and the desktop app share this code.
 */
import type { ProcessState } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { Scope, type Stop } from '#base/scope.ts';
import { publishInstance } from '#control/console-server/instance-file.ts';
import { createLocalInstances } from '#control/console-server/local-instances.ts';
import type {
  CommandInterceptor,
  ConnectionSource,
  ConsoleDiagnosis,
  ConsoleDrills,
} from '#control/console-server/ports.ts';
import { type ConsoleServer, createConsoleServer, createToken } from '#control/console-server/server.ts';
import type { SupervisorOptions } from '#control/supervisor/supervisor-options.ts';
import {
  drillRecordingLimits,
  EnsembleRecorder,
  type FinishedRecording,
  liveRecordingLimits,
} from '#features/practice/recording/recorder.ts';
import { MetricRecorder } from '#features/shared/metrics/recorder.ts';
import { type TerminalAccess, TerminalService } from '#features/shared/terminal/terminal-service.ts';
import { supervisedEnsemble } from '#features/shared/znodes/client/quorum.ts';
import { createZnodes } from '#features/shared/znodes/client/znodes.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { createSupervisor } from './create-supervisor.ts';
import { ensembleBackend } from './ensemble-backend.ts';
import type { InstanceServices } from './feeds.ts';
import { createHandlers } from './handlers.ts';
import type { RehearsalOption, Supervisor } from './supervisor.ts';
import { unassistedHandlers, unassistedSupervisor } from './unassisted.ts';

export interface InstanceOptions extends SupervisorOptions, RehearsalOption {
  readonly drills: ConsoleDrills;
  /** Shared by the process. The main instance closes them; a drill instance does not. */
  readonly connections: ConnectionSource;
  /** Shared by the process. */
  readonly diagnosis?: ConsoleDiagnosis;
  /** Enables the terminal. Shared by the process. */
  readonly terminal?: TerminalAccess | undefined;
  /** The drill run that owns the ensemble, if any. */
  readonly run: {
    readonly name: string;
    readonly interceptor: CommandInterceptor;
    readonly unassisted: boolean;
    /** Receives each command that is typed in the terminal of a member. */
    readonly onTyped?: (member: number, command: string) => void;
    readonly onOutput?: (member: number, line: string) => void;
  } | null;
  /** 0 picks a free port. */
  readonly consolePort: number;
  /** The built renderer. */
  readonly assetsFolder: string;
  readonly preferencesFile: string;
  /** Where running instances are listed (state-folder.ts). */
  readonly instancesFolder: string;
  /** Receives unexpected internal errors. */
  readonly onDefect: (defect: unknown) => void;
}

export interface RunningInstance {
  readonly supervisor: Supervisor;
  readonly console: ConsoleServer;
  readonly services: InstanceServices;
  /** Drills only: starts the charts and the replay now, so that the preparation is not mistaken for the incident. */
  endPreparation(): void;
  /** Ends the recording and returns it, including everything that an unassisted drill withholds. */
  finishRecording(): Promise<FinishedRecording>;
  /** Removes the instance file, closes the console and stops all members. */
  close(): Promise<void>;
  /** Synchronously kills all members and removes the instance file. */
  kill(): void;
}

export interface InstanceFailure {
  readonly code: string;
  readonly what: DisplayText;
  readonly meaning: DisplayText;
  readonly todo: DisplayText;
  readonly facts: ApiError['facts'];
}

/** If any step fails, everything that was started is stopped. */
export async function startInstance(
  options: InstanceOptions,
): Promise<Result<RunningInstance, InstanceFailure>> {
  const supervisor = await createSupervisor(options);
  if (!supervisor.ok) return supervisor;
  const scope = new Scope();
  const terminals = new TerminalService({
    access: options.terminal,
    dataFolder: supervisor.value.dataFolder,
    onTyped: options.run?.onTyped,
    onOutput: options.run?.onOutput,
    memberIds: () => supervisor.value.view().members.map(({ id }) => id),
  });
  supervisor.value.releaseMemberFolders = () => terminals.endShells();
  // The shells end last, so that a server that was started in one is stopped like any other.
  scope.add(() => terminals.close());
  scope.add(() => supervisor.value.close());
  const console = await openConsole(options, { supervisor: supervisor.value, scope, terminals });
  if (!console.ok) {
    await scope.close();
    return console;
  }
  return ok({
    supervisor: supervisor.value,
    console: console.value.server,
    services: console.value.services,
    endPreparation() {
      const { services, fullRecorder } = console.value;
      supervisor.value.endPreparation();
      services.metrics.start();
      for (const recorder of new Set([services.recorder, fullRecorder])) recorder.restart();
    },
    finishRecording: async () => ({
      ...(await console.value.fullRecorder.finish()),
      failures: await supervisor.value.accounts.record(),
    }),
    close: () => scope.close(),
    kill() {
      console.value.withdraw();
      for (const member of supervisor.value.view().members) killNow(member.process);
    },
  });
}

/** The pid is safe to signal: the supervisor reports it only until the process exits. */
function killNow(state: ProcessState): void {
  if (!('pid' in state)) return;
  try {
    process.kill(state.pid, 'SIGKILL');
  } catch (failure) {
    // ESRCH means that the process has just exited.
    if ((failure as NodeJS.ErrnoException).code !== 'ESRCH') throw failure;
  }
}

interface OpenConsole {
  readonly server: ConsoleServer;
  readonly services: InstanceServices;
  readonly fullRecorder: EnsembleRecorder;
  readonly withdraw: Stop;
}

async function openConsole(
  options: InstanceOptions,
  {
    supervisor,
    scope,
    terminals,
  }: { readonly supervisor: Supervisor; readonly terminals: TerminalService; readonly scope: Scope },
): Promise<Result<OpenConsole, InstanceFailure>> {
  const token = createToken();
  const { connect } = supervisor.view();
  const znodes = createZnodes({
    ensemble: supervisedEnsemble(supervisor),
    clientOptions: { role: 'console' },
    ownerCredential: () => supervisor.settings.ownerCredential,
    credential: supervisor.settings.copyCredential,
  });
  scope.add(() => znodes.close());
  scope.add(supervisor.onEvent(({ kind }) => kind === 'ensembleReset' && znodes.forgetZxid()));
  const isUnassisted = options.run?.unassisted === true;
  const visible = isUnassisted ? unassistedSupervisor(supervisor, scope) : supervisor;
  const metrics = new MetricRecorder(visible, () => supervisor.accounts.clients.requests.totals);
  scope.add(() => metrics.close());
  if (options.run === null) metrics.start();
  const limits = options.run === null ? liveRecordingLimits : drillRecordingLimits;
  const recorder = startRecorder(new EnsembleRecorder(visible, limits), scope);
  const fullRecorder = isUnassisted
    ? startRecorder(new EnsembleRecorder(supervisor, limits), scope)
    : recorder;
  try {
    const { assetsFolder, consolePort: port, instancesFolder: folder, onDefect } = options;
    const { dataFolder } = supervisor;
    const { drills, run } = options;
    const localInstances = createLocalInstances(folder, { dataFolder, supervisor: visible });
    const connections = options.connections.forConsole(null);
    const interceptor = run?.interceptor ?? null;
    const parts = {
      supervisor: visible,
      znodes,
      drills,
      metrics,
      recorder,
      localInstances,
      connections,
      interceptor,
    };
    const handlers = { ...createHandlers(supervisor, parts), ...terminals.handlers };
    scope.add(() => drills.close());
    if (run === null) scope.add(() => options.connections.close());
    const server = await createConsoleServer({
      backend: ensembleBackend(
        {
          ...parts,
          handlers: isUnassisted ? unassistedHandlers(handlers) : handlers,
        },
        supervisor.rehearsal !== null,
      ),
      diagnosis: options.diagnosis,
      token,
      port,
      assetsFolder,
      preferencesFile: options.preferencesFile,
      dataFolder,
      onDefect,
    });
    scope.add(() => server.close());
    const withdraw = publishInstance(options.instancesFolder, {
      format: 1,
      pid: process.pid,
      dataFolder,
      url: server.url,
      token,
      connect,
      startedAtMs: Date.now(),
      drill: run?.name ?? null,
      ...(supervisor.rehearsal !== null && { isRehearsal: true }),
      connection: null,
    });
    scope.add(withdraw);
    return ok({ server, services: { ...parts, handlers }, fullRecorder, withdraw });
  } catch (failure) {
    return fail(consoleFailure(options, failure));
  }
}

function startRecorder(recorder: EnsembleRecorder, scope: Scope): EnsembleRecorder {
  scope.add(() => recorder.close());
  recorder.start();
  return recorder;
}

function consoleFailure(
  { consolePort, instancesFolder }: InstanceOptions,
  failure: unknown,
): InstanceFailure {
  const problem = errorText(failure);
  const isPortInUse = (failure as NodeJS.ErrnoException | null)?.code === 'EADDRINUSE';
  return {
    code: isPortInUse ? 'consolePortInUse' : 'consoleUnavailable',
    what: isPortInUse ? `Port ${consolePort} is in use.` : `The console could not be opened: ${problem}`,
    meaning: 'The ensemble was stopped because it cannot be managed without a console.',
    todo: isPortInUse
      ? 'Choose another port with --console-port, or omit the option to use a free port.'
      : `Check that ${instancesFolder} is writable.`,
    facts: { problem },
  };
}
