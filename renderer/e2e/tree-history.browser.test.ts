import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { encodeUtf8 } from '#base/utf8.ts';
import { createZkClient } from '#client/client.ts';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { LiveConsole } from '#renderer/testing/live-console.ts';

let live: LiveConsole;

describe.skipIf(!hasChromium)('the past of the tree', () => {
  beforeAll(async () => {
    live = await LiveConsole.open();
    const client = createZkClient({ servers: live.connectString });
    const values = { '/shop': '', '/shop/db': 'old-host', '/shop/limits': '100', '/other': '1' };
    for (const [path, value] of Object.entries(values))
      await client.create({ path, data: encodeUtf8(value) });
    await client.setData({ path: '/shop/db', data: encodeUtf8('db-1:5432') });
    await client.close();
    for (const path of ['/shop/db', '/shop/limits', '/shop']) await live.muster('rm', path);
    await live.muster('set', '/other', '2');
  });
  afterAll(() => live.close());

  it('leads from the tree to a deleted subtree, its old values and its restore', async () => {
    const page = await live.page('#/znodes');
    const row = (name: string | RegExp) => page.getByRole('treeitem', { name });
    const back = page.getByRole('button', { name: /^Previous change/ });
    await back.click();
    await row(/^other changed/).waitFor();
    await back.click();
    await row(/^shop deleted/).click();
    await page.getByText(/^Deleted by .* with 2 znodes below it\.$/).waitFor();
    await page.getByRole('button', { name: 'Show it as it was' }).click();
    await page.getByRole('row', { name: /db db-1:5432/ }).click();
    await page.getByRole('tab', { name: 'Changes' }).click();
    await page.getByRole('row', { name: /Data written .* old-host → db-1:5432/ }).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);

    await page.reload();
    await row(/^db deleted/).waitFor();
    await page.goBack();
    await page.getByRole('button', { name: 'Restore…' }).click();
    await page.getByRole('button', { name: 'Restore /shop' }).click();
    await page.getByText('Restore complete').waitFor();
    expect(await live.muster('get', '/shop/db')).toBe('db-1:5432');
  });

  it('is dragged to a time, and says where it has none', async () => {
    const page = await live.page('#/znodes/other');
    await page.getByRole('slider', { name: 'Time of the tree' }).press('Home');
    await page.getByText('The znode did not exist at this moment').waitFor();
    await page.getByRole('textbox', { name: 'Time or zxid' }).fill('2001-01-01 10:00');
    await page.keyboard.press('Enter');
    await page.getByText(/^The history begins later/).waitFor();
    await page.getByRole('button', { name: 'Back to now' }).click();
    await page.getByRole('button', { name: 'Edit' }).waitFor();
    expect(new URL(page.url()).hash).toBe('#/znodes/other');
  });
});
