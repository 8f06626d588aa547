/** `muster wal verify` and `muster recover` on 500,000 znodes, relative to the start of ZooKeeper on the same files. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { createZkClient } from '../../../client/client.ts';
import { type ApacheServer, startApacheEnsemble } from '../../../client/testing/apache.ts';
import { expectSuccess } from '../../../client/testing/outcomes.ts';
import type { Benchmark } from '../benchmark.ts';
import { type Reading, subjects } from '../metrics.ts';
import { runNode } from './run-node.ts';

const parents = 500;
const childrenEach = 1_000;
const valueBytes = 100;

export const recoveryBenchmark: Benchmark = {
  name: 'recovery',
  text: subjects.recovery,
  warmUp: false,
  runsMax: (engine) => (engine === 'muster' ? 3 : 0),
  async run({ scope, scale }) {
    const folder = mkdtempSync(join(tmpdir(), 'muster-recovery-'));
    scope.add(() => rmSync(folder, { recursive: true, force: true }));
    const ensemble = await startApacheEnsemble({
      members: 1,
      isBenchmark: true,
      heapMegabytes: 2_048,
      tickMs: 2_000,
    });
    scope.add(ensemble.close);
    const server = ensemble.servers[0] as ApacheServer;
    await fill(ensemble.connect, Math.ceil(parents * scale));
    await server.stop();
    const copies = ['zk1', 'zk2', 'zk3'].map((name) => join(folder, name));
    for (const copy of copies) execFileSync('cp', ['-R', dirname(server.dataFolder), copy]);
    execFileSync('sync');
    const startedMs = performance.now();
    await server.start();
    const startMs = performance.now() - startedMs;
    await server.kill();
    const measure = (subject: string, args: readonly string[], expected: string): Reading[] => {
      const { stdout, durationMs, peakMegabytes } = runNode([
        join(import.meta.dirname, 'muster.js'),
        ...args,
      ]);
      if (!stdout.includes(expected)) throw new Error(`${subject} failed: ${stdout}`);
      return [
        { subject, metric: 'duration', value: durationMs },
        { subject, metric: 'relativeToStart', value: durationMs / startMs },
        { subject, metric: 'memory', value: peakMegabytes },
      ];
    };
    return {
      readings: [
        { subject: subjects.serverStart, metric: 'duration', value: startMs },
        ...measure(
          subjects.verification,
          ['wal', 'verify', '--dir', join(folder, 'zk1')],
          'ZooKeeper will start',
        ),
        ...measure(
          subjects.recovery,
          ['recover', '--from', ...copies, '--out', join(folder, 'out')],
          'read it back',
        ),
      ],
    };
  },
};

/** One transaction for each znode. Nothing is purged, so Muster verifies several snapshots and all logs. */
async function fill(servers: string, count: number): Promise<void> {
  const client = createZkClient({ servers, sessionTimeoutMs: 40_000, requestTimeoutMs: 60_000 });
  const create = (path: string) =>
    expectSuccess(client.create({ path, data: Buffer.alloc(valueBytes, path) }));
  try {
    for (let parent = 0; parent < count; parent += 1) {
      await create(`/parent-${parent}`);
      await Promise.all(
        Array.from({ length: childrenEach }, (_, child) => create(`/parent-${parent}/child-${child}`)),
      );
    }
  } finally {
    await client.close();
  }
}
