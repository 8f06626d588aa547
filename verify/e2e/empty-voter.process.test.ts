/** Disabling the empty-voter safeguard loses acknowledged writes (drill D17). */
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { type Safeguards, safeguards } from '#api/faults/safeguards.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient, type ZkClient } from '#client/client.ts';
import { eventually, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
const clients: ZkClient[] = [];
afterEach(async () => {
  await Promise.all(clients.splice(0).map((client) => client.close()));
  await ensembles.cleanUp();
});

/** Member 1 has all writes, member 2 lacks an acknowledged write, and member 3 has no data directory. */
async function prepareWipedVoter(guards: Partial<Safeguards>) {
  const supervisor = await ensembles.startHealthy({ drill: { safeguards: safeguards.parse(guards) } });
  const connect = (servers: string): ZkClient => {
    const client = createZkClient({ servers, onExpiry: 'renew' });
    clients.push(client);
    return client;
  };
  const { connect: servers } = supervisor.view();
  const client = connect(servers);
  const third = connect(servers.split(',')[2] ?? '');
  await third.create({ path: '/early' });
  await supervisor.operate(2, 'stop');
  await client.create({ path: '/late' });
  await Promise.all([supervisor.operate(1, 'stop'), supervisor.operate(3, 'stop')]);
  const deleted = await supervisor.recovery.editDirectory({ member: 3, operation: 'delete', from: null });
  expect(inEnglish(deleted)).toMatchObject({
    ok: true,
    value: { what: expect.stringContaining('Deleted the data directory') },
  });
  return { supervisor, client, third };
}

it('without the safeguard, an empty voter helps elect a leader that lacks an acknowledged write', async () => {
  const { supervisor, client, third } = await prepareWipedVoter({ emptyVoters: 'off' });
  await Promise.all([supervisor.operate(2, 'start'), supervisor.operate(3, 'start')]);
  await eventually('member 2 is the leader', () => supervisor.view().leader === 2);
  await expect.poll(() => client.exists('/late')).toMatchObject({ ok: true, value: null });
  expect(await client.exists('/early')).toMatchObject({ value: expect.anything() });
  await supervisor.operate(1, 'start');
  // The loss goes undetected: the ensemble is healthy and clients of the wiped member can write.
  await supervisor.untilHealthy(30_000);
  await expect.poll(() => third.create({ path: '/after' })).toMatchObject({ ok: true });
  expect(await client.exists('/late')).toMatchObject({ ok: true, value: null });
  expect(supervisor.view().health).toMatchObject({ level: 'healthy', working: 3 });
});

it('with the safeguard, the empty voter does not start and no write is lost', async () => {
  const { supervisor, client } = await prepareWipedVoter({});
  expect(await supervisor.operate(3, 'start')).toMatchObject({ ok: false });
  await Promise.all([supervisor.operate(2, 'start'), supervisor.operate(1, 'start')]);
  await expect.poll(() => client.exists('/late')).toMatchObject({ ok: true, value: expect.anything() });
});
