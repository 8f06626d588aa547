// `npm run bench-console`: checks the console's speed and memory budgets in Chromium with a scripted server.
import type { Browser, Page } from 'playwright-core';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { fullLanes } from '#renderer/store/testing/lane-samples.ts';
import {
  noon,
  sampleEntry,
  sampleEvent,
  sampleMember,
  samplePage,
  sampleReport,
} from '#renderer/store/testing/samples.ts';
import { fullChromiumPath, launchChromium } from '#renderer/testing/chromium.ts';
import { goTo } from '#renderer/testing/live-console.ts';
import { heapBytes, measurePage, type PagePerformance } from '#renderer/testing/page-performance.ts';
import { openScriptedSite, type ScriptedSite } from '#renderer/testing/scripted-site.ts';
import { sessionList } from '#renderer/testing/session-list.ts';

/** Duration of the memory growth test. */
const minutes = Number(process.env['MUSTER_BENCH_MINUTES'] ?? 1);

const rows: { readonly metric: string; readonly result: string; readonly budget: string }[] = [];

describe('console performance', () => {
  let site: ScriptedSite;
  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    browser = await launchChromium(fullChromiumPath);
  });
  afterAll(async () => {
    await browser?.close();
    console.table(rows);
  });
  beforeEach(async () => {
    site = await openScriptedSite();
    page = await (await browser.newContext({ viewport: { width: 1440, height: 900 } })).newPage();
    page.setDefaultTimeout(60_000);
  });
  afterEach(async () => {
    await page.context().close();
    site.close();
  });

  async function open(hash: string): Promise<void> {
    await page.goto(site.address);
    await page.locator('main').waitFor();
    await page.evaluate((to) => {
      location.hash = to;
    }, hash);
  }

  function checkBudget(
    metric: string,
    result: number,
    { budget, unit }: { budget: number; unit: string },
  ): void {
    rows.push({ metric, result: `${result.toFixed(1)} ${unit}`, budget: `${budget} ${unit}` });
    expect.soft(result, metric).toBeLessThan(budget);
  }

  /** Checks CPU time against a 60 fps budget. The frame rate depends on machine load, so it is only reported. */
  function checkScrollBudgets(
    metric: string,
    { perFrameMs, longestMs, framesPerSecond }: PagePerformance,
  ): void {
    checkBudget(`${metric}: CPU time per frame`, perFrameMs, { budget: 16.7, unit: 'ms' });
    checkBudget(`${metric}: longest task`, longestMs, { budget: 50, unit: 'ms' });
    rows.push({ metric: `${metric}: frame rate`, result: `${framesPerSecond.toFixed(0)}/s`, budget: '60/s' });
  }

  function scroll(role: 'tree' | 'grid'): Promise<void> {
    return page.getByRole(role).evaluate(async (element, durationMs) => {
      for (const startedMs = performance.now(); performance.now() - startedMs < durationMs; ) {
        element.scrollTop += 500;
        await new Promise(requestAnimationFrame);
      }
    }, 4_000);
  }

  it('scrolls through a hundred thousand children', async () => {
    site.server.znodes.write('/services', '');
    site.server.znodes.fill('/services', 100_000);
    await open('#/znodes/services/n0000000');
    await page.getByRole('treeitem', { name: 'n0000000' }).waitFor();
    checkScrollBudgets('100,000 children', await measurePage({ browser, page }, () => scroll('tree')));
    await goTo(page, '#/znodes/services');
    await page.getByRole('row', { name: /n0000000/ }).waitFor();
    checkScrollBudgets(
      'table of 100,000 children',
      await measurePage({ browser, page }, () => scroll('grid')),
    );
  });

  it('scrolls through a million log entries', async () => {
    const last = 1_000_000;
    const indexes = { first: 1, last, commit: last, applied: last };
    site.server.logs = [1, 2, 3].map((member) => ({
      ...samplePage(member, { first: last - 199, last }),
      ...indexes,
    }));
    site.server.readLog = ({ member, from, count }) => {
      const start = from ?? last - count + 1;
      const length = Math.max(0, Math.min(count, last - start + 1));
      return {
        member,
        ...indexes,
        entries: Array.from({ length }, (_, index) => sampleEntry(start + index)),
      };
    };
    await open('#/log?index=500000');
    await page.getByText('/orders/item-500000').first().waitFor();
    checkScrollBudgets('1,000,000 log entries', await measurePage({ browser, page }, () => scroll('grid')));
  });

  it('scrolls through ten thousand sessions', async () => {
    site.server.responses.set('session.list', sessionList(10_000));
    await open('#/clients');
    await page.getByText('10,000 sessions').waitFor();
    const { perFrameMs } = await measurePage({ browser, page }, () => scroll('grid'));
    checkBudget('10,000 sessions: CPU time per frame', perFrameMs, { budget: 200, unit: 'ms' });
  });

  /** Publishes one batch of events every 100 ms. */
  async function publishEvents(batchSize: number, batches: number): Promise<void> {
    for (let batch = 0; batch < batches; batch += 1) {
      const last = site.server.events.at(-1)?.sequence ?? 0;
      site.server.events = Array.from({ length: batchSize }, (_, index) =>
        sampleEvent(last + 1 + index, { atMs: noon + last + index }),
      );
      site.server.publish();
      await page.waitForTimeout(100);
    }
  }

  it('shows 5,000 events a second', async () => {
    await open('#/overview');
    await page.getByRole('tab', { name: 'Events' }).click();
    const { perSecondMs, longestMs } = await measurePage({ browser, page }, () => publishEvents(500, 30));
    checkBudget('5,000 events/s: CPU time per second', perSecondMs, { budget: 500, unit: 'ms' });
    checkBudget('5,000 events/s: longest task', longestMs, { budget: 50, unit: 'ms' });
  });

  it(
    'keeps heap usage stable under a continuous event stream',
    async () => {
      await open('#/overview');
      await page.getByRole('tab', { name: 'Events' }).click();
      const devTools = await page.context().newCDPSession(page);
      await publishEvents(500, 30);
      const before = await heapBytes(devTools);
      await publishEvents(500, minutes * 600);
      const growthMiB = ((await heapBytes(devTools)) - before) / 1024 / 1024;
      rows.push({ metric: 'heap growth', result: `${growthMiB.toFixed(1)} MiB`, budget: '5 MiB' });
      expect(growthMiB).toBeLessThan(5);
    },
    180_000 + minutes * 120_000,
  );

  it('zooms and drags along an hour of seven members and 1,000 sessions', async () => {
    const { server } = site;
    const logTerms = [1, 2, 3].map((term) => ({ term, from: term * 1_000 - 999, to: term * 1_000 }));
    const ids = [1, 2, 3, 4, 5, 6, 7];
    const reportedAtMs = Date.now() + 3_600_000;
    server.publish({
      members: ids.map((id) => sampleMember(id, { reportedAtMs, report: sampleReport({ logTerms }) })),
    });
    server.responses.set('lanes.read', fullLanes(ids, Date.now()));
    await open('#/overview');
    const slider = page.getByRole('slider', { name: 'Playback position' });
    const devTools = await page.context().newCDPSession(page);
    const explore = async () => {
      await slider.hover();
      await page.keyboard.down('Control');
      for (let step = 0; step < 40; step += 1) await page.mouse.wheel(0, step < 20 ? -20 : 20);
      await page.keyboard.up('Control');
      await page.mouse.down();
      await page.mouse.move(300, 800, { steps: 40 });
      await page.mouse.up();
      await slider.press('End');
    };
    await explore();
    const before = await heapBytes(devTools);
    const { longestMs } = await measurePage({ browser, page }, explore);
    checkBudget('full timeline: longest task', longestMs, { budget: 50, unit: 'ms' });
    for (let round = 0; round < 5; round += 1) await explore();
    const growthMiB = ((await heapBytes(devTools)) - before) / 1024 / 1024;
    checkBudget('full timeline: heap growth', growthMiB, { budget: 5, unit: 'MiB' });
  });

  it('shows the first picture within its budget', async () => {
    await page.goto(site.address, { waitUntil: 'commit' });
    // Playwright polls a locator at intervals of up to 500 ms, which is too coarse for this measurement.
    const shown = await page.waitForFunction(
      (parts) => parts.every((part) => document.querySelector(part) !== null) && performance.now(),
      ['button[aria-label^="Member 1"]', '[aria-label="What happened"]', 'figure[aria-label="Timeline"]'],
    );
    checkBudget('time to the first picture', Number(await shown.jsonValue()), { budget: 1_000, unit: 'ms' });
  });
});
