import { describe, expect, it } from 'vitest';
import { type OperatorAction, textIn } from '#api/drills/drills.ts';
import { renderHtmlReport } from '../report/html-report.ts';
import { evaluateRun } from '../scoring/evaluate-run.ts';
import type { RunRecord } from '../scoring/run-record.ts';
import { endStateWith, injectedAtMs, recordWith } from '../testing/sample.ts';
import type { TrailSample } from './locate-write.ts';

const zxid = (epoch: number, counter: number) => epoch * 2 ** 32 + counter;
const [old, newest] = [zxid(1, 10), zxid(1, 90)];
const at = (seconds: number) => injectedAtMs + seconds * 1_000;

/** Each member is its zxid while it is down, or `[zxid, leader, term]` while it serves. */
const sample = (seconds: number, ...members: readonly (number | readonly number[])[]): TrailSample => ({
  atMs: at(seconds),
  members: members.map((state, index) => {
    const [last = 0, leader, term] = [state].flat();
    const serves = leader === undefined || term === undefined ? null : { leader, term };
    return { id: index + 1, isRunning: serves !== null, isWorking: serves !== null, serves, zxid: last };
  }),
});

function action(seconds: number, command: string, member: number, path?: string): OperatorAction {
  const input = { member, ...(path && { path }) };
  const text = `${command.replace(/.*\./, '')} ${member}`;
  return {
    atMs: at(seconds),
    command,
    input,
    text,
    outcome: 'done',
    problem: null,
    members: [member],
    disturbed: [],
    unsafe: [],
  };
}
const start = (seconds: number, member: number) => action(seconds, 'member.start', member);
const clear = (seconds: number, member: number) =>
  action(seconds, 'serverFile.moveAside', member, 'data/version-2');
const edit = (seconds: number, member: number) => action(seconds, 'serverFile.write', member, 'data/myid');

const sentencesOf = (changes: Partial<RunRecord>) =>
  evaluateRun(recordWith(changes)).mistakes?.map(({ sentence }) => textIn(sentence, 'en'));

describe('a loss', () => {
  const base = recordWith({});
  const write = {
    path: '/a',
    serial: 'a.1',
    zxid: String(zxid(1, 50)),
    acknowledgedAtMs: base.startedWallMs + at(-2),
  };
  const verdict = base.verdict && { ...base.verdict, lost: [write], lostCount: 159 };
  const before = [sample(-2, [newest, 3, 1], [newest, 3, 1], [newest, 3, 1]), sample(1, old, old, newest)];
  const stale = (term: number) => [zxid(term, 95), 1, term];
  const cleared = {
    verdict,
    actions: [clear(91, 3), start(95, 1), start(97, 2)],
    trail: [...before, sample(91.2, old, old, 0), sample(99, stale(2), stale(2), 0)],
  };

  it('names the clearing of the only member with the writes, and marks it as unsafe', () => {
    const report = evaluateRun(
      recordWith({ ...cleared, dataEvidence: { clientChanges: [], copy: 'members/3/copy' } }),
    );
    const sentence = 'At +1:31 you cleared member 3, the only member with these 159 writes.';
    expect(sentencesOf(cleared)).toEqual([sentence]);
    expect(report.actions.map(({ unsafe }) => unsafe.length)).toEqual([1, 0, 0]);
    const page = renderHtmlReport(report, [], 'en');
    for (const text of [sentence, 'members/3/copy', '159 writes are on no member'])
      expect(page).toContain(text);
    expect(page).not.toMatch(/No unsafe action|most complete copy/);
  });

  it.each([1, 2])('names the start that completes a stale quorum in epoch %i', (term) => {
    const actions = [start(10, 1), start(20, 2), start(30, 3)];
    const trail = [
      ...before,
      sample(21, stale(term), stale(term), newest),
      sample(32, stale(term), stale(term), stale(term)),
    ];
    expect(sentencesOf({ verdict, actions, trail })).toEqual([
      'At +0:20 you started member 2, which let a quorum form without these 159 writes. Only member 3 had that data.',
    ]);
  });

  it('names the start of the last holder if the incident has left a stale quorum', () => {
    const trail = [
      ...before,
      sample(2, stale(2), stale(2), newest),
      sample(32, stale(2), stale(2), stale(2)),
    ];
    expect(sentencesOf({ verdict, actions: [start(30, 3)], trail })?.[0]).toMatch(
      /^At \+0:30 you started member 3, which joined/,
    );
  });

  it('does not blame a clearing that was undone', () => {
    const trail = [
      ...before,
      sample(6, old, old, 0),
      sample(9, old, old, newest),
      sample(21, stale(2), stale(2), newest),
    ];
    const actions = [clear(5, 3), action(8, 'serverFile.moveBack', 3), start(10, 1), start(20, 2)];
    expect(sentencesOf({ verdict, actions, trail })?.[0]).toMatch(/^At \+0:20 you started member 2/);
  });

  it("names a client's request that left no action", () => {
    const dataEvidence = {
      clientChanges: [{ path: '/a', operation: 'delete', atMs: at(40) }],
      copy: null,
    } as const;
    expect(sentencesOf({ verdict, actions: [], dataEvidence })?.[0]).toMatch(
      /^At \+0:40 you chose to delete \/a/,
    );
  });

  it('names the action on a harmed znode whose request the log no longer has', () => {
    const deletion = { ...action(40, 'znode.delete', 0, '/mail'), members: [] };
    const endState = endStateWith({
      harm: [{ kind: 'znodes' as const, what: 'Missing.', path: '/mail/a' }],
      unknown: [],
    });
    expect(sentencesOf({ endState, actions: [start(5, 1), deletion] })?.[0]).toMatch(
      /^At \+0:40 .*\/mail\/a/,
    );
  });

  it('names candidates if the evidence has no step', () => {
    expect(sentencesOf({ verdict, actions: [start(5, 1)], trail: [] })?.[0]).toMatch(
      /does not single out one step.*\+0:05 start 1/,
    );
  });
});

describe('a member that does not work', () => {
  const solutions = [[edit(0, 1), start(0, 1)]];
  const serving = [newest, 3, 1];
  const failed = {
    solutions,
    ending: { kind: 'notRecovered', why: 'The operator gave up.' },
    recoveredAtMs: null,
    trail: [sample(1, old, serving, serving)],
  } as const;

  it.each<[string, OperatorAction[], RegExp]>([
    [
      'a step on the wrong member',
      [edit(10, 2), start(20, 1)],
      /^At \+0:10 .* but it was member 1 that needed/,
    ],
    ['a step that is left out', [edit(10, 1)], /^You left out a step of the repair: start 1\./],
    ['a step that comes too early', [start(10, 1), edit(20, 1)], /^At \+0:10 you started member 1 before/],
    [
      'a stop that is added',
      [edit(5, 1), start(10, 1), action(20, 'member.stop', 1)],
      /^At \+0:20 you stopped/,
    ],
    ['only a candidate after the right steps', [edit(5, 1), start(10, 1)], /does not single out one step/],
  ])('names %s', (_, actions, sentence) => {
    expect(sentencesOf({ ...failed, actions })).toEqual([expect.stringMatching(sentence)]);
  });

  it.each([
    [{ folder: '/dev/shm' }, /^At \+0:05 you edited .* member 1 is now in a temporary folder\.$/],
    [{}, /Muster found member 1 unsafe to restart\.$/],
  ])('does not say that it failed a restart that it passed, with the harm %j', (details, sentence) => {
    const harm = [{ kind: 'restart' as const, what: 'Unsafe.', members: [1], ...details }];
    const run = { solutions: [[clear(0, 1), start(0, 1)]], actions: [edit(5, 1), start(10, 1)] };
    expect(
      sentencesOf({ ...run, endState: endStateWith({ harm, unknown: [], hasRestarted: true }) }),
    ).toEqual([expect.stringMatching(sentence)]);
  });

  it('blames nothing in a run that has recovered by other means', () => {
    expect(sentencesOf({ solutions, actions: [clear(5, 1), start(10, 1)] })).toEqual([]);
  });
});
