/** The doctor's verdict on real servers that allow only `srvr`. */
import { rmSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { createZkClient } from '#client/client.ts';
import { type ApacheOptions, findApache, prepareApacheEnsemble } from '#client/testing/apache.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { selectedRelease } from '#client/testing/selected-release.ts';
import { RemoteEnsemble } from '../remote-ensemble.ts';
import { testConnection } from '../testing/word-server.ts';

const pollOptions = { timeout: 60_000, interval: 500 };

async function prepare(options: ApacheOptions) {
  const apache = await prepareApacheEnsemble({ whitelist: 'srvr', ...selectedRelease, ...options });
  onTestFinished(() => apache.close());
  return { ...apache, addresses: apache.connect.split(',') };
}

async function start(options: ApacheOptions) {
  const apache = await prepare(options);
  await Promise.all(apache.servers.map((server) => server.start()));
  return apache;
}

async function doctor(...addresses: readonly (string | undefined)[]) {
  const { connection, target } = testConnection(addresses.join());
  const ensemble = new RemoteEnsemble(connection, target);
  const { health, findings } = await ensemble.test().finally(() => ensemble.close());
  const problems = findings.filter(({ impact }) => impact !== 'nothing');
  return { ...health, problems: problems.map(({ kind }) => kind), advice: problems[0]?.todo };
}

async function createZnodes(servers: string, count: number): Promise<void> {
  const client = createZkClient({ servers });
  for (let index = 0; index < count; index += 1) await expectSuccess(client.create({ path: `/n${index}` }));
  await client.close();
}

describe.skipIf(!findApache().ok)('the health of Apache ZooKeeper servers', { tags: ['exhaustive'] }, () => {
  it('needs distinct servers with the same tree', async () => {
    const { servers, addresses, connect } = await start({ members: 3 });
    expect(await doctor(connect)).toMatchObject({ level: 'healthy', working: 3, problems: [] });
    // A leading zero is another spelling that only the server's id can reveal.
    const alias = addresses[1]?.replace('127.0.0.1', '127.0.0.01');
    expect(await doctor(addresses[0], addresses[1], alias)).toMatchObject({
      level: 'unverified',
      working: 2,
      problems: ['duplicateServer'],
    });
    expect(await doctor(`${connect}/missing`)).toMatchObject({ problems: ['noChroot'] });

    await createZnodes(connect, 50);
    await Promise.all(servers.map((server) => server.stop()));
    const [survivor, ...emptied] = servers;
    for (const { dataFolder } of emptied) rmSync(dataFolder, { recursive: true });
    await Promise.all(emptied.map((server) => server.start()));
    // Both histories have epoch 1, so the leader does not replace the survivor's tree.
    await createZnodes(addresses.slice(1).join(), 10);
    await survivor?.start();
    expect(await doctor(connect)).toMatchObject({ level: 'degraded', problems: ['diverged'] });
  });

  it('excludes a member of another ensemble and a standalone server', async () => {
    const [own, other, alone] = await Promise.all([
      prepare({ members: 3 }),
      prepare({ members: 3 }),
      start({ members: 1 }),
    ]);
    await Promise.all(
      [...own.servers.slice(0, 2), ...other.servers.slice(1)].map((server) => server.start()),
    );
    const mixed = await doctor(...own.addresses.slice(0, 2), other.addresses[2]);
    expect(mixed).toMatchObject({
      level: 'unverified',
      working: 2,
      problems: expect.arrayContaining(['otherEnsemble']),
    });
    expect(await doctor(alone.connect, ...own.addresses.slice(0, 2))).toMatchObject({
      level: 'unverified',
      working: 2,
      problems: ['multipleLeaders', 'memberStandalone'],
    });
  });

  it('counts a leader that serves no clients', async () => {
    const { servers, connect } = await prepare({
      members: 3,
      systemProperties: ['zookeeper.leaderServes=no'],
    });
    // The leader never reports a mode, so its start fails when the test stops it.
    void Promise.allSettled(servers.map((server) => server.start()));
    const followers = async () => {
      const responses = await Promise.all(
        servers.map(({ clientPort }) => fourLetterWord(clientPort, 'srvr')),
      );
      return responses.filter((text) => text.includes('Mode: follower')).length;
    };
    await expect.poll(followers, pollOptions).toBe(2);
    expect(await doctor(connect)).toMatchObject({ level: 'healthy', working: 3, tolerance: 1, problems: [] });
  });

  it.skipIf(selectedRelease.isLegacy)('is unconfirmed if a login is required', async () => {
    const { connect } = await start({
      members: 1,
      systemProperties: [
        'zookeeper.sessionRequireClientSASLAuth=true',
        'zookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
      ],
    });
    const { advice, ...verdict } = await doctor(connect);
    expect(verdict).toMatchObject({ level: 'unverified', working: 0, problems: ['noSession'] });
    expect(String(advice)).toContain('--sasl');
  });
});
