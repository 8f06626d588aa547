// Tests point-in-time restore of a deleted subtree while a workload is running.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { LiveConsole } from '#renderer/testing/live-console.ts';

const lines = [
  '/config=payments=',
  '/config/payments=limits={"revision":7}',
  '/config/payments=fees={"revision":19}',
];
const limits = '/config/payments/limits';

let live: LiveConsole;
let page: Page;
let folder: string;

describe.skipIf(!hasChromium)('point-in-time restore', () => {
  beforeAll(async () => {
    live = await LiveConsole.open(['--members', '1']);
    folder = mkdtempSync(join(tmpdir(), 'muster-restore-'));
    const file = join(folder, 'znodes.txt');
    writeFileSync(file, `${lines.join('\n')}\n`);
    await live.muster('import', file, '/');
    await live.muster('workload', 'start', '--clients', '3', '--rate', '20');
    await live.muster('set', limits, '{"revision":8}');
    page = await live.page('#/backups');
  });

  afterAll(async () => {
    await live.close();
    rmSync(folder, { recursive: true });
  });

  it('restores a subtree to its state just before the deletion', async () => {
    for (const path of [limits, '/config/payments/fees', '/config/payments', '/config'])
      await live.muster('rm', path);
    await page.getByRole('button', { name: 'Point-in-time restore' }).click();
    await page.getByRole('textbox', { name: 'Subtree' }).fill('/config');
    await page.getByRole('textbox', { name: 'Subtree' }).press('Enter');
    // The restore point is before the first of the four deletions.
    await page
      .getByRole('row', { name: /Deleted \/config / })
      .getByText('Deleted')
      .click();
    await page.getByRole('region', { name: '2. Preview the restore' }).getByText('4 added').waitFor();
    await page.getByRole('treeitem', { name: /limits/ }).click();
    await page.getByRole('region', { name: limits }).getByText('{"revision":8}').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Restore /config' }).click();
    await page.getByText('Restore complete').waitFor();
    expect(await live.muster('get', limits)).toContain('{"revision":8}');
  });

  it('compares a backup with the current tree and warns before deleting it', async () => {
    await page.getByRole('link', { name: 'All backups' }).click();
    await page.getByRole('button', { name: 'Take a backup' }).click();
    await page.getByRole('heading', { name: 'Selected backup' }).waitFor();
    await live.muster('set', limits, '{"revision":9}');
    await page.getByRole('button', { name: 'Compare' }).click();
    await page.getByRole('button', { name: 'Show differences' }).click();
    await page.getByRole('treeitem', { name: /limits/ }).click();
    await page.getByRole('region', { name: limits }).getByText('{"revision":9}').waitFor();
    await page.getByRole('button', { name: 'Delete…', exact: true }).click();
    await page.getByText(/will be permanently deleted/).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  it('loses no acknowledged workload writes', async () => {
    const { verdict } = JSON.parse(await live.muster('workload', 'stop', '--json'));
    expect(verdict).toMatchObject({ lostCount: 0, phantom: 0, broken: [] });
  });
});
