/** Repairs really broken Apache ZooKeeper servers from the console. */
import { execFile } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Page } from 'playwright-core';
import { describe, expect, it, onTestFinished } from 'vitest';
import { shellQuote } from '#base/command-text.ts';
import {
  brokenServers,
  orderCount,
  runningServers,
} from '#features/production/outage/incident/testing/real-servers.ts';
import { accessibilityViolations, buildFolder, hasChromium } from '#renderer/testing/chromium.ts';
import { clippedContent } from '#renderer/testing/clipping.ts';
import {
  buttonOf,
  collectOutage,
  currentPhase,
  diagnoseOutage,
  monitorProduction,
  outageAlert,
  resumeRepair,
  runPhases,
  slowStep,
  untilVerified,
} from '#renderer/testing/incident-steps.ts';
import { LiveConsole } from '#renderer/testing/live-console.ts';
import { isZooKeeperMissing } from '#verify/e2e/testing/zookeeper-ensemble.ts';

const flags = ['--members', '1', '--terminal'];
const viewport = { width: 1280, height: 720 };

async function openOutage(corruptOrders: number[]) {
  const servers = await brokenServers(corruptOrders);
  const live = await LiveConsole.open(flags);
  onTestFinished(() => live.close());
  const page = await live.page('#/overview', { viewport });
  await diagnoseOutage(page, servers);
  return { servers, live, page };
}

async function runShownCommands(page: Page): Promise<void> {
  await currentPhase(page).getByRole('button', { name: 'Show the commands' }).click();
  await currentPhase(page).locator('pre').first().waitFor();
  for (const unfold of await currentPhase(page).getByRole('switch').all()) await unfold.click();
  const commands = await currentPhase(page)
    .getByRole('region', { name: 'Commands', exact: true })
    .locator('pre')
    .allTextContents();
  expect(commands).not.toEqual([]);
  const muster = `muster() { node ${shellQuote(join(buildFolder, 'node/muster.js'))} "$@"; }`;
  for (const command of commands)
    await promisify(execFile)('sh', ['-c', `${muster}; ${command}`], { cwd: '/' });
}

async function doByHand(page: Page, title: string): Promise<void> {
  await currentPhase(page).getByRole('heading', { name: title }).waitFor(slowStep);
  await runShownCommands(page);
  await currentPhase(page).getByRole('checkbox').click();
}

describe.skipIf(!hasChromium || isZooKeeperMissing)(
  'an outage',
  { tags: ['posix'], timeout: 900_000 },
  () => {
    it('goes from the alert through a rehearsal and a restart to "Verified" and the report', async () => {
      const running = await runningServers();
      let live = await LiveConsole.open(flags);
      onTestFinished(() => live.close());
      let page = await live.page(null, { viewport });
      await monitorProduction(page, running.connectString);
      const servers = await brokenServers([15, 25], running);
      await outageAlert(page).click(slowStep);
      await collectOutage(page, servers.configurations);
      expect(await buttonOf(page, 'Run on the servers').isDisabled()).toBe(true);
      const box = await page.getByRole('list', { name: 'Phases' }).boundingBox();
      expect(box && box.y + box.height).toBeLessThan(720);
      expect([...(await clippedContent(page)), ...(await accessibilityViolations(page))]).toEqual([]);

      const realFiles = () => readdirSync(join(servers.folder, 'zk2/data'), { recursive: true });
      const before = realFiles();
      await buttonOf(page, 'Try it on copies').click();
      await page.getByText(`Logged writes kept: ${orderCount}. Lost: 0.`).waitFor(slowStep);
      expect(await page.locator('main').textContent()).not.toMatch(
        /muster-servers|other steps|the commands|Verified/,
      );
      expect(realFiles()).toEqual(before);
      await buttonOf(page, 'Browse the copies').click();
      await page.getByRole('treeitem', { name: /order-15/ }).waitFor();
      await buttonOf(page, 'End and delete the copies…').click();
      await buttonOf(page, 'End and delete the copies').click();

      await page.getByText('orders is still down').waitFor();
      await buttonOf(page, 'Continue to the repair').click();
      await runPhases(page, ['Stop', 'Repair']);
      await currentPhase(page).getByRole('heading', { name: 'Start' }).waitFor(slowStep);
      await page.getByRole('button', { name: /Repair allowed/ }).waitFor();
      live = await live.restart(flags);
      page = await live.page(null, { viewport });
      await resumeRepair(page, /\S+1, \S+2, \S+3/, /^Stop all servers/);
      await page.reload();
      await runPhases(page, ['Start', 'Bring back']);
      await untilVerified(page);
      expect(await servers.countOrders()).toBe(orderCount);

      await buttonOf(page, 'Continue to the report').click();
      await buttonOf(page, 'Save report').click();
      const [download] = await Promise.all([
        page.waitForEvent('download'),
        buttonOf(page, 'Markdown').click(),
      ]);
      expect(readFileSync(await download.path(), 'utf8')).toMatch(
        /Cluster orders.*first failed probe.*## Cause.*kept or lost\s+\* Verified.*Lost: 0.*█.*version-2\.before-.*## Timeline.*Done by Muster: Stop.*## Remaining risks.*drill run Z.*## Appendix/s,
      );
    });

    it('needs a loss to be accepted, takes a phase done by hand, and is finished by the CLI', {
      tags: ['exhaustive'],
    }, async () => {
      const { servers, live, page } = await openOutage([15, 15]);
      const request = await page.getByText(/^To accept this, type/).innerText();
      await page.getByLabel(request).fill(request.split(' ').at(-1) ?? '');
      await buttonOf(page, 'Accept the loss').click();
      await page.getByRole('region', { name: 'Accepted loss' }).waitFor();
      await buttonOf(page, 'Collect again and continue').click();
      await runPhases(page, ['Stop']);
      await doByHand(page, 'Repair');
      await currentPhase(page).getByRole('heading', { name: 'Start' }).waitFor();
      const recover = () =>
        live.muster('recover', '--connection', 'orders', '--allow-writes', 'orders', '--yes');
      await expect(recover()).rejects.toThrow('Another recovery');
      await buttonOf(page, 'Pause').click();
      await buttonOf(page, 'Collect again and continue').waitFor();
      expect(await recover()).toContain('Continuing the incident');
      await untilVerified(page);
      expect(await servers.countOrders()).toBe(orderCount - 1);
    });

    it('is verified after every phase was copied and ticked', { tags: ['exhaustive'] }, async () => {
      const { servers, page } = await openOutage([12, 28]);
      await buttonOf(page, 'Pause').click();
      await buttonOf(page, 'Collect again and continue').waitFor();
      for (const title of ['Stop', 'Repair', 'Start', 'Bring back']) await doByHand(page, title);
      await buttonOf(page, 'Check the new evidence').click();
      await page.getByText('There is no new evidence').waitFor();
      await runShownCommands(page);
      await buttonOf(page, 'Check the new evidence').click();
      await untilVerified(page);
      expect(await servers.countOrders()).toBe(orderCount);
    });
  },
);
