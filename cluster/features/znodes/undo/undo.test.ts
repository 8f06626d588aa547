import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { sampleSize } from '../../../../build/sample-size.ts';
import type { UndoRule } from '../../../api/tree/write-impact.ts';
import { openAcl } from '../../../client/client.ts';
import type { Acl } from '../../../engine/store/records.ts';
import {
  onlyAnn,
  readOnly,
  type Sessions,
  silentReporter,
  storeSessions,
  targetFor,
  unwrap,
} from '../../remote/tree/testing/store-sessions.ts';
import { deleteSubtrees, surveySubtrees } from '../subtree/delete-subtrees.ts';
import { setAcls } from '../subtree/set-acls.ts';
import { planTransfer, runTransfer, type Transfer } from '../subtree/transfer.ts';
import { UndoFolder, type UndoLimits } from './files/undo-folder.ts';
import { undoTransfer } from './plan-undo.ts';
import { checkUndo, contentOf, readStates, type UndoTarget, undo } from './testing/undo-runs.ts';

const reporter = silentReporter();
let home: string;
let sessions: Sessions;
let target: UndoTarget;

function targetWith(options: Partial<UndoFolder> = {}, limits: Partial<UndoLimits> = {}): UndoTarget {
  const folder = { path: join(home, 'undo'), cluster: ['zk-1:2181'], isEnabled: true, ...options };
  return { ...targetFor(sessions, 'ann'), undoFolder: new UndoFolder(folder, limits) };
}

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), 'muster-undo-'));
  sessions = storeSessions();
  target = targetWith();
  for (const path of ['/from', '/from/a', '/from/new', '/to', '/to/a', '/to/old']) await create(path, path);
});
afterEach(() => rmSync(home, { recursive: true }));

const create = async (path: string, text = '', acl: readonly Acl[] = openAcl) =>
  unwrap(await sessions.ann.create({ path, data: Buffer.from(text), acl }));
const set = async (path: string, text: string) =>
  unwrap(await sessions.ann.setData({ path, data: Buffer.from(text) }));
const erase = async (path: string) =>
  unwrap(await sessions.ann.multi([{ kind: 'delete', path, version: -1 }]));
const content = async (root = '/to') => contentOf(await readStates(target, root));
const remove = (path: string, rule?: UndoRule, on = target) =>
  deleteSubtrees(on, { paths: [path], seen: String(2 ** 52), undo: rule }, reporter);

async function write(fields: Partial<Transfer> = {}) {
  const transfer = { from: '/from', to: '/to', existing: 'replace', ...fields } as const;
  const { id: confirm } = unwrap(await planTransfer(target, transfer, reporter));
  const written = unwrap(await runTransfer(target, { ...transfer, confirm }, reporter));
  return { ...written, id: written.undo ?? '' };
}

it('previews random writes exactly, and undoes them', { timeout: 120_000 }, async () => {
  for (let seed = 0; seed < sampleSize({ quick: 6, full: 18 }); seed += 1)
    await checkUndo(storeSessions(), { seed, path: home });
});

describe('an undo', () => {
  const protect = (path: string) => sessions.ann.setAcl({ path, acl: onlyAnn });
  it.each<[string, string, () => Promise<unknown>]>([
    ['a new value', '/to/a', () => set('/to/a', 'later')],
    ['the same value again', '/to/a', () => set('/to/a', '/from/a')],
    ['a deletion', '/to/a', () => erase('/to/a')],
    ['a new value of a created znode', '/to/new', () => set('/to/new', 'later')],
    ['a new ACL of a created znode', '/to/new', () => protect('/to/new')],
    ['a child of a created znode', '/to/new', () => create('/to/new/child')],
    [
      'an equal replacement of a created znode',
      '/to/new',
      () => erase('/to/new').then(() => create('/to/new', '/from/new')),
    ],
    ['a replacement of a deleted znode', '/to/old', () => create('/to/old', 'later')],
  ])('keeps %s, and puts back the rest', async (_name, path, change) => {
    const before = await content();
    const { id } = await write();
    await change();
    const isChanged = (line: string) => line.startsWith(path);
    const expected = [...(await content()).filter(isChanged), ...before.filter((line) => !isChanged(line))];
    const { difference } = (await undo(target, id)).plan;
    expect((await content()).toSorted()).toEqual(expected.toSorted());
    expect(difference).toMatchObject({ kept: 1 });
    expect(difference.warnings).toContainEqual(
      expect.objectContaining({ kind: 'changedSince', paths: [path] }),
    );
  });

  it('needs the id of its preview, even if it only creates znodes', async () => {
    const { undo: id = '' } = unwrap(await remove('/to'));
    const transfer = unwrap(await undoTransfer(target, id, reporter));
    expect(await runTransfer(target, { ...transfer, confirm: null }, reporter)).toMatchObject({
      error: { facts: { reason: 'notConfirmed' } },
    });
  });

  it('can be undone, and goes back over several writes', async () => {
    const original = await content();
    const first = await write();
    await set('/from/a', 'second');
    const second = await write();
    const last = await content();
    await undo(target, (await undo(target, second.id)).undo ?? '');
    expect(await content()).toEqual(last);
    for (const { id } of [second, first]) await undo(target, id);
    expect(await content()).toEqual(original);
  });

  it('restores ACLs that hid their znodes, and leaves later values', async () => {
    const acl = [{ scheme: 'world', id: 'anyone', permissions: 16 | 2 }];
    const { undo: id = '' } = unwrap(await setAcls(target, { path: '/to', acl }, reporter));
    await set('/to/a', 'later');
    expect((await undo(target, id)).plan.difference).toMatchObject({ changed: 3, kept: 0 });
    expect(await content()).toContain(`/to/a ${btoa('later')} world:anyone:31`);
  });

  it('keeps the copy of a moved znode whose old place is taken', async () => {
    const { id } = await write({ to: '/moved', move: true });
    for (const path of ['/from', '/from/a']) await create(path, path === '/from' ? path : 'later');
    await undo(target, id);
    expect([...(await readStates(target, '/moved')).keys()]).toEqual(['/moved', '/moved/a']);
  });

  it('works after a crash has cut off the end of the file', async () => {
    const before = await content();
    const { id } = await write();
    const file = join(home, 'undo', `${id}.jsonl`);
    const text = readFileSync(file, 'utf8');
    writeFileSync(file, text.slice(0, text.indexOf('{"sent"') + 12));
    expect((await undo(target, id)).plan.difference.warnings?.[0]).toMatchObject({ kind: 'undoNotEnded' });
    expect(await content()).toEqual(before);
    writeFileSync(file, text.replace('"change"', '"damaged"'));
    expect(await undoTransfer(target, id, reporter)).toMatchObject({ ok: false });
  });

  it('is unknown to another cluster', async () => {
    const { id } = await write();
    expect(await undoTransfer(targetWith({ cluster: ['zk-1:2181/app'] }), id, reporter)).toMatchObject({
      error: { facts: { reason: 'unknownUndo' } },
    });
  });
});

describe('undo files', () => {
  it('are private, and limited in number', { tags: ['posix'] }, async () => {
    target = targetWith({}, { filesPerCluster: 2, files: 3 });
    for (const to of ['/1', '/2', '/3']) await write({ to });
    expect(target.undoFolder.list().writes).toHaveLength(2);
    target = targetWith({ cluster: ['other'] }, { files: 3 });
    for (const to of ['/4', '/5']) await write({ to });
    const folder = target.undoFolder.path;
    const modes = ['', ...readdirSync(folder)].map((name) => statSync(join(folder, name)).mode & 0o777);
    expect(modes).toEqual([0o700, 0o600, 0o600, 0o600]);
  });

  it('are not saved if they are switched off', async () => {
    expect(unwrap(await remove('/to', 'off'))).not.toHaveProperty('undo');
    expect(unwrap(await remove('/from', 'required', targetWith({ isEnabled: false })))).not.toHaveProperty(
      'undo',
    );
    expect(readdirSync(home)).toEqual([]);
  });

  it.each([
    ['too large', () => targetWith({}, { fileBytes: 5 })],
    ['blocked', () => targetWith({ path: join(import.meta.filename, 'undo') })],
  ])('are reported before the first write if they are %s', async (_name, unable) => {
    const before = await content();
    expect(unwrap(await surveySubtrees(unable(), ['/to'], reporter)).impact?.undo).toBe('unavailable');
    const refused = { error: { facts: { reason: 'undoNotSaved' } } };
    expect(await remove('/to', 'required', unable())).toMatchObject(refused);
    expect(await setAcls(unable(), { path: '/to', acl: onlyAnn, undo: 'required' }, reporter)).toMatchObject(
      refused,
    );
    const copy = { from: '/from', to: '/to', existing: 'keep', confirm: null, undo: 'required' } as const;
    expect(await runTransfer(unable(), copy, reporter)).toMatchObject(refused);
    expect(await content()).toEqual(before);
    expect(unwrap(await remove('/to', undefined, unable()))).toMatchObject({
      deleted: 3,
      warnings: [{ kind: 'undoNotSaved' }],
    });
  });

  it('lack the znodes that the preview names', async () => {
    await create('/to/masked', '', [...onlyAnn, ...readOnly]);
    unwrap(await sessions.ann.create({ path: '/to/lock', mode: 'ephemeral' }));
    const anonymous = { ...targetFor(sessions, 'anonymous'), undoFolder: target.undoFolder };
    expect(unwrap(await surveySubtrees(anonymous, ['/to'], reporter)).warnings).toMatchObject([
      { kind: 'ephemeralsDeleted', paths: ['/to/lock'] },
      { kind: 'notSaved', paths: ['/to/masked'] },
    ]);
  });
});

describe('data versions', () => {
  const versionOf = async (path: string) => (await readStates(target, path)).get(path)?.version;
  beforeEach(async () => {
    for (const text of ['1', '2', '3']) await set('/from/new', text);
  });

  it('are counted if they are lost, and restored by a repetition on request', async () => {
    expect(await write({ to: '/copy' })).toMatchObject({
      hasVersions: false,
      plan: { impact: { versionsLost: 1 } },
    });
    expect(await write({ to: '/copy', keepVersions: true })).toMatchObject({
      hasVersions: true,
      differing: 0,
    });
    expect(await versionOf('/copy/new')).toBe(3);
  });

  it('are kept on a znode whose ACL denies WRITE', async () => {
    unwrap(await sessions.ann.setAcl({ path: '/from/new', acl: readOnly }));
    await write({ to: '/copy', keepVersions: true });
    expect((await readStates(target, '/copy')).get('/copy/new')).toMatchObject({
      version: 3,
      acl: 'world:anyone:1',
    });
  });
});
