// Runs the Commands screen's client examples unmodified on a real ensemble. Skips clients that are not
// installed.
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import type { Snippet } from '#renderer/views/frame/terminal/client-tools/snippet.ts';
import { snippetsFor } from '#renderer/views/frame/terminal/client-tools/snippets.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
const succeeds = (command: string) => spawnSync('/bin/sh', ['-c', command]).status === 0;
const hasShell = existsSync('/usr/share/zookeeper/bin/zkCli.sh') && succeeds('java -version');
const hasJava = existsSync('/usr/share/java/zookeeper.jar') && succeeds('javac -version');
const hasKazoo = succeeds('/usr/bin/python3 -c "import kazoo"');
const hasC = existsSync('/usr/include/zookeeper/zookeeper.h') && succeeds('cc --version');

describe('client examples', () => {
  let snippets: readonly Snippet[];
  let folder: string;

  beforeAll(async () => {
    const supervisor = await ensembles.startHealthy();
    snippets = snippetsFor(supervisor.view().connect);
    folder = ensembles.folder();
  });
  afterAll(() => ensembles.cleanUp());

  /** Writes the files of an example and returns its shell commands. */
  function prepare(id: string): readonly string[] {
    const files = snippets.find((snippet) => snippet.id === id)?.files ?? [];
    for (const { name, text } of files) if (name !== null) writeFileSync(join(folder, name), text);
    return files.flatMap(({ name, text }) => (name === null ? [text] : []));
  }

  /** Runs a shell command and returns its stdout. */
  function run(command: string, input = ''): Promise<string> {
    const child = spawn('/bin/sh', ['-c', command], { cwd: folder, stdio: ['pipe', 'pipe', 'inherit'] });
    let stdout = '';
    child.stdout.setEncoding('utf8').on('data', (text) => {
      stdout += text;
    });
    // Ignore EPIPE from programs that exit without reading stdin.
    child.stdin.on('error', () => undefined);
    child.stdin.end(input);
    return new Promise((resolve) => child.once('close', () => resolve(stdout.trim())));
  }

  it.skipIf(!hasShell)('zkCli.sh connects and lists the root', async () => {
    const [command = ''] = prepare('zkcli');
    expect(await run(`PATH=$PATH:/usr/share/zookeeper/bin ${command}`, 'ls /\nquit\n')).toContain(
      '[zookeeper]',
    );
  });

  it.skipIf(!hasJava)('Java compiles, connects and lists the root', async () => {
    prepare('java');
    const jars = '/usr/share/java/*';
    expect(await run(`javac -cp '${jars}' Hello.java && java -cp '${jars}:.' Hello`)).toContain(
      '[zookeeper]',
    );
  });

  it.skipIf(!hasKazoo)('kazoo connects and lists the root', async () => {
    prepare('kazoo');
    expect(await run('/usr/bin/python3 hello.py')).toContain("['zookeeper']");
  });

  it('Node.js connects and lists the root', async () => {
    prepare('node');
    mkdirSync(join(folder, 'node_modules'), { recursive: true });
    const installed = join(repositoryRoot, 'node_modules');
    for (const name of ['node-zookeeper-client', 'async', 'underscore'])
      symlinkSync(join(installed, name), join(folder, 'node_modules', name), 'junction');
    expect(await run(`${process.execPath} hello.cjs`)).toContain("[ 'zookeeper' ]");
  });

  it.skipIf(!hasC)('C compiles, connects and lists the root', async () => {
    const [command = ''] = prepare('c');
    expect(await run(command)).toBe('zookeeper');
  });
});
