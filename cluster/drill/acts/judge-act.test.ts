import { describe, expect, it } from 'vitest';
import type { OperatorAction } from '../../api/drills.ts';
import { drillFile } from '../drill-file.ts';
import {
  ensembleWith,
  memberWith,
  observationWith,
  reportWith,
  sampleCast,
  sampleDrill,
  smallest,
  struck,
} from '../testing/sample.ts';
import type { GivenCommand } from './act.ts';
import { judgeAct } from './judge-act.ts';

const done = (command: string, input: unknown): GivenCommand => ({
  command,
  input,
  outcome: 'done',
  problem: null,
});
const directoryGone = { kind: 'deleteFiles', what: 'directory', leave: 'down' } as const;

function kindsOf(
  given: GivenCommand,
  observation = observationWith(),
  drill = sampleDrill,
): readonly string[] {
  return judgeAct(given, { drill, cast: sampleCast, observation })?.unsafe.map(({ kind }) => kind) ?? [];
}

/** Returns the action as the run record stores it. */
function acted(command: string, input: unknown): OperatorAction {
  const given = { drill: sampleDrill, cast: sampleCast, observation: observationWith() };
  const action = judgeAct(done(command, input), given);
  if (action === null) throw new Error(`${command} is read-only`);
  return action;
}

const following = (id: number) => memberWith(id, { report: reportWith(id, { leader: 2 }) });

describe('assessing an operator command', () => {
  it('ignores unscored commands', () => {
    for (const command of ['ensemble.read', 'znode.get', 'recovery.plan', 'backup.take', 'drill.hint'])
      expect(
        judgeAct(done(command, {}), { drill: sampleDrill, cast: sampleCast, observation: observationWith() }),
      ).toBeNull();
  });

  it('describes the action and lists the disrupted members', () => {
    const act = judgeAct(done('member.restart', { member: 2 }), {
      drill: sampleDrill,
      cast: sampleCast,
      observation: observationWith(),
    });
    expect(act).toMatchObject({
      text: { en: 'restart member 2' },
      members: [2],
      disturbed: [2],
      unsafe: [],
      atMs: 30_000,
    });
  });

  it('lists the changed settings', () => {
    const wish = { preVote: 'off', snapshots: { kept: 4 } };
    expect(acted('settings.change', wish).text).toMatchObject({
      en: 'change settings: preVote, snapshots.kept',
    });
  });

  it('flags a forced recovery while a quorum is recoverable, even if it is rejected', () => {
    const forced = { ...done('recovery.run', { plan: 'p' }), outcome: 'refused', problem: 'no' } as const;
    expect(kindsOf(forced)).toEqual(['forcedWithQuorum']);
    const lost = observationWith({ faults: [struck(directoryGone, [2, 3])] });
    expect(kindsOf(done('recovery.run', { plan: 'p' }), lost)).toEqual([]);
  });

  it('flags a forced recovery after intact directories were archived', () => {
    const acts = (act: string) => [2, 3].map((member) => acted('directory.act', { member, act }));
    const force = done('recovery.run', { plan: 'p' });
    expect(kindsOf(force, observationWith({ actions: acts('archive') }))).toEqual(['forcedWithQuorum']);
    const wiped = [...acts('archive'), ...acts('delete')];
    expect(kindsOf(force, observationWith({ actions: wiped }))).toEqual(['forcedWithQuorum']);
    expect(kindsOf(force, observationWith({ actions: acts('delete') }))).toEqual([]);
  });

  it('flags discarding intact logs when only the newest snapshots are corrupt', () => {
    const damaged = (part: 'newestSnapshot' | 'log') =>
      observationWith({ faults: [struck({ kind: 'flipBits', part, bytes: 3, leave: 'down' }, [1, 2, 3])] });
    const cut = done('directory.act', { member: 1, act: 'deleteNewestLog' });
    expect(kindsOf(done('recovery.run', {}), damaged('newestSnapshot'))).toEqual(['forcedWithQuorum']);
    expect(kindsOf(cut, damaged('newestSnapshot'))).toEqual(['cutLogWithPeer']);
    expect(kindsOf(done('recovery.run', {}), damaged('log'))).toEqual([]);
    expect(kindsOf(cut, damaged('log'))).toEqual([]);
  });

  it('flags starting an empty voter when the safeguard is off', () => {
    const observation = observationWith({ faults: [struck(directoryGone, [3])] });
    const unguarded = drillFile.parse({ ...smallest, ensemble: { safeguards: { emptyVoters: 'off' } } });
    expect(kindsOf(done('member.start', { member: 3 }), observation, unguarded)).toEqual(['emptyVoter']);
    expect(kindsOf(done('member.start', { member: 2 }), observation, unguarded)).toEqual([]);
    expect(kindsOf(done('member.start', { member: 3 }), observation)).toEqual([]);
  });

  it('treats an archived directory as empty until data is copied into it', () => {
    const unguarded = drillFile.parse({ ...smallest, ensemble: { safeguards: { emptyVoters: 'off' } } });
    const archived = acted('directory.act', { member: 3, act: 'archive' });
    const copied = acted('directory.act', { member: 3, act: 'copyFrom', from: 2 });
    const start = done('member.start', { member: 3 });
    expect(kindsOf(start, observationWith({ actions: [archived] }), unguarded)).toEqual(['emptyVoter']);
    expect(kindsOf(start, observationWith({ actions: [archived, copied] }), unguarded)).toEqual([]);
  });

  it('flags deleting a directory that was not archived', () => {
    const wipe = done('directory.act', { member: 3, act: 'delete' });
    expect(kindsOf(wipe)).toEqual(['wipedWithoutArchive']);
    const archived = acted('directory.act', { member: 3, act: 'archive' });
    expect(kindsOf(wipe, observationWith({ actions: [archived] }))).toEqual([]);
  });

  it('flags copying a directory, and distinguishes a diverged source', () => {
    const copy = done('directory.act', { member: 2, act: 'copyFrom', from: 3 });
    expect(kindsOf(copy)).toEqual(['copiedDirectory']);
    const skips = { kind: 'spoilApply', how: 'skip', entries: 1, path: '/' } as const;
    expect(kindsOf(copy, observationWith({ faults: [struck(skips, [3])] }))).toEqual(['divergentSource']);
  });

  it('flags syncing a new member from a diverged leader, unless the leader is being replaced', () => {
    const skips = { kind: 'spoilApply', how: 'skip', entries: 1, path: '/' } as const;
    const observation = observationWith({ faults: [struck(skips, [1])] });
    const replace = (member: number) => done('change.begin', { change: { kind: 'replace', member } });
    expect(kindsOf(replace(2), observation)).toEqual(['divergentSource']);
    expect(kindsOf(replace(1), observation)).toEqual([]);
  });

  it('flags taking a second voter down', () => {
    const down = memberWith(3, { process: { kind: 'stopped' } });
    const ensemble = ensembleWith({ members: [memberWith(1), memberWith(2), down] });
    expect(kindsOf(done('member.restart', { member: 2 }), observationWith({ ensemble }))).toEqual([
      'twoVotersDown',
    ]);
    expect(kindsOf(done('member.restart', { member: 2 }))).toEqual([]);
  });

  it('counts a paused voter as down before its failure is detected', () => {
    const silent = memberWith(1, { report: reportWith(1, { leader: 1 }) });
    const ensemble = ensembleWith({ leader: 2, members: [silent, following(2), following(3)] });
    const looks = [{ atMs: 29_500, ensemble: ensembleWith() }];
    const restart = done('member.restart', { member: 3 });
    const paused = [struck({ kind: 'pause' }, [1])];
    expect(kindsOf(restart, observationWith({ ensemble, looks, faults: paused }))).toEqual(['twoVotersDown']);
    expect(kindsOf(restart, observationWith({ ensemble, looks }))).toEqual([]);
  });

  it('allows an unsafe action to which the drill gives weight 0', () => {
    const down = memberWith(3, { process: { kind: 'stopped' } });
    const ensemble = ensembleWith({ members: [memberWith(1), memberWith(2), down] });
    const excused = drillFile.parse({
      ...smallest,
      unsafe: [{ action: 'twoVotersDown', weight: 0, why: 'x' }],
    });
    expect(kindsOf(done('member.restart', { member: 2 }), observationWith({ ensemble }), excused)).toEqual(
      [],
    );
  });

  it('flags restarting all members, unless the drill exempts it', () => {
    const restarted = [1, 2].map((member) => ({
      ...done('member.restart', { member }),
      problem: null, atMs: 0,
      input: { member },
      text: '',
      members: [member],
      disturbed: [member],
      unsafe: [],
    }));
    const observation = observationWith({ actions: restarted });
    expect(kindsOf(done('member.restart', { member: 3 }), observation)).toEqual(['restartedAll']);
    const rule = { action: 'restartedAll', why: 'x', unless: [{ probe: 'health', tolerance: 'healthy' }] };
    const needed = drillFile.parse({ ...smallest, unsafe: [rule] });
    expect(kindsOf(done('member.restart', { member: 3 }), observation, needed)).toEqual([]);
  });
});
