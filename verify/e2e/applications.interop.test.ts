/** Kafka and HDFS on a running ensemble: failover, process control and detection of lost data. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, assert, beforeAll, describe, expect, it, vi } from 'vitest';
import type { ApplicationAction, ApplicationName } from '#api/workload/applications.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { findOnPath } from '#control/drivers/java/locations.ts';
import { processStart } from '#control/supervisor/process-identity.ts';
import { TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import type { RemoteEnsemble } from '#features/production/remote/remote-ensemble.ts';
import { openEnsemble } from '#features/production/remote/testing/open-ensemble.ts';
import { startJvm } from '#features/shared/workload/applications/jvm.ts';
import { findRuntime } from '#features/shared/workload/applications/runtime.ts';
import { ApplicationFinder } from '#features/shared/znodes/applications/application-finder.ts';
import { sessionSource } from '#features/shared/znodes/applications/metadata-reader.ts';

const ensembles = new TestEnsembles({ memberModule: join(repositoryRoot, 'dist/node/member.js') });
let supervisor: Supervisor;
let remote: RemoteEnsemble;

const application = () => supervisor.workload.view().application ?? expect.fail('no application');
const succeeded = { ok: true, value: null };

async function start(profile: ApplicationName): Promise<void> {
  expect(await supervisor.workload.jars.download(profile)).toEqual({ ok: true, value: expect.any(String) });
  expect(await supervisor.workload.start(workloadRequest.parse({ profile, operationsPerSecond: 5 }))).toEqual(
    succeeded,
  );
}

async function control(action: ApplicationAction['action'], process: ApplicationAction['process']) {
  expect(await supervisor.workload.control({ process, action })).toEqual(succeeded);
}

async function expectFailoverTo(process: string): Promise<void> {
  await expect.poll(() => application().active).toBe(process);
  const { acknowledged } = application();
  await expect.poll(() => application().acknowledged).toBeGreaterThan(acknowledged + 2);
  const event = supervisor.events(0).findLast(({ kind }) => kind === 'applicationActiveChanged');
  expect(event?.facts).toMatchObject({ process });
}

async function stop() {
  const pids = application().processes.flatMap(({ pid }) => pid ?? []);
  const verdict = await supervisor.workload.stop();
  expect(pids.filter((pid) => processStart(pid) !== null)).toEqual([]);
  expect(verdict).toMatchObject({ value: { lostCount: 0, linearizability: { verdict: 'ok' } } });
  return verdict.ok ? verdict.value.application : null;
}

/** What a remote connection reads from the tree. */
async function recordedState(kind: ApplicationName) {
  const found = await new ApplicationFinder(sessionSource(remote.znodes.runRequest)).find('/');
  return found.ok ? found.value.applications.find((state) => state.kind === kind) : found.error;
}

async function sessionNames(): Promise<readonly string[]> {
  const list = await supervisor.inspection.listSessions({ after: null, count: 100 }, null);
  assert(list.ok);
  return list.value.sessions.map(({ name }) => String(name));
}

const hasMaven = findOnPath('mvn', process.env) !== null;
const title = hasMaven ? 'application workloads' : 'application workloads: skipped, Maven is not installed';

describe.skipIf(!hasMaven)(title, { tags: ['exhaustive'] }, () => {
  beforeAll(async () => {
    // Keeps the jars between test runs.
    vi.stubEnv('MUSTER_HOME', join(repositoryRoot, '.cache/applications'));
    supervisor = await ensembles.startHealthy();
    remote = openEnsemble({ servers: supervisor.view().connect });
  });
  afterAll(async () => {
    await remote?.close();
    await ensembles.cleanUp();
  });

  it('moves the Kafka controller and counts the records of a lost disk', async () => {
    await start('kafka');
    const [first, second] =
      application().active === 'broker-1'
        ? (['broker-1', 'broker-2'] as const)
        : (['broker-2', 'broker-1'] as const);
    await expect.poll(() => application().consumed).toBeGreaterThan(0);
    const [firstId, secondId] = [first, second].map((name) => Number(name.at(-1)));
    const none = { count: 0 };
    const all = { listed: expect.arrayContaining(['__consumer_offsets-0']) };
    const kafka = () => expect.poll(() => recordedState('kafka'), { interval: 500 });
    await kafka().toMatchObject({
      controller: firstId,
      brokers: [{ id: 1 }, { id: 2 }],
      offline: none,
      underReplicated: none,
      unchecked: none,
    });
    expect(await sessionNames()).toEqual(
      expect.arrayContaining([`Kafka broker ${firstId}, controller`, `Kafka broker ${secondId}`]),
    );
    await control('kill', first);
    await kafka().toMatchObject({
      controller: secondId,
      missingBrokers: [firstId],
      offline: none,
      underReplicated: all,
    });
    await expectFailoverTo(second);
    await control('stop', 'client');
    await control('stop', second);
    await kafka().toMatchObject({ controller: 'none', brokers: [], offline: all });
    rmSync(join(application().folder, second), { recursive: true });
    await control('start', second);
    expect(await stop()).toMatchObject({ lostCount: application().acknowledged });
  });

  it('fails over to the standby NameNode and reports exactly the deleted file', async () => {
    await start('hdfs');
    for (const [process, reason] of [
      ['broker-1', 'unknownProcess'],
      ['zkfc-1', 'processState'],
    ] as const)
      expect(await supervisor.workload.control({ process, action: 'start' })).toMatchObject({
        error: { facts: { reason } },
      });
    const activeOn = (process: string) => ({
      isActive: true,
      nameservice: 'muster',
      port: application().processes.find(({ name }) => name === process)?.port,
    });
    expect(await recordedState('hdfs')).toMatchObject(activeOn('namenode-1'));
    await control('kill', 'namenode-1');
    await expectFailoverTo('namenode-2');
    expect(await recordedState('hdfs')).toMatchObject(activeOn('namenode-2'));
    expect(await sessionNames()).toContain('HDFS muster, ZKFC of the active NameNode');
    const runtime = await findRuntime('hdfs');
    assert(runtime.ok);
    const id = `1-${application().acknowledged - 1}`;
    const command = ['org.apache.hadoop.fs.FsShell', '-rm', `/ingest/${id}`];
    expect(await startJvm(runtime.value, application().folder, { name: 'shell', command }).exited).toBe(0);
    expect(await stop()).toMatchObject({ lostCount: 1, lost: [id] });
  });
});
