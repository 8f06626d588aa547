import { describe, expect, it } from 'vitest';
import { type OperatorAction, textIn } from '#api/drills/drills.ts';
import { checkMessages } from '#i18n/messages/check.en.ts';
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

  it('calls a clearing that other files follow a replacement', () => {
    const actions = [clear(91, 3), action(93, 'shell.copyDatabase', 3), start(95, 1), start(97, 2)];
    expect(sentencesOf({ ...cleared, actions })?.[0]).toMatch(
      /^At \+1:31 you replaced the data files of member 3,/,
    );
  });

  describe('of writes that every member has in its log', () => {
    const order = { ...write, path: '/shop/orders/order-1-' };
    const run = { verdict: verdict && { ...verdict, lost: [order] }, trail: before.slice(0, 1), actions: [] };
    const deletion = {
      path: '/shop/orders',
      operation: 'delete',
      isBelow: true,
      atMs: at(40),
      zxid: '4294967400',
    } as const;

    it('names the deletion, and restores the subtree to just before it', () => {
      const report = evaluateRun(
        recordWith({ ...run, dataEvidence: { clientChanges: [deletion], copy: null } }),
      );
      expect(
        report.mistakes.flatMap(({ sentence, advice }) =>
          [sentence, advice ?? ''].map((it) => textIn(it, 'en')),
        ),
      ).toEqual([
        'At +0:40 you chose to delete znodes under /shop/orders through a client, which removed or overwrote these 159 writes on every member.',
        expect.stringContaining(
          '`muster backup restore --path /shop/orders --before 0x100000068 --existing keep`',
        ),
      ]);
      expect(report.writesAtRisk).toBeUndefined();
    });

    it('names a deletion that a client noticed before it was restored', () => {
      const broken = [checkMessages.missingAfterWrite({ process: 'web-1', key: order.path, zxid: '1' })];
      const dataEvidence = { clientChanges: [deletion], copy: null };
      expect(sentencesOf({ verdict: base.verdict && { ...base.verdict, broken }, dataEvidence })).toEqual([
        expect.stringMatching(/through a client\. The znodes are back/),
      ]);
    });

    it('names a restore of the whole tree', () => {
      const restore = { ...action(30, 'backup.restore', 0), members: [] };
      expect(sentencesOf({ ...run, actions: [restore] })?.[0]).toMatch(/^At \+0:30 you chose to restore/);
    });

    it('does not say that the members still have them if it finds no request', () => {
      expect(evaluateRun(recordWith(run)).writesAtRisk).toBeUndefined();
      expect(sentencesOf(run)?.[0]).toMatch(/^The members applied these 159 writes, but a later change/);
    });
  });

  it('does not blame a request that came after the service had lost the write', () => {
    const clientChanges = [{ path: '/a', operation: 'setData', atMs: at(120) }] as const;
    expect(sentencesOf({ ...cleared, dataEvidence: { clientChanges, copy: null } })).toEqual(
      sentencesOf(cleared),
    );
  });

  it('names both a clearing and the deletion of another subtree', () => {
    const clientChanges = [{ path: '/mail', operation: 'delete', atMs: at(120) }] as const;
    const endState = endStateWith({
      harm: [{ kind: 'znodes', what: 'Missing.', path: '/mail/a' }],
      unknown: [],
    });
    expect(sentencesOf({ ...cleared, endState, dataEvidence: { clientChanges, copy: null } })).toEqual([
      expect.stringMatching(/you cleared member 3/),
      expect.stringMatching(/you chose to delete \/mail through a client/),
    ]);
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

describe('a step after the decisive one', () => {
  const modify = (seconds: number, operation: string) => ({
    ...action(seconds, 'directory.modify', 1),
    input: { member: 1, operation },
  });
  const charged = (step: OperatorAction, kind: 'deletedWithoutArchive' | 'twoVotersDown') => ({
    ...step,
    unsafe: [{ kind, penalty: 6, why: 'Unsafe.' }],
  });
  const serving = [newest, 3, 1];
  const chargesOf = (...later: readonly OperatorAction[]) =>
    evaluateRun(
      recordWith({
        actions: [action(10, 'member.stop', 2), ...later, start(30, 1)],
        solutions: [[action(0, 'member.stop', 1), modify(0, 'archive'), start(0, 1)]],
        trail: [sample(0, serving, serving, serving), sample(11, serving, newest, serving)],
        ending: { kind: 'notRecovered', why: 'The operator gave up.' },
        recoveredAtMs: null,
      }),
    ).actions.flatMap(({ unsafe }) => unsafe.map(({ kind }) => kind));

  it('keeps the charge for what it did itself', () => {
    expect(
      chargesOf(action(15, 'member.stop', 1), charged(modify(20, 'delete'), 'deletedWithoutArchive')),
    ).toEqual(['decisiveStep', 'deletedWithoutArchive']);
  });

  it('is not charged for the state that the decisive step has caused, if a solution has it', () => {
    expect(chargesOf(charged(action(15, 'member.stop', 1), 'twoVotersDown'), modify(20, 'archive'))).toEqual([
      'decisiveStep',
    ]);
  });
});
