/** Checks, stops and starts an installation on this computer, whose script only records its flags. */
import { spawn } from 'node:child_process';
import {
  chmodSync,
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  readFileSync,
  realpathSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { testHosts } from '../hosts/testing/test-hosts.ts';
import type { StartFacts } from '../repair-plan/site.ts';
import { shellScript } from '../repair-plan/steps/shell-script.ts';
import { supervisorFor } from '../repair-plan/steps/supervisors.ts';
import { sampleMember } from '../repair-plan/testing/sample-situation.ts';
import { checkStarts } from './check-starts.ts';

const sasl = '-Dzookeeper.sessionRequireClientSASLAuth=true';
const script = `#!/bin/sh
: >"$HOME/ran"
case $1 in print-cmd) echo "\\"$JAVA_HOME/java\\" $FLAGS" ;; start) echo "$FLAGS" >"$HOME/started" ;; esac`;
const profile = `export JAVA_HOME=$HOME FLAGS=${sasl}`;

async function install(profileText: string, facts: Partial<StartFacts> = {}) {
  const home = realpathSync(
    writeEvidence({
      'bin/zkServer.sh': script,
      java: '',
      '.profile': profileText,
      'data/version-2/log.1': '',
    }),
  );
  const path = (name: string) => join(home, name);
  for (const name of ['bin/zkServer.sh', 'java']) chmodSync(path(name), 0o755);
  for (const name of ['zoo.cfg', 'next.cfg']) writeFileSync(path(name), `dataDir=${home}/data\n`);
  vi.stubEnv('HOME', home);
  const [host] = await testHosts(['local://']);
  const expected = { flags: [sasl], user: undefined, supervisor: undefined };
  const start = { failed: {}, freeBytes: undefined, process: undefined, expected, ...facts };
  const folders = { home, config: path('zoo.cfg'), dataDir: path('data'), dataLogDir: path('data') };
  const site = { ...sampleMember(1).site, ...folders, name: host.name, user: undefined, start };
  const member = { ...sampleMember(1, { state: 'serving' }), site };
  return {
    path,
    supervisor: supervisorFor(site),
    member,
    host,
    obstacles: async (isApproved = true) =>
      (await checkStarts([{ kind: 'stop', member }], [host], { isApproved })).join(),
    run: (command: string | null) =>
      host.run({ script: shellScript([`${command}`], { site }), place: 'files' }),
  };
}

describe('a server with a start script', { tags: ['posix'] }, () => {
  it('starts with the login profile that has its flags, despite a stale pid file', async () => {
    const { obstacles, run, supervisor, path } = await install(profile);
    writeFileSync(path('data/zookeeper_server.pid'), String(process.pid));
    expect(await obstacles()).toBe('');
    expect(await run(supervisor.start.command)).toMatchObject({ exitCode: 0 });
    expect([readFileSync(path('started'), 'utf8'), readdirSync(path('data'))]).toEqual([
      `${sasl}\n`,
      ['version-2'],
    ]);
  });

  it.each([
    ['finds no Java', `export FLAGS=${sasl}`],
    [`would omit ${sasl}`, 'export JAVA_HOME=$HOME'],
  ])('is neither stopped nor started if the script %s', async (reason, text) => {
    const { obstacles, run, supervisor, path } = await install(text);
    expect(await obstacles()).toContain(reason);
    expect([(await run(supervisor.start.command)).exitCode, existsSync(path('started'))]).toEqual([3, false]);
  });

  it('runs neither its script nor the login profile before the approval', async () => {
    const { obstacles, path } = await install(`${profile}; : >"$HOME/ran"`);
    expect([await obstacles(false), existsSync(path('ran'))]).toEqual(['', false]);
    chmodSync(path('bin/zkServer.sh'), 0o644);
    expect(await obstacles(false)).toContain('cannot run');
  });

  it('is not stopped if Muster cannot change its files as its user', async () => {
    const { member, host } = await install(profile);
    const other = { ...member, site: { ...member.site, user: 'no-such-user' } };
    const actions = (['stop', 'setAside'] as const).map((kind) => ({ kind, member: other }));
    expect(String(await checkStarts(actions, [host]))).toContain('cannot run commands as no-such-user');
  });

  it('is not stopped without permissions or space', async () => {
    const { obstacles } = await install(profile, { failed: { permissions: '/data' }, freeBytes: 0 });
    expect(await obstacles()).toMatch(/lacks permission for \/data.*Free some space/);
  });

  it('is running while a process with another configuration uses its data', async () => {
    const { run, supervisor, path } = await install('');
    expect((await run(supervisor.isRunning)).exitCode).toBe(1);
    const server = spawn('sh', ['-c', 'read -r _', 'QuorumPeerMain', path('next.cfg')]);
    onTestFinished(() => void server.kill());
    expect((await run(supervisor.isRunning)).exitCode).toBe(0);
  });

  it('keeps a log that is being written, and otherwise gets an empty folder with the same mode', {
    tags: ['linux'],
  }, async () => {
    const { run, path } = await install('');
    const folder = path('data/version-2');
    chmodSync(folder, 0o750);
    const log = openSync(join(folder, 'log.1'), 'a');
    expect((await run('move_aside "$D"').finally(() => closeSync(log))).exitCode).toBe(3);
    expect((await run('move_aside "$D"')).exitCode).toBe(0);
    expect([readdirSync(folder), statSync(folder).mode & 0o777]).toEqual([[], 0o750]);
  });
});
