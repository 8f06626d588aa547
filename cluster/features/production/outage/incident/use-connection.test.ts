import { expect, it, onTestFinished, vi } from 'vitest';
import { ok } from '#base/result.ts';
import { connectionsFile, hostContext } from '#control/console-server/state-folder.ts';
import { ConnectionStore } from '#features/production/connections/connection-store.ts';
import { defaultSettings } from '#features/production/connections/connection-target.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import type { Host } from '../hosts/host.ts';
import { sketchMembers } from '../repair-plan/testing/sample-situation.ts';
import { statusServer } from '../runner/testing/status-server.ts';
import { Incident } from './incident-folder.ts';
import type { RecoveryOperator } from './recovery-environment.ts';
import { withConnection } from './use-connection.ts';

async function reporting(zxid: number | null) {
  const server = await statusServer(() => (zxid === null ? '' : `Zxid: 0x${zxid}\nMode: leader\n`));
  onTestFinished(server.close);
  return server;
}

it.each([
  ['accepts a connection whose zxid is that of the servers', 7, 6, true],
  ['accepts a connection that does not answer', 7, null, true],
  ['refuses a connection with a lower zxid', 7, 4, false],
  ['refuses a connection with a higher zxid', 7, 8, false],
  ['refuses a connection that serves while the servers are stopped', null, 6, false],
])('%s', async (_name, own, reported, isAccepted) => {
  const home = writeEvidence({});
  vi.stubEnv('MUSTER_HOME', home);
  onTestFinished(() => void vi.unstubAllEnvs());
  const [{ forward }, { address }] = [await reporting(own), await reporting(reported)];
  new ConnectionStore(connectionsFile(hostContext())).save(null, {
    ...defaultSettings(address),
    name: 'staging',
  });
  const members = sketchMembers([{ zxid: 5, memoryZxid: 5, state: own === null ? 'stopped' : 'serving' }]);
  const examine = withConnection(async () => ok({ context: { members } } as Examination), {
    connection: undefined,
    incident: Incident.create(home, { connection: 'staging' }),
    hosts: [{ name: 'zk-1', forward } as Host],
    operator: {} as RecoveryOperator,
  });
  expect((await examine(home, {})).ok).toBe(isAccepted);
});
