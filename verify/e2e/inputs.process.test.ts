/** Unusual and invalid files and arguments, passed to the built CLI. */

import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { shellQuote } from '#base/command-text.ts';
import { repositoryRoot } from '#build/make.js';
import { createZnode, sendCommand } from './testing/instance-console.ts';
import { MusterHome, type StartedInstance } from './testing/muster-process.ts';

const program = join(repositoryRoot, 'dist/node/muster.js');
const home = new MusterHome({ program });
let up: StartedInstance;

function file(name: string, content: string | Uint8Array): string {
  writeFileSync(join(home.folder, name), content);
  return join(home.folder, name);
}

async function output(...args: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await home.run(args);
  return `exit ${code}\n${stdout}${stderr}`;
}

const jsonLines = (...lines: readonly object[]) => lines.map((line) => JSON.stringify(line)).join('\n');
const exportOf = (root: object) =>
  jsonLines(
    { format: 'muster-tree', version: 1, path: '/a', ensemble: 'e', zxid: '1' },
    { path: '/', ...root },
    { end: true, znodes: 1 },
  );

beforeAll(async () => {
  const preloadScript =
    "process.on('SIGUSR2', () => { Promise.reject(new Error('rejected')); throw new Error('thrown'); });";
  vi.stubEnv('NODE_OPTIONS', `--require ${file('defect.cjs', preloadScript)}`);
  up = await home.up('--members', '1');
  vi.unstubAllEnvs();
});
afterAll(() => home.cleanUp());

it('keeps the ensemble running after uncaught errors in the supervisor', async () => {
  const printed: string[] = [];
  up.child.stderr?.on('data', (bytes) => printed.push(String(bytes)));
  up.child.kill('SIGUSR2');
  await expect.poll(() => printed.join(''), { timeout: 20_000 }).toMatch(/Error: thrown.*Error: rejected/s);
  expect(await home.json('create', '/still-served')).toMatchObject({ ok: true });
});

it('sets a list of ACL entries on a local subtree, with a warning, and refuses a plain password', async () => {
  await home.json('import', file('acl.txt', '/acl=child=x'));
  expect(await output('setacl', '-r', '/acl', 'digest:ann:secret:cdrwa')).toMatch(
    /^exit 1\n.*No client could match/,
  );
  expect(await home.json('setacl', '-r', '/acl', 'sasl:broker:cdrwa,world:anyone:r')).toMatchObject({
    changed: 2,
    warnings: [{ kind: 'lostAccess', text: expect.stringContaining('ADMIN') }],
  });
  expect(await home.json('setacl', '-r', '/acl', 'world:anyone:r', 'sasl:broker:cdrwa')).toMatchObject({
    unchanged: 2,
  });
});

it.each([
  { args: '-r world:anyone:r', answer: '\r', isSet: false },
  { args: 'world:anyone:a', answer: '\u0003', isSet: false },
  { args: '-r world:anyone:r', answer: 'y\r', isSet: true },
  { args: 'world:anyone:r --yes', answer: null, isSet: true },
  { args: 'world:anyone:r </dev/null', answer: null, isSet: true },
  { args: 'world:anyone:ra', answer: null, isSet: true },
])(
  'asks on a terminal before setacl removes access: %j',
  { tags: ['linux'] },
  async ({ args, answer, isSet }) => {
    const path = `/${randomUUID()}`;
    await createZnode(up, path);
    // `script` from util-linux runs the command on a pseudoterminal.
    const command = `${shellQuote(process.execPath)} ${shellQuote(program)} setacl ${path} ${args}`;
    const env = { ...process.env, MUSTER_HOME: home.folder };
    const child = spawn('script', ['-qec', command, '/dev/null'], { env, timeout: 60_000 });
    const closed = once(child, 'close');
    const printed: string[] = [];
    child.stdout.on('data', (bytes) => printed.push(String(bytes)));
    if (answer !== null) {
      await expect.poll(() => printed.join('')).toMatch(/Warning: .*\[y\/N\]/s);
      child.stdin.write(answer);
    }
    expect(await closed).toEqual([isSet ? 0 : 1, null]);
    expect(await sendCommand(up, 'znode.acl', { path })).toMatchObject({ stat: { aversion: Number(isSet) } });
  },
);

describe('import', () => {
  it('preserves the sequence counter of an empty queue through an export', async () => {
    await home.json('import', file('queue.jsonl', exportOf({ sequence: 5 })), '/q');
    const exported = join(home.folder, 'exported.jsonl');
    await home.json('export', '/q', exported);
    await home.json('import', exported, '/q2');
    expect(await home.json('create', '-s', '/q2/job-')).toMatchObject({ path: '/q2/job-0000000005' });
  });

  it('reports a counter that cannot be restored in both the plan and the result', async () => {
    const args = ['import', file('busy.jsonl', exportOf({ sequence: 2_000_000 })), '/busy'];
    expect(await output(...args, '--dry-run')).toContain('sequence counters too high to restore: 1 (/busy)');
    expect(await output(...args, '--json')).toMatch(
      /^exit 1\n.*"lostCounters":\{"count":1,"paths":\["\/busy"\]/,
    );
  });

  it('previews the writes that advance a counter', async () => {
    const args = ['import', file('costly.jsonl', exportOf({ sequence: 900_000 })), '/costly', '--dry-run'];
    expect(await output(...args)).toMatch(/takes 1,?800,?000 additional writes/);
  });

  it('reads an export without counters, gzipped and in UTF-16 with CRLF', async () => {
    const text = `\ufeff${exportOf({ text: '群' })}\n\n`.replaceAll('\n', '\r\n');
    await home.json('import', file('windows.gz', gzipSync(Buffer.from(text, 'utf16le'))));
    expect(await output('get', '/a')).toBe('exit 0\n群');
  });

  it.each([
    ['it is a JSON array', '[{"path":"/a"}]'],
    ['a tar header has a wrong checksum', gzipSync(`${'data/'.padEnd(257, '\0')}ustar`.padEnd(512, '\0'))],
    ['it is not a ZooKeeper snapshot', gzipSync(Buffer.alloc(1_000_000))],
    ['it cannot be decompressed', gzipSync('/a=b=c').subarray(0, 14)],
    ['line 1: the path has more than 1000 levels', `${'/a'.repeat(50_000)}=b=c`],
    ['line 2 is not UTF-8 text', Buffer.from('/a=b=c\n/a=c=é\n', 'latin1')],
    ['invalid path: "/a/\\u009b31m"', '/a=\u009b31m=c'],
  ])('rejects a file with "%s"', async (reason, content) => {
    expect(await output('import', '--dry-run', file('wrong', content))).toContain(reason);
  });
});

it('asks whether a zxid without 0x is hexadecimal', async () => {
  expect(await output('export', '/', file('out', ''), '--up-to', '300000021')).toMatch(
    /^exit 2.*Write 0x300000021/s,
  );
});

it('rejects a drill with too many fields', async () => {
  const keys = Array.from({ length: 20_000 }, (_, index) => `k${index}: 1\n`).join('');
  expect(await output('drill', 'show', file('wide.yaml', keys))).toContain('more than 2000 fields');
});

describe('check', () => {
  it('returns UNKNOWN for a history over the size or time limit', async () => {
    const write = jsonLines(...['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'write', value: 1 })));
    const history = file('long.jsonl', `${write}\n`.repeat(5_000));
    expect(await output('check', history, '--model', 'register', '--budget', '1ms')).toMatch(
      /^exit 2.*--budget/s,
    );
    truncateSync(history, 166_000_000);
    expect(await output('check', history, '--model', 'register')).toMatch(/^exit 2.*--max-size/s);
  });

  it.each(['', 'x'])('reports no impossible state for a read of "%s" after six appends', async (value) => {
    const appends = ['invoke', 'ok'].flatMap((type) =>
      [...'abcdef'].map((text, process) => ({ process, type, f: 'append', value: text })),
    );
    const read = ['invoke', 'ok'].map((type) => ({ process: 0, type, f: 'get', value }));
    expect(await output('check', file('kv.jsonl', jsonLines(...appends, ...read)), '--model', 'kv')).toMatch(
      /^exit 1.*(too many possible states|include "[a-f]{6}")/s,
    );
  });
});

describe('text in which nothing can be read', () => {
  const withoutMark = (text: string) => Buffer.from(text, 'utf16le');
  const bindFailure = `2026-03-01 14:00:00,000 [myid:1] - ERROR [main:QuorumPeerMain@114] - Unexpected exception, exiting abnormally
java.net.BindException: Address already in use
`;

  it.each([
    ['diagnose', 2, bindFailure],
    ['import', 1, '/wide=a=1'],
    ['check --model register', 3, '{"process":0}'],
    ['drill validate', 1, 'id: X01'],
  ])('gives `muster %s` the exit code %i and the likely cause', async (command, code, text) => {
    for (const bytes of [withoutMark(text), withoutMark(text).swap16(), Uint8Array.of(0, 1, 0x89, 2, 0xff)])
      expect(await output(...command.split(' '), file('wide.yaml', bytes))).toMatch(
        new RegExp(`^exit ${code}\n.*UTF-16 (?:text )?without a byte order mark.*save it as UTF-8`, 's'),
      );
  });

  it('is diagnosed once it has its byte order mark', async () => {
    const log = file('marked.log', withoutMark(`\ufeff${bindFailure}`).swap16());
    expect(await output('diagnose', log)).toMatch(/^exit 1\n.*Address already in use/s);
  });

  it('is not imported if only one of its bytes is invalid', async () => {
    const properties = file('latin.txt', Buffer.from('/latin=a=1\n/latin=b=café\n', 'latin1'));
    expect(await output('import', properties)).toMatch(/^exit 1\n.*line 2 is not UTF-8/s);
    expect(await output('get', '/latin')).toMatch(/^exit 1/);
  });
});

it('writes, reads and finds a value in another encoding', async () => {
  await home.json('create', '/price', '5 €', '--encoding', 'latin1');
  expect((await home.run(['get', '/price'])).stdout).toEqual(Buffer.of(0x35, 0x20, 0x80));
  expect(await output('get', '/price', '--encoding', 'latin1')).toBe('exit 0\n5 €');
  expect(await output('find', '/', '€', '--encoding', 'latin1')).toContain('/price');
  expect(await output('set', '/price', '订', '--encoding', 'latin1')).toMatch(
    /^exit 2\n.*has no character "订"/,
  );
});
