import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';
import { endOrphans } from './orphans.ts';

it('nobody begins beside a process that may have been left, whatever it worked on', async () => {
  const left = ['members/1/process.json', 'jobs/1.json', 'workload/load-f1.process.json'];
  const outcomes = left.map(async (name) => {
    const folder = mkdtempSync(join(tmpdir(), 'muster-orphans-'));
    const file = join(folder, name);
    mkdirSync(dirname(file), { recursive: true });
    // As where the system does not tell when a process started: it could be anybody's, and is left alone.
    writeFileSync(file, JSON.stringify({ pid: process.pid, start: 'unknown' }));
    const ended = await endOrphans(folder, [{ id: 1 }]);
    rmSync(folder, { recursive: true });
    return ended.ok || ended.error.facts;
  });
  const facts = { pid: process.pid, file: expect.any(String) };
  expect(await Promise.all(outcomes)).toEqual(left.map(() => facts));
});
