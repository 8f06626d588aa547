// Tests the replay of a leader election and of a finished drill.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { goTo, LiveConsole } from '#renderer/testing/live-console.ts';

let live: LiveConsole;
let page: Page;

const member = (text: string) => page.getByRole('img', { name: new RegExp(`^Member ${text}$`) });
const replayBanner = () => page.getByRole('region', { name: 'Replay', exact: true });
const eventButton = (text: RegExp) =>
  page.getByRole('region', { name: 'Events', exact: true }).getByRole('button', { name: text });

/** Opens the replay at the event with this text. */
async function replayFromEvent(text: string): Promise<void> {
  await page.getByRole('tab', { name: 'Events' }).click();
  const line = page.getByRole('log').getByText(text, { exact: true }).locator('..');
  await line.getByRole('link').first().click();
}

describe.skipIf(!hasChromium)('replay', () => {
  beforeAll(async () => {
    live = await LiveConsole.open();
    page = await live.page('#/overview', { colorScheme: 'dark' });
  });

  afterAll(() => live.close());

  it('shows the leader crash, the votes and the new leader', async () => {
    const leader = page.getByRole('button', { name: /^Member \d: Leader$/ });
    const killed = /\d/.exec((await leader.getAttribute('aria-label')) ?? '')?.[0] ?? '';
    await live.muster('kill', killed);
    await page.getByRole('button', { name: `Member ${killed}: Crashed` }).waitFor();
    await leader.waitFor();

    await replayFromEvent(`Member ${killed} was killed`);
    await replayBanner()
      .getByText(/No (leader|quorum)|Degraded/)
      .waitFor();
    await member(`${killed}: Crashed`).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);

    await page.getByLabel('Speed').selectOption('0.1');
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await member('\\d: Leader').waitFor();
    await page.getByRole('button', { name: 'Pause', exact: true }).click();
    await eventButton(/votes for/)
      .first()
      .waitFor();
    await eventButton(/^[\d:.]+ ?Leader \d elected/)
      .first()
      .waitFor();
  }, 300_000);

  it('is read-only and returns to the live view with the L key', async () => {
    await page.getByRole('tab', { name: 'Members' }).click();
    await page.getByRole('table').waitFor();
    expect(
      await page
        .getByRole('main')
        .getByRole('button', { name: /^Actions for/ })
        .count(),
    ).toBe(0);
    expect(page.url()).toMatch(/overview\?at=\d+$/);
    await page.getByRole('tab', { name: 'Timeline' }).click();
    await page.getByRole('slider', { name: 'Playback position' }).focus();
    await page.keyboard.press('l');
    await page.getByRole('button', { name: /^Member \d: Leader$/ }).waitFor();
    expect(page.url()).not.toContain('at=');
  });

  it('plays a drill from its report after the drill ensemble is deleted', {
    tags: ['exhaustive'],
    timeout: 300_000,
  }, async () => {
    await live.muster('drill', 'run', 'D01', '--operator', 'reference', '--hold', '1s');
    await goTo(page, '#/drills/history');
    await page
      .getByRole('row', { name: /Checkout stalled briefly.*Script/ })
      .first()
      .click();
    await page.getByRole('radio', { name: 'Replay' }).click();
    await page.getByRole('region', { name: 'Drill recording' }).waitFor();
    await member('\\d: Leader').waitFor();
    await page.getByRole('tab', { name: 'Events' }).click();
    await eventButton(/is killed/)
      .first()
      .click();
    await eventButton(/Incident declared/).waitFor();
    // The script declares within a millisecond of the exit, and the times of a report are no more exact than that.
    // An event of the ensemble is recorded together with its effect.
    await eventButton(/Member \d (was killed|crashed)/).press('Enter');
    await member('\\d: Crashed').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByTitle('Show the tree at this moment').first().click();
    await page.getByRole('treeitem', { name: /^shop/ }).waitFor();
  });
});
