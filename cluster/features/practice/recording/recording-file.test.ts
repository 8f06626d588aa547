// @module-tag slow-file
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { sampleFailure } from '#api/testing/sample-failure.ts';
import { FakeSupervisor } from '#app/testing/fake-supervisor.ts';
import { ok } from '#base/result.ts';
import { workloadMessages } from '#i18n/messages/workload.en.ts';
import { drillRecordingLimits, EnsembleRecorder } from './recorder.ts';
import { encodeRecording, readFailures, readOutline, readPart } from './recording-file.ts';
import { parsePart, Tape } from './tape.ts';

let folder: string;
let file: string;
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'muster-recording-'));
  file = join(folder, 'recording.bin');
  const supervisor = new FakeSupervisor();
  const recorder = new EnsembleRecorder(supervisor, drillRecordingLimits);
  for (let atMs = 0; atMs <= 70_000; atMs += 1_000) {
    supervisor.change({ term: atMs });
    recorder.capture(atMs);
  }
  writeFileSync(file, encodeRecording(await recorder.finish()));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it('reads each part independently', async () => {
  const outline = await readOutline(file);
  expect(outline).toMatchObject({ ok: true, value: { begins: 'start', parts: [{}, {}, { toMs: 70_000 }] } });
  expect(await readPart(file, 3)).toMatchObject({ ok: true, value: { part: 3, fromMs: 60_000 } });
  expect(await readPart(file, 4)).toEqual({ ok: false, error: 'missing' });
});

it("keeps a drill's failures", async () => {
  expect(await readFailures(file)).toEqual(ok([]));
  const diagram = { members: [1], rows: [], omitted: 0 };
  const failures = [
    { ...sampleFailure({ id: 1, atMs: 5 }, { service: workloadMessages.noQuorum }), diagram },
  ];
  const recorder = new EnsembleRecorder(new FakeSupervisor(), drillRecordingLimits);
  writeFileSync(file, encodeRecording({ ...(await recorder.finish()), failures }));
  expect(await readFailures(file)).toEqual(ok(failures));
});

it('distinguishes missing, corrupt and incompatible files', async () => {
  expect(await readOutline(join(folder, 'none'))).toEqual({ ok: false, error: 'missing' });
  const intact = readFileSync(file);

  const corrupt = Buffer.from(intact);
  corrupt.writeUInt8(corrupt.readUInt8(corrupt.length - 20) ^ 1, corrupt.length - 20);
  writeFileSync(file, corrupt);
  expect([(await readPart(file, 1)).ok, await readPart(file, 3)]).toEqual([
    true,
    { ok: false, error: 'damaged' },
  ]);

  truncateSync(file, 40);
  expect(await readOutline(file)).toEqual({ ok: false, error: 'damaged' });

  writeFileSync(file, String(intact.toString('latin1')).replace(/"format":\d/, '"format":9'), 'latin1');
  expect(await readOutline(file)).toEqual({ ok: false, error: 'foreign' });
});

it('preserves message keys and parameters in memory and in the file', async () => {
  const supervisor = new FakeSupervisor();
  const ensemble = supervisor.view();
  const workload = supervisor.workload.view();
  const problem = workloadMessages.processExited({ reason: workloadMessages.exitCode({ code: 1 }) });
  const tape = new Tape(drillRecordingLimits);
  tape.add({ ensemble, workload: { ...workload, problem: workloadMessages.noQuorum } }, 0);
  tape.add({ ensemble, workload: { ...workload, problem } }, 1);
  tape.addEvent({
    sequence: 1,
    atMs: 1,
    level: 'error',
    kind: 'memberCrashed',
    member: 1,
    facts: { problem },
  });

  const message = {
    key: 'workload.processExited',
    params: { reason: { key: 'workload.exitCode', params: { code: '1' } } },
  };
  const expected = {
    first: { workload: { problem: { key: 'workload.noQuorum' } } },
    changes: [{ change: { workload: { problem: [message] } } }],
    events: [{ facts: { problem: message } }],
  };
  expect(parsePart((await tape.read(1)) ?? ''), 'open part').toMatchObject(expected);
  const parts = await tape.finish();
  expect(parsePart((await tape.read(1)) ?? ''), 'compressed part').toMatchObject(expected);
  writeFileSync(file, encodeRecording({ outline: tape.outline(), parts }));
  expect(await readPart(file, 1)).toMatchObject(ok(expected));
  expect(await readOutline(file)).toMatchObject(ok({ events: expected.events }));
});
