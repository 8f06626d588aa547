import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import type { Host, HostOptions } from '../hosts/host.ts';
import { ProgramRunner } from '../hosts/program-runner.ts';
import { lossAfter, observationAt, savedConnection } from '../observed-data/testing/observations.ts';
import { withIncidentObservations } from './connection-observations.ts';
import { Incident } from './incident-folder.ts';
import { address, evidenceOf } from './testing/serving-evidence.ts';

const seen = observationAt('0x100000014');
const reach = {
  hosts: [{ id: 'local://', name: 'zk-1', container: null } as Host],
  runner: new ProgramRunner({ sudo: false, signal: new AbortController().signal } as HostOptions),
};

async function incidentOf({ areFilesSupplied = false, servers = '127.0.0.1:1' } = {}) {
  const { home, record } = await savedConnection({ servers, hosts: ['local://'] });
  const incident = Incident.create(join(home, 'incidents'), areFilesSupplied ? { connection: 'orders' } : {});
  async function examine(count: number, { confirmed = [] as string[], isDryRun = false } = {}) {
    const observing = await withIncidentObservations((path, choices) => examinePaths([path], choices), {
      incident,
      isDryRun,
      reach: areFilesSupplied ? null : reach,
      notify: (text) => assert.fail(String(text)),
    });
    const folder = evidenceOf(count);
    const examined = await observing(folder, { confirm: confirmed, verify: [folder] });
    assert(examined.ok);
    return examined.value.diagnosis;
  }
  return { home, incident, record, examine };
}

it('verifies files that have what the connection has seen', async () => {
  const { incident, record, examine } = await incidentOf();
  record.update({ latest: seen });
  expect([(await examine(20)).isVerified, record.read().loss]).toEqual([true, null]);
  expect(incident.state.observers).toEqual(['c']);
});

it('gives the connection a loss that only the files show, and ends it with the decision in the incident', async () => {
  const { record, examine } = await incidentOf();
  record.update({ latest: seen });
  const { isVerified, verification, plan } = await examine(3);
  expect([isVerified, record.read().loss?.before]).toEqual([false, seen]);
  expect(String(verification)).toContain('orders saw 358 znodes');
  const confirmed = [plan?.confirm ?? ''];
  await examine(3, { confirmed, isDryRun: true });
  expect(record.read().loss).not.toBeNull();
  const accepted = await examine(3, { confirmed });
  expect([accepted.isVerified, record.read().loss]).toEqual([true, null]);
  expect(String((await examine(3)).verification)).toMatch(/^Verified.*358 znodes/s);
});

it('ends a loss when the servers have the data again', async () => {
  const { record, examine } = await incidentOf();
  record.addLoss(lossAfter(seen), null);
  expect([(await examine(19)).isVerified, record.read().loss?.before]).toEqual([false, seen]);
  expect([(await examine(20)).isVerified, record.read().loss]).toEqual([true, null]);
});

it('takes supplied files that end earlier for a loss only if the connection has found one', async () => {
  const { record, examine } = await incidentOf({ areFilesSupplied: true });
  record.update({ latest: seen });
  expect((await examine(3)).isVerified).toBe(true);
  record.addLoss(lossAfter(seen), null);
  expect((await examine(3)).isVerified).toBe(false);
});

it("neither applies a loss to another ensemble's files, nor ends it because of them", async () => {
  const { record, examine } = await incidentOf({ areFilesSupplied: true });
  record.update({ loss: lossAfter(seen), serverList: ['other:2888'] });
  expect([(await examine(3)).isVerified, (await examine(20)).isVerified]).toEqual([true, true]);
  expect(record.read().loss?.before).toEqual(seen);
});

it('ignores a connection that still lists these hosts, but has observed another ensemble', async () => {
  const { record, examine } = await incidentOf();
  record.update({ latest: seen, serverList: ['other:2888'] });
  expect([(await examine(3)).isVerified, record.read().loss]).toEqual([true, null]);
});

it('uses a connection with the addresses of these servers, also after their server list has changed', async () => {
  const { record, examine } = await incidentOf({ servers: address });
  record.update({ latest: seen, serverList: ['other:2888'] });
  expect((await examine(3)).isVerified).toBe(false);
});

it('keeps the loss that a removed connection has found', async () => {
  const { home, record, examine } = await incidentOf({ servers: address });
  record.addLoss(lossAfter(seen), null);
  rmSync(join(home, 'connections.json'));
  expect(String((await examine(3)).verification)).toMatch(/^Not verified.*orders saw 358 znodes/);
});
