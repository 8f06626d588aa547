/** Runs the check of the next start beside a process that stands for the server, under imitations of its supervisors. */
import { execFile, spawn } from 'node:child_process';
import { chmodSync, mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { manifestLines } from '../../../zookeeper-files/input/collection.ts';
import { archiveTexts } from '../diagnosis/testing/archive-texts.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { type CollectSettings, collectScript, type StartCheck } from './script.ts';

const main = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
const startScript = `#!/bin/bash
bin=$(dirname "$0")
. "$bin/../conf/java.env"
exec /ROOT/java $FLAGS -cp "$bin/../lib/*" ${main} "$bin/../conf/zoo.cfg"`;
const release = (name: string) => ({
  [`${name}/bin/zkServer.sh`]: startScript,
  [`${name}/conf/java.env`]: 'FLAGS="-Xmx64m $OPTIONS"',
  [`${name}/conf/zoo.cfg`]: 'dataDir=/ROOT/data',
});
const unit = (...lines: string[]) => ['[Service]', `User=${userInfo().uid}`, ...lines].join('\n');

/** `/ROOT` stands for the folder of the files. The trial is replaced by a line that says it would run. */
async function runningServer(files: Readonly<Record<string, string>> = {}, settings: CollectSettings = {}) {
  const root = realpathSync(writeEvidence({ 'data/myid': '1' }));
  const fill = (text: string) => text.replaceAll('/ROOT', root);
  const at = (name: string) => join(root, name);
  const write = (name: string, text: string) => {
    mkdirSync(dirname(at(name)), { recursive: true });
    writeFileSync(at(name), `${fill(text)}\n`, { mode: 0o755 });
  };
  const standIn = '#!/bin/sh\ncat /ROOT/loaded';
  const all = {
    'tools/systemctl': standIn,
    loaded: 'FragmentPath=/ROOT/zk.service',
    variables: '',
    ...files,
  };
  for (const [name, text] of Object.entries({ ...release('zk-1'), ...release('zk-2'), ...all }))
    write(name, text);
  symlinkSync('zk-1', at('zk'));
  symlinkSync(process.execPath, at('java'));
  const env = { PATH: `${at('tools')}:/usr/bin:/bin`, HOME: root };
  const words = ['-Xmx64m', '-cp', '/ROOT/zk/bin/../lib/*', main, '/ROOT/zk/bin/../conf/zoo.cfg'].map(fill);
  // Node takes its script from standard input, and leaves the words after `-` alone.
  const server = spawn(at('java'), ['-', ...words], { env, cwd: root });
  onTestFinished(() => void server.kill());
  // The check counts a change from the second after the start.
  await sleep(2_200);
  async function check(startCheck: Partial<StartCheck> = {}, more: CollectSettings = {}) {
    const script = collectScript({
      name: 'zk',
      config: at('zk/conf/zoo.cfg'),
      hasSource: true,
      startCheck: { supervisor: 'script', fingerprints: [], ...startCheck },
      ...settings,
      ...more,
    })
      .replace('(run_trial);', 'echo trial=needed;')
      .replace('arguments_of "$pid" | sed 1d', 'arguments_of "$pid" | sed 1,2d')
      .replace(/^is_java_changed\(\) \{$/m, '$& return 1');
    await new Promise((resolve) =>
      execFile('sh', ['-c', 'sh > zk.tar.gz'], { env, cwd: root }, resolve).stdin?.end(script),
    );
    const texts = await archiveTexts(at('zk.tar.gz'));
    const text = `${texts.get('zk/manifest.txt')}${texts.get('zk/result.txt')}`.replaceAll(root, '/ROOT');
    return Object.fromEntries(manifestLines(text).map(([name, value]) => [name, value.trim() || undefined]));
  }
  return { at, write, check };
}

const findingNames = [
  'startFailure',
  'untestedFiles',
  'unusableFiles',
  'unreadFiles',
  'untriedFlags',
  'reloadPending',
  'trial',
];
const findings = (values: Readonly<Record<string, string | undefined>>) =>
  findingNames.flatMap((name) => (values[name] ? `${name}=${values[name]}` : [])).join(' ');

describe('the next start', { tags: ['linux'] }, () => {
  it('names a changed input of a wrapper that it cannot follow, unless its content is the same', async () => {
    const wrapper =
      '#!/bin/sh\nCONF=/ROOT/etc\nchown zk data\n. $CONF/inner\nexec /ROOT/zk/bin/zkServer.sh start';
    const files = { 'zk.service': unit('ExecStart=/ROOT/wrapper'), wrapper, 'etc/inner': 'A=1' };
    const { at, write, check } = await runningServer(files, { unit: 'zk' });
    const before = await check();
    const fingerprints = before['inputFingerprints']?.split(' ') ?? [];
    write('etc/inner', 'A=1');
    const rewritten = await check({ fingerprints });
    expect([findings(before), findings(rewritten)]).toEqual(['', '']);
    write('etc/inner', 'A=2');
    chmodSync(at('wrapper'), 0o700);
    expect(findings(await check({ fingerprints }))).toBe('untestedFiles=/ROOT/etc/inner\t/ROOT/wrapper');
  });

  it('takes a mounted file as the host has it', async () => {
    const { at, check } = await runningServer();
    const replaced = (name: string) => ({ path: at(name), next: null, isSame: false });
    const mountedFiles = [replaced('zk-1/conf/zoo.cfg'), replaced('zk/conf/java.env')];
    const values = await check(
      { supervisor: 'other', mountedFiles },
      { configText: `dataDir=${at('data')}` },
    );
    expect([values['editedConfig'], findings(values)]).toEqual([
      'yes',
      'untestedFiles=/ROOT/zk/conf/java.env trial=needed',
    ]);
  });
});
