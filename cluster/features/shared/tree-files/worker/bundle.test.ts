import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { zxid } from '#base/ids.ts';
import { openAcl } from '#engine/store/acl.ts';
import { compareTrees } from '#engine/store/merge/compare-trees.ts';
import { mergeTrees } from '#engine/store/merge/merge-trees.ts';
import { containerOwner, noOwner, type Owner, ttlOwner } from '#engine/store/owner.ts';
import type { Acl } from '#engine/store/records.ts';
import { ImportedTree } from '#zookeeper-files/format/imported-tree.ts';
import { preserveUnspecified } from './partial-tree.ts';
import { readBundle } from './read-bundle.ts';
import { writeBundle } from './write-bundle.ts';

let folder: string;
let file: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-bundle-'));
  file = join(folder, 'part.jsonl');
});
// On Windows, the folder cannot be removed until a failed read has closed its file.
afterEach(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));

const restrictedAcl = [
  { permissions: 31, scheme: 'digest', id: `ann:${'a'.repeat(27)}=` },
  { permissions: 1, scheme: 'world', id: 'anyone' },
];

function tree(): ImportedTree {
  const imported = new ImportedTree();
  const add = (
    path: string,
    data: Uint8Array | null,
    options: { owner?: Owner; acl?: readonly Acl[]; version?: number } = {},
  ) => {
    const { owner = noOwner, acl = openAcl, version = 0 } = options;
    const times = { czxid: zxid(1), mzxid: zxid(2), pzxid: zxid(3), ctimeMs: 4, mtimeMs: 5 };
    imported.znode({
      path,
      data,
      acl,
      fields: { owner, ...times, version, aversion: 0, childrenCreated: path === '/config' ? 9 : 0 },
    });
  };
  add('/', new Uint8Array(0));
  add('/config', Buffer.from('größer\n"群"'), { version: 7 });
  add('/config/bytes', Buffer.from([0, 255, 128, 10]));
  add('/config/none', null);
  add('/config/secret', Buffer.from('s'), { acl: restrictedAcl });
  add('/config/box', new Uint8Array(0), { owner: containerOwner });
  add('/config/soon', new Uint8Array(0), { owner: ttlOwner(60_000) });
  imported.ephemeral(
    {
      path: '/config/alive',
      data: null,
      acl: openAcl,
      fields: {
        owner: noOwner,
        czxid: zxid(1),
        mzxid: zxid(1),
        pzxid: zxid(1),
        ctimeMs: 1,
        mtimeMs: 1,
        version: 0,
        aversion: 0,
        childrenCreated: 0,
      },
    },
    5n,
  );
  return imported;
}

const write = () =>
  writeBundle(file, {
    tree: tree().tree,
    path: '/config',
    origin: '/config',
    ensemble: 'test',
    zxid: zxid(3),
  });

describe('a text export', () => {
  it('preserves data, ACLs, types and versions, and omits ephemeral znodes', async () => {
    expect(await write()).toMatchObject({ znodes: 6, skipped: 1 });
    const { imported, path } = await readBundle(file);
    expect(path).toBe('/config');
    writeFileSync(file, `\ufeff${readFileSync(file, 'utf8')}`);
    expect((await readBundle(file)).imported.tree.digest).toEqual(imported.tree.digest);
    const differences = [...compareTrees({ tree: tree().tree, path }, { tree: imported.tree, path: '/' })];
    expect(
      differences.filter(({ what }) => what !== 'unchanged').map(({ below, what }) => [below, what]),
    ).toEqual([['/alive', 'skipped']]);
    expect(imported.tree.get('/')?.version).toBe(7);
    expect(imported.tree.get('/none')?.data).toBeNull();
    expect(['/box', '/soon'].map((name) => imported.tree.get(name)?.owner)).toEqual([
      containerOwner,
      ttlOwner(60_000),
    ]);
  });

  it('is human-readable', async () => {
    await write();
    const lines = readFileSync(file, 'utf8').split('\n');
    expect(lines[1]).toBe('{"path":"/","text":"größer\\n\\"群\\"","versions":[7,0],"sequence":9}');
    expect(lines).toContain(
      `{"path":"/secret","text":"s","acl":["digest:ann:${'a'.repeat(27)}=:cdrwa","world:anyone:r"]}`,
    );
  });

  it('reports the line number of truncated or invalid input', async () => {
    await write();
    const lines = readFileSync(file, 'utf8').split('\n');
    const expectRejection = (changed: readonly string[]) => {
      writeFileSync(file, changed.join('\n'));
      return expect(readBundle(file)).rejects;
    };
    await expectRejection(lines.slice(0, 4)).toThrow('line 4: the export is truncated');
    await expectRejection([...lines.slice(0, 4), '']).toThrow('line 4: the export is truncated');
    await expectRejection(lines.with(2, '{"path":"/a","text":"x","base64":"eA=="}')).toThrow(
      'line 3: both text and',
    );
    await expectRejection(lines.toSpliced(3, 1)).toThrow(
      /line 7: the file has 5 znodes, but its last line says 6/,
    );
    await expectRejection(lines.with(2, '{"path":"/a/b"}')).toThrow(
      'line 3: /a/b is a duplicate or has no valid parent',
    );
    await expectRejection(lines.with(2, '{"path":"/a","acl":["nobody"]}')).toThrow(
      'line 3: invalid or unsupported ACL',
    );
    await expectRejection(lines.with(2, '{"path":"/a","txt":"x"}')).toThrow(/line 3: .*txt/);
    await expectRejection(lines.with(2, '{"path":')).toThrow('line 3: not JSON');
    await expectRejection(lines.with(2, '{"path":"a"}')).toThrow('line 3: invalid path');
    await expectRejection(lines.with(0, '{"format":"muster-tree","version":3}')).toThrow(
      'line 1: a newer version of Muster wrote it in format 3',
    );
  });
});

it('rejects invalid UTF-8', async () => {
  writeFileSync(file, Buffer.from('/app=name=Zürich', 'latin1'));
  await expect(readBundle(file)).rejects.toThrow('is not UTF-8 text');
});

it('rejects a blank file', async () => {
  for (const text of ['', '\n \n']) {
    writeFileSync(file, text);
    await expect(readBundle(file)).rejects.toThrow('the file is empty');
  }
});

it('imports zkui properties as children of their paths', async () => {
  writeFileSync(file, '# settings\n/app/web=color=red=ish\r\n\n/=top=1\n');
  const { imported, path } = await readBundle(file);
  const values = ['/app', '/app/web', '/app/web/color', '/top'].map((znodePath) => [
    znodePath,
    Buffer.from(imported.tree.get(znodePath)?.data ?? []).toString(),
  ]);
  expect([path, values]).toEqual([
    '/',
    [
      ['/app', ''],
      ['/app/web', ''],
      ['/app/web/color', 'red=ish'],
      ['/top', '1'],
    ],
  ]);
  writeFileSync(file, '/app=a=1\n-/app/a\n');
  await expect(readBundle(file)).rejects.toThrow('line 2: expected `/path=name=value`');
});

it('leaves ACLs and parent data unchanged in a zkui import', async () => {
  const live = tree().tree;
  writeFileSync(file, '/config/secret=new=1\n/config=secret=changed\n');
  const { imported, specified } = await readBundle(file);
  const into = { tree: live, path: '/' };
  preserveUnspecified({ tree: imported.tree, path: '/', specified }, into);
  const steps = [...mergeTrees({ source: { tree: imported.tree, path: '/' }, into, existing: 'overwrite' })];
  const writes = steps.flatMap((step) => step.writes.map(({ kind, path }) => `${kind} ${path}`));
  expect(writes).toEqual(['setData /config/secret', 'create /config/secret/new']);
});
