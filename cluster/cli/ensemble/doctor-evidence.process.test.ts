import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import {
  clientLogs,
  fixturePath,
  outageLogs,
} from '#features/production/outage/diagnosis/testing/outages.ts';
import { MusterHome } from '#verify/e2e/testing/muster-process.ts';

const home = new MusterHome({ program: join(repositoryRoot, 'dist/node/muster.js') });
afterAll(() => home.cleanUp());

it('diagnoses standard input without an ensemble, and exits with 1', async () => {
  const { 'zk-2': log = '' } = await outageLogs('corruptLog-checksum-3.6.4');
  const { code, stdout } = await home.run(['diagnose', '-'], Buffer.from(log));
  expect(code).toBe(1);
  expect(String(stdout)).toMatch(
    /^Cause: Corrupt transaction log\n[\s\S]*stdin:\d+: java.io.IOException: CRC check failed/,
  );
});

it('prints history as JSON, and exits with 0', async () => {
  const { code, stdout } = await home.run([
    'diagnose',
    '--json',
    fixturePath('missingMyid-resolved-3.7.2.tar.gz'),
  ]);
  expect(code).toBe(0);
  expect(JSON.parse(String(stdout)).causes).toMatchObject([
    { cause: 'missingMyid', state: 'resolved', member: expect.any(Number), evidence: expect.any(Array) },
  ]);
});

it('writes a report without host names, and never over an existing file', async () => {
  const report = join(home.folder, 'report.md');
  const args = ['diagnose', '--report', report, '--replace-hosts', fixturePath('missingMyid-3.7.2.tar.gz')];
  await home.run(args);
  const text = readFileSync(report, 'utf8');
  expect(text).toContain('myid file is missing');
  expect(text).not.toMatch(/zk-\d/);
  expect(String((await home.run(args)).stderr)).toContain('EEXIST');
});

it('reports a missing path as a usage error', async () => {
  const { code, stderr } = await home.run(['diagnose', join(home.folder, 'absent')]);
  expect([code, String(stderr)]).toEqual([2, expect.stringContaining('Check the path')]);
});

it('quotes a fatal error without a rule, and exits with 1', async () => {
  const log = (await clientLogs()).get('unexplainedError-zeroTimeout.log') ?? '';
  const { code, stdout } = await home.run(['diagnose', '-'], Buffer.from(log));
  expect(code).toBe(1);
  expect(String(stdout)).toMatch(
    /^Cause: Unexplained error\n[\s\S]*stdin:\d+: java.lang.ArithmeticException/,
  );
});

it('lists and shows the runbook pages', async () => {
  expect(String((await home.run(['runbook'])).stdout)).toContain('zookeeper-launch-failed');
  expect(String((await home.run(['runbook', 'zookeeper-no-quorum'])).stdout)).toMatch(
    /^# ZooKeeper: no quorum/,
  );
});
