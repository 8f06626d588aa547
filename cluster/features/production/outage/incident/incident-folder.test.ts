import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, it, onTestFinished } from 'vitest';
import { ConnectionStore } from '#features/production/connections/connection-store.ts';
import { writeEvidence } from '../diagnosis/testing/outages.ts';
import { ObservationRecord } from '../observed-data/observation-record.ts';
import { Incident } from './incident-folder.ts';

/** Version 0.10.0 wrote these files when it started a stopped follower. Never regenerate them. */
it('opens an incident and a connection of version 0.10.0, which saved no observations', async () => {
  const home = writeEvidence({});
  const input = readFileSync(join(import.meta.dirname, 'testing/incident-0.10.0.tar.gz'));
  execFileSync('tar', ['-xzf', '-'], { cwd: home, input, timeout: 30_000 });
  const { version: _version, ...stored } = JSON.parse(
    readFileSync(join(home, 'incident/incident.json'), 'utf8'),
  );
  const opened = Incident.lock(join(home, 'incident'));
  assert(opened.ok);
  onTestFinished(() => opened.value.release());
  const { state, progress } = opened.value;
  expect(state).toMatchObject({ ...stored, hostNames: {}, observers: [] });
  expect(progress.value.plan?.phases.map((it) => it.state)).toContain('done');
  expect([progress.value.ending?.outcome, progress.value.restoredAtMs]).toEqual(['verified', undefined]);
  const saved = new ConnectionStore(join(home, 'connections.json')).find(({ name }) => name === 'orders');
  assert(saved.ok && saved.value !== undefined);
  const record = await ObservationRecord.open(home, saved.value);
  expect([record.read().loss, record.problem]).toEqual([null, null]);
});
