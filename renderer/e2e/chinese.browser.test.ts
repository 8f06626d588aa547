// Checks the Chinese console for untranslated text and accessibility violations on a real ensemble.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasChromium, obstacles } from '../testing/chromium.ts';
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
function englishSentences(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const found = new Set<string>();
    while (texts.nextNode()) {
      const text = texts.currentNode.textContent ?? '';
      const around = texts.currentNode.parentElement;
      const isOwn =
        around?.closest('code, pre, script, style, [lang=en], [translate=no], .font-mono') === null;
      if (isOwn && /[A-Za-z]{2,} [a-z]{2,} [a-z]{2,}/.test(text) && !/\p{Script=Han}/u.test(text))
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
    const left: string[] = [];
    for (const hash of screens) {
      await goTo(page, hash);
      await page.waitForTimeout(500);
      for (const text of await englishSentences(page)) left.push(`${hash}: ${text}`);
    }
    expect(left).toEqual([]);
  });

  it('translates the server\'s reason for rejecting a member removal', async () => {
    await live.muster('stop', '3');
    await goTo(page, '#/recovery/members?member=1');
    await page.getByRole('radio', { name: '移除' }).click();
    await page.getByText(/若没有成员 1，其余 2 个投票成员中只有 1 个能工作/).waitFor();
    expect(await obstacles(page)).toEqual([]);
    expect(live.complaints).toEqual([]);
  });
});
