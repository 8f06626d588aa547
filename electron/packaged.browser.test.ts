// Tests the packaged app outside the checkout, loaded from its asar archive with Electron fuses set.

import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { FuseV1Options, getCurrentFuseWire } from '@electron/fuses';
import { build } from 'electron-builder';
import { chromium, type Page } from 'playwright-core';
import { afterAll, assert, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import config from '#build/electron-builder.config.js';
import { repositoryRoot } from '#build/make.js';
import { quoteArgument } from '#control/console-server/invocation.ts';
import { descendantsOf } from '#control/supervisor/testing/process-tree.ts';
import { electronBinary, startDrill, stillRunning, waitForDrillPassed } from '#electron/testing/desktop.ts';
import { loadPtyLibrary } from '#features/shared/terminal/pty.ts';
import { watchPageErrors } from '#renderer/testing/page-errors.ts';
import { connectTerminalClient } from '#verify/e2e/testing/terminal-client.ts';

// On Windows, the app is installed in a folder that has the user's name.
const folder = realpathSync.native(mkdtempSync(join(tmpdir(), 'muster 用户é-')));
const output = join(folder, 'release');
const { platform, arch } = process;
const suffix = arch === 'x64' ? '' : `-${arch}`;
const layouts = {
  linux: {
    target: 'linux',
    app: `linux${suffix}-unpacked`,
    program: 'muster-desktop',
    command: 'resources/bin/muster',
  },
  darwin: {
    target: 'mac',
    app: `mac${suffix}/Muster.app/Contents`,
    program: 'MacOS/Muster',
    command: 'Resources/bin/muster',
  },
  win32: {
    target: 'win',
    app: `win${suffix}-unpacked`,
    program: 'Muster.exe',
    command: 'resources/bin/muster.cmd',
  },
};
const layout = layouts[platform as keyof typeof layouts];
const executable = join(output, layout.app, layout.program);
const launcher = join(output, layout.app, layout.command);
const isWindows = platform === 'win32';
const env = {
  ...process.env,
  MUSTER_COMMAND: undefined,
  MUSTER_HOME: folder,
  ...(isWindows ? {} : { PATH: '/usr/bin:/bin' }),
};

/** Runs the app's `muster` command. Windows runs a batch file only through a shell. */
async function muster(...args: readonly string[]): Promise<string> {
  const options = { cwd: folder, env, timeout: 120_000, shell: isWindows };
  return (await promisify(execFile)(isWindows ? quoteArgument(launcher) : launcher, args, options)).stdout;
}

beforeAll(async () => {
  const electronFuses = { ...config.electronFuses };
  // The binary under test may be older than this fuse.
  if (!(FuseV1Options.GrantFileProtocolExtraPrivileges in (await getCurrentFuseWire(electronBinary()))))
    delete electronFuses.grantFileProtocolExtraPrivileges;
  await build({
    projectDir: repositoryRoot,
    [layout.target]: ['dir'],
    config: {
      ...config,
      electronFuses,
      electronDist: join(electronBinary(), platform === 'darwin' ? '../../../..' : '..'),
      directories: { ...config.directories, output },
    },
  });
});
afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

it('sets the Electron fuses', async () => {
  const wire = await getCurrentFuseWire(executable);
  const {
    RunAsNode,
    EnableNodeOptionsEnvironmentVariable,
    EnableNodeCliInspectArguments,
    OnlyLoadAppFromAsar,
  } = FuseV1Options;
  const states = [
    RunAsNode,
    EnableNodeOptionsEnvironmentVariable,
    EnableNodeCliInspectArguments,
    OnlyLoadAppFromAsar,
  ].map((fuse) => String.fromCharCode(Number(wire[fuse])));
  expect(states).toEqual(['0', '0', '0', '1']);
});

it('provides the muster command, with its exit codes and its own path in messages', async () => {
  await expect(muster('status')).rejects.toMatchObject({
    code: 3,
    stderr: expect.stringContaining(`${quoteArgument(launcher)} up`),
  });
  expect(await muster('runbook', 'no-quorum')).toContain('majority');
  expect(await muster('drill', 'run', 'D01', '--operator', 'reference', '--hold', '1s', '--json')).toContain(
    '"result":"passed"',
  );
});

/** Runs the command in a terminal, with its standard output redirected to a file. */
function startRedirected(args: string, home: string) {
  const library = loadPtyLibrary();
  assert(library.ok);
  const file = join(home, 'redirected.txt');
  const terminal = library.value.spawn(isWindows ? 'cmd.exe' : '/bin/sh', [], {
    name: 'xterm-256color',
    cols: 500,
    rows: 50,
    cwd: folder,
    env: { ...env, MUSTER_HOME: home },
  });
  terminal.write(`${quoteArgument(launcher)} ${args} > ${quoteArgument(file)}\r`);
  let shown = '';
  terminal.onData((text) => {
    shown += text;
  });
  onTestFinished(() => void process.kill(terminal.pid, 'SIGKILL'));
  const written = () => (existsSync(file) ? readFileSync(file, 'utf8') : '');
  return { terminal, shown: () => shown, written };
}

describe('the muster command with its output redirected', () => {
  const patiently = { timeout: 60_000 };

  it('asks for a password, reads it from the keyboard, and shows its error', async () => {
    await muster('connect', '127.0.0.1:1', '--digest', 'admin', '--save-only', '--name', 'closed');
    const { terminal, shown, written } = startRedirected('get /a --connection closed', folder);
    await expect.poll(shown, patiently).toContain('Password for admin');
    terminal.write('typed-secret\r');
    await expect.poll(shown, patiently).toContain('connection refused');
    expect(shown()).not.toContain('typed-secret');
    expect(written()).toBe('');
  });

  it('starts jobs that can gain privileges, and stops them in order on Ctrl-C', async () => {
    const home = mkdtempSync(join(folder, 'home-'));
    const { terminal, written } = startRedirected('up --no-open --json --client-port 0 --members 1', home);
    await expect.poll(written, patiently).toMatch(/"ready":true.*\n/);
    const [{ pid }] = JSON.parse(written()).members;
    const restriction = (of: number) =>
      /^NoNewPrivs:.*/m.exec(readFileSync(`/proc/${of}/status`, 'utf8'))?.[0];
    if (platform === 'linux') expect(restriction(pid)).toBe(restriction(process.pid));
    expect(readdirSync(join(home, 'instances'))).not.toEqual([]);
    terminal.write('\x03');
    await expect.poll(() => readdirSync(join(home, 'instances')), patiently).toEqual([]);
    await expect.poll(() => stillRunning([pid])).toEqual([]);
  });
});

async function launch() {
  const child = spawn(executable, ['--client-port', '0', '--json', '--remote-debugging-port=0'], {
    cwd: folder,
    env,
  });
  const exited = once(child, 'exit');
  let log = '';
  child.stderr.on('data', (chunk) => {
    log += chunk;
  });
  let printed = '';
  child.stdout.on('data', (chunk) => {
    printed += chunk;
  });
  // On Windows, Electron first prints an empty line.
  await vi.waitUntil(() => /\S\r?\n/.test(printed), { timeout: 120_000 });
  const { members, console: address }: { console: string; members: { pid: number }[] } = JSON.parse(printed);
  return {
    child,
    exited,
    members,
    address,
    log: () => log,
    descendants: (text?: string) => descendantsOf(child.pid ?? Number.NaN, text),
  };
}

async function backupNames(): Promise<readonly string[]> {
  const { backups }: { backups: { name: string }[] } = JSON.parse(await muster('backup', 'list', '--json'));
  return backups.map(({ name }) => name);
}

describe('the running app', () => {
  let app: Awaited<ReturnType<typeof launch>>;

  // The tests share one app, which is started again only if a test has ended it.
  beforeEach(async () => {
    if (app === undefined || app.child.exitCode !== null || app.child.signalCode !== null)
      app = await launch();
  });
  afterAll(async () => {
    app?.child.kill('SIGKILL');
    await app?.exited;
  });

  /** Attaches to the window until the test ends. */
  async function attach(): Promise<Page> {
    const browser = await chromium.connectOverCDP(/ws:\S+/.exec(app.log())?.[0] ?? app.log(), {
      noDefaults: true,
    });
    onTestFinished(() => browser.close());
    const page = browser.contexts()[0]?.pages()[0];
    assert(page !== undefined);
    watchPageErrors(page.context());
    page.setDefaultTimeout(60_000);
    return page;
  }

  async function showZnode(name: string, value: string): Promise<Page> {
    const page = await attach();
    await page.getByRole('link', { name: 'Znodes', exact: true }).first().click();
    await page.getByRole('treeitem', { name }).click();
    await page.getByText(value, { exact: true }).first().waitFor();
    return page;
  }

  it("starts the members with V8's options", () => {
    const pids = app.members.map(({ pid }) => pid);
    expect(app.descendants('--js-flags=--min-semi-space-size')).toEqual(expect.arrayContaining(pids));
  });

  it('reopens the console after a renderer crash, while the members keep running', async () => {
    const renderers = () => app.descendants('--type=renderer');
    await muster('create', '/before-crash', 'kept');
    const crashed = renderers();
    expect(crashed).not.toEqual([]);
    for (const pid of crashed) process.kill(pid, 'SIGKILL');
    await expect.poll(() => renderers().filter((pid) => !crashed.includes(pid))).not.toEqual([]);
    expect(stillRunning(app.members.map(({ pid }) => pid))).toHaveLength(3);
    await showZnode('before-crash', 'kept');
  });

  it('shows a znode and its later changes', async () => {
    await muster('create', '/browsed', 'first');
    const page = await showZnode('browsed', 'first');
    await muster('set', '/browsed', 'second');
    await page.getByText('second', { exact: true }).first().waitFor();
  });

  it('has a terminal in its window, but not at the address that it prints', async () => {
    const page = await attach();
    await page.getByRole('button', { name: 'Terminal', exact: true }).click();
    await page.getByRole('textbox', { name: 'Terminal input' }).pressSequentially('muster ls /zookeeper\n');
    await page.getByRole('region', { name: 'Terminal' }).getByText('quota').waitFor();
    await page.getByRole('button', { name: 'Hide terminal' }).click();
    const { send } = await connectTerminalClient(app.address);
    expect(await send('terminal.open')).toContain('The terminal is off');
  });

  it('takes a backup', async () => {
    const before = await backupNames();
    const page = await attach();
    await page.getByRole('link', { name: 'Recovery', exact: true }).first().click();
    await page.getByRole('link', { name: 'Backups', exact: true }).click();
    await page.getByRole('button', { name: 'Take a backup' }).first().click();
    await page.getByRole('heading', { name: 'Selected backup' }).waitFor();
    await expect
      .poll(async () => (await backupNames()).filter((name) => !before.includes(name)))
      .not.toEqual([]);
  });

  it('restores a backup', async () => {
    await muster('create', '/config', 'original');
    const { backup } = JSON.parse(await muster('backup', 'take', '--json'));
    await muster('set', '/config', 'changed');
    const page = await showZnode('config', 'changed');
    const restore = ['backup', 'restore', backup.name];
    const plan = /--confirm ([\w-]+)/.exec(await muster(...restore, '--dry-run'))?.[1] ?? '';
    await muster(...restore, '--confirm', plan);
    await page.getByText('original', { exact: true }).first().waitFor();
  });

  it('runs a drill', { tags: ['exhaustive'], timeout: 300_000 }, async () => {
    const page = await attach();
    const member = await startDrill(page);
    await page
      .getByRole('main')
      .getByRole('button', { name: `Start member ${member}` })
      .click();
    await waitForDrillPassed(page);
  });

  it('stops every process on SIGTERM', { tags: ['posix'] }, async () => {
    const pids = app.descendants();
    app.child.kill('SIGTERM');
    expect(await app.exited).toEqual([0, null]);
    await expect.poll(() => stillRunning(pids)).toEqual([]);
  });
});
