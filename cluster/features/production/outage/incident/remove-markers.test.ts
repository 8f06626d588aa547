import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it, vi } from 'vitest';
import { temporaryFolder } from '#control/supervisor/testing/temporary-folder.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import { markerFile, parseMarker } from '../repair-plan/unfinished-repairs.ts';
import { repairIdOf } from '../runner/repair-marker.ts';
import { serving, simulatedRun, sketchPlan, skipDelays } from '../runner/testing/simulated-run.ts';
import { removeMarkers } from './remove-markers.ts';

beforeEach(skipDelays);

it.each([
  ['export stop3 clear3 start3 wait3 import1', 'mark3 mv3 mark1 import'],
  ['recover stop3 transfer3 install3 import1', 'mark3 install3 mark1 import'],
  ['saveTree1', 'mark1'],
  ['stop3 clear3', 'mv3'],
])('marks a server before only this computer has some writes: %s', async (plan, expected) => {
  const { servers, run } = simulatedRun(plan);
  await run();
  expect(servers.calls.filter((it) => /^(?:mark|mv|install|import)/.test(it)).join(' ')).toBe(expected);
});

it('warns and continues if the marker cannot be written', async () => {
  const { run, answer } = simulatedRun('export import1');
  const report = vi.fn();
  answer('mark1', 1, 'No space left.');
  expect(await run({ report })).toBe('done');
  expect(String(report.mock.calls)).toMatch(/could not record on zk-1.*No space left/);
});

it('writes a line that a collection can read, and removes it unless the run is dry', {
  tags: ['posix'],
}, async () => {
  const dataDir = temporaryFolder();
  const plan = ['export import1', [serving, serving], { dataDir }] satisfies Parameters<typeof sketchPlan>;
  const { servers, run, incident } = simulatedRun(...plan);
  servers.intercept = (call, script) =>
    call.startsWith('mark') ? { exitCode: spawnSync('sh', ['-c', script]).status, output: '' } : undefined;
  await run();
  const unfinishedRepairs = readFileSync(join(dataDir, markerFile), 'utf8').replaceAll('\n', '\t');
  const { folder } = incident;
  expect(parseMarker(unfinishedRepairs)).toMatchObject([{ id: repairIdOf(folder), endIds: ['b'], folder }]);
  const ensemble = { servers: [{ id: 1, manifest: { values: { unfinishedRepairs } } }] };
  const examined = { ...sketchPlan(...plan), ensemble } as unknown as Examination;
  await removeMarkers(examined, { hosts: servers.hosts, isDryRun: true });
  expect(readdirSync(dataDir)).toEqual([markerFile]);
  expect(await removeMarkers(examined, { hosts: servers.hosts, isDryRun: false })).toEqual([]);
  expect(readdirSync(dataDir)).toEqual([]);
});
