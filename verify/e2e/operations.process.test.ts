/** Membership changes and leadership transfer under client load. */
import { cpSync, existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import type { ChangeRequest } from '#api/ensemble/changes.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { repositoryRoot } from '#build/make.js';
import {
  eventually,
  processOf,
  slowElectionTiming,
  TestEnsembles,
  waitForReports,
} from '#control/supervisor/testing/test-ensemble.ts';
import { defaultTiming } from '#engine/member/protocol/member-messages.ts';
import { followersOf, leaderOf, reportOf } from './testing/ensemble-queries.ts';
import { expectNothingLost, startWorkloadOn } from './testing/in-process-workload.ts';

const memberModule = join(repositoryRoot, 'dist/node/member.js');
const ensembles = new TestEnsembles({ memberModule });
afterEach(() => ensembles.cleanUp());

async function applyChange(supervisor: Supervisor, request: ChangeRequest): Promise<void> {
  const ended = await supervisor.changes.runToCompletion(request);
  expect(ended, JSON.stringify(ended)).toMatchObject({ ok: true, value: { state: 'done', error: null } });
}

const votersOf = (supervisor: Supervisor): readonly number[] =>
  reportOf(supervisor.view(), leaderOf(supervisor.view())).membership.voters.map(({ id }) => id);

/** Starts a workload. `verify` stops it and checks that no write failed or was lost. */
async function startLoad(supervisor: Supervisor, ids: readonly number[]) {
  const workload = await startWorkloadOn(supervisor, ids);
  await eventually('the workload is writing', () => workload.acknowledged() > 50);
  return {
    async verify() {
      await expectNothingLost(supervisor, [workload]);
      expect(workload.failedWrites()).toBe(0);
    },
  };
}

describe('members', () => {
  it('are added as learners, promoted and removed while clients write', async () => {
    const supervisor = await ensembles.startHealthy({ timing: slowElectionTiming });
    const load = await startLoad(supervisor, [1, 2, 3]);
    await applyChange(supervisor, { kind: 'add', promote: false });
    expect(votersOf(supervisor)).toEqual([1, 2, 3]);
    await applyChange(supervisor, { kind: 'promote', member: 4 });
    await applyChange(supervisor, { kind: 'add', promote: true });
    expect(votersOf(supervisor)).toEqual([1, 2, 3, 4, 5]);
    const leader = leaderOf(supervisor.view());
    const leaving = followersOf(supervisor.view()).find((id) => id > 3) ?? 5;
    await applyChange(supervisor, { kind: 'remove', member: leaving });
    expect(votersOf(supervisor)).toEqual([1, 2, 3, 4, 5].filter((id) => id !== leaving));
    expect(leaderOf(supervisor.view())).toBe(leader);
    await load.verify();
  });

  it('are replaced after their directory was wiped, and no acknowledged write is lost', async () => {
    const supervisor = await ensembles.startHealthy({
      timing: slowElectionTiming,
      settings: { snapshots: { everyEntries: 200, logEntriesKept: 50 } },
    });
    const [wiped = 0, other = 0] = followersOf(supervisor.view());
    const load = await startLoad(supervisor, [leaderOf(supervisor.view()), other]);
    await supervisor.operate(wiped, 'kill');
    rmSync(join(supervisor.dataFolder, `members/${wiped}/data`), { recursive: true });
    expect(inEnglish(await supervisor.operate(wiped, 'start'))).toMatchObject({
      ok: false,
      error: { todo: expect.stringContaining(`muster member replace ${wiped}`) },
    });
    await eventually('the log is compacted', () => {
      const view = supervisor.view();
      return view.leader !== null && reportOf(view, view.leader).first > 1;
    });
    await applyChange(supervisor, { kind: 'replace', member: wiped });
    expect(votersOf(supervisor)).toEqual([1, 2, 3]);
    await load.verify();
  });

  it('are replaced while they are the leader', { tags: ['exhaustive'] }, async () => {
    const supervisor = await ensembles.startHealthy({ timing: slowElectionTiming });
    const leader = leaderOf(supervisor.view());
    const load = await startLoad(supervisor, followersOf(supervisor.view()));
    await applyChange(supervisor, { kind: 'replace', member: leader });
    expect(leaderOf(supervisor.view())).not.toBe(leader);
    await load.verify();
  });

  it('do not start from the data directory of a replaced incarnation', { tags: ['exhaustive'] }, async () => {
    const supervisor = await ensembles.startHealthy({ timing: slowElectionTiming });
    const [id = 0] = followersOf(supervisor.view());
    const data = join(supervisor.dataFolder, `members/${id}/data`);
    const copy = join(ensembles.folder(), 'kept');
    await supervisor.operate(id, 'stop');
    cpSync(data, copy, { recursive: true });
    await applyChange(supervisor, { kind: 'replace', member: id });
    await supervisor.operate(id, 'stop');
    rmSync(data, { recursive: true });
    cpSync(copy, data, { recursive: true });
    expect(inEnglish(await supervisor.operate(id, 'start'))).toMatchObject({
      ok: false,
      error: { code: 'operationFailed', todo: expect.stringContaining(`muster member replace ${id}`) },
    });
    expect(processOf(supervisor.view(), id)).toMatchObject({ kind: 'crashed', exitCode: 65 });
    await applyChange(supervisor, { kind: 'replace', member: id });
    await eventually('healthy', () => supervisor.view().health.level === 'healthy');
  });

  it('do not start from an outdated copy of their data directory', async () => {
    const supervisor = await ensembles.startHealthy({ timing: slowElectionTiming });
    const [id = 0] = followersOf(supervisor.view());
    const data = join(supervisor.dataFolder, `members/${id}/data`);
    const copy = join(ensembles.folder(), 'kept');
    await supervisor.operate(id, 'stop');
    cpSync(data, copy, { recursive: true });
    await supervisor.operate(id, 'start');
    await supervisor.operate(id, 'stop');
    rmSync(data, { recursive: true });
    cpSync(copy, data, { recursive: true });
    for (let attempt = 0; attempt < 2; attempt += 1) {
      expect(inEnglish(await supervisor.operate(id, 'start'))).toMatchObject({
        ok: false,
        error: {
          what: expect.stringContaining(
            'is an older copy: its boot count is 1, but the member last reported 2',
          ),
          todo: expect.stringContaining(`muster member replace ${id}`),
        },
      });
    }
    await applyChange(supervisor, { kind: 'replace', member: id });
    await eventually('healthy', () => supervisor.view().health.level === 'healthy');
  });

  it('take snapshots on request', async () => {
    const supervisor = await ensembles.startHealthy({ timing: slowElectionTiming });
    await eventually('entries are applied', () =>
      supervisor.view().members.every(({ report }) => (report?.applied ?? 0) > 0),
    );
    const outcome = await supervisor.runAction({ kind: 'snapshot', member: null });
    expect(outcome).toMatchObject({ ok: true, value: { kind: 'snapshots' } });
    const snapshotCounts = supervisor.view().members.map(({ report }) => report?.snapshots.length);
    expect(snapshotCounts).toEqual([1, 1, 1]);
    expect(existsSync(join(supervisor.dataFolder, 'members/1/data/snapshots'))).toBe(true);
  });
});

describe('leadership', () => {
  it('is transferred without failing client writes', async () => {
    const supervisor = await ensembles.startHealthy({ timing: slowElectionTiming });
    const [to = 0] = followersOf(supervisor.view());
    const load = await startLoad(supervisor, [1, 2, 3]);
    expect(await supervisor.runAction({ kind: 'transfer', to })).toMatchObject({
      ok: true,
      value: { kind: 'leads', member: to },
    });
    const from = leaderOf(supervisor.view());
    expect(await supervisor.runAction({ kind: 'transfer', to: null })).toMatchObject({ ok: true });
    expect(leaderOf(supervisor.view())).not.toBe(from);
    await load.verify();
  });

  it('is not transferred to the leader, a lagging member or an unknown member', async () => {
    const supervisor = await ensembles.startHealthy({ timing: slowElectionTiming });
    const leader = leaderOf(supervisor.view());
    const [stopped = 0, other = 0] = followersOf(supervisor.view());
    await supervisor.operate(stopped, 'stop');
    await eventually(
      'the stopped member is reported unavailable',
      () => supervisor.view().health.working === 2,
    );
    const reasons = [leader, stopped, 9].map((to) => {
      const [refusal] = supervisor.planAction({ kind: 'transfer', to }).refusals;
      return refusal?.facts['reason'] ?? refusal?.code;
    });
    expect(reasons).toEqual(['alreadyLeader', 'lagging', 'unknownMember']);
    expect(inEnglish(supervisor.planAction({ kind: 'campaign', member: other }).refusals)).toMatchObject([
      { facts: { reason: 'leaderWorks' }, todo: expect.stringContaining(`muster transfer ${other}`) },
    ]);
  });

  it('waits for the operator when elections are manual', { tags: ['exhaustive'] }, async () => {
    const severalTimeoutsMs = 3 * defaultTiming.electionMaxMs;
    const started = await ensembles.start({ settings: { elections: 'manual' } });
    if (!started.ok) throw new Error(String(started.error.what));
    const supervisor = started.value;
    await waitForReports(supervisor, [1, 2, 3], 0);
    await waitForReports(supervisor, [1, 2, 3], severalTimeoutsMs);
    expect(supervisor.view().leader).toBeNull();
    expect(await supervisor.runAction({ kind: 'campaign', member: 2 })).toMatchObject({
      ok: true,
      value: { kind: 'leads', member: 2 },
    });
    // Wait for equal logs, because a member that is behind cannot win an election.
    await eventually('the logs are equal', () => {
      const view = supervisor.view();
      return [1, 3].every((id) => reportOf(view, id).persisted === reportOf(view, 2).last);
    });
    await supervisor.operate(2, 'kill');
    await waitForReports(supervisor, [1, 3], severalTimeoutsMs);
    expect(supervisor.view().leader).toBeNull();
    expect(await supervisor.runAction({ kind: 'campaign', member: 3 })).toMatchObject({
      value: { kind: 'leads', member: 3 },
    });
  });
});
