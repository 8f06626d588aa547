/** Entry point of the desktop app: opens the window, or runs a `muster` command. */
import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { app, dialog, powerSaveBlocker, utilityProcess } from 'electron';
import { defaultEngine } from '#api/engine/engines.ts';
import { areFailuresContained } from '#cli/ensemble/contain-failures.ts';
import { announce, dataFolderOf, type UpOptions, untilReady } from '#cli/ensemble/up.ts';
import { ignoreClosedOutput, runCli } from '#cli/run-cli.ts';
import { type CliFailure, exitCodes, formatOf, printLine, reportFailure } from '#cli/shared/outcome.ts';
import { runtime } from '#cli/shared/runtime.ts';
import { stopSignals } from '#cli/shared/stop-signals.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { childNodeOptions } from '#control/supervisor/child-process-spawn.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { hideSecretEnvironment } from '#control/supervisor/secret-environment.ts';
import { installedCommand, packagedCommand } from './command-line.ts';
import { DesktopApp } from './desktop-app.ts';
import { EngineChoice } from './engine-choice.ts';
import { EngineSwitch } from './engine-switch.ts';
import { createHost } from './host.ts';
import { readLoginEnvironment } from './login-environment.ts';
import { parseLaunch } from './shell-options.ts';
import { createUtilitySpawn } from './utility-spawn.ts';

hideSecretEnvironment();
const home = stateFolder(hostContext());
const launch = parseLaunch(process.argv.slice(1), process.defaultApp === true);
/** `npm start` falls back to the browser unless this line appears on standard error. */
const startedMarker = process.env['MUSTER_STARTED_MARKER'];

const hasTerminal = launch.kind !== 'window' || startedMarker !== undefined || process.stderr.isTTY;

function signalStarted(): void {
  if (startedMarker !== undefined) process.stderr.write(`${startedMarker}\n`);
}

/** Electron keeps running when the event loop is empty, and `app.exit` does not flush output. */
async function exit(): Promise<void> {
  await Promise.all(
    [process.stdout, process.stderr].map((stream) => new Promise((resolve) => stream.write('', resolve))),
  );
  app.exit(Number(process.exitCode ?? 0));
}

function exitWith(failure: CliFailure): Promise<void> {
  reportFailure(failure, formatOf({ json: process.argv.includes('--json') }));
  if (!hasTerminal) dialog.showErrorBox(String(failure.what), `${failure.meaning}\n\n${failure.todo}`.trim());
  return exit();
}

/** Chromium's profile holds the single-instance lock, so each data folder has its own profile. */
function selectProfile(name: string): void {
  if (app.commandLine.hasSwitch('user-data-dir')) return;
  const folder = join(home, 'desktop', name);
  makeFolder(folder);
  app.setPath('userData', folder);
}

/** Completes the environment, on which the search for Java, Maven, ssh and the `muster` command depends. */
async function prepareEnvironment(): Promise<void> {
  if (!hasTerminal && process.platform !== 'win32') {
    const variables = await readLoginEnvironment(process.env);
    if (variables.ok) Object.assign(process.env, variables.value);
    else process.stderr.write(`muster: the shell profile was not read: ${variables.error}.\n`);
  }
  if (app.isPackaged) process.env['MUSTER_COMMAND'] ??= installedCommand();
}

/** While a command runs, macOS takes it for the app, and only activates it when the user opens the app. */
function openAnotherInstance(): void {
  execFile('/usr/bin/open', ['-n', join(process.execPath, '../../..')], (failure) => {
    if (failure !== null) process.stderr.write(`muster: the app could not be opened: ${failure.message}\n`);
  });
}

async function runCommand(args: readonly string[]): Promise<void> {
  selectProfile('cli');
  app.dock?.hide();
  // Electron handles a signal by quitting with code 0, which would report an interrupted command as
  // successful.
  app.on('before-quit', () => app.exit(130));
  await Promise.all([app.whenReady(), prepareEnvironment()]);
  if (app.isPackaged) app.on('activate', openAnotherInstance);
  if (['drill', 'restart', 'recover', 'test'].includes(args[0] ?? ''))
    powerSaveBlocker.start('prevent-app-suspension');
  await runCli(args);
  await exit();
}

async function runWindow(options: UpOptions): Promise<void> {
  const choice = new EngineChoice(options, hostContext());
  // The default data folders of both engines share one window.
  const profileFolder = dataFolderOf({ ...options, engine: defaultEngine });
  selectProfile(createHash('sha256').update(profileFolder).digest('hex').slice(0, 12));
  // An AppImage passes --no-sandbox where the sandbox cannot start; enableSandbox() would remove that switch.
  if (!app.commandLine.hasSwitch('no-sandbox')) app.enableSandbox();
  // Windows shows notifications only for the id that the installer registered.
  if (process.platform === 'win32')
    app.setAppUserModelId(app.isPackaged ? 'org.muster.console' : process.execPath);
  if (!app.requestSingleInstanceLock(choice.usesDefaultFolders ? { engine: options.engine ?? null } : {})) {
    signalStarted();
    const place = choice.usesDefaultFolders ? '' : ` on ${profileFolder}`;
    printLine(`Muster is already open${place}. Use --data to start another ensemble.`);
    return exit();
  }
  await Promise.all([app.whenReady(), prepareEnvironment()]);
  choice.applyJava(process.env);
  // Registered after `ready`, these handlers replace Electron's.
  const signals = stopSignals();
  const remembered = choice.rememberedEngine();
  const preferred = await createHost(choice.launchOptions(remembered));
  // The window must open even if the remembered engine has been uninstalled.
  const fallsBack = !preferred.ok && remembered !== null && remembered !== defaultEngine;
  const host = fallsBack ? await createHost(choice.launchOptions(defaultEngine)) : preferred;
  if (!host.ok) {
    signalStarted();
    return exitWith(host.error);
  }
  const { instance, dataFolder } = host.value;
  const engines = new EngineSwitch(host.value, choice);
  const desktop = new DesktopApp(engines, home);
  signals.onForce(() => engines.host.instance?.kill());
  void signals.requested.then(() => desktop.quit());
  await desktop.open();
  void desktop.shown.then(signalStarted);
  if (fallsBack) {
    choice.rememberEngine(defaultEngine);
    desktop.switchEngine(remembered);
  }
  if (instance === null)
    return printLine(
      `Showing the ensemble that is already running on ${dataFolder}; its settings are unchanged.`,
    );
  await untilReady(instance);
  await announce(instance, { ...options, open: false });
}

async function main(): Promise<void> {
  ignoreClosedOutput();
  runtime.spawn = createUtilitySpawn(({ modulePath, args }) =>
    utilityProcess.fork(modulePath, [...args], {
      stdio: ['ignore', 'pipe', 'pipe'],
      // A utility process takes V8's options only in this switch of Chromium.
      execArgv: [`--js-flags=${childNodeOptions.join(' ')}`],
      serviceName: 'Muster member',
    }),
  );
  runtime.command = app.isPackaged
    ? packagedCommand()
    : [
        process.env['npm_node_execpath'] ?? 'node',
        fileURLToPath(new URL('../node/muster.js', import.meta.url)),
      ];
  if (launch.kind === 'window') return runWindow(launch.options);
  signalStarted();
  if (launch.kind === 'cli') return runCommand(launch.args);
  await prepareEnvironment();
  return exitWith(launch.failure);
}

function exitOnError(failure: unknown): void {
  void exitWith({
    exit: exitCodes.refused,
    code: 'internal',
    what: 'Muster stopped because of an unexpected error.',
    meaning: failure instanceof Error ? (failure.stack ?? failure.message) : String(failure),
    todo: `Check that ${home} is writable, then start Muster again.`,
    facts: {},
  });
}

// Electron's default error dialog is unsuitable for a CLI command.
if (launch.kind === 'cli') {
  const onUncaught = (failure: unknown) => areFailuresContained() || exitOnError(failure);
  process.on('uncaughtException', onUncaught).on('unhandledRejection', onUncaught);
}
main().catch(exitOnError);
