// Tests editing znode data and ACLs, including concurrent writes, on a real ensemble.

import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { goTo, LiveConsole } from '#renderer/testing/live-console.ts';
import { untilLoaded } from '#renderer/testing/page-loading.ts';

let live: LiveConsole;
let page: Page;

const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
const tab = (name: string) => page.getByRole('tab', { name });
const dataOf = async (path: string) => String(await live.muster('get', path)).trimEnd();

describe.skipIf(!hasChromium)('the znode editor', () => {
  beforeAll(async () => {
    live = await LiveConsole.open(['--members', '1']);
    await live.muster('create', '/deploy', 'replicas: 3\ntag: 1.2.3\nlog: info\n');
    page = await live.page('#/znodes/deploy');
  });

  afterAll(() => live.close());

  it('merges an edit with a concurrent write', async () => {
    await button('Edit').click();
    await page
      .getByRole('textbox', { name: 'New data as text' })
      .fill('replicas: 5\ntag: 1.2.3\nlog: debug\n');
    await button('Review change').click();
    await live.muster('set', '/deploy', 'replicas: 3\ntag: 1.3.0\nlog: warn\n');
    await button('Write if still version 0').click();
    await page.getByText(/another client wrote version 1 first/).waitFor();
    expect(await dataOf('/deploy')).toContain('log: warn');

    expect(await button('Review the merged result').isDisabled()).toBe(true);
    const conflict = page.getByRole('group', { name: /Conflict/ });
    await conflict.getByRole('radio', { name: 'Yours' }).click();
    await button('Review the merged result').click();
    await button('Write if still version 1').click();
    await expect.poll(() => dataOf('/deploy')).toBe('replicas: 5\ntag: 1.3.0\nlog: debug');
  });

  it('keeps an unsaved edit after a reload', async () => {
    await button('Edit').click();
    await page.getByRole('textbox', { name: 'New data as text' }).fill('unsaved draft text');
    page.once('dialog', (dialog) => void dialog.accept());
    await page.waitForFunction(() => sessionStorage.getItem('muster.drafts')?.includes('unsaved draft text'));
    await page.reload();
    await page.getByText('unsaved draft text').waitFor();
    await button('Discard').click();
    await page.getByText('tag: 1.3.0').waitFor();
  });

  it('restores an earlier version through the review step', async () => {
    await tab('Changes').click();
    await page.getByRole('row', { name: /Created/ }).click();
    await button('Restore this version…').click();
    await button('Write if still version 2').click();
    await expect.poll(() => dataOf('/deploy')).toBe('replicas: 3\ntag: 1.2.3\nlog: info');
  });

  it('explains an ACL lockout and regains access as the owner', async () => {
    await tab('ACL').click();
    await button('Edit ACL').click();
    await page.getByRole('combobox', { name: 'Scheme' }).selectOption('digest');
    const entry = page.getByRole('group', { name: 'Entry 1' });
    await entry.getByRole('textbox', { name: 'User' }).fill('ann');
    await entry.getByLabel('Password').fill('secret');
    await page.getByText('The console will lose read access to this znode.').waitFor();
    await button(/Write if still ACL version/).click();
    await page.getByText('Missing "Read" permission on /deploy.').waitFor();
    await page.getByText('digest:ann').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await button('Act as owner').click();
    await page.getByRole('cell', { name: /digest:ann/ }).waitFor();
    await button('Log out').click();
  });

  it('has no accessibility violations in any view', async () => {
    await live.muster('create', '/open', '{"a":1}');
    await goTo(page, '#/znodes/open');
    for (const name of ['Data', 'ACL', 'Changes']) {
      await tab(name).click();
      await untilLoaded(page);
      for (const colorScheme of ['dark', 'light'] as const) {
        await page.emulateMedia({ colorScheme });
        expect([name, colorScheme, await accessibilityViolations(page)]).toEqual([name, colorScheme, []]);
      }
    }
    await tab('Data').click();
    await button('Edit').click();
    expect(await accessibilityViolations(page)).toEqual([]);
    await button('Discard').click();
    await button('Create child').click();
    expect(await accessibilityViolations(page)).toEqual([]);
  });
});
