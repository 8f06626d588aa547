/** The CLI on a stopped ZooKeeper server whose logs are misplaced or lost. The tests run in order. */
import { appendFileSync, mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { listDataFiles } from '#zookeeper-files/input/data-files.ts';
import { MusterHome } from './testing/muster-process.ts';
import { isZooKeeperMissing } from './testing/zookeeper-ensemble.ts';

describe.skipIf(isZooKeeperMissing)('a stopped ZooKeeper server', { tags: ['exhaustive'] }, () => {
  let home: MusterHome;
  let server: string;

  async function run(...args: readonly string[]) {
    const { code, stdout, stderr } = await home.run(args);
    return { code, text: `${stdout}${stderr}` };
  }

  beforeAll(async () => {
    home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
    const folder = join(home.folder, 'elsewhere');
    server = join(folder, 'members', '1');
    await home.up('--engine', 'zookeeper', '--members', '1', '--data', folder);
    await home.json('create', '/app', 'value');
  });
  afterAll(() => home?.cleanUp());

  it('is verified with the pending changes to zoo.cfg while it runs', async () => {
    appendFileSync(join(server, 'conf/zoo.cfg'), 'dataLogDir=data\n');
    expect((await run('server', 'files', '1')).text).toContain('take effect at the next start: dataLogDir');
    const { code, text } = await run('wal', 'verify');
    expect([code, text]).toEqual([
      1,
      expect.stringMatching(/next start: dataLogDir.*spellings.*will not start/s),
    ]);
    await home.json('server', 'set', '1', 'dataLogDir');
  });

  it('is verified without --data while its instance runs', async () => {
    // The supervisor records the last zxid that it has polled.
    await expect.poll(async () => (await run('status')).text).toMatch(/0x10000000[1-9a-f]/);
    await home.json('stop', '1');
    const { code, text } = await run('wal', 'verify');
    expect([code, text]).toEqual([
      0,
      expect.stringMatching(/: intact\n +ZooKeeper will start at zxid 0x1000000/),
    ]);
  });

  it('has a complete backup but is not intact after dataLogDir is set', async () => {
    await home.json('server', 'set', '1', 'dataLogDir', './datalog');
    expect(await home.json('backup', 'take')).toMatchObject({
      backup: { znodes: 5, verified: { problem: null } },
    });
    const { code, text } = await run('wal', 'verify');
    expect(code).toBe(1);
    for (const part of [
      'misconfigured',
      join(server, 'data/version-2'),
      join(server, 'datalog/version-2'),
      'will not start',
    ])
      expect(text).toContain(part);
  });

  it('names an empty log and the releases that do not start on it', async () => {
    const logs = join(home.folder, 'version-2');
    mkdirSync(logs);
    for (const { path } of listDataFiles(join(server, 'data'), 'log'))
      renameSync(path, join(logs, basename(path)));
    writeFileSync(join(logs, 'log.1000000ff'), '');
    const { code, text } = await run('wal', 'verify', '--dir', join(server, 'data'), '--logs', logs);
    expect([code, text]).toEqual([1, expect.stringMatching(/log\.1000000ff: .*\n.*before 3\.9\.3/s)]);
  });

  it.each([
    ['wal', 'verify'],
    ['backup', 'take'],
    ['backup', 'verify'],
    ['export', '/'],
  ])('fails `%s %s` with a warning once its logs are lost', async (...args) => {
    const { code, text } = await run(
      ...args,
      ...(args[0] === 'export' ? [join(home.folder, 'tree.jsonl')] : []),
    );
    expect([code, text.replace(/\s+/g, ' ')]).toEqual([
      1,
      expect.stringContaining('the files end at zxid 0x0, but transactions up to 0x1000000'),
    ]);
  });
});
