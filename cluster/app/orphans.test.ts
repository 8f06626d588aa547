// @module-tag slow-file
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { terminateOrphans } from './orphans.ts';

it('fails if a recorded member, job or workload process cannot be identified', async () => {
  const pidFiles = ['members/1/process.json', 'jobs/1.json', 'workload/load-f1.process.json'];
  const outcomes = pidFiles.map(async (name) => {
    const folder = mkdtempSync(join(tmpdir(), 'muster-orphans-'));
    const file = join(folder, name);
    mkdirSync(dirname(file), { recursive: true });
    // Without a start time, the pid could belong to an unrelated process, which must not be killed.
    writeFileSync(file, JSON.stringify({ pid: process.pid, start: 'unknown' }));
    const result = await terminateOrphans(folder, [{ id: 1 }]);
    rmSync(folder, { recursive: true });
    return result.ok || result.error.facts;
  });
  const facts = { pid: process.pid, file: expect.any(String) };
  expect(await Promise.all(outcomes)).toEqual(pidFiles.map(() => facts));
});
