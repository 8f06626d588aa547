/** A local instance for hostile-input tests, with a check that it still works afterwards. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { SettingsUpdate } from '#api/ensemble/settings.ts';
import { type RunningInstance, startInstance } from '#app/instance.ts';
import { noConnectionSource, noDrills } from '#app/testing/fake-supervisor.ts';
import { repositoryRoot } from '#build/make.js';
import { createZkClient } from '#client/client.ts';
import { expectSuccess } from '#client/testing/outcomes.ts';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import { pidOf, waitForReports } from '#control/supervisor/testing/test-ensemble.ts';
import type { MemberTiming } from '#engine/member/protocol/member-messages.ts';
import { connectionStringFor, reportOf } from './ensemble-queries.ts';

const members = [1, 2, 3];
const healthyTimeoutMs = 30_000;
/** Time for a member to release memory before it is sampled. */
const settleMs = 500;

export interface HostileTarget {
  readonly instance: RunningInstance;
  readonly dataFolder: string;
  clientPort(member: number): number;
  peerPort(member: number): number;
  adminPort(member: number): number;
  /** 0 if TLS is disabled. */
  tlsPort(member: number): number;
  /** Asserts that no member has restarted and that each accepts a write. */
  expectUnharmed(): Promise<void>;
  /** Resident memory from the first member report after `settleMs`. */
  memoryBytes(member: number): Promise<number>;
  close(): Promise<void>;
}

export async function startHostileTarget(
  settings: SettingsUpdate = {},
  timing: MemberTiming | null = null,
): Promise<HostileTarget> {
  const folder = mkdtempSync(join(tmpdir(), 'muster-hostile-'));
  writeFileSync(join(folder, 'index.html'), '<!doctype html><title>console</title>');
  const dataFolder = join(folder, 'data');
  const started = await startInstance({
    dataFolder,
    name: null,
    members: 3,
    clientPortBase: 0,
    timing,
    settings,
    spawn: childProcessSpawn,
    memberModule: join(repositoryRoot, 'dist/node/member.js'),
    drill: null,
    run: null,
    drills: noDrills,
    connections: noConnectionSource,
    consolePort: 0,
    preferencesFile: join(folder, 'preferences.json'),
    assetsFolder: folder,
    instancesFolder: join(folder, 'instances'),
    onDefect: (defect) => {
      throw defect;
    },
  });
  if (!started.ok) throw new Error(`${started.error.what} ${started.error.meaning}`);
  const instance = started.value;
  const view = await instance.supervisor.untilHealthy(healthyTimeoutMs);
  expect(view.health.level).toBe('healthy');
  const pids = members.map((id) => pidOf(view, id));
  let writes = 0;

  async function expectUnharmed(): Promise<void> {
    const current = instance.supervisor.view();
    expect(members.map((id) => pidOf(current, id))).toEqual(pids);
    for (const id of members) {
      const client = createZkClient({ servers: connectionStringFor(current, [id]) });
      writes += 1;
      const path = `/unharmed-${writes}`;
      expect(await expectSuccess(client.create({ path }))).toBe(path);
      expect(await expectSuccess(client.exists(path))).not.toBeNull();
      await client.close();
    }
    expect((await instance.supervisor.untilHealthy(healthyTimeoutMs)).health.level).toBe('healthy');
  }

  await expectUnharmed();
  return {
    instance,
    dataFolder,
    clientPort: (member) => view.members.find(({ id }) => id === member)?.clientPort ?? 0,
    peerPort: (member) => view.members.find(({ id }) => id === member)?.peerPort ?? 0,
    adminPort: (member) => view.members.find(({ id }) => id === member)?.adminPort ?? 0,
    tlsPort: (member) => reportOf(view, member).tlsPort ?? 0,
    expectUnharmed,
    memoryBytes: async (member) => {
      await waitForReports(instance.supervisor, [member], settleMs);
      return reportOf(instance.supervisor.view(), member).memoryBytes;
    },
    close: async () => {
      await instance.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
