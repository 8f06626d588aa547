/** `wal verify` and backups must agree with what a real ZooKeeper server does with the same files. */

import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { conditionOf } from '#cli/shared/server-files-text.ts';
import { quickStartFlags } from '#client/testing/real-server.ts';
import { hostContext, stateFolder } from '#control/console-server/state-folder.ts';
import { findInstallation } from '#control/drivers/zookeeper/installation.ts';
import { freePorts } from '#control/supervisor/testing/free-ports.ts';
import type { Tree } from '#engine/store/tree.ts';
import { takeBackupJob } from '#features/practice/backups/worker/backup-jobs.ts';
import { recordBytesMax } from '#features/shared/server-scan/server-settings.ts';
import { scanServer } from '#features/shared/server-scan/worker/server-scan.ts';
import { loadBackup } from '#features/shared/tree-files/worker/stored-tree.ts';
import { listDataFiles, type ServerDirectories } from '#zookeeper-files/input/data-files.ts';
import { readServerDirectory } from '#zookeeper-files/tree/server-tree.ts';
import { rowsWithDataLogDir, rowsWithOneDirectory } from '../testing/damaged-directories.ts';
import { type ExternalProgram, startExternal } from '../testing/external-program.ts';
import { compileJava, findJava } from '../testing/java.ts';

const rows = [
  ...rowsWithOneDirectory.map(([title, condition, change]) => ({ title, condition, change, logs: 'data' })),
  ...rowsWithDataLogDir.map(([title, condition, change]) => ({ title, condition, change, logs: 'datalog' })),
].map((row, index) => ({ ...row, index }));

describe.skipIf(!findJava().ok)('damaged data directories', () => {
  describe('on the installed ZooKeeper', () => compareWithServer({ fetch: false }));
  describe('on the ZooKeeper that --fetch downloads', { tags: ['exhaustive'] }, () =>
    compareWithServer({ fetch: true }),
  );
});

function compareWithServer({ fetch }: { readonly fetch: boolean }): void {
  let root: string;
  let servers: ExternalProgram;
  let version: string;
  let original: { readonly zxid: number; readonly znodes: string };
  /** The fields after the path in each output line of ServerStarts, by that path. */
  const results = new Map<string, readonly string[]>();
  const configurationFile = (name: string | number) => join(root, `server-${name}`, 'zoo.cfg');

  async function run(mode: 'read' | 'write', names: readonly (string | number)[]): Promise<void> {
    for (const name of names) servers.writeLine(`${mode}\t${configurationFile(name)}`);
    for (const _ of names) {
      const [, file = '', ...fields] = (await servers.untilLine('result\t')).split('\t');
      results.set(file, fields);
    }
  }

  beforeAll(async () => {
    root = mkdtempSync(join(tmpdir(), 'muster-damaged-'));
    ({ servers, version } = await startServers(root, fetch));
    const [sourcePort = 0, ...ports] = await freePorts(rows.length + 1);
    const source = configure(join(root, 'server-source'), { logs: 'data', port: sourcePort });
    for (let epoch = 1; epoch <= 3; epoch += 1) await run('write', ['source']);
    const { zxid } = await readServerDirectory({ place: source.data, logs: null, upTo: null });
    original = { zxid, znodes: results.get(configurationFile('source'))?.[2] ?? '' };
    for (const { index, logs, change } of rows) {
      const home = join(root, `server-${index}`);
      const { data } = configure(home, { logs, port: ports[index] ?? 0 });
      cpSync(source.data, data, { recursive: true });
      const [log, snapshot] = [pathsOf(data, 'log'), pathsOf(data, 'snapshot')];
      const folders = { data, folder: join(data, 'version-2'), dataLogDir: join(home, 'datalog') };
      change({ ...folders, lastZxid: zxid, log, snapshot });
      // The server changes its files, so Muster reads a copy.
      cpSync(home, join(root, `muster-${index}`), { recursive: true });
    }
    await run(
      'read',
      rows.map(({ index }) => index),
    );
  }, 900_000);

  afterAll(async () => {
    await servers?.finish();
    rmSync(root, { recursive: true, force: true });
  });

  it.each(rows)('reports $condition if $title', async ({ index, logs, condition }) => {
    const home = join(root, `muster-${index}`);
    const directories = { data: join(home, 'data'), logs: join(home, logs) };
    const [outcome, zxidOrError, served = ''] = results.get(configurationFile(index)) ?? [];
    const settings = { recordBytesMax: recordBytesMax() };
    const directory = await scanServer(directories, { id: 1, settings, seenZxid: original.zxid });
    expect(conditionOf(directory)).toBe(condition);

    const emptyStart = { refusedBy: 'none', zxid: '0', isConsistent: false } as const;
    const start = (directory.kind === 'server' && directory.start) || emptyStart;
    const order = version.localeCompare('3.9.3', 'en', { numeric: true });
    const isRefused = {
      none: false,
      'since3.5': true,
      'before3.9.3': order < 0,
      'since3.9.4': order > 0,
      'except3.9.3': order !== 0,
      all: true,
    }[start.refusedBy];
    expect([outcome, zxidOrError]).toEqual(
      isRefused ? ['refused', expect.any(String)] : ['started', start.zxid],
    );
    if (!isRefused && start.isConsistent) {
      const { imported } = await readServerDirectory({
        place: directories.data,
        logs: directories.logs,
        upTo: null,
      });
      expect(describeZnodes(imported.tree)).toBe(served);
    }
    if (condition === 'intact') expect([outcome, served]).toEqual(['started', original.znodes]);

    // A verified backup has every write, and one can be taken whenever the server would serve them all.
    const backup = await verifiedBackup(directories, { folder: home, seenZxid: original.zxid });
    const isServed = !isRefused && start.isConsistent && start.zxid === String(original.zxid);
    if (isServed || backup !== null) expect(backup?.replace(/^large=\S+ /, '')).toBe(original.znodes);
  });
}

async function startServers(root: string, fetch: boolean) {
  const found = await findInstallation({ fetch, stateFolder: stateFolder(hostContext()) });
  if (!found.ok) throw new Error(`${found.error.what} ${found.error.meaning}`);
  const { java, classPath, version } = found.value;
  await compileJava('ServerStarts', root);
  writeFileSync(join(root, 'logback.xml'), '<configuration><root level="OFF"/></configuration>');
  const properties = [
    '-Dzookeeper.preAllocSize=16',
    '-Dzookeeper.forceSync=no',
    '-Dzookeeper.jmx.log4j.disable=true',
  ];
  const args = [
    ...quickStartFlags,
    ...properties,
    '-cp',
    [root, ...classPath].join(delimiter),
    'ServerStarts',
  ];
  return { servers: startExternal({ command: java, args }), version };
}

/** The server chooses its other two ports itself. */
function configure(
  home: string,
  { logs, port }: { readonly logs: string; readonly port: number },
): ServerDirectories {
  const directories = { data: join(home, 'data'), logs: join(home, logs) };
  for (const folder of Object.values(directories)) mkdirSync(folder, { recursive: true });
  writeFileSync(join(directories.data, 'myid'), '1\n');
  const lines = [
    `dataDir=${directories.data}`,
    `dataLogDir=${directories.logs}`,
    'tickTime=2000',
    'initLimit=10',
    'syncLimit=5',
    'maxSessionTimeout=100000',
    'admin.enableServer=false',
    'standaloneEnabled=false',
    `server.1=127.0.0.1:0:${port};127.0.0.1:0`,
  ];
  writeFileSync(join(home, 'zoo.cfg'), lines.join('\n'));
  return directories;
}

function pathsOf(data: string, kind: 'log' | 'snapshot'): (index: number) => string {
  const files = listDataFiles(data, kind);
  expect(files).toHaveLength(kind === 'log' ? 9 : 3);
  return (index) => files[index]?.path ?? '';
}

/** Returns its znodes, or null if the backup is refused or marked as incomplete. */
async function verifiedBackup(
  server: ServerDirectories,
  { folder, seenZxid }: { readonly folder: string; readonly seenZxid: number },
): Promise<string | null> {
  const taken = await takeBackupJob({
    moment: {
      kind: 'own',
      engine: 'zookeeper',
      servers: [server],
      settled: null,
      seenZxid,
      upTo: null,
      from: null,
    },
    folder,
    occasion: { takenAtMs: 0, ensemble: 'test', cluster: null, why: 'asked' },
  });
  if (!taken.ok || taken.value.title.incomplete !== undefined) return null;
  return describeZnodes((await loadBackup(join(folder, taken.value.name))).imported.tree);
}

/** In the format of ServerStarts. */
function describeZnodes(tree: Tree): string {
  const names = [...(tree.get('/')?.childNames() ?? [])].filter((name) => name !== 'zookeeper');
  return names
    .map((name) => {
      const znode = tree.get(`/${name}`);
      return `${name}=${Buffer.from(znode?.data ?? [])}@${znode?.mzxid}`;
    })
    .sort()
    .join(' ');
}
