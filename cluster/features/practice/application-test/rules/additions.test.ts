import { describe, expect, it } from 'vitest';
import { createSeededRandom } from '#base/seeded-random.ts';
import {
  expectationFrom,
  periodOf,
  type Request,
  record,
  type Script,
  type Session,
  startMs,
} from '../testing/scripted-record.ts';
import { compare } from './comparison.ts';

/** The fault follows the round's first step. */
function judge(control: Script, round: Script, steps = 60, controlSteps = 80) {
  const expectation = expectationFrom(record(control, controlSteps));
  const run = record(round, steps);
  run.markFault(startMs + 1);
  run.markDisturbed(startMs + 1);
  const compared = compare(expectation, run, periodOf(expectation, run));
  return { ...compared, kinds: compared.findings.map(({ kind }) => kind) };
}

describe('further ephemeral znodes', () => {
  const owning = (...instances: readonly (readonly string[])[]): readonly Session[] =>
    instances.map((owns, index) => ({ instance: index + 1, owns }));

  it.each([
    ['under a second name', [['/s/a']], [['/s/a']], [['/s/a', '/s/b']], ['duplicate']],
    [
      'under a second random parent',
      [['/s/kx/up']],
      [['/s/qz/up']],
      [['/s/qz/up', '/s/mr/up']],
      ['duplicate'],
    ],
    ['of a former standby', [['/s/a'], []], [['/s/a'], []], [['/s/a'], ['/s/b']], []],
    ['that the round had before its fault', [['/s/a']], [['/s/a', '/s/b']], [['/s/a', '/s/b']], []],
    ['in an unrelated place', [['/s/a']], [['/s/a']], [['/s/a', '/t/a']], []],
  ])('are judged %s', (_, control, before, after, expected) => {
    expect(
      judge(
        () => owning(...control),
        (step) => owning(...(step === 0 ? before : after)),
        16,
      ).kinds,
    ).toEqual(expected);
  });

  it('keep a round waiting while they are new, and appear in its summary', () => {
    const { kinds, isPending, evidence, isAlike } = judge(
      () => owning(['/s/a']),
      (step) => owning(step < 14 ? ['/s/a'] : ['/s/a', '/s/b']),
      16,
    );
    expect([kinds, isPending, isAlike, String(evidence)]).toEqual([
      [],
      true,
      false,
      '2 ephemeral znodes (1 in the control)',
    ]);
  });

  it('are usual if their number grows in the control', () => {
    const growing: Script = (step) =>
      owning(Array.from({ length: 1 + Math.floor(step / 10) }, (_, index) => `/s/${index}`));
    expect(judge(growing, growing, 120).kinds).toEqual([]);
  });
});

describe('the rate of a loop', () => {
  const write: Request = ['setData', '/beat'];
  const every =
    (period: number, phases: readonly number[]) =>
    (step: number): Session => ({
      sends: phases.flatMap((phase) => (step % period === phase ? [write] : [])),
    });
  const alone =
    (session: (step: number) => Session): Script =>
    (step) => [session(step)];

  it.each([[[1, 1]], [[1, 3]]])(
    'shows a second loop in the phases %j, after the round has waited',
    (phases) => {
      const [early, late] = [14, 60].map((steps) =>
        judge(alone(every(4, [1])), alone(every(4, phases)), steps),
      );
      expect([early?.kinds, early?.isPending]).toEqual([[], true]);
      expect(late?.findings.map(({ text }) => String(text))).toEqual([
        'The application sent setData on /beat 24 times in 12 s, and the control sends it 12 times.',
      ]);
    },
  );

  it('does not delay the round of a regular loop', () => {
    expect(judge(alone(every(4, [1])), alone(every(4, [1])), 12)).toMatchObject({
      kinds: [],
      isPending: false,
    });
  });

  it('shows the second loop of one of three instances, and lets one take over the work of another', () => {
    const instances =
      (...phases: readonly (readonly number[])[]): Script =>
      (step) =>
        phases.map((own, index) => ({ instance: index + 1, ...every(8, own)(step) }));
    const control = instances([1, 5], [2, 6], [3, 7]);
    expect(String(judge(control, instances([1, 5], [0, 2, 4, 6], [3, 7])).findings[0]?.text)).toContain(
      'instance 2.',
    );
    expect(judge(instances([1, 3, 5], [2, 4, 6]), instances([0, 1, 2, 3, 5], [4]), 120).kinds).toEqual([]);
  });

  it('is not compared for a loop without a pause, or with the start of one that slows down', () => {
    const tight = (count: number) => alone(() => ({ sends: Array.from({ length: count }, () => write) }));
    const slowing = alone((step) => every(step < 48 ? 2 : 16, [0])(step));
    expect([judge(tight(8), tight(20)).kinds, judge(slowing, alone(every(2, [0])), 80).kinds]).toEqual([
      [],
      [],
    ]);
  });

  it('is that of the write for a client that reads again while it waits for a lock', () => {
    const list: Request = ['getChildren', '/l'];
    const missed: Request = ['getData-watch', '/l/lock-0000000001', { error: 'noNode' }];
    const locking = (...reads: readonly Request[]) =>
      alone((step) => ({
        sends: step % 4 === 1 ? [['create-ephemeral-sequential', '/l/lock-0000000002'], ...reads] : [],
      }));
    expect(judge(locking(list), locking(list, missed, list)).kinds).toEqual([]);
  });

  it('tells two irregular loops from one', () => {
    const irregular = (seed: string, loops: number): Script => {
      const random = createSeededRandom(seed);
      const due = Array.from({ length: loops }, () => 1);
      return alone((step) => ({
        sends: due.flatMap((at, index) => {
          if (at > step) return [];
          due[index] = step + 2 + random.below(5);
          return [write];
        }),
      }));
    };
    const verdicts = ['a', 'b', 'c'].map((seed) =>
      [1, 2].map((loops) => judge(irregular(seed, 1), irregular(seed + loops, loops)).kinds),
    );
    expect(verdicts).toEqual(Array(3).fill([[], ['extraRequests']]));
  });

  const arrivals = (seed: string, loops: number): Script => {
    const random = createSeededRandom(seed);
    return alone(() => ({
      sends: Array.from({ length: 10 * loops }).flatMap(() => (random.below(40) === 0 ? [write] : [])),
    }));
  };

  it('is counted for longer if the requests arrive at random', () => {
    const found = (loops: number) =>
      [...'abcde'].filter(
        (seed) => judge(arrivals(seed, 1), arrivals(seed + loops, loops), 200, 240).kinds.length > 0,
      ).length;
    expect(found(1)).toBe(0);
    // The count shows about nine of ten such loops.
    expect(found(2)).toBeGreaterThanOrEqual(4);
    expect(judge(arrivals('a', 1), arrivals('a2', 2), 60, 240)).toMatchObject({ kinds: [], isPending: true });
  });

  it.each([16, 9])('is undecided if a short control fits one loop and two: %i in 8 s', (count) => {
    const { kinds, notes, isPending } = judge(
      alone(every(16, [0, 1, 2, 3])),
      alone(
        every(
          32,
          Array.from({ length: count }, (_, index) => Math.floor((index * 32) / count)),
        ),
      ),
      240,
    );
    expect([kinds, isPending, notes.join()]).toEqual([[], false, expect.stringMatching(/^Not decided: /)]);
  });
});

describe('a loop without pauses', () => {
  /** Each step has `count` requests, and the first of them have these `overlaps`. */
  const tight = (count: number, overlaps: readonly number[] = []): Session => ({
    sends: Array.from({ length: count }, (_, index) => [
      'setData',
      '/beat',
      { overlaps: overlaps[index] ?? 0 },
    ]),
  });
  const [single, halfOverlapping] = [tight(8), tight(8, [1, 1, 1, 1])];

  it.each<[string, readonly Session[], Script, readonly string[]]>([
    ['many of its requests overlap', [single], () => [halfOverlapping], ['extraRequests']],
    ['some overlap and its rate has risen', [single], () => [tight(16, [1])], ['extraRequests']],
    ['a few overlap at the same rate', [single], () => [tight(8, [1])], []],
    ['they overlap as deeply as those of a timer', [single], () => [tight(8, [3, 2, 1])], []],
    ['they overlap in the control too', [tight(8, [1])], () => [halfOverlapping], []],
    ['they overlap only at the end', [single], (step) => [step < 50 ? single : tight(30, [1])], []],
    ['one session has taken over from another', [single, single], () => [halfOverlapping], ['activity']],
  ])('is judged if %s', (_, control, round, expected) => {
    expect(judge(() => control, round).kinds).toEqual(expected);
  });

  it('keeps a round waiting only while its requests overlap', () => {
    const isPending = (round: Session) =>
      judge(
        () => [single],
        () => [round],
        16,
      ).isPending;
    expect([single, halfOverlapping].map(isPending)).toEqual([false, true]);
  });
});

describe('an error', () => {
  const [write, conflict]: readonly [Request, Request] = [
    ['setData', '/offset'],
    ['setData', '/offset', { outcome: 'refused', error: 'badVersion' }],
  ];
  const sending =
    (requests: (step: number) => readonly Request[], sessions = 1): Script =>
    (step) =>
      Array.from({ length: sessions }, () => ({ sends: step % 4 === 1 ? requests(step) : [] }));
  const [healthy, conflicting] = [() => [write], () => [conflict, write]];

  it.each([
    ['persists', sending(healthy), sending(conflicting), ['error']],
    ['has ended', sending(healthy), sending((step) => (step < 40 ? [conflict, write] : [write])), []],
    [
      'occurs in the control',
      sending((step) => (step === 9 ? [conflict, write] : [write])),
      sending(conflicting),
      [],
    ],
    ['follows from several writers', sending(healthy, 2), sending(conflicting, 2), []],
  ])('is judged if it %s', (_, control, round, expected) => {
    expect(judge(control, round)).toMatchObject({ kinds: expected, isPending: false });
  });

  it('keeps a round waiting while it may persist', () => {
    expect(judge(sending(healthy), sending(conflicting), 16)).toMatchObject({ kinds: [], isPending: true });
  });

  it('is named for a loop that continues without success', () => {
    expect(
      judge(
        sending(healthy),
        sending(() => [conflict]),
      ).findings.map(({ kind, text }) => `${kind}: ${text}`),
    ).toEqual([
      'activity: setData on /offset has failed 15 times in 14 s since the fault, with the result "BadVersion".',
    ]);
  });
});
