/** Injects and heals faults on member processes, including after a supervisor crash. */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it } from 'vitest';
import { type Fault, faultRequest } from '#api/faults/faults.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { eventually, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { sendWordToMember } from '#features/practice/inspect/member-words.ts';
import { followersOf } from './testing/ensemble-queries.ts';
import { isAlive, MusterHome } from './testing/muster-process.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
const homes: MusterHome[] = [];
afterEach(async () => {
  await ensembles.cleanUp();
  for (const home of homes.splice(0)) await home.cleanUp();
});

type FaultInput = { readonly kind: Fault['kind'] } & Readonly<Record<string, unknown>>;

async function inject(supervisor: Supervisor, fault: FaultInput, target: string): Promise<void> {
  const injected = await supervisor.faults.inject(faultRequest.parse({ fault, target }));
  if (!injected.ok) throw new Error(`${injected.error.what} ${injected.error.meaning}`);
}

/** Hashes all file names and contents. A missing folder is treated as empty. */
function fingerprint(folder: string): string {
  const hash = createHash('sha256');
  const files = existsSync(folder) ? readdirSync(folder, { recursive: true, withFileTypes: true }) : [];
  for (const file of files
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name)))
    hash.update(`${file}\n`).update(readFileSync(file));
  return hash.digest('hex');
}

it('keeps faults in effect until they are healed', async () => {
  const supervisor = await ensembles.startHealthy();
  const [first = 0, second = 0] = followersOf(supervisor.view());
  await inject(supervisor, { kind: 'writeErrors', mode: 'failing' }, String(first));
  await inject(supervisor, { kind: 'partialPartition', peers: String(first) }, String(second));
  await inject(supervisor, { kind: 'skewClock' }, 'all');
  const client = createZkClient({ servers: supervisor.view().connect });
  await expectSuccess(client.create({ path: '/late' }));
  const stat = await expectSuccess(client.exists('/late'));
  expect(stat?.ctimeMs).toBeGreaterThan(Date.now() + 1_800_000);
  const findings = () => supervisor.view().health.reasons;
  await eventually('the link fault is detected', () =>
    findings().find(({ kind }) => kind.startsWith('link')),
  );
  await eventually('the disk fault is detected', () => findings().find(({ kind }) => kind === 'diskError'));
  const healed = await supervisor.faults.heal(null);
  expect(healed).toMatchObject({ ok: true, value: { healed: ['f1', 'f2', 'f3'], stuck: [] } });
  expect(healed.ok && healed.value.probes.filter(({ ok }) => !ok)).toEqual([]);
  await client.close();
});

it('removes the znodes of a load fault even if its member was killed', async () => {
  const supervisor = await ensembles.startHealthy();
  const client = createZkClient({ servers: supervisor.view().connect });
  const id = String(followersOf(supervisor.view())[0]);
  await inject(supervisor, { kind: 'load', clients: 2, perSecond: 20 }, id);
  await expect.poll(() => client.exists('/muster-load/cart-16')).toMatchObject({ value: expect.anything() });
  await expectSuccess(client.create({ path: '/muster-load/mine' }));
  await inject(supervisor, { kind: 'kill' }, id);
  expect(await supervisor.faults.heal(null)).toMatchObject({ ok: true, value: { stuck: [] } });
  expect(await expectSuccess(client.getChildren('/muster-load'))).toEqual(['mine']);
  await client.close();
});

it('stops a load only for a session that belongs to it', async () => {
  const supervisor = await ensembles.startHealthy();
  await inject(supervisor, { kind: 'load', clients: 2, perSecond: 20 }, '1');
  const stop = async (client: string) => {
    const repaired = await supervisor.faults.repair({ component: 'load', member: null, client });
    return repaired.ok && repaired.value.mended.length;
  };
  expect([await stop('0x0'), await stop('/muster')]).toEqual([0, 0]);
  await expect
    .poll(async () => {
      const connections = await sendWordToMember({ member: 1, word: 'cons' }, supervisor);
      return connections.ok && stop(/sid=(0x[\da-f]+)/.exec(connections.value.text)?.[1] ?? '0x0');
    })
    .toBe(1);
});

it('restores damaged files byte for byte when healing', async () => {
  const supervisor = await ensembles.startHealthy();
  const client = createZkClient({ servers: supervisor.view().connect });
  for (const name of ['a', 'b', 'c', 'd']) await expectSuccess(client.create({ path: `/${name}` }));
  await client.close();
  await supervisor.runAction({ kind: 'snapshot', member: null });
  const [id = 0] = followersOf(supervisor.view());
  await supervisor.operate(id, 'stop');
  const data = join(supervisor.dataFolder, 'members', String(id), 'data');
  const intactHash = fingerprint(data);
  const fileFaults: readonly FaultInput[] = [
    { kind: 'tornWrite' },
    { kind: 'flipBits', part: 'newestSnapshot', bytes: 5 },
    { kind: 'deleteFiles' },
  ];
  for (const fault of fileFaults) {
    await inject(supervisor, fault, String(id));
    expect(fingerprint(data), fault.kind).not.toBe(intactHash);
    expect(await supervisor.faults.heal(`f${fileFaults.indexOf(fault) + 1}`)).toMatchObject({ ok: true });
    expect(fingerprint(data), fault.kind).toBe(intactHash);
  }
  expect(await supervisor.operate(id, 'start')).toEqual({ ok: true, value: null });
});

it('heals faults left by a killed instance on the next start', async () => {
  const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
  homes.push(home);
  const first = await home.up();
  await home.json('fault', 'inject', 'pause', '3');
  await home.json('fault', 'inject', 'deleteFiles', '2');
  const paused = first.ready.members.find(({ id }) => id === 3)?.pid ?? 0;
  first.child.kill('SIGKILL');
  await first.ended;
  const { ready } = await home.up();
  expect(ready.members.map(({ id }) => id)).toEqual([1, 2, 3]);
  // The orphaned process may not have been reaped yet.
  await expect.poll(() => isAlive(paused)).toBe(false);
  expect(readdirSync(join(home.folder, 'data'))).not.toContain('faults');
});
