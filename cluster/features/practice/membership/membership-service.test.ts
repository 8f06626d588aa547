import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { EnsembleView, MemberView } from '#api/ensemble/ensemble.ts';
import { defaultSettings } from '#api/ensemble/settings.ts';
import type { EnsembleRecord } from '#control/supervisor/ensemble-file.ts';
import { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import { MemberProcesses } from '#control/supervisor/member-processes.ts';
import { sampleReport } from '#control/supervisor/testing/sample-report.ts';
import { defaultTiming } from '#engine/member/protocol/member-messages.ts';
import { MembershipService } from './membership-service.ts';

let folder = '';
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-changes-'));
});
afterEach(() => rmSync(folder, { recursive: true }));

const first = { id: 1, incarnation: '1' };
const second = { id: 2, incarnation: '2' };

/** Member 1 is the leader; member 2 is caught up. */
function member(id: number, { secondVotes }: { readonly secondVotes: boolean }): MemberView {
  return {
    id,
    clientPort: 1,
    peerPort: 1,
    adminPort: 0,
    dataFolder: '',
    logFile: '',
    membership: 'voter',
    process: { kind: 'up', pid: id },
    blocked: { to: [], from: [] },
    report: sampleReport({
      role: id === 1 ? 'leader' : 'follower',
      followers: id === 1 ? [{ id: 2, match: 100, next: 101, silentMs: 1, mode: 'replicate' }] : [],
      membership: {
        voters: secondVotes ? [first, second] : [first],
        outgoing: [],
        learners: secondVotes ? [] : [second],
        removed: [],
      },
    }),
    reportedAtMs: 0,
  };
}

const record: EnsembleRecord = {
  engine: 'raft',
  state: 'created',
  name: 'test',
  clusterId: 1,
  secret: '0'.repeat(64),
  timing: defaultTiming,
  settings: defaultSettings,
  clientPortBase: 0,
  members: [
    { id: 1, clientPort: 1, peerPort: 1, adminPort: 0, incarnation: 1, membership: 'voter' },
    { id: 2, clientPort: 2, peerPort: 2, adminPort: 0, incarnation: 2, membership: 'learner' },
  ],
  removed: [],
  recoveredTerm: 0,
  change: null,
  autopilot: [],
};

/** An ensemble in which member 2 is a learner. Calls `onStart` when a change starts. */
function learnerEnsemble(onStart: () => void) {
  const events: string[] = [];
  const state = { secondVotes: false, isBroken: false };
  const view = (): EnsembleView => {
    if (state.isBroken) throw new Error('EIO: i/o error');
    return Object.assign(Object.create(null), { leader: 1, members: [1, 2].map((id) => member(id, state)) });
  };
  const ensembleStore = new EnsembleStore(folder, record);
  const changes = new MembershipService({
    ensembleStore,
    memberProcesses: Object.create(MemberProcesses.prototype),
    view,
    onChange: () => () => undefined,
    isClosing: () => false,
    changed: () => undefined,
    event: ({ kind }) => {
      events.push(kind);
      if (kind === 'changeStarted') onStart();
    },
  });
  return { events, state, ensembleStore, changes };
}

const promoteSecond = { kind: 'promote', member: 2 } as const;

describe('a change that hits a system error', () => {
  it('is recorded as failed and remains resumable', async () => {
    const { events, state, ensembleStore, changes } = learnerEnsemble(() => {
      state.isBroken = true;
    });
    const result = await changes.runToCompletion(promoteSecond);
    expect(result).toMatchObject({ ok: true, value: { state: 'failed', step: 'catchUp' } });
    expect(String(changes.current?.error?.what)).toContain('EIO: i/o error');
    expect(ensembleStore.record.change).toMatchObject({ kind: 'promote', state: 'failed' });
    expect(events).toEqual(['changeStarted', 'changeFailed']);
    expect(changes.unfinished).not.toBeNull();
    await changes.close();
  });
});

describe('a change whose record cannot be written', () => {
  const movedFolder = () => `${folder}-away`;

  it('fails before the unrecorded step and resumes once the disk is writable', async () => {
    let isFull = true;
    const { events, state, ensembleStore, changes } = learnerEnsemble(() => {
      if (isFull) renameSync(folder, movedFolder());
    });
    expect(await changes.runToCompletion(promoteSecond)).toMatchObject({
      ok: true,
      value: { state: 'failed', step: 'promote', error: { code: 'operationFailed', facts: { folder } } },
    });
    expect(String(changes.current?.error?.what)).toMatch(/^The step "promote" .* not started\. .*ENOENT/);
    expect(changes.resume()).toMatchObject({ ok: false, error: { code: 'operationFailed' } });
    renameSync(movedFolder(), folder);
    isFull = false;
    state.secondVotes = true;
    expect(changes.resume().ok).toBe(true);
    await expect.poll(() => changes.current?.state).toBe('done');
    expect(ensembleStore.record.change).toBeNull();
    expect(events).toEqual(['changeStarted', 'changeFailed', 'changeStarted', 'changeFinished']);
    await changes.close();
  });

  it('is not done until its completion is recorded, and repeats no step', async () => {
    let isFull = true;
    const { events, state, ensembleStore, changes } = learnerEnsemble(() => {
      state.secondVotes = true;
      if (isFull) renameSync(folder, movedFolder());
    });
    expect(await changes.runToCompletion(promoteSecond)).toMatchObject({
      ok: true,
      value: { state: 'failed' },
    });
    expect(String(changes.current?.error?.what)).toMatch(/^All steps completed, .*ENOENT/);
    renameSync(movedFolder(), folder);
    isFull = false;
    expect(changes.resume().ok).toBe(true);
    await expect.poll(() => changes.current?.state).toBe('done');
    expect(ensembleStore.record.change).toBeNull();
    expect(events).toEqual(['changeStarted', 'changeFailed', 'changeStarted', 'changeFinished']);
    await changes.close();
  });
});
