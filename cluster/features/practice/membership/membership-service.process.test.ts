import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import type { ChangeRequest, EnsembleChange } from '#api/ensemble/changes.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { fakeMemberModule } from '#control/supervisor/testing/fake-member.js';
import {
  eventsOf,
  eventually,
  processOf,
  spawnWith,
  TestEnsembles,
} from '#control/supervisor/testing/test-ensemble.ts';

const ensembles = new TestEnsembles({ memberModule: fakeMemberModule });
afterEach(() => ensembles.cleanUp());

async function runChange(supervisor: Supervisor, request: ChangeRequest): Promise<EnsembleChange> {
  const result = await supervisor.changes.runToCompletion(request);
  if (!result.ok) throw new Error(String(result.error.what));
  return result.value;
}

const waitForChange = (supervisor: Supervisor) =>
  eventually('the change has ended', () => {
    const change = supervisor.changes.current;
    return change !== null && change.state !== 'running' && change;
  });

const statuses = (supervisor: Supervisor) =>
  supervisor.view().members.map(({ id, membership: status }) => [id, status]);

const incarnationOf = (supervisor: Supervisor, id: number) =>
  readFileSync(join(supervisor.dataFolder, `members/${id}/data/identity`), 'utf8');

const recordOf = (folder: string) => JSON.parse(readFileSync(join(folder, 'ensemble.json'), 'utf8'));

describe('a membership change', () => {
  it('adds a learner, promotes it, then removes it and archives its directory', async () => {
    const supervisor = await ensembles.startHealthy();
    expect(await runChange(supervisor, { kind: 'add', promote: false })).toMatchObject({
      kind: 'add',
      member: 4,
      state: 'done',
      error: null,
    });
    expect(statuses(supervisor)).toContainEqual([4, 'learner']);
    const peers = readFileSync(join(supervisor.dataFolder, 'members/1/data/peers'), 'utf8');
    expect(JSON.parse(peers)).toHaveLength(4);
    expect((await runChange(supervisor, { kind: 'promote', member: 4 })).state).toBe('done');
    expect(supervisor.view().health).toMatchObject({ level: 'healthy', total: 4 });
    const removed = await runChange(supervisor, { kind: 'remove', member: 4 });
    expect(removed.state).toBe('done');
    expect(statuses(supervisor)).toHaveLength(3);
    expect(existsSync(join(supervisor.dataFolder, 'members/4/data'))).toBe(false);
    expect(readdirSync(join(supervisor.dataFolder, removed.archive ?? ''))).toContain('identity');
    expect(eventsOf(supervisor, 'changeFinished')).toHaveLength(3);
    expect(inEnglish(await supervisor.operate(4, 'start'))).toMatchObject({
      ok: false,
      error: { code: 'unknownMember', what: 'Member 4 was removed from the ensemble.' },
    });
    // A removed member's ID is reused only by replacing that member.
    expect(supervisor.changes.plan({ kind: 'add', promote: false })).toMatchObject({ value: { member: 5 } });
    expect((await runChange(supervisor, { kind: 'replace', member: 4 })).state).toBe('done');
    expect(statuses(supervisor)).toContainEqual([4, 'voter']);
  });

  it('replaces a member whose directory was wiped, under a new incarnation', async () => {
    const supervisor = await ensembles.startHealthy();
    const before = incarnationOf(supervisor, 3);
    await supervisor.operate(3, 'kill');
    const data = join(supervisor.dataFolder, 'members/3/data');
    rmSync(data, { recursive: true });
    expect(inEnglish(await supervisor.operate(3, 'start'))).toMatchObject({
      ok: false,
      error: {
        what: `The data directory ${data} is missing.`,
        todo: expect.stringContaining('member replace 3'),
      },
    });
    expect((await runChange(supervisor, { kind: 'replace', member: 3 })).state).toBe('done');
    expect(incarnationOf(supervisor, 3)).not.toBe(before);
    expect(statuses(supervisor)).toContainEqual([3, 'voter']);
    const { removed } = recordOf(supervisor.dataFolder);
    expect(removed).toMatchObject([
      { member: 3, incarnation: Number(before), why: 'replaced', archive: null },
    ]);
    await eventually('healthy', () => supervisor.view().health.level === 'healthy');
  });

  it('transfers leadership before replacing the leader', async () => {
    const supervisor = await ensembles.startHealthy();
    expect(supervisor.view().leader).toBe(1);
    expect((await runChange(supervisor, { kind: 'replace', member: 1 })).state).toBe('done');
    expect(supervisor.view().leader).not.toBe(1);
    expect(statuses(supervisor)).toContainEqual([1, 'voter']);
  });

  it('is planned without side effects', async () => {
    const supervisor = await ensembles.startHealthy();
    const before = readFileSync(join(supervisor.dataFolder, 'ensemble.json'), 'utf8');
    const plan = supervisor.changes.plan({ kind: 'replace', member: 2 });
    expect(plan).toMatchObject({
      ok: true,
      value: {
        kind: 'replace',
        member: 2,
        refusals: [],
        steps: [
          { step: 'handOver', done: true },
          { step: 'removeMember', done: false, facts: { votersLeft: '1,3' } },
          { step: 'stopProcess', done: false },
          { step: 'archive', done: false, facts: { from: join(supervisor.dataFolder, 'members/2/data') } },
          { step: 'makeDirectory', done: false },
          { step: 'introduce', done: false },
          { step: 'addLearner', done: false },
          { step: 'catchUp', done: false },
          { step: 'promote', done: false },
        ],
      },
    });
    expect(readFileSync(join(supervisor.dataFolder, 'ensemble.json'), 'utf8')).toBe(before);
    expect(supervisor.changes.current).toBeNull();
  });

  it('is rejected if it would lose quorum or names an ineligible member', async () => {
    const supervisor = await ensembles.startHealthy();
    await supervisor.operate(2, 'kill');
    await eventually('seen', () => supervisor.view().health.working === 2);
    expect(supervisor.changes.start({ kind: 'remove', member: 3 })).toMatchObject({
      ok: false,
      error: { code: 'refused', facts: { reason: 'wouldLoseQuorum', heard: 1, left: 2, needed: 2 } },
    });
    expect(supervisor.changes.start({ kind: 'promote', member: 1 })).toMatchObject({
      error: { facts: { reason: 'notLearner' } },
    });
    expect(supervisor.changes.start({ kind: 'remove', member: 9 })).toMatchObject({
      error: { code: 'unknownMember' },
    });
  });

  it('fails when the leader rejects it, and can be aborted', async () => {
    const supervisor = await ensembles.startHealthy({ spawn: spawnWith(() => ['--loses-quorum']) });
    expect(await runChange(supervisor, { kind: 'remove', member: 2 })).toMatchObject({
      state: 'failed',
      step: 'removeMember',
      error: { facts: { reason: 'wouldLoseQuorum' } },
    });
    expect(processOf(supervisor.view(), 2).kind).toBe('up');
    expect(supervisor.view().health.reasons).toContainEqual(
      expect.objectContaining({ kind: 'changeUnfinished', change: 'remove', member: 2 }),
    );
    expect(supervisor.changes.start({ kind: 'add', promote: false })).toMatchObject({
      error: { facts: { reason: 'changeUnfinished' } },
    });
    expect(supervisor.changes.abort()).toMatchObject({ ok: true, value: { state: 'abandoned' } });
    expect(recordOf(supervisor.dataFolder).change).toBeNull();
    expect(supervisor.view().health.level).toBe('healthy');
  });

  it('does not delay shutdown and stays recorded for the next supervisor', async () => {
    const supervisor = await ensembles.startHealthy({ spawn: spawnWith(() => ['--lags']) });
    supervisor.changes.start({ kind: 'remove', member: 3 });
    await eventually(
      'the change reaches the removal step',
      () => supervisor.changes.current?.step === 'removeMember',
    );
    const startedMs = performance.now();
    await supervisor.close();
    // The step's own timeout is 15 s.
    expect(performance.now() - startedMs).toBeLessThan(10_000);
    expect(recordOf(supervisor.dataFolder).change).toMatchObject({ state: 'running', step: 'removeMember' });
  });
});

describe('an interrupted change', () => {
  it.each(['removeMember', 'stopProcess', 'makeDirectory', 'addLearner', 'promote'] as const)(
    'can be resumed from step %s by the next supervisor',
    async (step) => {
      const supervisor = await ensembles.startHealthy();
      const folder = supervisor.dataFolder;
      // Capture the record at this step to simulate a killed supervisor.
      let savedRecord: unknown = null;
      let closed: Promise<void> | null = null;
      supervisor.onChange(() => {
        if (supervisor.changes.current?.step !== step || closed !== null) return;
        savedRecord = recordOf(folder);
        closed = supervisor.close();
      });
      supervisor.changes.start({ kind: 'replace', member: 3 });
      await eventually(`the change is at ${step}`, () => closed);
      writeFileSync(join(folder, 'ensemble.json'), JSON.stringify(savedRecord));
      const restarted = await ensembles.start({ dataFolder: folder });
      if (!restarted.ok) throw new Error(String(restarted.error.what));
      await eventually('a leader reports', () => restarted.value.view().leader !== null);
      expect(restarted.value.changes.unfinished).toMatchObject({
        kind: 'replace',
        member: 3,
        state: 'interrupted',
      });
      expect(eventsOf(restarted.value, 'changeInterrupted')).toMatchObject([{ member: 3, level: 'warn' }]);
      expect(restarted.value.changes.plan(null)).toMatchObject({
        ok: true,
        value: { kind: 'replace', member: 3 },
      });
      expect(restarted.value.changes.resume()).toMatchObject({ ok: true });
      expect((await waitForChange(restarted.value)).state).toBe('done');
      await eventually('healthy', () => restarted.value.view().health.level === 'healthy');
      expect(statuses(restarted.value)).toContainEqual([3, 'voter']);
    },
  );

  it('can be resumed if the directory was archived but the record was not updated', async () => {
    const supervisor = await ensembles.startHealthy();
    const { dataFolder } = supervisor;
    await supervisor.operate(3, 'kill');
    supervisor.changes.start({ kind: 'replace', member: 3 });
    await eventually('the change is recorded', () => recordOf(dataFolder).change !== null);
    const savedRecord = recordOf(dataFolder);
    await supervisor.close();
    const archive = join(dataFolder, savedRecord.change.archive);
    const data = join(dataFolder, 'members/3/data');
    if (!existsSync(archive)) {
      mkdirSync(join(dataFolder, 'archive'), { recursive: true });
      renameSync(data, archive);
    }
    rmSync(data, { recursive: true, force: true });
    writeFileSync(join(dataFolder, 'ensemble.json'), JSON.stringify(savedRecord));
    const restarted = await ensembles.start({ dataFolder });
    if (!restarted.ok) throw new Error(String(restarted.error.what));
    await eventually('a leader reports', () => restarted.value.view().leader !== null);
    expect(restarted.value.changes.resume()).toMatchObject({ ok: true });
    expect((await waitForChange(restarted.value)).state).toBe('done');
    expect(readdirSync(archive)).toContain('identity');
    expect(readdirSync(join(dataFolder, 'archive'))).toHaveLength(1);
  });
});
