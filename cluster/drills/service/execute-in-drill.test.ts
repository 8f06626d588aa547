import { expect, it } from 'vitest';
import { ensembleHandlers } from '#app/handlers.ts';
import { FakeSupervisor, noConnections, noDrills, noLocalInstances } from '#app/testing/fake-supervisor.ts';
import { FakeZnodes } from '#app/testing/fake-znodes.ts';
import { EnsembleRecorder, liveRecordingLimits } from '#features/practice/recording/recorder.ts';
import { MetricRecorder } from '#features/shared/metrics/recorder.ts';
import { executeInDrill } from './execute-in-drill.ts';

it('rejects file paths after variables are resolved', async () => {
  const supervisor = new FakeSupervisor();
  const sources = {
    supervisor,
    znodes: new FakeZnodes(),
    drills: noDrills,
    metrics: new MetricRecorder(supervisor, () => ({ byOperation: new Map(), byError: new Map() })),
    localInstances: noLocalInstances,
    connections: noConnections,
    recorder: new EnsembleRecorder(supervisor, liveRecordingLimits),
    interceptor: null,
    handlers: ensembleHandlers(supervisor),
  };
  const codeOf = async (command: string, input: unknown) => {
    const result = await executeInDrill({ command, input }, sources);
    return result.ok ? 'done' : result.error.code;
  };
  // The fake supervisor returns `refused` for a restore that passes validation.
  expect(await codeOf('backup.restore', { backup: 'b-1' })).toBe('refused');
  expect(await codeOf('backup.restore', { backup: '/home/me/backups/x1' })).toBe('invalidInput');
  expect(await codeOf('tree.import', { file: '/home/me/x1' })).toBe('unknownCommand');
  expect(await codeOf('member.start', { member: 1 })).toBe('done');
});
