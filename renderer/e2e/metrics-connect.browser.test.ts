// The metrics and the shell on a real ensemble, as a person uses them.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hasChromium, obstacles } from '../testing/chromium.ts';
import { goTo, LiveConsole } from '../testing/live-console.ts';

describe.skipIf(!hasChromium)('the console on a real ensemble', () => {
  let live: LiveConsole;
  let page: Page;

  beforeAll(async () => {
    live = await LiveConsole.open();
    page = await live.page('#/metrics', { reducedMotion: 'reduce' });
  });
  afterAll(async () => {
    await live?.close();
    expect(live?.complaints).toEqual([]);
  });

  /** What the legend of a chart says of a member: its newest value. */
  const shownOf = (title: string, member: string) =>
    page
      .locator('figure', { has: page.getByRole('img', { name: new RegExp(`^${title} over time`) }) })
      .locator('figcaption span', { hasText: new RegExp(`^${member}`) })
      .first()
      .textContent();

  it('shows a killed leader without a line, says what happened, zooms there and saves it', async () => {
    const { leader } = JSON.parse(await live.muster('status', '--json')).ensemble;
    await expect.poll(() => shownOf('Memory', `Member ${leader}`)).toMatch(/MiB/);
    await live.muster('kill', String(leader));
    await expect.poll(() => shownOf('Memory', `Member ${leader}`)).toBe(`Member ${leader}–`);
    expect(await obstacles(page)).toEqual([]);

    await page.getByRole('button', { name: `Member ${leader} was killed` }).click();
    await page.getByRole('button', { name: 'Back' }).waitFor();
    const savedRows = async (): Promise<readonly string[]> => {
      await page.getByRole('button', { name: 'Export' }).click();
      const [saved] = await Promise.all([
        page.waitForEvent('download'),
        page.getByRole('menuitem', { name: 'Data (CSV)' }).click(),
      ]);
      return readFileSync(await saved.path(), 'utf8')
        .trimEnd()
        .split('\r\n');
    };
    // A row for each second around it, as they come.
    await expect.poll(async () => (await savedRows()).length).toBeGreaterThan(5);
    const rows = await savedRows();
    const column = rows[0]?.split('","').findIndex((head) => head.includes(`Memory, Member ${leader}`)) ?? -1;
    expect(column).toBeGreaterThan(0);

    await page.getByRole('button', { name: 'Export' }).click();
    const [picture] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('menuitem', { name: 'Image (PNG)' }).click(),
    ]);
    expect(
      readFileSync(await picture.path())
        .subarray(1, 4)
        .toString(),
    ).toBe('PNG');
    await page.getByRole('button', { name: 'Back' }).click();
  });

  it('creates and reads a znode in the shell, and asks members for their role', async () => {
    await goTo(page, '#/connect/shell');
    const line = page.getByRole('textbox', { name: 'Command' });
    for (const command of ['create /from-shell "a value"', 'get /from-shell']) {
      await line.fill(command);
      await line.press('Enter');
    }
    await page.getByText('a value', { exact: true }).waitFor();
    expect(await obstacles(page)).toEqual([]);
    await goTo(page, '#/connect/words');
    await page.getByRole('cell', { name: 'leader', exact: true }).waitFor();
    expect(await obstacles(page)).toEqual([]);
    await goTo(page, '#/connect');
    await page.getByRole('region', { name: 'Terminal' }).waitFor();
    expect(await obstacles(page)).toEqual([]);
  });
});
