// `npm start`: opens the desktop window, downloading Electron if needed. Falls back to the browser.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { findElectron, hostContext } from './electron-binary.js';
import { downloadElectron } from './electron-download.js';
import { make, repositoryRoot } from './make.js';
import { checkoutCommand, run } from './run.js';

const windowDeadlineMs = 30_000;
/** These flags suppress the desktop window. */
const terminalFlags = ['--no-open', '--json', '--help', '-h'];
/** The app prints this line once its window is visible, or when it is about to report an error itself. */
const startedMarker = 'muster:started';
const signals = /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP']);

const interruption = new AbortController();
/** @type {import('node:child_process').ChildProcess | undefined} */
let app;

function interrupt() {
  // On Windows, Ctrl-C reaches the app through the console and kill() is never graceful. The app may have to start a
  // server that it has stopped, so only a second Ctrl-C ends it at once.
  if (process.platform !== 'win32' || interruption.signal.aborted) app?.kill('SIGTERM');
  else if (app !== undefined)
    console.error('Waiting for Muster to stop. Press Ctrl-C again to end it at once.');
  interruption.abort();
}

/** Updates one line in a terminal; elsewhere prints a line every 20 MB. @returns {Promise<string | null>} */
async function download(/** @type {string} */ packageFolder) {
  const { isTTY } = process.stdout;
  const clearLine = isTTY ? '\r\x1b[K' : '';
  if (isTTY) process.stdout.write('Downloading Electron…');
  let nextBytes = 0;
  const problem = await downloadElectron({
    packageFolder,
    env: process.env,
    signal: interruption.signal,
    onProgress(bytes, totalBytes) {
      if (bytes < nextBytes && bytes !== totalBytes) return;
      nextBytes = bytes + (isTTY ? 1e6 : 20e6);
      const total = totalBytes > 0 ? ` of ${Math.round(totalBytes / 1e6)}` : '';
      process.stdout.write(
        `${clearLine}Downloading Electron: ${Math.round(bytes / 1e6)}${total} MB${isTTY ? '' : '\n'}`,
      );
    },
  });
  process.stdout.write(clearLine);
  return problem;
}

/**
 * Waits for the app to exit and returns its startup error, if any.
 * @param {string} electron @param {readonly string[]} args @returns {Promise<string | null>}
 */
async function runApp(electron, args) {
  const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env;
  // Electron takes the app's name from package.json only when it is given a folder.
  const child = spawn(electron, [repositoryRoot, ...args], {
    stdio: ['inherit', 'inherit', 'pipe'],
    env: { MUSTER_COMMAND: checkoutCommand(), ...env, MUSTER_STARTED_MARKER: startedMarker },
  });
  app = child;
  /** @type {string[]} */
  const startupLines = [];
  let hasStarted = false;
  const deadline = setTimeout(() => {
    startupLines.splice(0, startupLines.length, `no window after ${windowDeadlineMs / 1_000} s`);
    child.kill('SIGKILL');
  }, windowDeadlineMs);
  const lines = createInterface(child.stderr).on('line', (line) => {
    if (hasStarted) return console.error(line);
    if (line !== startedMarker) return void startupLines.push(line);
    hasStarted = true;
    clearTimeout(deadline);
    // Chromium's own startup log lines begin with a bracket.
    for (const buffered of startupLines) if (!buffered.startsWith('[')) console.error(buffered);
  });
  const drained = once(lines, 'close');
  const [code, signal] = await once(child, 'exit').catch((error) => [null, error.message]);
  clearTimeout(deadline);
  // A browser that the app opened can keep the pipe open.
  await Promise.race([drained, new Promise((resolve) => setTimeout(resolve, 500).unref())]);
  child.stderr.destroy();
  if (!hasStarted) return startupProblem(startupLines, signal ?? `exit code ${code}`);
  process.exitCode = code ?? 1;
  return null;
}

/** @param {readonly string[]} lines @param {string} exit */
function startupProblem(lines, exit) {
  const find = (/** @type {RegExp} */ pattern) => lines.find((line) => pattern.test(line));
  if (find(/FATAL.*(sandbox|zygote|credentials)|SUID sandbox|No usable sandbox|new namespace/i))
    return "Electron's sandbox cannot start (see docs/reference/installation.md)";
  if (find(/Missing X server|cannot open display|connect to Wayland/i)) return 'the display cannot be opened';
  const cause = find(/FATAL|Error: /) ?? lines.findLast((line) => line.trim() !== '') ?? exit;
  return `Electron did not start (${cause.replace(/^\[.*?\]/, '').trim()})`;
}

/** @param {readonly string[]} args @returns {Promise<string | null>} why there is no window; null if there was one */
async function runDesktop(args) {
  const context = hostContext(repositoryRoot);
  let electron = findElectron(context);
  if (electron.kind === 'missing' && electron.canDownload) {
    const problem = await download(context.packageFolder);
    if (problem !== null) return `Electron could not be downloaded (${problem})`;
    electron = findElectron(context);
  }
  if (electron.kind === 'missing') return electron.why;
  await make();
  return interruption.signal.aborted ? null : runApp(electron.file, args);
}

/** @param {readonly string[]} args */
async function start(args) {
  if (!args.some((flag) => terminalFlags.includes(flag))) {
    for (const signal of signals) process.on(signal, interrupt);
    const problem = await runDesktop(args);
    if (problem === null || interruption.signal.aborted) return;
    for (const signal of signals) process.off(signal, interrupt);
    console.log(`Opening the console in the browser: ${problem}.`);
  }
  await run('muster', ['up', ...args]);
}

await start(process.argv.slice(2));
