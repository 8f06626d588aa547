// Screenshot scenes and the sample data that they show.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {object} Scene
 * @property {string} hash console route
 * @property {(page: import('playwright-core').Page, muster: Muster) => Promise<void>} [prepare] runs before the capture
 */

/** @typedef {(...args: string[]) => Promise<unknown>} Muster runs a command on the ensemble */

/** @param {import('playwright-core').Page} page @param {string} key */
async function openDialog(page, key) {
  await page.keyboard.press(key);
  await page.getByRole('dialog').waitFor();
}

/** @param {import('playwright-core').Page} page @param {number} count */
async function playLessonSteps(page, count) {
  await page.getByRole('listbox').first().waitFor();
  for (let step = 0; step < count; step += 1) await page.keyboard.press('n');
}

/** Enters the local ensemble as a remote one and tests the connection. @param {import('playwright-core').Page} page */
async function fillConnectionForm(page) {
  const servers = await page.locator('[role=tabpanel] pre').first().innerText();
  await page.locator('header h1 button').click();
  await page.getByRole('menuitem').filter({ hasText: /…$/ }).first().click();
  await page.getByRole('dialog').getByRole('textbox').nth(0).fill('orders');
  await page.getByRole('dialog').getByRole('textbox').nth(1).fill(servers.trim());
  await page.locator('[role=dialog] button.mr-auto').click();
  await page.locator('[role=dialog] [role=status]').waitFor();
}

/**
 * Runs the command of a guided step. `ID` stands for the last transaction that the terminal shows.
 * @param {import('playwright-core').Page} page @param {import('playwright-core').Locator} step @param {string} command
 */
async function runInTerminal(page, step, command) {
  // The previous command has ended when the prompt is back.
  const screen = await page.locator('.xterm:visible .xterm-rows', { hasText: /[#$]\s*$/ }).innerText();
  await step.getByRole('button').click();
  await page.locator('.xterm:visible .xterm-rows', { hasText: command }).waitFor();
  await page.keyboard.press('Control+U');
  await page.keyboard.type(command.replace(/ID$/, screen.match(/(?<=Last:\s)0x\S+/g)?.at(-1) ?? ''));
  await page.keyboard.press('Enter');
}

/** Opens a tab of the sample incident. @param {number} tab @param {string} content selector @returns {Scene} */
const sampleIncident = (tab, content) => ({
  hash: '#/diagnose',
  async prepare(page) {
    await page.getByRole('button', { name: /sample|示例/ }).click();
    await page.getByRole('tab').nth(tab).click();
    await page.locator(`[role=tabpanel] ${content}`).first().waitFor();
  },
});

/** @type {Readonly<Record<string, Scene>>} */
export const scenes = {
  // The timeline needs a few seconds of history.
  overview: { hash: '#/overview', prepare: (page) => page.waitForTimeout(5_000) },
  health: { hash: '#/overview', prepare: (page) => openDialog(page, 'h') },
  palette: { hash: '#/overview', prepare: (page) => openDialog(page, 'Control+k') },
  shortcuts: { hash: '#/overview', prepare: (page) => openDialog(page, '?') },
  'member-menu': {
    hash: '#/overview',
    prepare: async (page) => {
      await page.locator('main [role=group] button[aria-haspopup]').first().click();
      await page.getByRole('menu').waitFor();
    },
  },
  znodes: { hash: '#/znodes/app/config' },
  'znodes-past': {
    hash: '#/znodes?at=now',
    prepare: async (page, muster) => {
      const values = {
        '': '',
        '/database': 'db-2:5432',
        '/limits': '{"ordersPerMinute":600}',
        '/search': 'on',
      };
      for (const [path, value] of Object.entries(values))
        await muster('create', `/app/settings${path}`, value);
      await page.waitForTimeout(5_000);
      await muster('set', '/app/name', 'orders-2');
      await muster(
        'rm',
        ...Object.keys(values)
          .map((path) => `/app/settings${path}`)
          .reverse(),
      );
      await page.waitForTimeout(5_000);
      await page.evaluate("location.hash = '#/znodes/app/settings?at=now'");
      await page.getByRole('button', { name: /Show it as it was|查看删除前的状态/ }).click();
      await page.getByRole('treeitem', { name: /^settings/ }).click();
      await page.keyboard.press('ArrowRight');
      await page.waitForTimeout(1_000);
    },
  },
  znodePanes: {
    hash: '#/znodes/app/workers/a?beside=%2Fapp%2Fworkers%2Fb',
    prepare: async (page) => {
      await page.locator('main section').first().waitFor();
      await page.keyboard.press('c');
      await page.waitForTimeout(600);
    },
  },
  znodeReview: {
    hash: '#/znodes/app/name',
    prepare: async (page) => {
      await page.keyboard.press('e');
      await page.locator('.cm-content').first().fill('orders\nregion=eu\n');
      await page.keyboard.press('Control+s');
      await page.waitForTimeout(400);
    },
  },
  znodeHistory: {
    hash: '#/znodes/app/config',
    prepare: async (page) => {
      await page.getByRole('tab').nth(4).click();
      await page.getByRole('grid').waitFor();
      await page.waitForTimeout(1_000);
    },
  },
  znodeAcl: {
    hash: '#/znodes/app/config',
    prepare: async (page) => {
      await page.getByRole('tab').nth(3).click();
      await page.waitForTimeout(600);
    },
  },
  // The entries load before their results.
  log: { hash: '#/log', prepare: (page) => page.waitForTimeout(3_000) },
  logs: { hash: '#/logs' },
  'log-search': {
    hash: '#/log?path=%2Fapp',
    prepare: async (page) => {
      await page.getByRole('row', { name: /\/app/ }).first().click();
      await page.waitForTimeout(400);
    },
  },
  'client-list': { hash: '#/clients' },
  client: {
    hash: '#/clients',
    prepare: async (page) => {
      await page
        .getByRole('row', { name: /connected|已连接/ })
        .first()
        .click();
      await page.waitForTimeout(1_000);
    },
  },
  clients: {
    hash: '#/clients/requests',
    prepare: async (page, muster) => {
      await muster('fault', 'inject', 'slowDisk', 'followers', 'delayMs=20');
      await page.waitForTimeout(3_000);
      await page
        .getByRole('row', { name: /setData.*OK/ })
        .getByText('setData')
        .first()
        .click();
      await muster('fault', 'heal');
      await page.locator('aside .cm-editor').waitFor();
    },
  },
  watches: { hash: '#/clients/watches' },
  drills: { hash: '#/drills' },
  lesson: { hash: '#/lab/data-directory/course' },
  catalogue: { hash: '#/drills/catalogue' },
  briefing: { hash: '#/drills/D05' },
  diagnose: sampleIncident(0, 'details'),
  'incident-data': sampleIncident(4, 'section'),
  'incident-plan': sampleIncident(2, '[role=img]'),
  'incident-rehearsal': {
    hash: '#/diagnose',
    async prepare(page, muster) {
      await sampleIncident(1, 'button').prepare?.(page, muster);
      await page.locator('[role=tabpanel] button').first().click();
      // The next action is highlighted once the rehearsal has ended.
      await page.locator('section.bg-warn-soft button.bg-accent').waitFor({ timeout: 180_000 });
    },
  },
  'incident-report': sampleIncident(3, '.data'),
  copies: {
    hash: '#/diagnose',
    async prepare(page, muster) {
      await sampleIncident(4, 'section').prepare?.(page, muster);
      const { origin } = new URL(page.url());
      await page.getByRole('button', { name: /Browse|浏览/ }).click();
      await page.waitForURL((url) => url.origin !== origin);
      await page.locator('nav a[href="#/overview"]').click();
      await page.waitForTimeout(2_000);
    },
  },
  incidents: { hash: '#/diagnose' },
  recovery: { hash: '#/recovery' },
  'recovery-members': { hash: '#/recovery/members' },
  'recovery-force': { hash: '#/recovery/force' },
  backups: { hash: '#/backups' },
  restore: {
    hash: '#/backups?path=/',
    prepare: async (page) => {
      // The workload's deletions would fill the list.
      await page.getByRole('main').getByRole('textbox').first().fill('/old');
      await page.keyboard.press('Enter');
      await page
        .getByRole('row', { name: /perSecond/ })
        .getByText(/\d:\d\d:/)
        .click();
      await page.getByRole('tree').waitFor();
    },
  },
  lab: { hash: '#/lab/adoption', prepare: (page) => playLessonSteps(page, 3) },
  'lab-figure-8': { hash: '#/lab/figure-8', prepare: (page) => playLessonSteps(page, 4) },
  connect: { hash: '#/connect' },
  connection: { hash: '#/connect', prepare: fillConnectionForm },
  remote: {
    hash: '#/connect',
    prepare: async (page) => {
      await fillConnectionForm(page);
      await page.locator('[role=dialog] button[type=submit]').click();
      await page.locator('header h1 button').filter({ hasText: 'orders' }).waitFor();
      await page.evaluate("location.hash = '#/overview'");
      // Rates need two polls, which are 5 s apart.
      await page.waitForTimeout(6_000);
    },
  },
  clusters: { hash: '#/clusters' },
  shell: { hash: '#/connect/shell' },
  words: { hash: '#/connect/words' },
  settings: { hash: '#/settings' },
  // Scenes that inject faults come last, so that they do not affect the others.
  metrics: {
    hash: '#/metrics',
    // The charts need a minute of samples.
    prepare: async (page, muster) => {
      await page.waitForTimeout(30_000);
      await muster('fault', 'inject', 'pause', 'majority', '--for', '4s');
      await page.waitForTimeout(30_000);
    },
  },
  faults: {
    hash: '#/faults',
    prepare: async (page, muster) => {
      await page.locator('[data-kind="slowDisk"]').click();
      await muster('fault', 'heal');
      await muster('fault', 'inject', 'slowDisk', 'follower');
      await page.waitForTimeout(8_000);
    },
  },
  remoteFailure: {
    hash: '#/connect',
    prepare: async (page, muster) => {
      await muster('fault', 'heal');
      await scenes['remote']?.prepare?.(page, muster);
      await muster('fault', 'inject', 'kill', 'majority', '--for', '5s');
      await page.waitForTimeout(12_000);
    },
  },
  isolation: {
    hash: '#/overview',
    prepare: async (page, muster) => {
      await muster('fault', 'heal');
      await page.locator('[data-experiment=isolateLeader]').click();
      await page.waitForTimeout(7_000);
      await muster('fault', 'heal');
      await page.waitForTimeout(3_000);
    },
  },
  experiment: {
    hash: '#/overview',
    prepare: async (page) => {
      await page.locator('[data-experiment=killLeader]').click();
      await page.locator('main button:has(.lucide-list-ordered)').waitFor();
      await page.waitForTimeout(3_000);
    },
  },
  lock: {
    hash: '#/overview',
    prepare: async (page, muster) => {
      await muster('fault', 'heal');
      await page.locator('[data-experiment=cutLockHolder]').click();
      // The session of the holder expires after six seconds.
      await page.waitForTimeout(11_000);
    },
  },
  steps: {
    hash: '#/overview',
    prepare: async (page, muster) => {
      await muster('fault', 'heal');
      await page.locator('main button:has(.lucide-list-ordered)').click();
      await page.getByRole('listbox').getByRole('option').nth(6).click();
    },
  },
  links: {
    hash: '#/faults/links',
    prepare: async (page) => {
      await page.locator('[data-link="1>2"]').click();
      await page.waitForTimeout(3_000);
    },
  },
  brokenLink: { hash: '#/overview' },
  past: {
    hash: '#/overview',
    prepare: async (page) => {
      for (let step = 0; step < 2; step += 1) {
        await page.keyboard.press(',');
        await page.waitForTimeout(700);
      }
    },
  },
  lostMajority: {
    hash: '#/recovery/force',
    prepare: async (page, muster) => {
      await muster('fault', 'heal');
      await muster('fault', 'inject', 'deleteFiles', '2,3', 'stateAfter=down');
      // The health findings are debounced.
      await page.waitForTimeout(10_000);
      for (const confirmation of [0, 1]) await page.getByRole('checkbox').nth(confirmation).click();
      await page.waitForTimeout(1_000);
      // Collapse the first step, which shows the paths of the temporary folder.
      await page.locator('main ol button[aria-expanded=true]').first().click();
    },
  },
  decision: {
    hash: '#/overview',
    prepare: async (page, muster) => {
      await muster('reset', '--yes');
      await page.locator('[data-experiment=loseTwoDisks]').click();
      await page.locator('main section section button').getByText('…').click();
      await page.getByRole('dialog').getByRole('table').first().waitFor();
    },
  },
  cockpit: {
    hash: '#/drills/D01',
    async prepare(page) {
      await page.locator('main form button[type=submit]').click();
      await page.locator('aside').waitFor({ timeout: 120_000 });
      // The first control is Begin.
      const control = page.locator('aside section.border-accent button');
      await control.click();
      await page.locator('aside blockquote').waitFor({ timeout: 120_000 });
      await page.locator('aside fieldset button').first().waitFor();
    },
  },
  // This scene needs Java and ZooKeeper.
  repairByHand: {
    hash: '#/lab/Z01/course',
    async prepare(page) {
      await page.getByRole('button', { name: /Start drill|开始演练/ }).click();
      const steps = page.locator('aside ol > li');
      for (let index = 0; ; index += 1) {
        const step = steps.nth(index).and(page.locator('[aria-current]'));
        await step.waitFor({ timeout: 120_000 });
        const [command] = await step.locator('details > button > code').allInnerTexts();
        if (command === 'zk_start') return;
        if (command !== undefined) await runInTerminal(page, step, command);
        else await page.locator('aside fieldset button', { hasText: /synchronize|同步/ }).click();
      }
    },
  },
};

/**
 * Writes an import file and returns the `muster` commands that load the sample data.
 * @param {string} home folder for the import file
 */
export function sampleDataCommands(home) {
  // zkui export format: parent=name=value.
  const lines = [
    '/app=config={"timeoutMs":30000,"retries":5,"features":["search","export"]}',
    '/app=name=orders',
    '/app/workers=a=10.0.0.11:8080',
    '/app/workers=b=10.0.0.12:8080',
    '/services=search=',
    '/services=billing=',
    '/old/api=limits={"perSecond":50}',
  ];
  const file = join(home, 'znodes.txt');
  writeFileSync(file, `${lines.join('\n')}\n`);
  return [
    ['import', file, '/', '--json'],
    ['rm', '/old/api/limits'],
    ['rm', '/old/api'],
    ['workload', 'start'],
    ['backup', 'take'],
  ];
}
