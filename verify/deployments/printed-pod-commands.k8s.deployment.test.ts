/** Runs the commands that a printed plan has for a pod in a shell, on a pod whose containers only sleep. */
import { expect, onTestFinished, test } from 'vitest';
import { supervisorFor } from '#features/production/outage/repair-plan/steps/supervisors.ts';
import { sampleMember } from '#features/production/outage/repair-plan/testing/sample-situation.ts';
import { image, run, targetName } from './testing/targets.ts';

const { address: context } = targetName();
const namespace = 'muster-test-printed';
const container = (name: string) => ({ name, image, command: ['sleep', '86400'] });
const items = [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } },
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'zk-0' },
    spec: { terminationGracePeriodSeconds: 1, containers: ['exporter', 'zookeeper'].map(container) },
  },
];

test('stops and starts only the server of a pod', async () => {
  const kubectl = ['kubectl', '--context', context, '-n', namespace];
  await run([...kubectl, 'apply', '--validate=false', '-f', '-'], { apiVersion: 'v1', kind: 'List', items });
  onTestFinished(async () => {
    await run([...kubectl, 'delete', 'namespace', namespace, '--wait=false']);
  });
  await run([...kubectl, 'wait', '--for=condition=Ready', '--timeout=5m', 'pod/zk-0']);
  const pod = supervisorFor({
    ...sampleMember(1).site,
    supervisor: 'kubernetes',
    name: 'zk-0',
    namespace,
    context,
  });
  const shell = (command: string | null | undefined) => run(['sh', '-c', command ?? 'false']);
  await shell(pod.stop.command);
  await shell(pod.isStopped);
  await expect(shell(pod.isRunning)).rejects.toThrow();
  expect(await shell(pod.onFiles('uname -n').command)).toBe('zk-0-muster-files');
  await shell(pod.start.command);
  expect(await shell(pod.inServer('uname -n').command)).toBe('zk-0');
  expect(
    await run([...kubectl, 'get', 'pod/zk-0', '-o', 'jsonpath={.status.containerStatuses[*].restartCount}']),
  ).toBe('0 1');
});
