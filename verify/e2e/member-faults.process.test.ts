/** Faults injected inside a member process. */
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { type Fault, faultRequest } from '#api/faults/faults.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { eventually, processOf, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { followersOf, leaderOf } from './testing/ensemble-queries.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
afterEach(() => ensembles.cleanUp());

it('keeps accepting writes through a stalled apply loop, resource starvation and a crash during a write', async () => {
  const supervisor = await ensembles.startHealthy();
  const leader = leaderOf(supervisor.view());
  const [first = 0, second = 0] = followersOf(supervisor.view());
  const inject = async (
    fault: { readonly kind: Fault['kind'] } & Readonly<Record<string, unknown>>,
    target: number,
  ): Promise<void> => {
    const injected = await supervisor.faults.inject(faultRequest.parse({ fault, target: String(target) }));
    expect(injected.ok && injected.value.members).toEqual([target]);
  };
  const reportOf = (id: number) => supervisor.view().members.find((member) => member.id === id)?.report;
  const { clientPort } = supervisor.view().members.find(({ id }) => id === leader) ?? {};
  const client = createZkClient({ servers: `127.0.0.1:${clientPort}` });

  await inject({ kind: 'disruptApply', mode: 'stall' }, first);
  await inject({ kind: 'starve', cpuShare: 0.7, memoryBytes: 100_000_000 }, first);
  await expectSuccess(client.create({ path: '/while-it-stalls' }));
  await eventually('the applied index lags behind the commit index', () => {
    const report = reportOf(first);
    return report != null && report.commit > report.applied && report.loopLagMs > 50;
  });
  await eventually('the memory is allocated', () => (reportOf(first)?.memoryBytes ?? 0) > 150_000_000);

  await inject({ kind: 'crashAt', point: 'afterSave' }, second);
  const written = client.create({ path: '/while-it-crashes' });
  await eventually('the member has crashed', () => processOf(supervisor.view(), second).kind === 'crashed');
  expect(processOf(supervisor.view(), second)).toMatchObject({ signal: 'SIGKILL' });
  await expectSuccess(written);

  await supervisor.faults.healAll();
  await eventually('all members have the same applied index', () => {
    const applied = supervisor.view().members.map(({ report }) => report?.applied ?? 0);
    return supervisor.view().health.level === 'healthy' && new Set(applied).size === 1;
  });
  await client.close();
});
