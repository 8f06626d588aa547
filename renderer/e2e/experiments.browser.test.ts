// Runs the Overview's experiments on a real ensemble at 1280×720. TEST_ENGINE selects the engine.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { createZkClient } from '#client/client.ts';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { clippedContent } from '#renderer/testing/clipping.ts';
import { LiveConsole } from '#renderer/testing/live-console.ts';
import { untilLoaded } from '#renderer/testing/page-loading.ts';
import { visibleControls } from '#renderer/testing/visible-controls.ts';

describe.skipIf(!hasChromium)('the experiments', () => {
  let live: LiveConsole;
  let page: Page;
  beforeAll(async () => {
    live = await LiveConsole.open(['--engine', process.env['TEST_ENGINE'] ?? 'raft']);
    page = await live.page('#/overview', {
      viewport: { width: 1280, height: 720 },
      reducedMotion: 'no-preference',
    });
  });
  afterAll(() => live?.close());

  const outcome = () => page.getByRole('region', { name: 'What happened' });
  const lane = (text: RegExp) => page.getByRole('figure', { name: 'Timeline' }).getByText(text);
  const press = (name: string | RegExp) =>
    page.getByRole('button', { name, disabled: false }).first().press('Enter');

  it('are on a first screen with few controls', async () => {
    await page.getByRole('button', { name: /Kill the leader/, disabled: false }).waitFor();
    await untilLoaded(page);
    // An overloaded machine can cause an election, whose explanation adds these controls.
    const controls = (await visibleControls(page))
      // A term takes the focus only to show its meaning.
      .filter(({ name }) => !name.startsWith('span '))
      .filter(({ name }) => !/Step through it|Details|^div ".*Writes stopped/.test(name))
      // A tab list and a radio group count once, like a select. A DOM test fixes the links of the sidebar.
      .filter(
        ({ name, isInFrame }) =>
          !/^(tab|tabpanel|radio) /.test(name) && !(isInFrame && name.startsWith('a ')),
      );
    expect(controls.length, controls.map(({ name }) => name).join()).toBeLessThanOrEqual(25);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it('kill the leader, explain the election step by step and end with the repair, by keyboard', async () => {
    await press(/Kill the leader/);
    await outcome()
      .getByRole('heading', {
        name: /^Writes stopped for .* when the leader \(member \d\) became unavailable/,
      })
      .waitFor();
    await expect
      .poll(() => outcome().getByRole('definition').allInnerTexts())
      .toEqual([expect.stringMatching(/^[\d.]+ m?s$/), '0', '0']);
    await lane(/^Writes: .*Stopped [\d.]+ m?s; .*Acknowledged/).waitFor();
    await lane(/^Member \d: .*Follower.*Leader/).waitFor();
    await lane(/^Member \d: .*Was leader.*Down$/).waitFor();
    await page.getByRole('link', { name: /Member \d ?The log ends at .* behind/ }).waitFor();
    await page
      .getByRole('link', { name: /^Workload client .* on member/ })
      .first()
      .waitFor();
    await outcome().getByRole('region', { name: 'Next step' }).waitFor();
    expect(await page.getByRole('main').evaluate((main) => main.scrollHeight - main.clientHeight)).toBe(0);
    expect(await accessibilityViolations(page)).toEqual([]);
    expect(await clippedContent(page)).toEqual([]);
    await press('Step through it');
    await page.getByRole('option', { name: /^1\. /, selected: true }).waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('option', { name: /^2\. /, selected: true }).waitFor();
    await page
      .getByRole('option', { name: /That is a majority|quorum of supporters/ })
      .first()
      .waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await page.locator('button:focus', { hasText: 'Step through it' }).waitFor();
    await press(/^Start member/);
    await page.getByRole('button', { name: /Stop the traffic/ }).waitFor();
  });

  it('replay the ring while the pointer drags along the lanes', async () => {
    const down = page.locator('[data-lane^=member]').getByTitle('Down').first();
    await page.locator('[data-lane=writes]').hover({ position: { x: 4, y: 4 } });
    await page.mouse.down();
    await page.getByRole('region', { name: 'Replay', exact: true }).waitFor();
    await down.hover();
    await page.getByRole('img', { name: /^Member \d: Crashed$/ }).waitFor();
    await page.mouse.up();
    await press('Back to live');
    await outcome().waitFor();
  });

  it('expire a client from the ring, and name its znode until it is back', async () => {
    const register = async () => {
      const client = createZkClient({ servers: live.connectString, sessionTimeoutMs: 30_000 });
      onTestFinished(() => client.close());
      await client.create({ path: '/worker', mode: 'ephemeral' });
    };
    await register();
    await page.getByRole('link', { name: /^\/worker, on member/ }).click();
    await press('Test or inject a fault…');
    await page.getByLabel(/Expire its session/).check();
    expect(await accessibilityViolations(page)).toEqual([]);
    await press(/^Inject/);
    await lane(/^\/worker: .*Session expired$/).waitFor();
    await press('Details');
    const details = outcome().getByRole('region', { name: 'Details' });
    await details.getByText(/znode \/worker was lost .* has no successor/).waitFor();
    await register();
    await outcome().getByText('The ephemeral znode /worker was lost, and is back.').waitFor();
    await outcome()
      .getByText(/^\/worker: waited .*, lost its session and has a new one$/)
      .waitFor();
  });

  it.each([
    [/Isolate the leader/, /^Can there be two leaders\? \w/, /^Repair the network/],
    [/Lose the quorum/, /^Why does a minority stop\? \w/, /^Start member/],
    [/Cut off a lock/, /^Can two clients hold a lock\? \w/, /^Repair the network of client-a/],
    [/Slow a/, /^Does everyone have to wait\? No/, /^Repair the/],
  ])('run %s and its repair', { tags: ['exhaustive'] }, async (title, explanation, repair) => {
    await press(title);
    await outcome().getByText(explanation).waitFor();
    const repairs = outcome().getByRole('button', { name: repair });
    const repaired = page.getByRole('button', { name: /Stop the traffic/ });
    await repairs.waitFor();
    while (!(await repaired.isVisible())) {
      await repairs.and(page.locator(':enabled')).or(repaired).waitFor();
      if (await repairs.isVisible()) await repairs.press('Enter');
    }
    // The fault of the next experiment would otherwise become a part of this failure.
    await outcome().getByText('The failure is over.').waitFor();
  });
});
