/** The benchmark compiles its C load generator at run time, from a path that no import check covers. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';

const hasCClient = existsSync('/usr/include/zookeeper/zookeeper.h');

it.skipIf(!hasCClient)("runs a load, its paced form and single writes with Apache's C client", async () => {
  const options = [
    '--client',
    'c',
    '--only',
    'paced-set,single-set',
    '--runs',
    '1',
    '--scale',
    '0.01',
    '--no-apache',
  ];
  const program = join(repositoryRoot, 'dist/node/bench.js');
  const { stdout } = await promisify(execFile)(process.execPath, [program, ...options]);
  expect(stdout).toMatch(/set +throughput +[1-9][\d,]* \/s/);
  expect(stdout).toMatch(/set, paced +p99 +[\d.]+ ms/);
  expect(stdout).toMatch(/set, paced +p99 of a minimal server +[\d.]+ ms/);
  expect(stdout).toMatch(/at a follower +throughput +[1-9][\d,]* \/s/);
  expect(stdout).toMatch(/at a follower +limit of the disk and loopback +[1-9][\d,]* \/s/);
});
