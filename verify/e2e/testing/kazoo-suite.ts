/** Runs kazoo's test suite, as installed by Debian, against a running ensemble. */
import { spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fail, type Result } from '#base/result.ts';
import { repositoryRoot } from '#build/make.js';
import type { ComparisonEnsemble } from './comparison-ensemble.ts';
import { runExternal } from './external-program.ts';
import { findKazoo } from './kazoo.ts';

const modules = [
  'kazoo.tests',
  'pytest',
  'pytest_timeout',
  'mock',
  'objgraph',
  'gevent',
  'eventlet',
  'puresasl',
];
const suiteFolder = '/usr/lib/python3/dist-packages/kazoo/tests';
const slowFiles = ['test_eventlet_handler.py', 'test_gevent_handler.py', 'test_client.py'];
/** These tests stop servers, so they cannot run concurrently with others. */
const stopsServers = 'update_host_list or request_queuing or read_only';
const testTimeoutS = 60;

export type Outcome = 'passed' | 'failed' | 'skipped';
export interface TestReport {
  readonly outcome: Outcome;
  readonly seconds: number;
  /** The traceback or skip reason. */
  readonly why: string;
}

type ControlMessage =
  | { readonly kind: 'stop' | 'start'; readonly member: number }
  | ({ readonly kind: 'outcome'; readonly test: string } & TestReport);

/** Fails with the missing Python modules, if any. */
export function findKazooSuite(): Result<{ readonly python: string }, string> {
  const kazoo = findKazoo();
  if (!kazoo.ok) return kazoo;
  const { python } = kazoo.value;
  const missing = modules.filter((name) => spawnSync(python, ['-c', `import ${name}`]).status !== 0);
  if (missing.length === 0) return kazoo;
  return fail(`missing Python modules: ${missing.join(', ')}`);
}

/**
 * Returns reports by test ID, such as `test_client.py::TestClient::test_create`. The suite mostly waits, so
 * shards run concurrently, followed by the tests that stop servers. Failed tests are retried once because
 * some of kazoo's timeouts are too short for a busy machine.
 */
export async function runKazooSuite(ensemble: ComparisonEnsemble): Promise<ReadonlyMap<string, TestReport>> {
  const concurrent = await Promise.all(
    shardFiles(readdirSync(suiteFolder).filter((file) => file.startsWith('test_'))).map((files) =>
      runPytest(ensemble, ['-k', `not (${stopsServers})`, ...files]),
    ),
  );
  const exclusive = await runPytest(ensemble, ['-k', stopsServers]);
  const reports = new Map([...concurrent, exclusive].flatMap((shard) => [...shard]));
  const failed = [...reports].filter(([, { outcome }]) => outcome === 'failed').map(([test]) => test);
  for (const [test, report] of failed.length === 0 ? [] : await runPytest(ensemble, failed)) {
    reports.set(test, report);
  }
  return reports;
}

/** Puts one slow file in each shard and distributes the rest round-robin. */
function shardFiles(files: readonly string[]): readonly (readonly string[])[] {
  const others = files.filter((file) => !slowFiles.includes(file));
  return slowFiles.map((slow, shard) => [
    slow,
    ...others.filter((_, index) => index % slowFiles.length === shard),
  ]);
}

async function runPytest(
  ensemble: ComparisonEnsemble,
  args: readonly string[],
): Promise<ReadonlyMap<string, TestReport>> {
  const found = findKazooSuite();
  if (!found.ok) throw new Error(found.error);
  const reports = new Map<string, TestReport>();
  const control = await startControlServer(async (message) => {
    if (message.kind !== 'outcome') return ensemble[message.kind](message.member);
    const { test, outcome, seconds, why } = message;
    reports.set(test, { outcome, seconds, why });
  });
  const ended = await runExternal({
    command: '/usr/bin/env',
    folder: suiteFolder,
    args: [
      `PYTHONPATH=${join(repositoryRoot, 'verify/e2e/interop')}`,
      'PYTHONDONTWRITEBYTECODE=1',
      `CONTROL_PORT=${control.port}`,
      `SERVERS=${ensemble.ports.map((port) => `127.0.0.1:${port}`).join(',')}`,
      found.value.python,
      '-m',
      'pytest',
      '-q',
      '-p',
      'kazoo_suite',
      '-p',
      'no:cacheprovider',
      `--timeout=${testTimeoutS}`,
      ...args,
    ],
  });
  control.close();
  // pytest exits 0 if all tests pass and 1 if some fail. Other codes mean that the suite did not run.
  if (ended.code !== 0 && ended.code !== 1) {
    const output = [...ended.lines.slice(-40), ended.errors].join('\n');
    throw new Error(`the kazoo suite exited with code ${ended.code}:\n${output}`);
  }
  return reports;
}

async function startControlServer(
  handle: (message: ControlMessage) => Promise<void>,
): Promise<{ readonly port: number; close(): void }> {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    createInterface({ input: socket }).on('line', (line) => {
      void handle(JSON.parse(line)).then(() => socket.write('done\n'));
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no control port');
  return { port: address.port, close: () => server.close() };
}
