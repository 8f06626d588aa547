// The replays of the lessons, the printed routine, and the questions of the guided drills on ZooKeeper.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { routineScript } from '#api/runbook/routine-script.ts';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { slowStep } from '#renderer/testing/incident-steps.ts';
import { LiveConsole } from '#renderer/testing/live-console.ts';
import { partsOutOfView } from '#renderer/testing/out-of-view.ts';
import { isZooKeeperMissing } from '#verify/e2e/testing/zookeeper-ensemble.ts';

const viewport = { width: 1280, height: 720 };
let live: LiveConsole;

async function open(hash: string, locale = 'en-US') {
  const page = await live.page(hash, { viewport, locale });
  onTestFinished(() => page.context().close());
  return page;
}

describe.skipIf(!hasChromium)('the course', () => {
  beforeAll(async () => {
    live = await LiveConsole.open(['--members', '1', '--terminal']);
  });
  afterAll(() => live.close());

  it.each([
    ['election', 'The leader crashes'],
    ['quorum-loss', 'is not committed'],
    ['partition', 'The links return'],
    ['proposals', 'replaces that entry'],
  ])('opens the lesson %s on a replay', async (lesson, ending) => {
    const page = await open(`#/lab/${lesson}/course`);
    const replay = page.getByRole('article').getByRole('figure').first();
    const next = replay.getByRole('button').last();
    expect(await partsOutOfView({ replay })).toEqual([]);
    while (await next.isEnabled()) await next.click();
    expect(await replay.innerText()).toContain(ending);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it.each([
    ['en-US', /routine for every outage/, 'Print'],
    ['zh-CN', /适用于所有故障的排查流程/, '打印'],
  ])('saves the script, and prints the routine in 10 points in %s', async (locale, title, print) => {
    const page = await open('#/lab/routine/course', locale);
    await page.evaluate(() => {
      globalThis.print = () => undefined;
    });
    await page.getByRole('button', { name: title }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('complementary').getByRole('button', { name: 'zk-routine.sh' }).click();
    expect(readFileSync(await (await download).path(), 'utf8')).toBe(routineScript.text);
    await page.getByRole('button', { name: print, exact: true }).click();
    await page.locator('.printed pre').first().waitFor({ state: 'attached' });
    await page.emulateMedia({ media: 'print' });
    const sizesPx = await page
      .locator('.printed :is(p, li, pre, code, strong, button, span):visible')
      .evaluateAll((all) => all.map((it) => Number.parseFloat(getComputedStyle(it).fontSize)));
    expect(Math.min(...sizesPx)).toBeGreaterThan(13.3);
    const pdf = await page.pdf({ preferCSSPageSize: true });
    expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2);
  });

  // These have the longest report, the longest choices and the most commands.
  it.skipIf(isZooKeeperMissing).each(['Z23', 'Z24', 'Z21'])(
    'shows the question of %s together with its commands',
    { tags: ['exhaustive'], timeout: 300_000 },
    async (drill) => {
      const page = await open(`#/lab/${drill}/course`);
      await page.getByRole('button', { name: 'Start drill' }).click();
      const panel = page.getByRole('complementary', { name: /^Drill / });
      const commands = panel.getByRole('group', { name: 'Commands that show the answer' });
      await commands.waitFor(slowStep);
      expect(
        await partsOutOfView({
          decision: panel
            .getByRole('region')
            .filter({ has: page.locator('legend') })
            .first(),
          commands,
        }),
      ).toEqual([]);
      await page.getByRole('tab', { name: 'Server 1' }).waitFor();
      await panel.getByRole('button', { name: 'Abort drill' }).click();
      await page.getByRole('dialog').getByRole('button', { name: 'Abort drill' }).click();
      await page.getByRole('toolbar', { name: 'Report' }).waitFor(slowStep);
    },
  );
});
