/** Runs the printed commands on a temporary folder. */
// @module-tag slow-file
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  existsSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { hostname } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { shellQuote } from '#base/command-text.ts';
import { parseStatus } from '#base/server-status.ts';
import { writeEvidence } from '../../diagnosis/testing/outages.ts';
import type { Action } from '../actions.ts';
import { checksOf, isMet } from '../checks.ts';
import type { Site } from '../site.ts';
import type { Member, OtherHistory } from '../situation.ts';
import {
  type Sketch,
  sampleMember,
  sampleRecovery,
  sampleSituation,
  sketchMembers,
} from '../testing/sample-situation.ts';
import { checksumOfText } from './install-commands.ts';
import { writeSteps } from './write-steps.ts';

const data = "$(id); it's";
const names = ['snapshot.5', 'snapshot.a', 'snapshot.10', 'log.1', 'log.6', 'log.b'];
const recovered = 'recovered-1000-abc/version-2/snapshot.3e800000000';

/** The container of this `docker` shares all files with the test, and runs while the file `running` exists. */
const standIns = {
  sleep: '',
  muster: `case $* in collect*) [ -e silent ] || echo 'tar -cf - bin/result.txt';; recover*) touch other.jsonl;; *--check) [ -e imported ];; esac`,
  docker: `case $* in
    exec*) [ -e running ] || exit 1; [ "$2" != -i ] || shift; shift 2; exec "$@";;
    run*) until [ "$1" = --entrypoint ]; do shift; done; shift 3; exec sh "$@";;
    *State.Status*) if [ -e running ]; then echo running; else echo exited; fi;;
    start*) touch running;;
    stop*) rm running;;
  esac`,
};

function host(kinds: string, sketch: Sketch = {}, site: Partial<Site> = {}, peers: readonly Member[] = []) {
  const root = writeEvidence({
    ...Object.fromEntries(
      names.map((name) => [`${name.startsWith('log') ? 'logs' : data}/version-2/${name}`, name]),
    ),
    [`${data}/version-2/currentEpoch`]: '',
    [`${data}/myid`]: '1\n',
    [recovered]: 'tree',
    'recovered-1000-abc/checksum': `${checksumOfText('10001000tree')}\n`,
    'bin/result.txt': '',
  });
  const at = (path: string) => join(root, path);
  const folderSettings = [`dataDir=${at(data)}`, `dataLogDir=${at('logs')}`];
  writeFileSync(at('zoo.cfg'), `${folderSettings.join('\n')}\nserver.9=old:1:2\n`);
  writeFileSync(at('bin/zkServer.sh'), '#!/bin/sh\ntouch "$1"', { mode: 0o755 });
  const listing = { names, checksums: { 'log.b': checksumOfText('log.b') } };
  const paths = {
    home: root,
    config: at('zoo.cfg'),
    dataDir: at(data),
    dataLogDir: at('logs'),
    folderSettings,
  };
  const members = sketchMembers([
    {
      zxid: 12,
      ...sketch,
      files: { listing, needed: { snapshot: 10, log: 6 }, invalidFiles: ['snapshot.10'], ...sketch.files },
      site: { ...sampleMember(1).site, ...paths, isLocal: true, hostName: hostname(), ...site },
    },
  ]);
  const branches = [{ history: 'B', file: 'other.jsonl' } as OtherHistory];
  const actions = kinds.split(' ').map(
    (kind) =>
      ({
        kind,
        member: kind === 'export' ? undefined : members[0],
        recovery: sampleRecovery({}, { branches }),
      }) as Action,
  );
  const steps = writeSteps(actions, {
    ...sampleSituation([...members, ...peers]),
    folder: 'next',
    evidenceId: basename(root),
  });
  const commandOf = (kind: string) => steps.find(({ action }) => action === kind)?.command ?? 'false';
  for (const [name, script] of Object.entries(standIns))
    writeFileSync(at(`bin/${name}`), `#!/bin/sh\n${script}`, { mode: 0o755 });
  onTestFinished(() => {
    for (const name of readdirSync('/tmp'))
      if (name.startsWith(`.muster-${basename(root)}-`)) rmSync(`/tmp/${name}`, { recursive: true });
  });
  const run = (kind: string, edit = (command: string) => command) =>
    new Promise<string>((resolve) =>
      execFile(
        'sh',
        ['-c', edit(commandOf(kind))],
        { cwd: root, env: { ...process.env, PATH: `${at('bin')}:${process.env['PATH']}` } },
        (error, stdout, stderr) => resolve(`${error?.code ?? 0} ${stdout}${stderr}`.trim()),
      ),
    );
  const files = () =>
    [data, 'logs']
      .flatMap((folder) =>
        existsSync(at(`${folder}/version-2`)) ? readdirSync(at(`${folder}/version-2`)).sort() : [],
      )
      .join(' ');
  return { at, run, files, commandOf };
}

const untouched = 'currentEpoch snapshot.10 snapshot.5 snapshot.a log.1 log.6 log.b';

/** The client settings of a server that gives this answer to `srvr`. */
async function answering(text: string): Promise<Site['client']> {
  const server = createServer((socket) => socket.once('data', () => socket.end(text))).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { host: '127.0.0.1', port: String((server.address() as AddressInfo).port), isLoopbackOnly: false };
}

describe('a step on a server', { tags: ['posix'] }, () => {
  it.each<[string, string, Sketch?]>([
    ['purge', 'currentEpoch snapshot.10 snapshot.a log.6 log.b'],
    ['setAside', untouched.replace('snapshot.10 ', '')],
    ['writeEpochs', `acceptedEpoch ${untouched}`],
    ['clear', ''],
    ['writeServerList', untouched, { correctedList: { lines: ['server.1=a:1:2'] } }],
    ['writeMyid', untouched, { id: 2, myid: 'wrong' }],
  ])('%s is needed before the start, and can be repeated', async (kind, expected, sketch) => {
    const { at, run, files } = host(`${kind} start`, sketch);
    expect([await run('start'), existsSync(at('start'))]).toEqual(['3 Refused: Run step 1 first.', false]);
    expect([await run(kind), await run(kind), files()]).toEqual(['0', '0 Already done.', expected]);
    expect([await run('start'), existsSync(at('start'))]).toEqual(['0', true]);
  });

  it.each([
    ['logs/version-2/log.b', 'not as the plan expects'],
    ['logs/version-2/log.d', 'not as the plan expects'],
    [`${data}/version-2/currentEpoch`, 'not as the plan expects'],
    [`${data}/myid`, 'whose myid is 1'],
    ['zoo.cfg', 'other data folders'],
  ])('refuses after a change of %s', async (file, reason) => {
    const { at, run, files } = host('clear');
    writeFileSync(at(file), '2');
    expect([await run('clear'), files()]).toEqual([
      expect.stringContaining(reason),
      expect.stringContaining(untouched),
    ]);
  });

  it('refuses on another host, and before the copy', async () => {
    expect(await host('clear', {}, { hostName: 'other' }).run('clear')).toBe(
      '3 Refused: This step is for the host other.',
    );
    expect(await host('copy clear').run('clear')).toBe('3 Refused: Run step 1 first.');
  });

  it('neither clears a running server nor stops one whose log was deleted', { tags: ['linux'] }, async () => {
    const { at, run } = host('stop clear', { state: 'unknown' });
    const log = openSync(at('logs/version-2/log.b'), 'a');
    const child = spawn('sh', ['-c', 'read line', 'QuorumPeerMain', at('zoo.cfg')], {
      stdio: ['pipe', log, 'ignore'],
    });
    closeSync(log);
    onTestFinished(() => void child.kill());
    expect(await run('clear')).toBe('3 Refused: The server is not stopped.');
    rmSync(at('logs/version-2/log.b'));
    expect([await run('stop'), existsSync(at('stop'))]).toEqual([
      expect.stringContaining('a stop would lose writes'),
      false,
    ]);
  });

  it('stops a server with an unsaved tree only if it has entered no later epoch', {
    tags: ['linux'],
  }, async () => {
    const epochs = { current: 3, accepted: 3, needRepair: false };
    const sketch = { state: 'running', hasUnsavedTree: true, files: { epochs } } as const;
    const { at, run } = host('stop', sketch, { client: await answering('not currently serving requests\n') });
    const child = spawn('sh', ['-c', 'read line', 'QuorumPeerMain', at('zoo.cfg')]);
    onTestFinished(() => void child.kill());
    writeFileSync(at(`${data}/version-2/currentEpoch`), '4');
    expect([await run('stop'), existsSync(at('stop'))]).toEqual([
      expect.stringMatching(/^3 .*in a quorum since/),
      false,
    ]);
    writeFileSync(at(`${data}/version-2/currentEpoch`), '3');
    writeFileSync(at('bin/zkServer.sh'), `#!/bin/sh\ntouch "$1"; kill ${child.pid}`);
    expect(await run('stop')).toBe('0');
    expect(existsSync(at('stop'))).toBe(true);
  });

  it.each<[Member['state'], string, string]>([
    ['serving', 'Zxid: 0x100000009\nMode: leader\n', '0'],
    ['serving', 'Zxid: 0x100000001\nMode: leader\n', '3'],
    ['serving', 'Zxid: 0x200000009\nMode: leader\n', '3'],
    ['serving', 'Zxid: 0x100000009\nMode: standalone\n', '3'],
    ['stopped', 'This ZooKeeper instance is not currently serving requests\n', '3'],
    ['running', 'This ZooKeeper instance is not currently serving requests\n', '0'],
    ['running', 'Mode: follower\n', '3'],
  ])('that expects a %s peer and gets %j exits with %s', async (state, answer, code) => {
    const site = { ...sampleMember(2).site, client: await answering(answer) };
    const peer = sampleMember(2, { site, state, isLeader: state === 'serving', memoryZxid: 0x100000005 });
    expect((await host('start', {}, {}, [peer]).run('start'))[0]).toBe(code);
    // The runner reads the response itself, and must agree.
    const checks = checksOf({ kind: 'start', member: sampleMember(1) }, [], sampleSituation([peer]));
    expect(checks.every((it) => it.kind !== 'response' || isMet(it, parseStatus(answer)))).toBe(code === '0');
  });

  it('installs only a whole transfer, and keeps a linked folder on its volume', async () => {
    const { at, run, files } = host('transfer install start');
    renameSync(at(`${data}/version-2`), at('volume'));
    symlinkSync(at('volume'), at(`${data}/version-2`));
    expect(await run('install')).toContain('Run the step that copies them');
    writeFileSync(at(recovered), 'tre');
    expect([await run('transfer'), await run('install'), files()]).toEqual([
      expect.stringContaining('wrong checksum'),
      expect.stringContaining('wrong checksum'),
      untouched,
    ]);
    writeFileSync(at(recovered), 'tree');
    expect([await run('transfer'), await run('install'), await run('install'), await run('start')]).toEqual([
      '0',
      '0',
      '0 Already done.',
      '0',
    ]);
    expect(lstatSync(at(`${data}/version-2`)).isSymbolicLink()).toBe(true);
    expect(files()).toMatch(/^acceptedEpoch before-\S+ currentEpoch snapshot\.3e800000000$/);
  });

  it.each(['script', 'docker'] as const)(
    'with %s, clears only after the export and a copy of the same files',
    async (supervisor) => {
      const { at, run, files } = host('export copy clear import', { state: 'serving' }, { supervisor });
      expect([await run('copy'), await run('clear')]).toEqual(['0', '3 Refused: Run step 1 first.']);
      expect([await run('export'), await run('import')]).toEqual(['0 other.jsonl', '1']);
      writeFileSync(at('imported'), '');
      writeFileSync(at('logs/version-2/log.b'), 'later');
      expect([await run('import'), await run('copy'), await run('clear'), files()]).toEqual([
        '0',
        '0 Already done.',
        expect.stringContaining('since they were copied'),
        untouched,
      ]);
      rmSync(at('before-next-zk-1.tar.gz'));
      expect([await run('copy'), await run('clear'), await run('clear'), files()]).toEqual([
        '0',
        '0',
        '0 Already done.',
        '',
      ]);
    },
  );

  it.each(['script', 'docker'] as const)('with %s, fails aloud if a copy is empty', async (supervisor) => {
    const { at, run } = host('copy', {}, { supervisor });
    writeFileSync(at('silent'), '');
    expect(await run('copy')).toBe('1 before-next-zk-1.part.tar.gz is empty or incomplete.');
    expect(existsSync(at('before-next-zk-1.tar.gz'))).toBe(false);
  });

  it('checks the process and the files of a container', async () => {
    const client = await answering('not currently serving requests\n');
    const { at, run } = host(
      'stop clear start',
      { state: 'running', hasUnsavedTree: true },
      { supervisor: 'docker', client },
    );
    writeFileSync(at('running'), '');
    writeFileSync(at(`${data}/version-2/currentEpoch`), '2');
    expect([await run('clear'), await run('stop')].join()).toMatch(/^3.*not stopped.*3.*in a quorum since/);
    writeFileSync(at(`${data}/version-2/currentEpoch`), '');
    expect([await run('stop'), await run('start'), await run('clear'), await run('start')]).toEqual([
      '0',
      '3 Refused: Run step 2 first.',
      '0',
      '0',
    ]);
  });

  it('leaves a peer that it cannot ask to the operator', async () => {
    const secureClient = { host: 'localhost', port: '2281', isOnly: true };
    const site = { ...sampleMember(2).site, client: await answering(''), secureClient };
    const { run } = host('clear', {}, {}, [sampleMember(2, { site })]);
    expect([await run('clear'), await run('clear', (it) => `PEERS_CHECKED=1; ${it}`)]).toEqual([
      expect.stringMatching(/^3.*cannot ask/),
      '0',
    ]);
  });

  it('waits for a role, and neither stops a server that has one nor waits for one that has exited', async () => {
    const client = await answering('Mode: leader\n');
    const { at, run } = host('stop wait', {}, { client, supervisor: 'docker', initLimitMs: 60_000 });
    expect(await run('wait', (it) => it.replace("]' 4", "]' 0"))).toMatch(/^1 .*has exited/s);
    writeFileSync(at('running'), '');
    expect([await run('stop'), await run('wait')].join()).toMatch(
      /^3.*not to be serving.*0 .*160 s.*Mode: leader$/s,
    );
  });

  it('finds a server without /proc if the path of its configuration has a space', async () => {
    const config = join(writeEvidence({ 'my conf/zoo.cfg': '' }), 'my conf/zoo.cfg');
    const child = spawn('sh', ['-c', 'read line', 'QuorumPeerMain', config, 'extra']);
    onTestFinished(() => void child.kill());
    const { at, run } = host('clear', {}, { config });
    writeFileSync(at('bin/pgrep'), `#!/bin/sh\necho ${child.pid}`, { mode: 0o755 });
    writeFileSync(at('bin/ps'), `#!/bin/sh\necho ${shellQuote(child.spawnargs.join(' '))}`, { mode: 0o755 });
    expect(await run('clear', (it) => it.replaceAll('/proc/', '/absent/'))).toBe(
      '3 Refused: The server is not stopped.',
    );
  });

  it('shows the change before its checks, and works as the CLI indents it', async () => {
    const { run, commandOf } = host('writeMyid', { id: 2, myid: 'wrong' });
    expect(commandOf('writeMyid')).toMatch(
      /^\(\n.*\n.*\n +echo 2 > "\$D"\/myid\n.*\n +checks\(\) \{\n +check_host /,
    );
    expect(await run('writeMyid', (it) => it.replace(/^/gm, '       '))).toBe('0');
  });

  it('swaps the two folders once', async () => {
    const { at, run } = host('swapFolders');
    expect([await run('swapFolders'), await run('swapFolders')]).toEqual(['0', '0 Already done.']);
    expect(readFileSync(at('zoo.cfg'), 'utf8')).toContain(`dataLogDir=${at(data)}\ndataDir=${at('logs')}\n`);
  });

  it('moves logs to dataLogDir', async () => {
    const { at, run, files } = host('moveFiles', { files: { misplaced: ['logs'] } });
    for (const name of names.slice(3))
      renameSync(at(`logs/version-2/${name}`), at(`${data}/version-2/${name}`));
    expect([await run('moveFiles'), await run('moveFiles'), files()]).toEqual([
      '0',
      '0 Already done.',
      untouched,
    ]);
  });
});
