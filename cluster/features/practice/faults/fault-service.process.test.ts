import { cpSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { noMemberFaults } from '#api/faults/definition/member-faults.ts';
import { type Fault, type FaultRecord, faultRequest } from '#api/faults/faults.ts';
import { safeguards } from '#api/faults/safeguards.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { fail } from '#base/result.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { childProcessSpawn } from '#control/supervisor/child-process-spawn.ts';
import type { SpawnPort } from '#control/supervisor/spawn-port.ts';
import { fakeMemberModule } from '#control/supervisor/testing/fake-member.js';
import {
  eventsOf,
  eventually,
  exists,
  outputOfCrashedMembers,
  pidOf,
  processOf,
  spawnWith,
  TestEnsembles,
} from '#control/supervisor/testing/test-ensemble.ts';

const ensembles = new TestEnsembles({ memberModule: fakeMemberModule });
afterEach(() => ensembles.cleanUp());

type FaultSpec = { readonly kind: Fault['kind'] } & Readonly<Record<string, unknown>>;

async function inject(
  supervisor: Supervisor,
  fault: FaultSpec,
  options: { readonly target: string; readonly durationMs?: number },
): Promise<FaultRecord> {
  const injected = await supervisor.faults.inject(faultRequest.parse({ fault, ...options }));
  if (!injected.ok) throw new Error(String(injected.error.what));
  return injected.value;
}

async function healAll(supervisor: Supervisor) {
  const healed = await supervisor.faults.heal(null);
  if (!healed.ok) throw new Error(String(healed.error.what));
  const { probes, ...report } = healed.value;
  return { ...report, failedProbes: probes.filter(({ ok }) => !ok), probed: probes.length > 0 };
}

/** On timeout, the error includes the timeline and the output of crashed members. */
async function waitUntilHealed(supervisor: Supervisor, count: number): Promise<void> {
  const healed = () => supervisor.faults.list().filter(({ state }) => state === 'healed');
  await eventually('the faults are healed', () => healed().length === count).catch((cause) => {
    const timeline = JSON.stringify(inEnglish(supervisor.events(0)));
    throw new Error(`not healed: ${timeline}\n${outputOfCrashedMembers(supervisor)}`, { cause });
  });
}

const kindOf = (supervisor: Supervisor, member: number) => processOf(supervisor.view(), member).kind;
const receivedFaults = (supervisor: Supervisor, member: number): unknown =>
  JSON.parse(readFileSync(join(supervisor.dataFolder, `members/${member}/data/faults`), 'utf8'));

describe('healing all faults', () => {
  it('undoes and verifies every fault, and is idempotent', async () => {
    const supervisor = await ensembles.startHealthy();
    await inject(supervisor, { kind: 'kill' }, { target: '1' });
    await inject(supervisor, { kind: 'pause' }, { target: '2' });
    await inject(supervisor, { kind: 'slowDisk' }, { target: 'all' });
    expect([1, 2, 3].map((id) => kindOf(supervisor, id))).toEqual(['crashed', 'paused', 'up']);
    expect(existsSync(join(supervisor.dataFolder, 'faults'))).toBe(true);
    expect(await healAll(supervisor)).toEqual({
      healed: ['f1', 'f2', 'f3'],
      stuck: [],
      failedProbes: [],
      probed: true,
    });
    expect([1, 2, 3].map((id) => kindOf(supervisor, id))).toEqual(['up', 'up', 'up']);
    expect(receivedFaults(supervisor, 3)).toEqual(noMemberFaults);
    expect(existsSync(join(supervisor.dataFolder, 'faults'))).toBe(false);
    expect(await healAll(supervisor)).toMatchObject({ healed: [], failedProbes: [] });
  });

  it('clears link faults without waiting for a slow injection', async () => {
    const supervisor = await ensembles.startHealthy({ spawn: spawnWith(() => ['--stubborn']) });
    await inject(supervisor, { kind: 'partition' }, { target: '3' });
    const stopping = inject(supervisor, { kind: 'stop' }, { target: '2' });
    await eventually('member 2 is stopping', () => kindOf(supervisor, 2) === 'stopping');
    const healing = healAll(supervisor);
    await eventually('the links are restored', () =>
      isDeepStrictEqual(receivedFaults(supervisor, 3), noMemberFaults),
    );
    expect(kindOf(supervisor, 2)).toBe('stopping');
    await stopping;
    expect(await healing).toMatchObject({ healed: ['f1', 'f2'], stuck: [], failedProbes: [] });
  });

  it('starts members that crashed during a fault, but not those stopped earlier', async () => {
    const supervisor = await ensembles.startHealthy();
    await supervisor.operate(3, 'stop');
    await inject(supervisor, { kind: 'crashAt' }, { target: '3' });
    await inject(supervisor, { kind: 'writeErrors' }, { target: '2' });
    process.kill(pidOf(supervisor.view(), 2), 'SIGKILL');
    await eventually('member 2 has crashed', () => kindOf(supervisor, 2) === 'crashed');
    expect(await healAll(supervisor)).toMatchObject({ healed: ['f1', 'f2'], stuck: [], failedProbes: [] });
    expect([2, 3].map((id) => kindOf(supervisor, id))).toEqual(['up', 'stopped']);
  });

  it('ignores a crash after healing, even in the millisecond in which the next heal starts', async () => {
    const supervisor = await ensembles.startHealthy();
    await inject(supervisor, { kind: 'kill' }, { target: '2' });
    expect(await healAll(supervisor)).toMatchObject({ healed: ['f1'], failedProbes: [] });
    vi.setSystemTime(Date.now() + 1);
    onTestFinished(() => void vi.useRealTimers());
    process.kill(pidOf(supervisor.view(), 2), 'SIGKILL');
    await eventually('member 2 has crashed', () => kindOf(supervisor, 2) === 'crashed');
    const healing = healAll(supervisor);
    // Once verification has started, the clock probes need the real time.
    await setImmediate();
    vi.useRealTimers();
    expect(await healing).toMatchObject({ healed: [], failedProbes: [] });
  });

  it('reports a member that crashes during verification', async () => {
    const supervisor = await ensembles.startHealthy();
    await inject(supervisor, { kind: 'kill' }, { target: '2' });
    await supervisor.faults.heal('f1');
    process.kill(pidOf(supervisor.view(), 2), 'SIGKILL');
    expect(inEnglish(await healAll(supervisor))).toMatchObject({
      failedProbes: [{ what: 'process of member 2' }],
    });
  });

  it('starts a member that it stopped, even if an undo step fails', async () => {
    let refusals = 0;
    const spawn: SpawnPort = {
      spawn: async (request, listener) => {
        refusals -= 1;
        return refusals >= 0 ? fail('no memory') : childProcessSpawn.spawn(request, listener);
      },
    };
    const supervisor = await ensembles.startHealthy({ spawn });
    await inject(supervisor, { kind: 'misconfigure', setting: 'ownAddress' }, { target: '2' });
    expect(kindOf(supervisor, 2)).toBe('up');
    refusals = 1;
    expect(await supervisor.faults.heal('f1')).toMatchObject({
      value: { healed: [], stuck: [{ id: 'f1' }] },
    });
    expect(kindOf(supervisor, 2)).toBe('up');
    expect(await healAll(supervisor)).toMatchObject({ healed: ['f1'], stuck: [], failedProbes: [] });
  });

  it('cancels an injection in progress', async () => {
    const supervisor = await ensembles.startHealthy();
    const request = faultRequest.parse({ fault: { kind: 'addInvalidMember' }, target: '1' });
    const injecting = supervisor.faults.inject(request);
    expect(await healAll(supervisor)).toMatchObject({ healed: ['f1'], stuck: [], failedProbes: [] });
    expect(await injecting).toMatchObject({ ok: true, value: { state: 'healed' } });
    expect(supervisor.view().members).toHaveLength(3);
  });
});

describe('a fault', () => {
  it('ends when its duration expires or an operator reverts it', async () => {
    const supervisor = await ensembles.startHealthy();
    await inject(supervisor, { kind: 'partition' }, { target: '3', durationMs: 300 });
    await inject(supervisor, { kind: 'kill' }, { target: '2' });
    await supervisor.operate(2, 'start');
    await waitUntilHealed(supervisor, 2);
    expect(receivedFaults(supervisor, 3)).toEqual(noMemberFaults);
  });

  it('also affects links to members added later', async () => {
    const supervisor = await ensembles.startHealthy();
    await inject(supervisor, { kind: 'partition' }, { target: '3' });
    await supervisor.changes.runToCompletion({ kind: 'add', promote: false });
    await eventually('the link from member 3 to member 4 is cut', () =>
      JSON.stringify(receivedFaults(supervisor, 3)).includes('"peer":4'),
    );
    expect(supervisor.view().members.find(({ id }) => id === 4)?.blocked).toEqual({ to: [3], from: [3] });
  });

  it('is healed independently of another fault of the same kind on the same member', async () => {
    const supervisor = await ensembles.startHealthy();
    await inject(supervisor, { kind: 'misconfigure', setting: 'ownAddress' }, { target: '2' });
    await inject(supervisor, { kind: 'misconfigure', setting: 'dataFolder' }, { target: '2' });
    const heal = async (id: string) => {
      expect(await supervisor.faults.heal(id)).toMatchObject({ ok: true, value: { healed: [id] } });
      return kindOf(supervisor, 2);
    };
    expect(await heal('f1')).toBe('crashed');
    expect(await heal('f2')).toBe('up');
  });

  it('leaves a member down that an operator stopped meanwhile', async () => {
    const supervisor = await ensembles.startHealthy();
    const { id } = await inject(supervisor, { kind: 'pause' }, { target: '2' });
    await supervisor.operate(2, 'stop');
    expect(await supervisor.faults.heal(id)).toMatchObject({ ok: true, value: { stuck: [] } });
    expect(kindOf(supervisor, 2)).toBe('stopped');
  });

  it('can be repaired on one member or on all without revealing its kind', async () => {
    const supervisor = await ensembles.startHealthy();
    await inject(supervisor, { kind: 'writeErrors' }, { target: '1,2' });
    const repair = (member: number | null) => supervisor.faults.repair({ component: 'disk', member });
    expect(inEnglish(await repair(3))).toEqual({ ok: true, value: { mended: [] } });
    expect(inEnglish(await repair(1))).toEqual({ ok: true, value: { mended: ['disk of member 1'] } });
    expect(inEnglish(await repair(null))).toEqual({ ok: true, value: { mended: ['disk of member 2'] } });
    await waitUntilHealed(supervisor, 1);
  });

  it('starts a misconfigured member once its configuration is repaired', async () => {
    const supervisor = await ensembles.startHealthy();
    const processOf = () => supervisor.view().members[1]?.process.kind;
    await inject(supervisor, { kind: 'misconfigure', setting: 'dataFolder' }, { target: '2' });
    await eventually('member 2 fails to start', () => processOf() === 'crashed');
    expect(
      inEnglish(await supervisor.faults.repair({ component: 'configuration', member: 2 })),
    ).toMatchObject({
      ok: true,
      value: { mended: ['configuration of member 2'] },
    });
    await eventually('the ensemble is healthy', () => supervisor.view().health.level === 'healthy');
    await waitUntilHealed(supervisor, 1);
  });

  it('is hidden from views and the timeline during a drill', async () => {
    const supervisor = await ensembles.startHealthy({ drill: { safeguards: safeguards.parse({}) } });
    await inject(supervisor, { kind: 'partition' }, { target: '1' });
    await inject(supervisor, { kind: 'pause' }, { target: '3' });
    await inject(supervisor, { kind: 'kill' }, { target: '2' });
    expect(supervisor.view().members.map(({ blocked }) => blocked)).toEqual(
      Array(3).fill({ to: [], from: [] }),
    );
    expect(kindOf(supervisor, 3)).toBe('up');
    expect(eventsOf(supervisor, 'memberCrashed')).toMatchObject([
      { member: 2, facts: { signal: 'SIGKILL' } },
    ]);
    const kinds = supervisor.events(0).map(({ kind }) => kind);
    expect(kinds.filter((kind) => /fault|Paused|Killed/.test(kind))).toEqual([]);
    // An operator who diagnoses the hidden pause can still resume the member.
    expect(await supervisor.operate(3, 'resume')).toEqual({ ok: true, value: null });
  });
});

describe('faults left by a killed supervisor', () => {
  it('are undone and reported before any member starts', async () => {
    const supervisor = await ensembles.startHealthy();
    await inject(supervisor, { kind: 'deleteFiles', stateAfter: 'down' }, { target: '3' });
    await inject(supervisor, { kind: 'pause' }, { target: '2' });
    // A copy of the live folder is equivalent to the state after `kill -9`.
    const folder = join(ensembles.folder(), 'left');
    cpSync(supervisor.dataFolder, folder, { recursive: true });
    rmSync(join(folder, 'supervisor.lock'), { force: true });
    for (const id of [1, 2, 3]) rmSync(join(folder, `members/${id}/process.json`), { force: true });
    const paused = pidOf(supervisor.view(), 2);
    await supervisor.close();
    expect(exists(paused)).toBe(false);
    expect(existsSync(join(supervisor.dataFolder, 'members/3/data'))).toBe(true);
    expect(existsSync(join(folder, 'members/3/data'))).toBe(false);
    const next = await ensembles.startHealthy({ dataFolder: folder });
    expect(inEnglish(eventsOf(next, 'faultsCleared'))).toMatchObject([
      { facts: { done: expect.stringContaining('member 3: files restored') } },
    ]);
    expect(existsSync(join(folder, 'faults'))).toBe(false);
  });
});
