// Tests the desktop app in Electron. The tests share one MUSTER_HOME and must run in order.
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { descendantsOf } from '#control/supervisor/testing/process-tree.ts';
import { readFileOrEmpty, startDrill, stillRunning, waitForDrillPassed } from '#electron/testing/desktop.ts';
import { type LaunchedApp, launchApp } from '#electron/testing/launched-app.ts';

const home = mkdtempSync(join(tmpdir(), 'muster-shell-'));
/** Fits a screen of 1024 × 768. */
const bounds = { x: 40, y: 50, width: 960, height: 600 };
let muster: LaunchedApp;

beforeAll(async () => {
  muster = await launchApp(home, '--name', 'orders', '--pre-vote', 'off');
});
afterAll(async () => {
  for (const pid of stillRunning([muster.pid])) process.kill(pid, 'SIGKILL');
  rmSync(home, { recursive: true, force: true, maxRetries: 5 });
});

const button = (name: string | RegExp) => muster.page.getByRole('button', { name, exact: true });
const expectCall = (text: string) =>
  expect.poll(muster.calls, { timeout: 90_000 }).toContainEqual(expect.stringContaining(text));
const menuTitles = () =>
  muster.app.evaluate(({ Menu }) => Menu.getApplicationMenu()?.items.map(({ label }) => label));
const processes = async () =>
  (await muster.command('ensemble.read', {})).members.map((member) => member.process);

it('starts an ensemble with the options of muster up', async () => {
  await button(/^Healthy/).waitFor();
  await expect.poll(() => muster.window.evaluate((window) => window.isVisible())).toBe(true);
  expect(await muster.page.title()).toBe('orders · Muster');
  expect(await muster.app.evaluate(({ app }) => app.name)).toBe('Muster');
  expect((await muster.command('ensemble.read', {})).settings.preVote).toBe('off');
});

it('exposes a validating bridge to the page, and no Node or Electron APIs', async () => {
  const exposed = await muster.page.evaluate(async () => ({
    bridge: Object.keys(Reflect.get(globalThis, 'musterDesktop')).sort().join(' '),
    answer: await Reflect.get(globalThis, 'musterDesktop').notify({ title: '', body: '' }),
    leaked: ['require', 'process', 'module', 'Buffer', 'ipcRenderer'].filter((name) => name in globalThis),
  }));
  expect(exposed).toMatchObject({
    bridge:
      'choosePath electronVersion notify onMenuCommand openDataFolder openTerminal platform readPassword savePassword savePdf setPageState switchEngine',
    answer: { ok: false },
    leaked: [],
  });
});

it('opens help, About and a native folder dialog', async () => {
  await muster.clickMenu('about');
  await expectCall('Apache-2.0');
  await muster.clickMenu('shortcuts');
  await muster.page.getByRole('dialog').waitFor();
  await muster.page.keyboard.press('Escape');
  await muster.clickMenu('recovery');
  await muster.page.getByRole('link', { name: 'Backups', exact: true }).click();
  await button('Browse…').first().click();
  await expect.poll(() => muster.page.getByPlaceholder('/var/lib/zookeeper').inputValue()).toBe(home);
});

it("repeats the sidebar's screens in the View menu", async () => {
  const sidebar = await muster.page
    .getByRole('navigation', { name: 'Screens' })
    .getByRole('link')
    .allInnerTexts();
  const menu = await muster.app.evaluate(({ Menu }) =>
    Menu.getApplicationMenu()
      ?.getMenuItemById('overview')
      ?.menu.items.map(({ label }) => label),
  );
  expect(menu?.slice(0, sidebar.length)).toEqual(sidebar);
});

it('runs an experiment by keyboard', async () => {
  await muster.clickMenu('overview');
  const press = (name: RegExp) =>
    muster.page.getByRole('button', { name, disabled: false }).first().press('Enter');
  await press(/^Kill the leader/);
  await muster.page
    .getByRole('heading', { name: /^Writes stopped for .* the leader \(member \d\)/ })
    .waitFor();
  await muster.page.getByText(/^Member \d: .*Follower.*Leader · term \d/).waitFor();
  await press(/^Start member/);
  await press(/^Stop the traffic/);
  await expect
    .poll(async () => (await muster.command('workload.read', {})).state, { timeout: 60_000 })
    .toBe('off');
});

it('runs a menu command that was chosen while the page was loading', async () => {
  let isChosen = false;
  // The route stays installed. If interception ends while the page is loading, other requests can hang.
  await muster.page.route('**/desktop-integration-*.js', async (route) => {
    if (!isChosen) await muster.clickMenu('settings');
    isChosen = true;
    await route.continue();
  });
  await muster.page.reload();
  await expect.poll(() => muster.page.url()).toContain('#/settings');
});

it('notifies of health changes in the background', async () => {
  await muster.window.evaluate((window) => window.hide());
  await muster.command('member.kill', { member: 1 });
  await expectCall('orders: Degraded');
  await muster.command('member.start', { member: 1 });
  await expectCall('orders: Healthy');
  await muster.window.evaluate((window) => window.show());
});

it('asks before quitting during a drill, notifies of its end and saves the report as PDF', async () => {
  const member = Number(await startDrill(muster.page));
  await expectCall('start prevent-app-suspension');
  await muster.app.evaluate(({ app }) => app.quit());
  await expectCall('The running drill will be aborted');
  await muster.window.evaluate((window) => window.hide());
  await muster.command('member.start', { member });
  await expectCall('Drill D01 ended: passed');
  await expectCall('stop preventing suspension');
  await muster.window.evaluate((window) => window.show());
  await waitForDrillPassed(muster.page);
  await button('Export').click();
  await muster.page.getByRole('menuitem', { name: 'PDF' }).click();
  await expect.poll(() => readFileOrEmpty(join(home, 'saved')).slice(0, 5)).toBe('%PDF-');
});

it('asks before closing with unsaved edits', async () => {
  await muster.clickMenu('znodes');
  await button('Add to favourites').click();
  await muster.page.getByLabel('Favourite name').press('Enter');
  await muster.page.keyboard.press('Escape');
  await button('Edit').click();
  await muster.page.getByRole('textbox', { name: 'New data as text' }).fill('draft');
  await muster.page.reload();
  await muster.page.getByText('draft', { exact: true }).waitFor();
  // On macOS, closing the window only hides the app.
  if (process.platform === 'darwin') await muster.app.evaluate(({ app }) => app.quit());
  else await muster.window.evaluate((window) => window.close());
  await expectCall('Unsaved edits will be lost');
});

it("switches its menus to the console's language", async () => {
  await button('Appearance and language').click();
  await muster.page.getByRole('menuitemradio', { name: '简体中文' }).click();
  await expect.poll(menuTitles).toContain('帮助(&H)');
});

it('passes links to the system browser and never loads them', async () => {
  const requests: unknown[] = [];
  const server = createServer(({ url }, response) => response.end(String(requests.push(url)))).listen(
    0,
    '127.0.0.1',
  );
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const site = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const before = muster.page.url();
  expect(await muster.page.evaluate((url) => window.open(url), `${site}/opened`)).toBeNull();
  await muster.page.evaluate((url) => location.assign(url), `${site}/followed`);
  await expectCall(`${site}/opened`);
  await expectCall(`${site}/followed`);
  expect([muster.page.url(), muster.app.windows().length, requests]).toEqual([before, 1, []]);
});

it('stops every process when the user confirms quitting', async () => {
  const pids = [muster.pid, ...descendantsOf(muster.pid)];
  await muster.window.evaluate((window, next) => window.setBounds(next), bounds);
  await expect.poll(() => readFileOrEmpty(join(home, 'window.json'))).toContain('960');
  await muster.native.evaluate((state) => Object.assign(state, { button: 1 }));
  await muster.app.close();
  await expect.poll(() => stillRunning(pids)).toEqual([]);
  expect(readdirSync(join(home, 'instances'))).toEqual([]);
});

it('restores language, favourites and window bounds', async () => {
  muster = await launchApp(home);
  await expect.poll(menuTitles).toContain('帮助(&H)');
  expect(await muster.window.evaluate((window) => window.getBounds())).toEqual(bounds);
  await muster.clickMenu('znodes');
  await button('编辑收藏').waitFor();
});

it('opens a second ensemble for another data folder', async () => {
  const second = await launchApp(home, '--data', join(home, 'second'), '--members', '1');
  onTestFinished(() => second.app.close());
  expect((await second.command('ensemble.read', {})).members).toHaveLength(1);
});

it('notifies once that a monitored cluster can lose no more servers, and asks before it stops monitoring', async () => {
  const { connect } = await muster.command('ensemble.read', {});
  const connection = {
    name: 'watched',
    servers: connect,
    environment: 'staging',
    protection: 'readOnly',
    tls: null,
    login: null,
  } as const;
  const { id } = await muster.command('connection.save', { id: null, connection });
  await muster.command('connection.open', { id, password: null, anew: false });
  await muster.command('member.kill', { member: 3 });
  await expectCall('watched: 再有一台服务器故障');
  await muster.app.evaluate(({ app }) => app.quit());
  await expectCall('受监控集群的故障通知： watched');
  expect((await muster.calls()).filter((call) => call.startsWith('watched:'))).toHaveLength(1);
});

it('leaves no processes after SIGKILL, including paused members', async () => {
  // Windows cannot pause a process.
  if (process.platform !== 'win32') {
    await muster.command('member.pause', { member: 1 });
    expect((await processes())[0]?.kind).toBe('paused');
  }
  const pids = descendantsOf(muster.pid);
  process.kill(muster.pid, 'SIGKILL');
  await expect.poll(() => stillRunning(pids)).toEqual([]);
});
