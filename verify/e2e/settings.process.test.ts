/** Changing the settings of a running ensemble. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, expect, it } from 'vitest';
import { defaultSettings } from '#api/ensemble/settings.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { fourLetterWord } from '#client/testing/real-server.ts';
import { tlsFiles } from '#control/supervisor/certificates/tls-folder.ts';
import { eventsOf, eventually, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { clientPortOf, connectionStringFor } from './testing/ensemble-queries.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
afterAll(() => ensembles.cleanUp());

it('applies dynamic settings immediately and TLS settings after a restart, and persists both', async () => {
  const supervisor = await ensembles.startHealthy();
  const port = clientPortOf(supervisor.view(), 1);
  const client = createZkClient({ servers: connectionStringFor(supervisor.view(), [1]) });
  await expectSuccess(client.exists('/'));

  const tls = { tlsPortBase: 0, tlsClientAuth: 'none' } as const;
  const update = { clients: { connectionsPerAddressMax: 77, fourLetterWords: ['conf'], ...tls } };
  // The second change arrives while the first is generating certificates. Both must apply.
  const changes = [update, { snapshots: { kept: 5 } }].map((change) => supervisor.settings.change(change));
  expect(await Promise.all(changes)).toEqual([
    { ok: true, value: null },
    { ok: true, value: null },
  ]);
  expect(await fourLetterWord(port, 'conf')).toContain('maxClientCnxns=77\n');
  expect(await fourLetterWord(port, 'ruok')).toContain('not in the whitelist');
  expect(await expectSuccess(client.exists('/'))).not.toBeNull();
  expect(eventsOf(supervisor, 'settingsChanged').map(({ facts }) => facts)).toEqual([
    { settings: 'snapshots.kept' },
    {
      settings: [
        'clients.connectionsPerAddressMax',
        'clients.fourLetterWords',
        'clients.tlsPortBase',
        'clients.tlsClientAuth',
      ].join(', '),
    },
  ]);
  await client.close();

  const reportedTlsPort = () => supervisor.view().members[0]?.report?.tlsPort;
  expect(reportedTlsPort()).toBeNull();
  await supervisor.operate(1, 'restart');
  await eventually('the TLS port is open', () => typeof reportedTlsPort() === 'number');
  const ca = readFileSync(tlsFiles(supervisor.dataFolder).authority);
  const socket = connect({ port: reportedTlsPort() ?? 0, ca }, () => socket.write('ruok'));
  expect(String(await once(socket, 'data'))).toContain('not in the whitelist');
  socket.destroy();
  const stored = JSON.parse(readFileSync(join(supervisor.dataFolder, 'ensemble.json'), 'utf8'));
  expect(stored.settings.clients).toEqual({ ...defaultSettings.clients, ...update.clients });
  expect(stored.settings.snapshots.kept).toBe(5);

  const contradiction = await supervisor.settings.change({ clients: { sessionTimeoutMinMs: 50_000 } });
  expect(contradiction).toMatchObject({ ok: false, error: { code: 'invalidInput' } });
});
