// Saves a deletion as a drill with a kazoo service, plays the file in another home, and collects the result.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { accessibilityViolations, buildFolder, hasChromium } from '#renderer/testing/chromium.ts';
import { goTo, LiveConsole } from '#renderer/testing/live-console.ts';
import { findKazoo } from '#verify/e2e/testing/kazoo.ts';

const kazoo = findKazoo();
const connect =
  'import sys, time\nfrom kazoo.client import KazooClient\nzk = KazooClient(sys.argv[1])\nzk.start()\n';
const service = `${connect}zk.DataWatch('/shop/config/database', lambda data, stat: None)
while True:
    zk.retry(zk.set, '/shop/stock', str(time.time()).encode())
    time.sleep(0.3)
`;
const run = { timeout: 240_000 };

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function restore(page: Page): Promise<void> {
  await goTo(page, '#/znodes/shop/config');
  await press(page, 'Restore…');
  await press(page, 'Restore /shop/config');
  await page.getByText('Restore complete').waitFor();
}

async function download(page: Page, button: string, file: string): Promise<void> {
  const [saved] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  await saved.saveAs(file);
}

describe.skipIf(!hasChromium || !kazoo.ok)('a saved drill', () => {
  it('goes from its author to a player, whose result comes back', {
    tags: ['exhaustive'],
    timeout: 600_000,
  }, async () => {
    const python = kazoo.ok ? kazoo.value.python : '';
    const home = mkdtempSync(join(tmpdir(), 'muster-author-'));
    const author = await LiveConsole.open(['--terminal'], buildFolder, home);
    onTestFinished(() => author.close());
    const [program = '', drill = '', results = ''] = ['service.py', 'drill.yaml', 'results.json'].map(
      (name) => join(home, name),
    );
    writeFileSync(program, service);
    const runKazoo = (code: string) =>
      execFileSync(python, ['-c', `${connect}${code}\nzk.stop()`, author.connectString]);
    runKazoo("zk.create('/shop/config/database', b'db-1', makepath=True); zk.create('/shop/stock')");
    runKazoo("zk.delete('/shop/config', recursive=True)");
    const page = await author.page();
    await restore(page);
    await press(page, 'Save as a drill');
    await page.getByLabel('Title').fill('Checkout fails');
    await page.getByLabel('Alert').fill('Orders <b>fail</b>');
    await page.getByLabel('Your application').fill(`${python} ${program} {connect}`);
    expect(await accessibilityViolations(page)).toEqual([]);
    await press(page, 'Save and test');
    await page.getByText('The drill is ready. Its reference solution scored 100 of 100.').waitFor(run);
    await download(page, 'Download the file', drill);
    await page.keyboard.press('Escape');

    const player = await LiveConsole.open(['--terminal', '--members', '1']);
    onTestFinished(() => player.close());
    const played = await player.page();
    await goTo(played, '#/drills');
    await played.locator('input[type=file]').setInputFiles(drill);
    await played.getByText(`${program} {connect}`).waitFor();
    expect(await played.getByRole('main').innerText()).not.toMatch(/delete/i);
    expect(await played.getByRole('button', { name: 'Start drill' }).isDisabled()).toBe(true);
    await played.getByLabel('I have read this command').click();
    await press(played, 'Start drill');
    await played.getByText('Orders <b>fail</b>').first().waitFor(run);
    await played.getByPlaceholder('Search the causes').fill('deleted by a client');
    await played.keyboard.press('Enter');
    await press(played, 'Submit diagnosis');
    await restore(played);
    await played.getByRole('button', { name: 'Rerun' }).waitFor(run);
    const verdict = played
      .getByRole('main')
      .locator('.verdicts > div', { hasText: 'The application recovered' });
    expect(await verdict.first().innerText()).toContain('Yes');
    await goTo(played, '#/drills/history');
    await press(played, 'Export my results');
    await played.getByLabel('Your name').fill('夜班');
    await download(played, 'Export', results);

    await goTo(page, '#/drills');
    await page.locator('input[type=file]').setInputFiles(results);
    await page.getByRole('link', { name: 'checkout-fails, passed, 100' }).waitFor();
    await page.getByLabel('Player').selectOption('My runs');
    await page.getByRole('link', { name: 'checkout-fails, passed' }).waitFor({ state: 'detached' });
  });
});
