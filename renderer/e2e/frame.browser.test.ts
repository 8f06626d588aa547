/** Tests the tour, keyboard control, read-only mode and health status on a real ensemble. */

import type { Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { goTo, LiveConsole } from '#renderer/testing/live-console.ts';

describe.skipIf(!hasChromium)('the application frame', () => {
  let live: LiveConsole;
  let page: Page;

  beforeAll(async () => {
    live = await LiveConsole.open();
  });

  afterAll(async () => {
    await live?.close();
  });

  afterEach(async () => {
    await page.context().close();
  });

  it('has the tour in the settings, and creates a first znode', async () => {
    page = await live.page('#/settings/appearance');
    await page.getByRole('button', { name: 'Show the tour' }).click();
    const tour = page.getByRole('region', { name: 'Tour' });
    await tour.getByRole('button', { name: 'Next' }).click();
    await tour.getByRole('button', { name: 'Next' }).click();
    await tour.getByRole('button', { name: 'Start with drill D01' }).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await tour.getByRole('button', { name: 'Skip tour' }).click();
    await tour.waitFor({ state: 'detached' });

    await goTo(page, '#/znodes/first');
    await page.getByRole('button', { name: 'Create it' }).click();
    await page.getByRole('dialog').getByRole('button', { name: 'Create', exact: true }).click();
    await page.getByRole('dialog').waitFor({ state: 'detached' });
    expect(await live.muster('get', '/first')).toBeDefined();
  });

  it('navigates, kills a member and restarts it by keyboard', async () => {
    page = await live.page();
    for (const [key, screen] of Object.entries({ z: 'znodes', f: 'faults', s: 'settings', o: 'overview' })) {
      await page.keyboard.press('g');
      await page.keyboard.press(key);
      await expect.poll(() => page.evaluate(() => location.hash)).toContain(`#/${screen}`);
    }
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Open the command palette' }).waitFor();
    await page.keyboard.type('kill 3');
    await page.getByRole('option', { name: 'Kill member 3', selected: true }).waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('dialog', { name: 'Kill member 3?' }).waitFor();
    // Cancel has the focus.
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await page.getByText('Degraded: 2 of 3, none to spare').waitFor();
    await page.keyboard.press('h');
    await page.getByRole('dialog').getByRole('button', { name: 'Start member 3' }).focus();
    await page.keyboard.press('Enter');
    await page.getByText('Healthy: 3 of 3, can lose 1').waitFor();
  });

  it('searches the tree for text that is typed in the palette', async () => {
    await live.muster('create', '/kafka', '');
    await live.muster('create', '/kafka/controller', '1');
    page = await live.page();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Open the command palette' }).fill('controller');
    await page.getByRole('option', { name: 'Search znode paths for “controller”' }).click();
    await page.getByRole('tabpanel', { name: 'Search' }).getByText('/kafka/controller').waitFor();
  });

  it('disables the kill command in read-only mode', async () => {
    page = await live.page();
    await page.getByRole('switch', { name: 'Read-only' }).click();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox', { name: 'Open the command palette' }).waitFor();
    await page.keyboard.type('kill 1');
    const option = page.getByRole('option', { name: /Kill member 1/ });
    expect(await option.getAttribute('aria-disabled')).toBe('true');
    await page.mouse.move(0, 0);
    await page.keyboard.press('Escape');
    // The focus returns to the switch, which opens its tooltip.
    await page.getByRole('switch', { name: 'Read-only' }).and(page.locator(':focus')).blur();
    await page.getByRole('tooltip').waitFor({ state: 'detached' });
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('switch', { name: 'Read-only' }).click();
  });

  it('reports a full outage, the recovery and the instance shutdown', async () => {
    page = await live.page();
    for (const member of ['1', '2', '3']) await live.muster('kill', member);
    await page.getByText('Stopped: 0 of 3 members running').waitFor();
    await page.keyboard.press('h');
    for (const member of [1, 2, 3]) {
      await page
        .getByRole('dialog')
        .getByRole('button', { name: `Start member ${member}` })
        .click();
    }
    await page.getByText('Healthy: 3 of 3, can lose 1').waitFor();
    await live.stopInstance();
    await page.getByText(/The instance has stopped\. The data shown is/).waitFor();
  });
});
