// Tests forced quorum recovery through the UI while a workload is running.
import { rmSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { LiveConsole } from '#renderer/testing/live-console.ts';

let live: LiveConsole;
let page: Page;

const button = (name: string | RegExp) => page.getByRole('button', { name });
const nextStep = (name: RegExp) =>
  page.getByRole('region', { name: 'Next step' }).getByRole('button', { name });

async function dataDirectoryOf(member: number): Promise<string> {
  const { ensemble } = JSON.parse(await live.muster('status', '--json'));
  return ensemble.members.find(({ id }: { readonly id: number }) => id === member).dataFolder;
}

/** The box becomes checked only after the server has stored the confirmation. */
async function confirmCheckbox(name: string | RegExp): Promise<void> {
  await page.getByRole('checkbox', { name }).click();
  await page.getByRole('checkbox', { name, checked: true }).waitFor();
}

describe.skipIf(!hasChromium)('forced quorum recovery', () => {
  beforeAll(async () => {
    live = await LiveConsole.open();
    await live.muster('workload', 'start', '--clients', '3', '--rate', '20');
    page = await live.page('#/recovery');
  });

  afterAll(() => live.close());

  it('is rejected while a majority of members can still be started', async () => {
    await page.getByRole('heading', { name: 'No recovery needed', exact: true }).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    for (const member of ['2', '3']) await live.muster('kill', member);
    await nextStep(/^Start member [23]$/).waitFor();
    await page.getByRole('link', { name: /^Force quorum recovery/ }).click();
    const refusal = page.getByRole('alert').filter({ hasText: 'quorum can be restored without data loss' });
    await refusal.waitFor();
    expect(await button(/Recover from member/).count()).toBe(0);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it('restores three voters after two data directories are lost', async () => {
    const directories = [await dataDirectoryOf(2), await dataDirectoryOf(3)];
    for (const directory of directories) rmSync(directory, { recursive: true });
    await page.reload();
    await nextStep(/^Decide what to keep/).waitFor();
    for (const member of [2, 3]) await confirmCheckbox(new RegExp(`directory of member ${member} exists`));
    await button('Take a backup now').click();
    await page.getByText(/after the outage started/).waitFor();
    // The server stores the confirmations and the backup status, so both survive a reload.
    await page.reload();
    await page.getByRole('textbox', { name: /Type "survivor 1"/ }).fill('survivor 1');
    expect(await accessibilityViolations(page)).toEqual([]);
    await button(/^Recover from member 1/).click();
    const method = page.getByRole('region', { name: 'Force quorum recovery' });
    for (const member of [2, 3]) {
      const replace = method.getByRole('button', { name: `Replace member ${member}` });
      await replace.click();
      await replace.waitFor({ state: 'detached' });
    }
    await page.getByRole('button', { name: /Healthy: 3 of 3/ }).waitFor();
    await page.getByText('All voters have identical data at index').waitFor();
    await button('Test a write').click();
    await page.getByText(/Committed in/).waitFor();
    await confirmCheckbox('I have checked the critical clients');
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it('loses no writes that the survivor had', async () => {
    const { verdict } = JSON.parse(await live.muster('workload', 'stop', '--json'));
    // Only writes stored solely on the lost members may be missing.
    expect(verdict).toMatchObject({ lostCount: verdict.lostByCut, phantom: 0, broken: [] });
  });
});
