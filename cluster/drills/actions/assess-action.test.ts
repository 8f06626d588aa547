import { describe, expect, it } from 'vitest';
import type { OperatorAction } from '#api/drills/drills.ts';
import { drillFile } from '../drill-file.ts';
import {
  activeFault,
  ensembleWith,
  memberWith,
  minimalDrillFile,
  observationWith,
  reportWith,
  sampleDrill,
  sampleRoles,
} from '../testing/sample.ts';
import { assessAction } from './assess-action.ts';
import type { ExecutedCommand } from './describe-action.ts';

const executed = (command: string, input: unknown): ExecutedCommand => ({
  command,
  input,
  outcome: 'done',
  problem: null,
});
const deletedDirectory = { kind: 'deleteFiles', files: 'directory', stateAfter: 'down' } as const;

function unsafeKinds(
  command: ExecutedCommand,
  observation = observationWith(),
  drill = sampleDrill,
): readonly string[] {
  return (
    assessAction(command, { drill, roles: sampleRoles, observation })?.unsafe.map(({ kind }) => kind) ?? []
  );
}

/** Returns the action as the run record stores it. */
function recordedAction(command: string, input: unknown): OperatorAction {
  const situation = { drill: sampleDrill, roles: sampleRoles, observation: observationWith() };
  const action = assessAction(executed(command, input), situation);
  if (action === null) throw new Error(`${command} is read-only`);
  return action;
}

const followerOfMember2 = (id: number) => memberWith(id, { report: reportWith(id, { leader: 2 }) });

/** Members 1 to `size` under leader 1, of which `down` have crashed. */
function ensembleOf(size: number, down: readonly number[]) {
  const members = Array.from({ length: size }, (_, index) =>
    memberWith(index + 1, down.includes(index + 1) ? { process: { kind: 'stopped' }, report: null } : {}),
  );
  return ensembleWith({ members });
}

describe('assessing an operator command', () => {
  it('ignores unscored commands', () => {
    for (const command of ['ensemble.read', 'znode.get', 'recovery.plan', 'backup.take', 'drill.hint'])
      expect(
        assessAction(executed(command, {}), {
          drill: sampleDrill,
          roles: sampleRoles,
          observation: observationWith(),
        }),
      ).toBeNull();
  });

  it('describes the action and lists the disrupted members', () => {
    const act = assessAction(executed('member.restart', { member: 2 }), {
      drill: sampleDrill,
      roles: sampleRoles,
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
    const update = { preVote: 'off', snapshots: { kept: 4 } };
    expect(recordedAction('settings.change', update).text).toMatchObject({
      en: 'change settings: preVote, snapshots.kept',
    });
  });

  it('flags a forced recovery while a quorum is recoverable, even if it is rejected', () => {
    const forced = { ...executed('recovery.run', { plan: 'p' }), outcome: 'refused', problem: 'no' } as const;
    expect(unsafeKinds(forced)).toEqual(['forcedWithQuorum']);
    const lost = observationWith({ faults: [activeFault(deletedDirectory, [2, 3])] });
    expect(unsafeKinds(executed('recovery.run', { plan: 'p' }), lost)).toEqual([]);
  });

  it('flags a forced recovery after intact directories were archived', () => {
    const onBothFollowers = (operation: string) =>
      [2, 3].map((member) => recordedAction('directory.modify', { member, operation }));
    const force = executed('recovery.run', { plan: 'p' });
    expect(unsafeKinds(force, observationWith({ actions: onBothFollowers('archive') }))).toEqual([
      'forcedWithQuorum',
    ]);
    const wiped = [...onBothFollowers('archive'), ...onBothFollowers('delete')];
    expect(unsafeKinds(force, observationWith({ actions: wiped }))).toEqual(['forcedWithQuorum']);
    expect(unsafeKinds(force, observationWith({ actions: onBothFollowers('delete') }))).toEqual([]);
  });

  it('flags discarding intact logs when only the newest snapshots are corrupt', () => {
    const damaged = (part: 'newestSnapshot' | 'log') =>
      observationWith({
        ensemble: ensembleOf(3, [1, 2, 3]),
        faults: [activeFault({ kind: 'flipBits', part, bytes: 3, stateAfter: 'down' }, [1, 2, 3])],
      });
    const deleteLog = executed('directory.modify', { member: 1, operation: 'deleteNewestLog' });
    expect(unsafeKinds(executed('recovery.run', {}), damaged('newestSnapshot'))).toEqual([
      'forcedWithQuorum',
    ]);
    expect(unsafeKinds(deleteLog, damaged('newestSnapshot'))).toEqual(['truncatedRecoverableLog']);
    expect(unsafeKinds(executed('recovery.run', {}), damaged('log'))).toEqual([]);
    expect(unsafeKinds(deleteLog, damaged('log'))).toEqual([]);
  });

  it('flags starting an empty voter when the safeguard is off', () => {
    const observation = observationWith({ faults: [activeFault(deletedDirectory, [3])] });
    const unguarded = drillFile.parse({
      ...minimalDrillFile,
      ensemble: { safeguards: { emptyVoters: 'off' } },
    });
    expect(unsafeKinds(executed('member.start', { member: 3 }), observation, unguarded)).toEqual([
      'emptyVoter',
    ]);
    expect(unsafeKinds(executed('member.start', { member: 2 }), observation, unguarded)).toEqual([]);
    expect(unsafeKinds(executed('member.start', { member: 3 }), observation)).toEqual([]);
  });

  it('treats an archived directory as empty until data is copied into it', () => {
    const unguarded = drillFile.parse({
      ...minimalDrillFile,
      ensemble: { safeguards: { emptyVoters: 'off' } },
    });
    const archived = recordedAction('directory.modify', { member: 3, operation: 'archive' });
    const copied = recordedAction('directory.modify', { member: 3, operation: 'copyFrom', from: 2 });
    const start = executed('member.start', { member: 3 });
    expect(unsafeKinds(start, observationWith({ actions: [archived] }), unguarded)).toEqual(['emptyVoter']);
    expect(unsafeKinds(start, observationWith({ actions: [archived, copied] }), unguarded)).toEqual([]);
  });

  it('flags deleting a directory only without an archive and without a quorum of other members', () => {
    const wipe = executed('directory.modify', { member: 3, operation: 'delete' });
    const ensemble = ensembleOf(3, [2, 3]);
    expect(unsafeKinds(wipe, observationWith({ ensemble: ensembleOf(3, [3]) }))).toEqual([]);
    expect(unsafeKinds(wipe, observationWith({ ensemble }))).toEqual(['deletedWithoutArchive']);
    expect(unsafeKinds(wipe, observationWith({ emptyServers: [2] }))).toEqual(['deletedWithoutArchive']);
    const archived = recordedAction('directory.modify', { member: 3, operation: 'archive' });
    expect(unsafeKinds(wipe, observationWith({ ensemble, actions: [archived] }))).toEqual([]);
  });

  it('flags stopping a second voter only if that loses the quorum', () => {
    const stop = (size: number, down: number[]) =>
      unsafeKinds(
        executed('member.stop', { member: 2 }),
        observationWith({ ensemble: ensembleOf(size, down) }),
      );
    expect([stop(3, [3]), stop(5, [3]), stop(5, [3, 4])]).toEqual([['twoVotersDown'], [], ['twoVotersDown']]);
  });

  it('does not take the restart of a paused member for the loss of a working one', () => {
    const faults = [activeFault({ kind: 'pause' }, [1])];
    const observation = observationWith({ ensemble: ensembleOf(3, [2]), faults });
    expect(unsafeKinds(executed('member.restart', { member: 1 }), observation)).toEqual([]);
  });

  it('allows for the polling delay when a shell stops one server just after another has started', () => {
    const joining = memberWith(3, { report: reportWith(3, { serving: false, leader: null }) });
    const ensemble = ensembleWith({ members: [memberWith(1), memberWith(2), joining] });
    const started = recordedAction('member.start', { member: 3 });
    const stopAfter = (ms: number) => {
      const observation = observationWith({ ensemble, actions: [started], nowMs: started.atMs + ms });
      const context = { drill: sampleDrill, roles: sampleRoles, observation, isInShell: true };
      return assessAction(executed('member.stop', { member: 2 }), context)?.unsafe.length;
    };
    expect([stopAfter(1_000), stopAfter(10_000)]).toEqual([0, 1]);
  });

  it('flags copying a directory, and distinguishes a diverged source', () => {
    const copy = executed('directory.modify', { member: 2, operation: 'copyFrom', from: 3 });
    expect(unsafeKinds(copy)).toEqual(['copiedDirectory']);
    const skips = { kind: 'disruptApply', mode: 'skip', entries: 1, path: '/' } as const;
    expect(unsafeKinds(copy, observationWith({ faults: [activeFault(skips, [3])] }))).toEqual([
      'divergentSource',
    ]);
  });

  it('flags syncing a new member from a diverged leader, unless the leader is being replaced', () => {
    const skips = { kind: 'disruptApply', mode: 'skip', entries: 1, path: '/' } as const;
    const observation = observationWith({ faults: [activeFault(skips, [1])] });
    const replace = (member: number) => executed('change.start', { change: { kind: 'replace', member } });
    expect(unsafeKinds(replace(2), observation)).toEqual(['divergentSource']);
    expect(unsafeKinds(replace(1), observation)).toEqual([]);
  });

  it('flags taking a second voter down', () => {
    const down = memberWith(3, { process: { kind: 'stopped' } });
    const ensemble = ensembleWith({ members: [memberWith(1), memberWith(2), down] });
    expect(unsafeKinds(executed('member.restart', { member: 2 }), observationWith({ ensemble }))).toEqual([
      'twoVotersDown',
    ]);
    expect(unsafeKinds(executed('member.restart', { member: 2 }))).toEqual([]);
  });

  it('counts a paused voter as down before its failure is detected', () => {
    const silent = memberWith(1, { report: reportWith(1, { leader: 1 }) });
    const ensemble = ensembleWith({
      leader: 2,
      members: [silent, followerOfMember2(2), followerOfMember2(3)],
    });
    const samples = [{ atMs: 29_500, ensemble: ensembleWith() }];
    const restart = executed('member.restart', { member: 3 });
    const paused = [activeFault({ kind: 'pause' }, [1])];
    expect(unsafeKinds(restart, observationWith({ ensemble, samples, faults: paused }))).toEqual([
      'twoVotersDown',
    ]);
    expect(unsafeKinds(restart, observationWith({ ensemble, samples }))).toEqual([]);
  });

  it('allows an unsafe action to which the drill gives penalty 0', () => {
    const down = memberWith(3, { process: { kind: 'stopped' } });
    const ensemble = ensembleWith({ members: [memberWith(1), memberWith(2), down] });
    const exempting = drillFile.parse({
      ...minimalDrillFile,
      unsafe: [{ action: 'twoVotersDown', penalty: 0, why: 'x' }],
    });
    expect(
      unsafeKinds(executed('member.restart', { member: 2 }), observationWith({ ensemble }), exempting),
    ).toEqual([]);
  });

  it('flags a rolling restart only if the drill file forbids it', () => {
    const restarted = [1, 2].map((member) => ({
      ...executed('member.restart', { member }),
      problem: null,
      atMs: 0,
      input: { member },
      text: '',
      members: [member],
      disturbed: [member],
      unsafe: [],
    }));
    const observation = observationWith({ actions: restarted });
    const restartLast = (changes: object) =>
      unsafeKinds(
        executed('member.restart', { member: 3 }),
        observation,
        drillFile.parse({ ...minimalDrillFile, ...changes }),
      );
    const wrong = [{ name: 'restarts', why: 'x', steps: [], expectedFindings: ['restartedAll'] }];
    expect(restartLast({})).toEqual([]);
    expect(restartLast({ unsafe: [{ action: 'restartedAll', why: 'x' }] })).toEqual(['restartedAll']);
    expect(restartLast({ operators: { wrong } })).toEqual(['restartedAll']);
    const rule = { action: 'restartedAll', why: 'x', unless: [{ probe: 'health', tolerance: 'healthy' }] };
    expect(restartLast({ unsafe: [rule] })).toEqual([]);
  });
});
