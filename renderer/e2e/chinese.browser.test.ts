// Checks the Chinese console for untranslated text and accessibility violations on a real ensemble.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityViolations, hasChromium } from '../testing/chromium.ts';
import { goTo, LiveConsole } from '../testing/live-console.ts';

const screens = [
  '#/overview',
  '#/znodes/zookeeper',
  '#/log',
  '#/sessions',
  '#/metrics',
  '#/faults',
  '#/faults/links',
  '#/drills/history',
  '#/recovery/members',
  '#/backups',
  '#/connect',
  '#/settings',
  '#/settings/recovery',
  '#/settings/instance',
];

/** Finds text with three consecutive English words and no Chinese, outside code and `lang=en` elements. */
function findUntranslatedText(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found = new Set<string>();
    while (walker.nextNode()) {
      const text = walker.currentNode.textContent ?? '';
      const parent = walker.currentNode.parentElement;
      const isTranslatable =
        parent?.closest('code, pre, script, style, [lang=en], [translate=no], .font-mono') === null;
      if (isTranslatable && /[A-Za-z]{2,} [a-z]{2,} [a-z]{2,}/.test(text) && !/\p{Script=Han}/u.test(text))
        found.add(text);
    }
    return [...found];
  });
}

describe.skipIf(!hasChromium)('the console in Chinese', () => {
  let live: LiveConsole;
  let page: Page;
  beforeAll(async () => {
    live = await LiveConsole.open();
    page = await live.page('#/overview', { locale: 'zh-CN' });
    await page.getByRole('heading', { name: '集群', exact: true }).waitFor();
  });
  afterAll(() => live?.close());

  it('has no untranslated sentences on any screen', async () => {
    const untranslated: string[] = [];
    for (const hash of screens) {
      await goTo(page, hash);
      await page.waitForTimeout(500);
      for (const text of await findUntranslatedText(page)) untranslated.push(`${hash}: ${text}`);
    }
    expect(untranslated).toEqual([]);
  });

  it("translates the server's reason for rejecting a member removal", async () => {
    await live.muster('stop', '3');
    await goTo(page, '#/recovery/members?member=1');
    await page.getByRole('radio', { name: '移除' }).click();
    await page.getByText(/若没有成员 1，其余 2 个投票成员中只有 1 个能工作/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    expect(live.pageErrors).toEqual([]);
  });
});
