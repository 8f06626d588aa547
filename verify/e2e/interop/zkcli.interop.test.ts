/** Runs Debian's `zkCli.sh` against Muster. */

import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { clientPortOf } from '../testing/ensemble-queries.ts';
import { findShell, ignoredLine, runShell } from '../testing/shell.ts';

const shell = findShell();
const title = shell.ok ? "ZooKeeper's shell" : `ZooKeeper's shell: skipped, ${shell.error}`;
const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });

/** Stat fields that vary between runs. */
const variableField = /^([cmp]Zxid|[cm]time) = .+$/;

describe.skipIf(!shell.ok)(title, () => {
  let supervisor: Supervisor;

  beforeAll(async () => {
    supervisor = await ensembles.startHealthy();
  });

  afterAll(() => ensembles.cleanUp());

  async function runCommands(
    ...commands: readonly string[]
  ): Promise<{ readonly stdout: readonly string[]; readonly stderr: readonly string[] }> {
    const server = `localhost:${clientPortOf(supervisor.view(), 2)}`;
    const { lines, errors } = await runShell(server, commands);
    const normalize = (text: readonly string[]): readonly string[] =>
      text.filter((line) => !ignoredLine.test(line)).map((line) => line.replace(variableField, '$1 = …'));
    return { stdout: normalize(lines), stderr: normalize(errors.split('\n')) };
  }

  it('creates, reads, sets, lists and deletes', async () => {
    const commands = [
      'create /cli hello',
      'get /cli',
      'set -v 0 /cli again',
      'stat /cli',
      'create -s /cli/job- x',
      'create -e /cli/mine',
      'ls /cli',
      'ls -R /cli',
      'sync /cli',
      'delete /cli/job-0000000000',
      'ls /cli',
    ];
    expect(await runCommands(...commands)).toEqual({
      stdout: [
        'hello',
        'cZxid = …',
        'ctime = …',
        'mZxid = …',
        'mtime = …',
        'pZxid = …',
        'cversion = 0',
        'dataVersion = 1',
        'aclVersion = 0',
        'ephemeralOwner = 0x0',
        'dataLength = 5',
        'numChildren = 0',
        '[job-0000000000, mine]',
        '/cli',
        '/cli/job-0000000000',
        '/cli/mine',
        'Sync is OK',
        '[mine]',
      ],
      stderr: ['Created /cli', 'Created /cli/job-0000000000', 'Created /cli/mine'],
    });
    expect(await runCommands('ls /cli')).toEqual({ stdout: ['[]'], stderr: [] });
  });

  it('prints the error of a failed command and continues', async () => {
    const commands = [
      'create /errors fine',
      'create /errors/child',
      'get /absent',
      'set -v 7 /errors x',
      'delete /errors',
      'delete -v 3 /errors/child',
      'create /errors',
      'create /no/parent',
      'create relative',
      'create -e /errors/mine',
      'create /errors/mine/child',
      'get /errors',
    ];
    const { stdout, stderr } = await runCommands(...commands);
    expect(stdout).toEqual(['fine']);
    expect(stderr).toEqual([
      'Created /errors',
      'Created /errors/child',
      'Node does not exist: /absent',
      'version No is not valid : /errors',
      'Node not empty: /errors',
      'version No is not valid : /errors/child',
      'Node already exists: /errors',
      'Node does not exist: /no/parent',
      'Path must start with / character',
      'Created /errors/mine',
      'Ephemerals cannot have children: /errors/mine/child',
    ]);
  });

  it('sets, lists and deletes quotas, which are enforced', async () => {
    const commands = [
      'create /quota four',
      'create /quota/a',
      'setquota -N 3 /quota',
      'setquota -b 100 /quota',
      'create /quota/b 12345',
      'create /quota/c',
      'listquota /quota',
      'delquota -N /quota',
      'create /quota/c',
      'delquota /quota',
      'listquota /quota',
    ];
    expect(await runCommands(...commands)).toEqual({
      stdout: [
        'Output quota for /quota count=-1,bytes=100=;byteHardLimit=-1;countHardLimit=3',
        'Output stat for /quota count=3,bytes=9',
      ],
      stderr: [
        'Created /quota',
        'Created /quota/a',
        'Created /quota/b',
        'Quota has exceeded : /quota/c',
        'absolute path is /zookeeper/quota/quota/zookeeper_limits',
        'Created /quota/c',
        'absolute path is /zookeeper/quota/quota/zookeeper_limits',
        'quota for /quota does not exist.',
      ],
    });
  });

  it('creates container and TTL znodes', async () => {
    const commands = ['create -c /container', 'create -t 50000 /short', 'create -s -t 50000 /short/n-'];
    expect(await runCommands(...commands)).toEqual({
      stdout: [],
      stderr: ['Created /container', 'Created /short', 'Created /short/n-0000000000'],
    });
  });

  it('protects a znode with a digest ACL', async () => {
    const setup = ['addauth digest bob:secret', 'create /guarded secret', 'setAcl /guarded auth::cdrwa'];
    expect(await runCommands(...setup, 'getAcl /guarded', 'get /guarded')).toEqual({
      stdout: ["'digest,'bob:fyVmFCwVbTJYrznoSu1koqYEYF0=", ': cdrwa', 'secret'],
      stderr: ['Created /guarded'],
    });
    expect(await runCommands('get /guarded', 'set /guarded mine')).toEqual({
      stdout: [],
      stderr: ['Insufficient permission : /guarded', 'Insufficient permission : /guarded'],
    });
  });
});
