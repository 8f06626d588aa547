/** Opening a log when a drill has disabled a safeguard. */
import { expect, it } from 'vitest';
import { allLogGuards, type LogGuards } from './guards.ts';
import { openWal } from './open.ts';
import { type Files, identity, TestDirectory } from './testing/directory.ts';
import { runScenario } from './testing/scenario.ts';

const newest = 'log/000000000004.wal';

function withEditedSegment(change: (bytes: Uint8Array) => Uint8Array): Files {
  const directory = TestDirectory.create();
  runScenario(directory, 'killed');
  const files = directory.files();
  return new Map([...files, [newest, change((files.get(newest) as Uint8Array).slice())]]);
}

function open(files: Files, guards: Partial<LogGuards>) {
  return openWal(TestDirectory.of(files).disk(), identity, { ...allLogGuards, ...guards });
}

it('with logRepair off, corruption before the tail fails with the file, offset and remedy', () => {
  const files = withEditedSegment((bytes) => {
    const at = Buffer.from(bytes).indexOf('seven');
    bytes[at] = (bytes[at] as number) ^ 4;
    return bytes;
  });
  expect(open(files, {})).toMatchObject({
    ok: true,
    value: { restored: { votingBound: { kind: 'point' } } },
  });
  const refused = open(files, { logRepair: 'off' });
  expect(refused).toMatchObject({ ok: false, error: { code: 'corrupt', file: newest } });
  expect(!refused.ok && refused.error.offset).toBeGreaterThan(0);
  expect(!refused.ok && String(refused.error.todo)).toContain('muster member replace N');
});

it('with truncatedLogs off, a truncated log opens without repair', () => {
  const files = withEditedSegment((bytes) => bytes.slice(0, Buffer.from(bytes).indexOf('nine')));
  expect(open(files, {})).toMatchObject({
    ok: true,
    value: { restored: { votingBound: { kind: 'unknown' } } },
  });
  const opened = open(files, { truncatedLogs: 'off' });
  expect(opened).toMatchObject({ ok: true, value: { damage: null, restored: { votingBound: null } } });
  expect(opened.ok && opened.value.restored.entries.at(-1)?.index).toBeLessThan(9);
});
