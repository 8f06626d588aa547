// `npm run bench-console`: checks that the console stays responsive while many sessions expire together.
import { expect, it, onTestFinished } from 'vitest';
import { createZkClient } from '#client/client.ts';
import { goTo, LiveConsole } from '#renderer/testing/live-console.ts';
import { measurePage } from '#renderer/testing/page-performance.ts';

const sessions = 1_000;
const frameBudgetMs = 50;

it('has no long task while 1,000 sessions expire together', async () => {
  const live = await LiveConsole.open();
  onTestFinished(() => live.close());
  const page = await live.page('#/overview');
  const clients = Array.from({ length: sessions }, () =>
    createZkClient({ servers: live.connectString, sessionTimeoutMs: 20_000 }),
  );
  onTestFinished(async () => void (await Promise.all(clients.map((client) => client.close()))));
  const created = await Promise.all(
    clients.map((client, i) => client.create({ path: `/worker-${i}`, mode: 'ephemeral' })),
  );
  expect(created.filter(({ ok }) => !ok)).toEqual([]);
  await page.getByTitle(/clients on member 1/).waitFor();
  const { longestMs } = await measurePage({ browser: await live.launchBrowser(), page }, async () => {
    await live.muster('fault', 'inject', 'clientLinks', 'all', 'mode=cut', 'clients=1');
    await page.getByRole('definition').getByText(sessions.toLocaleString('en'), { exact: true }).waitFor();
    await goTo(page, '#/clients');
    await page
      .getByRole('row', { name: /1 ended after/ })
      .first()
      .waitFor();
  });
  await live.muster('fault', 'heal');
  console.log(`The longest task took ${longestMs.toFixed(1)} ms.`);
  expect(longestMs).toBeLessThan(frameBudgetMs);
});
