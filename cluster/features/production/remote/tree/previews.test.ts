/** What subtree operations announce and refuse, on the embedded engine's store. */
// @module-tag slow-file
import { beforeEach, describe, expect, it } from 'vitest';
import type { RestorePlan } from '#api/recovery/backups.ts';
import { zxid } from '#base/ids.ts';
import { clientFrameBytesMax } from '#base/limits.ts';
import { ok } from '#base/result.ts';
import { createPart, openAcl } from '#client/client.ts';
import { noOwner } from '#engine/store/owner.ts';
import type { Acl } from '#engine/store/records.ts';
import { initialFields } from '#engine/store/znode-fields.ts';
import { deleteSubtrees, scanSubtrees } from '#features/shared/znodes/subtree/delete-subtrees.ts';
import { searchTree } from '#features/shared/znodes/subtree/search.ts';
import { setAcls } from '#features/shared/znodes/subtree/set-acls.ts';
import { mergeSource, type TreeTarget } from '#features/shared/znodes/subtree/target.ts';
import { planTransfer, runTransfer, type Transfer } from '#features/shared/znodes/subtree/transfer.ts';
import { ImportedTree } from '#zookeeper-files/format/imported-tree.ts';
import {
  onlyAnn,
  readOnly,
  type Sessions,
  silentReporter,
  storeSessions,
  targetFor,
  unwrap,
} from './testing/store-sessions.ts';

let sessions: Sessions;
let target: TreeTarget;
beforeEach(() => {
  sessions = storeSessions();
  target = targetFor(sessions, 'anonymous');
});

const reporter = silentReporter();
const create = async (path: string, text = '', acl = openAcl) =>
  unwrap(await sessions.ann.create({ path, data: Buffer.from(text), acl }));
const exists = async (path: string) => unwrap(await sessions.ann.exists(path)) !== null;
const preview = async (transfer: Omit<Transfer, 'existing'>) =>
  unwrap(await planTransfer(target, { existing: 'keep', ...transfer }, reporter));
const run = (transfer: Omit<Transfer, 'existing'>, confirm: string | null = null) =>
  runTransfer(target, { existing: 'keep', ...transfer, confirm }, reporter);
const warningOf = ({ difference }: RestorePlan, kind: string) =>
  difference.warnings?.find((warning) => warning.kind === kind);

/** A tree as an export file would give it. */
function fileWith(znodes: Record<string, { bytes?: number; acl?: readonly Acl[]; sequence?: number }>) {
  const imported = new ImportedTree();
  const defaults = initialFields({ zxid: zxid(0), timeMs: 0 }, noOwner);
  for (const [path, { bytes = 0, acl = openAcl, sequence = 0 }] of Object.entries({
    '/': {},
    ...znodes,
  } as typeof znodes))
    imported.znode({
      path,
      data: new Uint8Array(bytes),
      acl,
      fields: { ...defaults, childrenCreated: sequence },
    });
  return mergeSource({ tree: imported.tree, exportRoot: '/exported', specified: null, unreadable: [] });
}

describe('a preview', () => {
  it('gives the number of writes that advance a counter', async () => {
    const plan = await preview({ from: fileWith({ '/': { sequence: 900_000 } }), to: '/queue' });
    expect(warningOf(plan, 'counterWrites')).toMatchObject({ count: 1_800_000, paths: ['/queue'] });
  });

  it('names a quota that stays behind, and one that the destination exceeds', async () => {
    for (const path of ['/tenant', '/tenant/a', '/small']) await create(path);
    for (const [name, limit] of [
      ['tenant', 50],
      ['small', 2],
    ]) {
      await create(`/zookeeper/quota/${name}`);
      await create(
        `/zookeeper/quota/${name}/zookeeper_limits`,
        `count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=${limit}`,
      );
      await create(`/zookeeper/quota/${name}/zookeeper_stats`, 'count=0,bytes=0');
    }
    const plan = await preview({ from: '/tenant', to: '/small/tenant', move: true });
    expect(warningOf(plan, 'quotasExceeded')?.paths).toEqual(['/small']);
    const quotasLeft = [{ kind: 'quotasLeft', paths: ['/tenant'] }];
    expect(unwrap(await scanSubtrees(target, ['/tenant'], reporter)).warnings).toMatchObject(quotasLeft);
    const moved = unwrap(await run({ from: '/tenant', to: '/moved', move: true }));
    expect([warningOf(moved.plan, 'quotasLeft')]).toMatchObject(quotasLeft);
  });

  it('names what a move leaves in its source or cannot write', async () => {
    for (const path of ['/from', '/from/taken', '/from/fixed', '/from/fixed/child', '/to'])
      await create(path, path);
    unwrap(await sessions.ann.setAcl({ path: '/from/fixed', acl: readOnly }));
    for (const path of ['/from/lock', '/to/taken'])
      unwrap(await sessions.ann.create({ path, mode: 'ephemeral' }));
    target = targetFor(sessions, 'bob');
    const { difference } = await preview({ from: '/from', to: '/to', move: true });
    expect(Object.fromEntries(difference.warnings?.map(({ kind, paths }) => [kind, paths]) ?? [])).toEqual({
      sourceKept: ['/to'],
      denied: ['/from/fixed'],
      lostAccess: ['/to/fixed'],
      ephemeralsLeft: ['/from/lock'],
      ephemeralDestination: ['/to/taken'],
    });
  });

  it('treats ACLs that differ only in their order as equal', async () => {
    await create('/a', '', [...openAcl, ...onlyAnn]);
    await create('/b', '', [...onlyAnn, ...openAcl]);
    expect((await preview({ from: '/a', to: '/b', compare: true })).difference).toMatchObject({
      unchanged: 1,
      kept: 0,
    });
  });
});

describe('before the first write, an import refuses', () => {
  const levels = Array.from({ length: 1_000 }, (_, index) => ['/d'.repeat(index + 1), {}]);
  const digest = (id: string) => [{ permissions: 31, scheme: 'digest', id }];
  it.each([
    [
      'a value above the packet limit',
      { '/a': {}, '/words': { bytes: 2_000_000 } },
      /2,?000,?000 bytes.*jute.maxbuffer/,
    ],
    ['more than 1,000 levels', Object.fromEntries(levels), /levels/],
    ['a masked password hash', { '/a': { acl: digest('ann:x') } }, /masked/],
    ['a password in place of its hash', { '/a': { acl: digest('ann:secret') } }, /not the password/],
  ])('%s', async (_name, znodes, reason) => {
    const from = fileWith(znodes);
    const result = await run({ from, to: '/new' });
    expect(result.ok ? '' : String(result.error.what)).toMatch(reason);
    expect(await exists('/new')).toBe(false);
    expect((await preview({ from, to: '/new', compare: true })).difference.added).toBeGreaterThan(1);
  });

  it('more than 512 MiB of data', async () => {
    const from = fileWith({});
    Object.defineProperty(from.tree, 'dataBytes', { value: 600_000_000 });
    expect(await run({ from, to: '/new' })).toMatchObject({ error: { code: 'tooMany' } });
  });
});

it('completes a value that needs a second request', async () => {
  const bytes = clientFrameBytesMax - 20 - '/big'.length;
  const transfer = {
    from: fileWith({ '/': { bytes } }),
    to: '/big',
    existing: 'keep',
    confirm: null,
  } as const;
  const cancellation = new AbortController();
  const request: TreeTarget['request'] = (path, operation) =>
    target.request(path, operation).finally(() => cancellation.abort());
  expect((await runTransfer({ ...target, request }, transfer, silentReporter(cancellation.signal))).ok).toBe(
    false,
  );
  expect(unwrap(await sessions.ann.exists('/big'))?.dataLength).toBeLessThan(100);
  expect(unwrap(await runTransfer(target, transfer, reporter)).plan.difference).toMatchObject({
    added: 1,
    kept: 0,
  });
  expect(unwrap(await sessions.ann.exists('/big'))?.dataLength).toBe(bytes);
});

it('gives a moved queue exactly the counter of its source', async () => {
  await create('/queue');
  unwrap(
    await sessions.ann.multi(Array(5).fill(createPart({ path: '/queue/n-', mode: 'persistentSequential' }))),
  );
  for (const path of ['/queue/n-0000000000', '/queue/n-0000000004'])
    unwrap(await sessions.ann.delete({ path }));
  unwrap(await run({ from: '/queue', to: '/moved', move: true }));
  expect(unwrap(await sessions.ann.create({ path: '/moved/n-', mode: 'persistentSequential' }))).toBe(
    '/moved/n-0000000005',
  );
});

it('requires confirmation for a move that loses a counter', async () => {
  target = { ...target, loadSource: async () => ok(fileWith({ '/': { sequence: 5_000_000 } })) };
  const move = { from: '/exported', to: '/moved', move: true };
  expect(await run(move)).toMatchObject({ error: { facts: { reason: 'notConfirmed' } } });
  expect(await exists('/moved')).toBe(false);
  expect((await run(move, (await preview(move)).id)).ok).toBe(true);
});

describe('a concurrent change', () => {
  /** Runs `change` after the operation has read the tree. The store applies a request when it is sent. */
  const changing = (at: string, change: () => unknown) => ({
    ...reporter,
    step: (step: string) => void (step === at && change()),
  });

  it('is not overwritten, even if the znode was recreated with the same version', async () => {
    await create('/job', 'original');
    const transfer = { from: fileWith({}), to: '/job', existing: 'overwrite' } as const;
    const { id } = unwrap(await planTransfer(target, transfer, reporter));
    const recreate = () =>
      sessions.ann.multi([
        { kind: 'delete', path: '/job', version: -1 },
        createPart({ path: '/job', data: Buffer.from('new') }),
      ]);
    expect(
      await runTransfer(target, { ...transfer, confirm: id }, changing('writing', recreate)),
    ).toMatchObject({
      error: { facts: { path: '/job', reason: 'changedMeanwhile' } },
    });
    expect(unwrap(await sessions.ann.exists('/job'))?.dataLength).toBe(3);
  });

  it('of an ACL keeps the znode from being deleted', async () => {
    await create('/a');
    const protect = changing('deleting', () => sessions.ann.setAcl({ path: '/a', acl: readOnly }));
    const deletion = unwrap(await deleteSubtrees(target, { paths: ['/a'], seen: String(2 ** 52) }, protect));
    expect(deletion.leftListed).toEqual([{ path: '/a', why: 'changed' }]);
  });

  it('that adds a child is reported by an ACL change', async () => {
    await create('/a');
    const outcome = await setAcls(
      target,
      { path: '/a', acl: readOnly },
      changing('writing', () => create('/a/late')),
    );
    expect(unwrap(outcome).failedListed).toEqual([{ path: '/a', why: 'newChildren' }]);
  });
});

it('stops a search whose regular expression backtracks', async () => {
  await create('/a', `${'a'.repeat(60)}!`);
  const query = {
    path: '/a',
    text: '^(a+)+$',
    where: 'value',
    syntax: 'pattern',
    matchCase: true,
    owner: null,
  } as const;
  expect(await searchTree(target, { ...query, kinds: [] }, reporter)).toMatchObject({
    error: { code: 'badArguments' },
  });
});
