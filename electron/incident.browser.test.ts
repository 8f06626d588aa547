// The desktop window repairs really broken Apache ZooKeeper servers, without `--terminal`.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { launchApp } from '#electron/testing/launched-app.ts';
import {
  brokenServers,
  orderCount,
  runningServers,
} from '#features/production/outage/incident/testing/real-servers.ts';
import {
  collectOutage,
  currentPhase,
  monitorProduction,
  outageAlert,
  resumeRepair,
  runPhases,
  slowStep,
  untilVerified,
} from '#renderer/testing/incident-steps.ts';
import { isZooKeeperMissing } from '#verify/e2e/testing/zookeeper-ensemble.ts';

it.skipIf(isZooKeeperMissing)(
  'notifies once of an outage, and goes through a restart to "Verified"',
  { tags: ['posix', 'exhaustive'], timeout: 900_000 },
  async () => {
    const running = await runningServers();
    const home = mkdtempSync(join(tmpdir(), 'muster-incident-'));
    let { app, page, calls, native } = await launchApp(home, '--members', '1');
    /** Confirms the dialog that the app shows if it quits while a cluster is monitored. */
    async function quit(): Promise<void> {
      await native.evaluate((state) => Object.assign(state, { button: 1 }));
      await app.close();
    }
    onTestFinished(() => quit().then(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 })));
    await monitorProduction(page, running.connectString);
    // With one intact copy, every step runs inside the app or on a server.
    const servers = await brokenServers([15], running);
    const notifications = async () => (await calls()).filter((call) => call.startsWith('orders: '));
    await expect.poll(notifications).not.toEqual([]);
    await outageAlert(page).click(slowStep);
    await collectOutage(page, servers.configurations);
    await runPhases(page, ['Stop']);
    await currentPhase(page).getByRole('heading', { name: 'Start' }).waitFor(slowStep);
    // The set-up stops all servers before it restarts one, so the first notification can report either state.
    expect(await notifications()).toEqual([expect.stringMatching(/quorum|No server is reachable/i)]);
    await quit();
    ({ app, page, native } = await launchApp(home, '--members', '1'));
    await resumeRepair(page, /\S+2, \S+3/, /^Stop \S+2/);
    await runPhases(page, ['Stop', 'Start', 'Bring back']);
    await untilVerified(page);
    expect(await servers.countOrders()).toBe(orderCount);
  },
);
