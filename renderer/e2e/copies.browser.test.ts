/** Opens the data directories of a diverged and damaged ZooKeeper ensemble, browses them and saves a recovered one. */

import { readdirSync } from 'node:fs';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hexId } from '#base/ids.ts';
import { readInstances } from '#control/console-server/instance-file.ts';
import { filesNamed } from '#features/shared/copies/testing/damage-copies.ts';
import { flatten, storedRecording, writeServers } from '#features/shared/copies/testing/recording.ts';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { clippedContent } from '#renderer/testing/clipping.ts';
import { goTo, LiveConsole } from '#renderer/testing/live-console.ts';
import { sendCommand } from '#verify/e2e/testing/instance-console.ts';
import { readServerDirectory } from '#zookeeper-files/tree/server-tree.ts';

const { stages, tree } = storedRecording('3.9.3');

describe.skipIf(!hasChromium)('a console for data directories', () => {
  let live: LiveConsole;
  let page: Page;
  const button = (name: string) => page.getByRole('button', { name, exact: true });

  beforeAll(async () => {
    live = await LiveConsole.open(['--members', '1']);
    page = await live.page('#/recovery', { viewport: { width: 1280, height: 720 } });
    const [name = '', log = Buffer.of()] = filesNamed(stages.final[1], 'log').at(-1) ?? [];
    const damaged = { ...stages.final[1], [name]: Buffer.from(log).fill(7, 70, 71) };
    writeServers(live.path('copies'), [stages.staleMajority[0], damaged, stages.final[0]]);
  });
  afterAll(() => live?.close());

  it('opens from Recovery, and shows the damage and the divergence', async () => {
    await button('Data directories and files').click();
    await button('Open data directories…').click();
    await page.getByLabel('Folder, archive or backup 1').fill(live.path('absent'));
    await button('Compare').click();
    await page.getByText('does not exist').waitFor();
    await page.getByLabel('Folder, archive or backup 1').fill(live.path('copies'));
    await button('Compare').click();
    await page.getByText('checksum mismatch').waitFor();
    expect(await page.getByTitle(/^Divergence 0x/).count()).toBe(3);
    expect(await button('Save').count()).toBe(0);
    expect(await clippedContent(page)).toEqual([]);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it('shows the znodes of the chosen history, and those before a logged transaction', async () => {
    await button('Keep history B').click();
    await page.getByText('Only in history A').first().waitFor();
    await goTo(page, '#/znodes/shared');
    await page.getByText('end of stale').waitFor();
    await page.getByRole('treeitem', { name: /stale-closed/ }).waitFor();
    await goTo(page, '#/znodes');
    await page.getByRole('row', { name: /shared.*end of stale/ }).waitFor();
    await goTo(page, '#/znodes/shared');
    await goTo(page, '#/overview');
    await button('Keep history A').click();
    await page.getByText('Only in history B').waitFor();
    await goTo(page, `#/log?index=${tree['/shared']?.mzxid}`);
    await page.getByRole('columnheader', { name: /zk2/ }).waitFor();
    await page.getByRole('link', { name: 'Tree before' }).click();
    await page.getByText('end of fourth').waitFor();
    await page.getByRole('treeitem', { name: /fourth-closed/ }).waitFor();
    await button('Back to now').click();
  });

  it('lists a monitored cluster once in every console', async () => {
    await live.muster('connect', live.connectString, '--name', 'orders', '--save-only');
    const clusters = await live.page('#/clusters');
    await clusters.getByRole('button', { name: 'Monitor' }).click();
    await clusters.getByRole('row', { name: /orders.*Healthy/ }).waitFor();
    await clusters.close();
    const lists = await Promise.all(
      readInstances(live.path('instances')).map((it) =>
        sendCommand(it, 'connection.health', { scope: 'computer' }),
      ),
    );
    expect(lists.map(({ length }) => length)).toEqual([1, 1, 1]);
  });

  it('saves the recovered directory with one action, and closes', async () => {
    await goTo(page, '#/overview');
    await page.getByLabel('Stop before').fill(hexId(tree['/shared']?.mzxid ?? ''));
    await button('Apply').click();
    await page.getByText('Left out as requested').first().waitFor();
    await page.getByLabel('Stop before').fill('');
    await button('Apply').click();
    await page.getByText('Left out as requested').waitFor({ state: 'detached' });
    await page.getByLabel('New or empty folder').fill(live.path('recovered'));
    await button('Save the incomplete result').click();
    await page.getByText('was written and read back').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    const { imported } = await readServerDirectory({ place: live.path('recovered'), logs: null, upTo: null });
    expect(flatten(imported)['/shared']).toEqual(tree['/shared']);
    expect(readdirSync(live.path('recovered'))).toEqual(['checksum', 'other-history.jsonl', 'version-2']);
    await button('Close').click();
    await page.getByRole('link', { name: 'Incidents' }).waitFor();
    await expect.poll(() => readdirSync(live.path('uploads'))).toEqual([]);
  });

  it('continues from an incident, and returns to it', async () => {
    await goTo(page, '#/diagnose');
    await page.locator('input[webkitdirectory]').setInputFiles(live.path('copies'));
    await page.getByRole('tab', { name: 'Data' }).click();
    await button('Keep history A').click();
    await page.getByText("matches the leader's digest").waitFor();
    await button('Browse the znodes and transactions').click();
    await page.getByRole('treeitem', { name: /shared/ }).waitFor();
    await button('Back to the incident').click();
    await page.getByText("matches the leader's digest").waitFor();
  });
});
