/** Runs `muster diagnose` on the servers' files of each native drill while its fault is active. */
import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { OutageCause } from '#api/outage/outage-causes.ts';
import type { OutageDiagnosis } from '#api/outage/outage-diagnosis.ts';
import { repositoryRoot } from '#build/make.js';
import { MusterHome } from '../testing/muster-process.ts';
import { isZooKeeperMissing } from '../testing/zookeeper-ensemble.ts';

const causes: Readonly<Record<string, OutageCause | undefined>> = {
  Z01: 'corruptLog',
  Z02: 'missingSnapshot',
  Z03: 'inconsistentEpochs',
  Z04: 'duplicateId',
  Z05: 'serverListsDiffer',
  Z06: 'syncTimeout',
  Z07: 'requestTooLarge',
  Z08: 'tooManyConnections',
  // A power failure leaves no line in the logs, and lost disks are not among the doctor's causes.
  Z09: undefined,
  Z10: 'zxidBehindClients',
  Z11: 'unresolvableHost',
  Z12: 'idNotInPeerList',
  Z13: 'emptyTransactionLog',
  Z14: 'requestTooLarge',
  Z15: 'outOfMemory',
  Z16: 'permissionDenied',
  Z17: 'splitBrain',
  Z18: 'emptyTransactionLog',
  Z19: 'inconsistentEpochs',
  Z20: 'corruptLog',
  // Only the responses of the running servers, which the files lack, show that logs are missing.
  Z21: undefined,
  Z22: 'invalidConfiguration',
  // As in Z09, no server has been started yet.
  Z23: undefined,
  Z24: 'syncTimeout',
  // No server has failed yet.
  Z25: undefined,
};
/** Causes that must also be active, below the first. */
const furtherCauses: Readonly<Record<string, readonly OutageCause[]>> = { Z18: ['quorumLacksTransactions'] };
/** The server that has a second, independent fault. Once that fault is logged, it may rank above the drill's cause. */
const secondFaultTargets: Readonly<Record<string, number | undefined>> = { Z10: 3 };
/** Its result also shows that the fault works for the user that runs the tests. */
const regularCase = 'Z16';

const timeout = 300_000;
let home: MusterHome;
beforeEach(() => {
  home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js'), commandTimeoutMs: timeout });
});
afterEach(() => home.cleanUp());

/** With this seed, the ensemble has three servers and keeps its first leader. `cleanUp` ends the run. */
async function runUntilAlert(id: string): Promise<void> {
  const { child } = await home.start('drill', 'run', id, '--unassisted', '--seed', '3');
  let output = '';
  child.stdout?.on('data', (bytes: Buffer) => {
    output += String(bytes);
  });
  child.stdin?.end('\n');
  await expect.poll(() => output, { timeout: 180_000 }).toContain(' alert: ');
}

async function activeCauses(folder: string, ignoredServer: number | undefined) {
  const { stdout } = await home.run(['diagnose', folder, '--json']);
  const diagnosis = JSON.parse(String(stdout)) as OutageDiagnosis;
  // Rejected input also produces an empty list of causes, so check that the input was accepted.
  expect(diagnosis.isVerified, String(diagnosis.summary)).toBeNull();
  const first = diagnosis.causes.find(({ member }) => member !== ignoredServer);
  const all = diagnosis.causes.filter(({ state }) => state === 'active').map(({ cause }) => cause);
  return { first: first?.state === 'active' ? first.cause : undefined, all };
}

it('expects a cause for every native drill', () => {
  const files = readdirSync(join(repositoryRoot, 'cluster/drills/catalogue'));
  expect(files.filter((name) => name.startsWith('Z'))).toEqual(Object.keys(causes).map((id) => `${id}.yaml`));
});

describe.skipIf(isZooKeeperMissing)('the doctor on the files of a drill', { timeout }, () => {
  for (const [id, cause] of Object.entries(causes))
    it(`finds ${cause ?? 'no cause'} in ${id}`, {
      tags: id === regularCase ? [] : ['exhaustive'],
    }, async () => {
      await runUntilAlert(id);
      const { directory } = await home.json('server', 'files', '1');
      const folder = dirname(String(directory));
      await expect
        .poll(() => activeCauses(folder, secondFaultTargets[id]), { timeout: 45_000, interval: 3_000 })
        .toEqual({ first: cause, all: expect.arrayContaining([...(furtherCauses[id] ?? [])]) });
    });
});
