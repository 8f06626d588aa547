import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { commands } from '#api/commands.ts';
import type { ScriptedServer } from '#renderer/bridge/testing/scripted-server.ts';
import { noon, sampleEvent, samplePage } from '#renderer/store/testing/samples.ts';
import { hasChromium, launchChromium } from '#renderer/testing/chromium.ts';
import { goTo } from '#renderer/testing/live-console.ts';
import { openScriptedSite, type ScriptedSite } from '#renderer/testing/scripted-site.ts';
import { sessionList } from '#renderer/testing/session-list.ts';

const jumps = 60;

const entries = 1_000_000;
const sessions = 10_000;

/** Uses scripted data because real members would take minutes to build lists this large. */
function populate(server: ScriptedServer): void {
  server.logs = [1, 2, 3].map((member) => ({
    ...samplePage(member, { first: entries - 199, last: entries, commit: entries, applied: entries }),
    first: 1,
  }));
  server.responses.set('session.list', sessionList(sessions));
  server.znodes.write('/services', '');
  server.znodes.fill('/services', 100_000);
}

/** Scrolls to scattered positions and returns the largest number of rows in the DOM at once. */
function maxRenderedRows(page: Page, role: 'grid' | 'tree'): Promise<number> {
  return page.getByRole(role).evaluate(async (list, count) => {
    let max = 0;
    for (let jump = 0; jump < count; jump += 1) {
      list.scrollTop = (list.scrollHeight * ((jump * 37) % count)) / count;
      await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
      max = Math.max(max, list.querySelectorAll('[role=row], [role=treeitem]').length);
    }
    return max;
  }, jumps);
}

describe.skipIf(!hasChromium)('large lists', () => {
  let site: ScriptedSite;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    site = await openScriptedSite();
    populate(site.server);
    browser = await launchChromium();
    page = await browser.newPage({ viewport: { width: 1440, height: 900 }, locale: 'en-US' });
    await page.goto(site.address);
    await page.locator('main').waitFor();
  });
  afterAll(async () => {
    await browser.close();
    site.close();
  });

  it('virtualizes a tree with 100,000 children', async () => {
    await goTo(page, '#/znodes/services/n0000000');
    await page.getByRole('treeitem', { name: 'n0000000' }).waitFor();
    expect(await maxRenderedRows(page, 'tree')).toBeLessThan(100);
  });

  it('loads only the visible rows of a table of 100,000 children', async () => {
    await goTo(page, '#/znodes/services');
    await page.getByRole('row', { name: /n0000000/ }).waitFor();
    await page.getByRole('grid').press('End');
    await page.getByRole('row', { name: /n0099999/ }).waitFor();
    const limits = site.server.commands.flatMap(({ name, input }) =>
      name === 'tree.table' ? commands[name].input.parse(input).limit : [],
    );
    expect(Math.max(...limits)).toBeLessThan(100);
  });

  it('keeps the DOM small and up to date after a burst of 15,000 events', async () => {
    await goTo(page, '#/overview');
    for (let first = 100; first < 15_100; first += 500) {
      site.server.events = Array.from({ length: 500 }, (_, index) =>
        sampleEvent(first + index, { atMs: noon + first + index }),
      );
      site.server.publish({ name: `after ${first}` });
    }
    await expect.poll(() => page.title()).toContain('after 14600');
    expect(await page.locator('*').count()).toBeLessThan(3_000);
  });

  it('virtualizes 1,000,000 log entries and reaches the first and last', {
    tags: ['exhaustive'],
  }, async () => {
    await goTo(page, '#/log');
    const grid = page.getByRole('grid');
    await grid.getByRole('rowheader', { name: '1,000,000' }).waitFor();
    expect(await maxRenderedRows(page, 'grid')).toBeLessThan(100);
    await grid.focus();
    await page.keyboard.press('Home');
    await grid.getByRole('rowheader', { name: '1', exact: true }).waitFor();
    await page.keyboard.press('End');
    await grid.getByRole('rowheader', { name: '1,000,000' }).waitFor();
  });

  it('virtualizes, sorts and searches 10,000 sessions', { tags: ['exhaustive'] }, async () => {
    await goTo(page, '#/clients');
    await page.getByText('10,000 sessions').waitFor();
    expect(await maxRenderedRows(page, 'grid')).toBeLessThan(100);
    await page.getByRole('columnheader', { name: 'Ephemerals' }).getByRole('button').click();
    await page
      .getByRole('searchbox', { name: 'Search by name, program, pid or session' })
      .fill('0x10000270f');
    await page.getByRole('row', { name: /0x10000270f/ }).waitFor();
  });
});
