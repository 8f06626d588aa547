/** Failed TLS handshakes must not leak connection slots. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ConnectionOptions, connect } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { createClientCertificate, tlsFiles } from '#control/supervisor/certificates/tls-folder.ts';
import { pidOf, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { RawSocket } from './testing/raw-socket.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
const connectionsMax = 20;

describe('TLS client port', () => {
  let supervisor: Supervisor;
  let port: number;
  let options: ConnectionOptions;
  let pid: number;

  beforeAll(async () => {
    const clients = { tlsPortBase: 0, connectionsPerAddressMax: connectionsMax };
    supervisor = await ensembles.startHealthy({ members: 1, settings: { clients } });
    port = supervisor.view().members[0]?.report?.tlsPort ?? 0;
    pid = pidOf(supervisor.view(), 1);
    const clientPem = readFileSync(await createClientCertificate(supervisor.dataFolder, 'ann'));
    options = {
      port,
      key: clientPem,
      cert: clientPem,
      ca: readFileSync(tlsFiles(supervisor.dataFolder).authority),
    };
  });

  afterAll(() => ensembles.cleanUp());

  /** Returns the response, the socket error message, or `closed`. */
  function sendRuok(overrides: ConnectionOptions = {}): Promise<string> {
    return new Promise((resolve) => {
      const socket = connect({ ...options, ...overrides, host: '127.0.0.1' }, () => socket.write('ruok'));
      socket.once('data', (bytes) => resolve(bytes.toString()));
      socket.once('error', ({ message }) => resolve(message));
      socket.once('close', () => resolve('closed'));
    });
  }

  it('releases connections that send garbage or are reset', async () => {
    for (let round = 0; round < 3 * connectionsMax; round += 1) {
      const garbage = new RawSocket(port).send(Buffer.alloc(5_000, round));
      await garbage.closed();
      const reset = new RawSocket(port).send(Buffer.from([0x16, 3, 1, 2, 0]));
      await new Promise((resolve) => setTimeout(resolve, 5));
      reset.socket.resetAndDestroy();
      expect(await sendRuok()).toBe('imok');
    }
    expect(pidOf(supervisor.view(), 1)).toBe(pid);
  });

  it('rejects and releases connections with an untrusted or missing certificate', async () => {
    const untrustedPem = readFileSync(await createClientCertificate(ensembles.folder(), 'ann'));
    for (let round = 0; round < 2 * connectionsMax; round += 1) {
      expect(await sendRuok({ key: untrustedPem, cert: untrustedPem })).not.toBe('imok');
      expect(await sendRuok({ key: undefined, cert: undefined })).not.toBe('imok');
    }
    expect(await sendRuok()).toBe('imok');
  });

  it('counts idle connections towards the per-address limit and times them out', async () => {
    const idle: RawSocket[] = [];
    const floodAndProbe = (): Promise<string> => {
      // Open more on each attempt, because an earlier connection that closes late frees a slot.
      idle.push(...Array.from({ length: connectionsMax }, () => new RawSocket(port)));
      return sendRuok();
    };
    await expect.poll(floodAndProbe).not.toBe('imok');
    await Promise.all(idle.map((socket) => socket.closed()));
    expect(await sendRuok()).toBe('imok');
  });
});
