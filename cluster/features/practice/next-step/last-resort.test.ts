import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { RecoveryScan } from '#api/recovery/recovery.ts';
import { fail, ok } from '#base/result.ts';
import { writeBackup } from '#features/shared/tree-files/backup-format.ts';
import { type LastResortSource, planLastResort } from './last-resort.ts';

const survivor = { kind: 'readable', state: { zxid: '50' }, damage: [] };
const absent = { kind: 'absent' };
const refused = fail({ code: 'refused', what: 'The file is corrupt.', facts: {} });
const jobFailures = [
  ['has failed', fail({ code: 'operationFailed', what: 'ENOSPC', facts: { job: 'plan' } })],
  ['was cancelled', fail({ code: 'refused', what: 'Cancelled.', facts: { job: 'plan' } })],
] as const;
const lossAfter = (zxid: number) => ({ count: 100 - zxid, doubt: null, operations: [], omitted: 0 });

let path: string;
beforeEach(() => {
  path = mkdtempSync(join(tmpdir(), 'muster-last-resort-'));
  mkdirSync(join(path, 'backups'));
});
afterEach(() => rmSync(path, { recursive: true }));

async function addBackup(name: string, zxid: number, cluster = '1'): Promise<void> {
  const title = { takenAtMs: 1, zxid: `${zxid}`, index: null, term: null, ensemble: 'e', cluster } as const;
  await writeBackup(join(path, 'backups', `${name}.gz`), {
    snapshot: [],
    extras: { state: null, journal: null },
    title: { ...title, znodes: 1, ephemerals: 0, digest: '0', follows: null, why: 'asked' },
  });
}

/** Member 1 has `directory`, and the others have lost theirs. Clients have written up to zxid 100. */
function lostQuorum(directory: object, recovery: object = {}, engine = 'raft') {
  const members = [directory, absent, absent].map((it, index) => ({
    member: index + 1,
    membership: 'voter',
    folder: join(path, `${index + 1}`),
    directory: it,
  }));
  const scan = { members, recommended: directory === survivor ? 1 : null } as unknown as RecoveryScan;
  const plan = {
    id: 'p',
    lostAtLeast: 0,
    lost: [],
    warnings: [],
    givenUp: [2, 3],
    lostWrites: lossAfter(50),
  };
  const source = {
    ensembleStore: { engine, path, record: { clusterId: 1 } },
    losses: {
      isOwn: ({ cluster }: { cluster: string }) => cluster === '1',
      preview: ({ zxid }: { zxid: number }) => lossAfter(zxid),
    },
    recovery: {
      plan: async () => ok({ scan, plan, refusals: [] }),
      planRebuild: async () => ok({ plan: 'q', znodes: 1 }),
      ...recovery,
    },
  } as unknown as LastResortSource;
  return [source, scan] as const;
}

async function lastResort(...state: Parameters<typeof lostQuorum>): Promise<string> {
  const planned = await planLastResort(...lostQuorum(...state));
  return planned.ok
    ? (planned.value.step.calls[0]?.command ?? planned.value.step.kind)
    : `failed: ${planned.error.what}`;
}

describe('the decision', () => {
  it('compares the survivor with the newest backup of the ensemble', async () => {
    await Promise.all([addBackup('a', 10), addBackup('b', 30), addBackup('c', 90, 'other')]);
    const planned = await planLastResort(...lostQuorum(survivor));
    const decision = planned.ok ? await planned.value.decide() : planned;
    const { copies = [], choices = [] } = decision.ok ? decision.value : {};
    expect(
      copies.map(({ member, backup, state, lacks }) => [member ?? backup?.name, state, lacks?.count]),
    ).toEqual([
      [1, 'intact', 50],
      [2, 'missing', undefined],
      [3, 'missing', undefined],
      ['b.gz', 'intact', 70],
    ]);
    expect(choices.map(({ calls }) => calls[0]?.command)).toEqual([
      'recover --survivor 1 --confirm p',
      'rebuild b.gz --discard-survivor --confirm q',
    ]);
  });

  it.each([
    [49, '1', 'recover --survivor 1 --confirm p'],
    [50, '1', 'recover --survivor 1 --confirm p'],
    [51, '1', 'rebuild b.gz --discard-survivor --confirm q'],
    [51, 'other', 'recover --survivor 1 --confirm p'],
  ])(
    'recommends the copy that keeps the most, with a backup at %i of ensemble %s',
    async (zxid, cluster, command) => {
      await addBackup('b', zxid, cluster);
      expect(await lastResort(survivor)).toBe(command);
    },
  );
});

describe('an unknown state', () => {
  it.each(jobFailures)('leads to no rebuild if the plan of the recovery %s', async (_, failure) => {
    await addBackup('b', 10);
    const server = { kind: 'server', lastZxid: '50' };
    expect([
      await lastResort(survivor, { plan: async () => failure }),
      await lastResort(server, { recoverServers: async () => failure }, 'zookeeper'),
    ]).toEqual([`failed: ${failure.error.what}`, `failed: ${failure.error.what}`]);
  });

  it.each(jobFailures)('leads to no older backup if the plan of the rebuild %s', async (_, failure) => {
    await Promise.all([addBackup('a', 10), addBackup('b', 30)]);
    const planRebuild = async ({ backup }: { backup: string }) =>
      backup === 'b.gz' ? failure : ok({ plan: 'q' });
    expect(await lastResort(absent, { planRebuild })).toBe(`failed: ${failure.error.what}`);
  });

  it.each(['disk', 'noSpace', 'otherFormat'])('is not a lost directory after the error %s', async (code) => {
    expect(await lastResort({ kind: 'unreadable', error: { code, what: 'EIO' } })).toBe(
      'failed: The data directory of member 1 could not be read, so it may still have its data: EIO.',
    );
  });

  it('is not a lost directory if a file cannot be opened', { tags: ['posix'] }, async () => {
    mkdirSync(join(path, '2'));
    symlinkSync('log', join(path, '2', 'log'));
    expect(await lastResort(survivor)).toMatch(/^failed: The data directory of member 2 could not be read/);
  });

  it('leads to a new ensemble only if no copy is left', async () => {
    expect(await lastResort(absent)).toBe('reset --yes');
    writeFileSync(join(path, 'backups', 'a.gz'), 'not a backup');
    expect(await lastResort(absent)).toBe('obstacle');
    await addBackup('a', 10);
    expect(await lastResort(absent, { planRebuild: async () => refused })).toBe('obstacle');
  });
});
