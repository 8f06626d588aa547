import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { accessibilityViolations, hasChromium } from '#renderer/testing/chromium.ts';
import { goTo, LiveConsole } from '#renderer/testing/live-console.ts';
import { connectWorker } from '#renderer/testing/worker-client.js';

describe.skipIf(!hasChromium)('clients and the log', () => {
  let live: LiveConsole;

  beforeAll(async () => {
    live = await LiveConsole.open();
  });
  afterAll(() => live.close());

  async function connectString(): Promise<string> {
    const status: unknown = JSON.parse(await live.muster('status', '--json'));
    const { ensemble } = status as { readonly ensemble: { readonly connect: string } };
    return ensemble.connect;
  }

  /** Returns the index of the last rendered log entry. */
  async function newestIndex(page: Page): Promise<number> {
    const row = page.getByRole('grid').getByRole('rowheader').last();
    return Number((await row.textContent())?.replaceAll(',', ''));
  }

  it("shows a session's ephemeral znode and watch, and the effects of expiring it", async () => {
    const worker = await connectWorker(await connectString(), { owns: '/worker', awaits: '/leader' });
    const id = worker.session;
    const page = await live.page('#/clients');
    await page.getByRole('row', { name: /worker.*connected/ }).click();
    const panel = page.getByRole('complementary', { name: '/worker' });
    await panel.getByRole('link', { name: '/worker', exact: true }).waitFor();
    await panel.getByText('exists').waitFor();
    await page.getByRole('row', { name: /exists.*watch.*\/leader.*NoNode/ }).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);

    await page.getByRole('tab', { name: 'Watches by path' }).click();
    await page
      .getByRole('row', { name: /\/leader.*exists/ })
      .locator(`a[href$="${id}"]`)
      .waitFor();

    await goTo(page, `#/clients/${id}`);
    await panel.getByRole('button', { name: 'Expire session…' }).click();
    const dialog = page.getByRole('dialog', { name: `Expire session ${id}?` });
    await dialog.getByText('/worker').waitFor();
    await dialog.getByRole('button', { name: 'Expire session' }).click();
    await panel.getByText(/^1 ended after/).waitFor();
    worker.close();

    await goTo(page, `#/log?session=${id}`);
    await page.getByRole('row', { name: /Expire session/ }).click();
    await page.getByRole('complementary').getByText('Applied successfully.').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await goTo(page, '#/znodes/worker');
    await page.getByText('Znode does not exist').waitFor();
  });

  it('follows a write from the list of requests to each member and its watcher', async () => {
    const worker = await connectWorker(await connectString(), { owns: '/reader', awaits: '/config' });
    onTestFinished(worker.close);
    await live.muster('create', '/config', 'first value');
    const page = await live.page('#/clients');
    await page.getByRole('row', { name: /\/reader.*connected/ }).click();
    await page.getByText(/^fired at .*, not set again$/).waitFor();

    await goTo(page, '#/clients/requests?path=/config');
    await page.getByRole('row', { name: /notification.*NodeCreated/ }).waitFor();
    await page.getByRole('switch', { name: 'Console' }).click();
    await page.getByRole('gridcell', { name: 'create', exact: true }).click();
    const trace = page.getByRole('complementary', { name: 'Trace of a write' });
    for (const member of [1, 2, 3])
      await trace.getByRole('row', { name: new RegExp(`^Member ${member}( [\\d.]+ m?s){3}$`) }).waitFor();
    await trace.getByRole('row', { name: /\/reader.*notified by member/ }).waitFor();
    await trace.getByText('first value').waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);

    await goTo(page, '#/log?path=/config');
    await page
      .getByRole('row', { name: /Create/ })
      .getByRole('gridcell')
      .first()
      .click();
    await page.getByRole('link', { name: 'Trace this write' }).click();
    await trace.getByText('The write has created the znode.').waitFor();
  });

  it('keeps following the log through a leader change', { tags: ['exhaustive'] }, async () => {
    const page = await live.page('#/log', { colorScheme: 'dark' });
    await page.getByRole('grid').getByRole('row').nth(2).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    const before = await newestIndex(page);
    await live.muster('transfer');
    await page.waitForFunction((index) => {
      const rows = [...document.querySelectorAll('[role=rowheader]')];
      return Number(rows.at(-1)?.textContent?.replaceAll(',', '')) > index;
    }, before);
    await page
      .getByRole('row', { name: /No-op \(new term\)/ })
      .last()
      .click();
    await page
      .getByRole('complementary')
      .getByText(/^Committed\./)
      .waitFor();
  });

  it('follows and filters the process log of a member that is killed', async () => {
    await live.muster('restart', '3');
    const page = await live.page('#/logs');
    const entries = page.getByRole('region', { name: 'Log entries' });
    await entries
      .getByText(/Became leader/)
      .first()
      .waitFor();
    const pid = /pid (\d+)/.exec(await live.muster('logs', '3', '-n', '1', '--search', 'with pid'))?.[1];
    await live.muster('kill', '3');
    await entries.getByText(`Process ${pid} was terminated by SIGKILL`).waitFor();
    await page.getByRole('radio', { name: 'Side by side' }).click();
    await entries.getByRole('columnheader', { name: 'Member 3' }).waitFor();
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('searchbox', { name: 'Search logs' }).fill(`with pid ${pid},`);
    await page.getByText(/Entries shown: 1(?!\d)/).waitFor();
    await page.getByRole('radio', { name: 'ERROR', exact: true }).click();
    await entries.getByText('No log entries match').waitFor();
  });
});
