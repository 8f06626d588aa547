// @module-tag slow-file
import { spawnSync } from 'node:child_process';
import { appendFileSync, readdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { assert, describe, expect, it } from 'vitest';
import { fail } from '#base/result.ts';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import { examinePaths } from '#features/production/outage/diagnosis/worker/diagnose.ts';
import type { Files } from '#features/shared/copies/testing/recording.ts';
import { create, first, log, second, snapshot } from '#features/shared/copies/testing/small-files.ts';
import { diagnosisErrors } from '#i18n/messages/diagnosis.en.ts';
import { collectScript } from '../collection/script.ts';
import { collected, epochs, serving } from '../diagnosis/testing/collected.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { unpack } from '../hosts/archive.ts';
import { valuesOf } from '../hosts/collection-files.ts';
import { leftoversOf, storedLeftovers, storeLeftovers } from '../hosts/leftovers.ts';
import { Incident } from './incident-folder.ts';
import { leftoverFolderOf, withLeftovers } from './judge-leftovers.ts';

const writes = (epoch: number, count: number, { firstId = 1, firstMs = 1_000 } = {}) =>
  Array.from({ length: count }, (_, index) => create(epoch + index + 1, firstId + index, firstMs + index));
const logOf = ([oldest, ...rest]: ReturnType<typeof writes>) => (oldest ? log(oldest, ...rest) : {});
const disk = (count: number, firstMs?: number): Files => ({
  ...snapshot(0),
  ...logOf(writes(first, count, firstMs === undefined ? {} : { firstMs })),
  ...epochs('1', '1'),
});
const inFolder = (folder: string, files: Files) =>
  Object.fromEntries(Object.entries(files).map(([name, bytes]) => [`${folder}/${name}`, bytes]));

describe('a copy that was left in a data folder', () => {
  async function judge(servers: Files, leftover: Files, third = servers, isServing = false) {
    const incident = Incident.create(temporaryFolder(), {});
    const folder = writeEvidence({
      ...collected(
        isServing
          ? [...serving(servers), { files: third, mode: 'follower' }]
          : [{ files: servers }, { files: servers }, { files: third }],
      ),
      ...inFolder('zk-1/leftover-1', { ...leftover, 'path.txt': Buffer.from('/data/version-2.bak') }),
      ...inFolder('zk-2/leftover-1', { ...leftover, 'path.txt': Buffer.from('/data/version-2.bak') }),
      ...inFolder('zk-3/leftover-1', { ...disk(4, 50), 'path.txt': Buffer.from('/data/staging') }),
    });
    for (const name of ['zk-1', 'zk-2', 'zk-3'])
      storeLeftovers(join(folder, name), leftoverFolderOf(incident), name);
    const notices: string[] = [];
    const examine = withLeftovers((path, choices) => examinePaths([path], choices), {
      incident,
      notify: (text) => notices.push(String(text)),
    });
    await examine(folder, {});
    const examined = await examine(folder, {});
    assert(examined.ok);
    expect(notices).toHaveLength(3);
    return `${examined.value.repair?.decision}: ${notices[1]}`;
  }
  const continued = (count: number) => ({
    ...disk(3),
    ...logOf(writes(second, count, { firstId: 50, firstMs: 9_000 })),
    ...epochs('2', '2'),
  });

  it.each<[string, Files, Files, RegExp]>([
    ['has older data', disk(5), disk(3), /^startComplete: \/data\/version-2.bak on zk-2 is obsolete/],
    ['has the same data', disk(5), disk(5), /^startComplete: .*is obsolete/],
    ['has no transaction', disk(5), {}, /^startComplete: .*is obsolete/],
    ['is of another ensemble', disk(5), disk(9, 10), /^startComplete: .*not data of this ensemble/],
    ['continues the data', disk(3), disk(5), /^recoverAll: .*has 2 writes that no server has/],
    ['has the only data', {}, disk(5), /^recoverAll: .*has 5 writes that no server has/],
    ['was given up long ago', continued(6), disk(5), /^startComplete: .*2 writes .*continued without/],
    ['was given up a moment ago', continued(1), disk(7), /^recoverAll: .*has 4 writes that no server has/],
  ])('is judged once, by its content, if it %s', async (_name, servers, leftover, expected) => {
    expect(await judge(servers, leftover)).toMatch(expected);
  });

  it('needs a decision once all serve, if the servers have continued without its writes', async () => {
    expect(await judge(continued(6), disk(5), continued(6), true)).toMatch(/^chooseInQuorum: /);
  });

  it('is not called obsolete if it cannot be compared', async () => {
    const incident = Incident.create(temporaryFolder(), {});
    const folder = writeEvidence({
      ...collected([{ files: disk(3) }]),
      ...inFolder('zk-1/leftover-1', { ...disk(5), 'path.txt': Buffer.from('/data/version-2.bak') }),
    });
    storeLeftovers(join(folder, 'zk-1'), leftoverFolderOf(incident), 'zk-1');
    const failure = fail(diagnosisErrors.unreadablePath({ problem: 'Input/output error' }));
    const examine = withLeftovers(
      async (path, choices) => (choices.verify ? failure : examinePaths([path], choices)),
      {
        incident,
        notify: (text) => assert.fail(String(text)),
      },
    );
    expect(await examine(folder, {})).toBe(failure);
  });

  it('shows that the last write of a server was committed', async () => {
    expect(await judge(continued(6), disk(3), disk(4))).toMatch(/^startComplete: .*is obsolete/);
    expect(await judge(continued(6), disk(4), disk(4))).toMatch(/^recoverAll: .*were committed/);
  });
});

it('transfers the newest files of each copy once, and joins its two folders', {
  tags: ['posix'],
}, async () => {
  const snapshots = { ...snapshot(0), ...snapshot(first + 2), ...snapshot(first + 4) };
  const logs = [1, 2, 4].map((id) => log(create(first + id, id)));
  const root = realpathSync(
    writeEvidence({
      ...inFolder('data/version-2', snapshot(0)),
      ...inFolder('data/logs/version-2', logOf(writes(first, 1))),
      ...inFolder('data/old copy', snapshots),
      ...inFolder('data/logs/old copy', Object.assign({}, ...logs)),
    }),
  );
  const [config, store] = [join(root, 'zoo.cfg'), temporaryFolder()];
  writeFileSync(config, `dataDir=${root}/data\ndataLogDir=${root}/data/logs\n`);
  async function collect() {
    const [folder, knownLeftovers] = [temporaryFolder(), storedLeftovers(store, 'zk')];
    const input = collectScript({ name: 'zk', withData: true, config, knownLeftovers });
    const { stdout } = spawnSync('sh', { input, env: { PATH: process.env['PATH'] } });
    await unpack(Readable.from([stdout]), { folder, known: new Map(), onBytes: () => undefined });
    const sent = readdirSync(folder, { recursive: true, encoding: 'utf8' }).flatMap(
      (name) => /^leftover-.*\/((?:log|snapshot).*)/.exec(name)?.[1] ?? [],
    );
    storeLeftovers(folder, store, 'zk');
    return [
      valuesOf(folder).get('data'),
      leftoversOf(folder, store, 'zk').map(({ path }) => path),
      sent.sort(),
    ];
  }
  const newest = ['log.100000002', 'log.100000004', 'snapshot.100000002', 'snapshot.100000004'];
  expect(await collect()).toEqual(['complete', [`${root}/data/old copy`], newest]);
  expect(await collect()).toEqual(['complete', [`${root}/data/old copy`], []]);
  appendFileSync(join(root, 'data/logs/old copy/log.100000004'), 'more');
  expect((await collect())[2]).toEqual(newest);
});
