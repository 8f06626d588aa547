import { cpSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import { recordZxids } from '#features/production/outage/incident/collected-zxids.ts';
import { Incident } from '#features/production/outage/incident/incident-folder.ts';
import { evidenceOf } from '#features/production/outage/incident/testing/serving-evidence.ts';
import {
  lossAfter,
  observationAt,
  savedConnection,
} from '#features/production/outage/observed-data/testing/observations.ts';
import { examineFiles } from './examine-files.ts';

const hosts = [1, 2, 3].map((id) => ({ id: `ssh://zk-${id}`, name: `zk-${id}` }));

/** An incident that has collected three transactions from its hosts, and examines them again without the hosts. */
function incidentIn(home: string, { observers = [] as string[], collectedAtMs = Date.now() + 1_000 } = {}) {
  const incident = Incident.create(join(home, 'incidents'), {
    hostNames: Object.fromEntries(hosts.map(({ id, name }) => [id, name])),
    observers,
  });
  const collection = join(incident.folder, 'evidence-1');
  cpSync(evidenceOf(3), collection, { recursive: true });
  utimesSync(collection, new Date(collectedAtMs), new Date(collectedAtMs));
  return async (confirmed: readonly string[] = []) => {
    incident.update({ confirmed: [...confirmed] });
    assert((await examineFiles(incident, { collection: 'evidence-1' })).ok);
    return { isClosed: incident.state.isClosed, confirm: incident.progress.value.plan?.confirm ?? null };
  };
}

async function homeAfterCheck() {
  const { home } = await savedConnection();
  const checked = await examinePaths([evidenceOf(20)], {});
  assert(checked.ok);
  recordZxids(checked.value.context, { home, hosts }, { isVerified: false });
  return home;
}

it('still compares with an earlier check of the hosts, and saves the acceptance for later incidents', async () => {
  const home = await homeAfterCheck();
  const examine = incidentIn(home);
  const { confirm } = await examine();
  assert(confirm !== null);
  expect(await examine([confirm])).toEqual({ isClosed: true, confirm: null });
  expect((await incidentIn(home)()).confirm).toBeNull();
});

it('neither compares old evidence with a later check, nor replaces the zxid of that check', async () => {
  const home = await homeAfterCheck();
  expect((await incidentIn(home, { collectedAtMs: 1_000 })()).confirm).toBeNull();
  expect((await incidentIn(home)()).confirm).not.toBeNull();
});

it('still uses the connections that it has found for its hosts', async () => {
  const { home, record } = await savedConnection();
  record.addLoss(lossAfter(observationAt('0x100000014')), null);
  expect((await incidentIn(home)()).confirm).toBeNull();
  expect((await incidentIn(home, { observers: ['c'] })()).confirm).not.toBeNull();
});
