// A newcomer loses two disks and recovers, at 1280×720. TEST_ENGINE selects the engine.

import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { decide } from '#renderer/testing/decide.ts';
import { LiveConsole } from '#renderer/testing/live-console.ts';

describe.skipIf(!hasChromium)('the experiment on lost disks', () => {
  it('stops the autopilot at the decision, and shows the same lost writes before and after it', async () => {
    const live = await LiveConsole.open(['--engine', process.env['TEST_ENGINE'] ?? 'raft']);
    onTestFinished(() => live.close());
    const page = await live.page('#/overview', { viewport: { width: 1280, height: 720 } });
    const press = (name: string | RegExp) =>
      page.getByRole('button', { name, disabled: false }).first().click();
    await page.getByRole('radio', { name: 'Autopilot' }).click();
    await press(/Lose two disks/);
    await page.getByText(/^The autopilot stops here/).waitFor();
    await press('Decide what to keep…');
    const dialog = page.getByRole('dialog');
    await dialog.getByText('Lacks 5 writes').waitFor();
    expect(await dialog.getByText(/^(Its data is lost|Lacks 3 writes)$/).count()).toBe(3);
    expect(await accessibilityViolations(page)).toEqual([]);
    const { before, after } = await decide(page, 0);
    expect(before.map((row) => row.split('\t').slice(1, 3).join(' '))).toEqual([
      '/muster-shop/order-1004 1 chair',
      '/muster-shop/price 12',
      '/muster-shop/order-1005 3 pens',
    ]);
    expect(after).toEqual(before);

    await page.getByRole('button', { name: /Healthy: 3 of 3/ }).waitFor({ timeout: 120_000 });
    await press('Lost writes');
    const download = page.waitForEvent('download');
    await dialog.getByRole('button', { name: 'Export' }).click();
    expect(await dialog.locator('tbody tr').allInnerTexts()).toEqual(before);
    const lines = readFileSync(await (await download).path(), 'utf8')
      .trim()
      .split('\n');
    expect(lines.map((line) => JSON.parse(line).value.text)).toEqual(['1 chair', '12', '3 pens']);
  });
});
