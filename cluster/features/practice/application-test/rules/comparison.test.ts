// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { sampleSize } from '#build/sample-size.ts';
import { watchBits } from '#engine/observation/watched-paths.ts';
import {
  ended,
  endWith,
  expectationFrom,
  findingsOf,
  periodOf,
  type Request,
  record,
  type Script,
  type Session,
  sequential,
} from '../testing/scripted-record.ts';
import { compare } from './comparison.ts';
import { expectationOf, hasEvidence } from './expectation.ts';
import { confirmFindings, mayBeVoluntary } from './longer-control.ts';
import { chooseRounds } from './rounds.ts';
import type { RunRecord } from './run-record.ts';

const numRuns = sampleSize({ quick: 25, full: 150 });
const judge = (control: Script, round: Script) => findingsOf(expectationFrom(record(control)), record(round));
const kinds = (control: Script, round: Script) => judge(control, round).map(({ kind }) => kind);

describe('what an application holds', () => {
  const word = (seed: number) => String(seed).replace(/\d/g, (digit) => 'ghijklmnop'.charAt(Number(digit)));
  const places = fc.constantFrom<(seed: number) => string>(
    (seed) => `/services/10.0.0.1:${seed}`,
    (seed) => `/services/${word(seed)}`,
    (seed) => `/workers/${seed}/alive`,
    (seed) => `/workers/${word(seed)}/alive`,
    (seed) => sequential(`/election/_c_${seed}abc-latch-`, seed),
  );

  it('is missing once for each instance that has not returned, however the instances are named', () => {
    const returns = fc.array(fc.boolean(), { minLength: 1, maxLength: 4 });
    fc.assert(
      fc.property(places, fc.constantFrom('owns', 'watches'), returns, (place, holds, returned) => {
        const control = () => returned.map((_, index) => ({ [holds]: [place(1_000 + index)] }));
        const round = () =>
          returned.map((isBack, index) => ({ [holds]: isBack ? [place(7_000 + index)] : [] }));
        const lost = returned.filter((isBack) => !isBack).length;
        const counts = judge(control, round).map(({ text }) => Number.parseInt(String(text), 10));
        expect(counts).toEqual(lost === 0 ? [] : [lost]);
      }),
      { numRuns },
    );
  });

  it('includes the watch of each replica, and many missing ones take one line', () => {
    const paths = Array.from({ length: 300 }, (_, index) => `/${word(index)}/config`);
    const findings = judge(
      () => [{ watches: paths }, { watches: paths }],
      () => [{ watches: paths }, {}],
    );
    expect(findings.map(({ text }) => String(text))).toEqual([
      '300 watches are missing: /g/config, /h/config, /i/config and 297 more. Under those parents, the application has 300, and the control 600.',
    ]);
  });

  it('must stay, and must belong to a connected session', () => {
    const control = () => [{ owns: ['/a/b'] }];
    expect(kinds(control, (step) => [{ owns: step === 50 ? [] : ['/a/b'] }])).toEqual(['registration']);
    expect(kinds(control, () => [{ owns: ['/a/b'], isAway: true }])).toEqual(['registration']);
  });

  it('omits a watch that the client has checked or does not use', () => {
    const checked = () => [{ watches: ['/a'], bits: watchBits.change | watchBits.checked }];
    expect([kinds(checked, () => [{}]), kinds(() => [{ watches: ['/a'] }], checked)]).toEqual([[], []]);
    const control = record(() => [{ watches: ['/barrier'] }]);
    expect(hasEvidence(expectationOf(control, endWith(control, ['/barrier'])))).toBe(false);
  });

  it.each([
    ['children', 'change', 'The child watch on /a is missing, and a data watch does not replace it.'],
    ['change', 'children', 'The data watch on /a is missing, and a child watch does not replace it.'],
    ['children', 'persistent', ''],
    ['children', 'creation', ''],
  ] as const)('compares a watch of the kind %s with one of the kind %s', (before, after, text) => {
    const watching = (kind: keyof typeof watchBits) => [{ watches: ['/a'], bits: watchBits[kind] }];
    const findings = judge(
      () => watching(before),
      (step) => watching(step < 8 ? before : after),
    );
    expect(findings.map((it) => String(it.text).slice(-text.length))).toEqual(text === '' ? [] : [text]);
  });

  it.each([
    ['change', 'idleWatch'],
    ['persistent', 'watcher'],
  ] as const)('lacks a %s watch to which the application has not reacted as %s', (kind, expected) => {
    const control = record(() => [{ watches: ['/cache'], bits: watchBits[kind] }]);
    const expectation = expectationOf(control, { ...endWith(control), hasReacted: () => false });
    expect(
      findingsOf(
        expectation,
        record(() => [{}]),
      ),
    ).toMatchObject([{ kind: expected }]);
  });

  it('has separate findings for the accepted paths and for their siblings', () => {
    const expectation = expectationFrom(record(() => [{ watches: ['/packages', '/aliases', '/roles'] }]));
    const run = record(() => [{ watches: ['/roles'] }]);
    const { findings } = compare(expectation, run, {
      ...periodOf(expectation, run),
      acceptsPath: (path) => path === '/packages',
    });
    expect(findings.map(({ paths, text }) => [paths, String(text).split('.')[0]])).toEqual([
      [['/aliases'], '1 watch is missing: /aliases'],
      [['/packages'], '1 watch is missing: /packages'],
    ]);
  });

  it.each([
    ['/l/lock-0000000001', '1 contender is missing in the lock /l.'],
    ['/e/latch-0000000001', '1 candidate is missing in /e.'],
  ])('is named after the role of %s', (path, text) => {
    const [finding] = judge(
      () => [{ owns: [path] }],
      () => [{}],
    );
    expect([finding?.kind, String(finding?.text)]).toEqual(['candidate', expect.stringContaining(text)]);
  });

  it('names the path that the round has had, and says so if any of several can be the missing one', () => {
    const [moved] = judge(
      () => [{ owns: ['/s/w-1'] }],
      (step) => [{ owns: step < 8 ? ['/s/w-2'] : [] }],
    );
    const [flapping] = judge(
      () => [{ owns: ['/s/a', '/s/b'] }],
      (step) => [{ owns: step === 50 ? ['/s/a'] : ['/s/a', '/s/b'] }],
    );
    expect(moved?.paths).toEqual(['/s/w-2']);
    expect(String(flapping?.text)).toContain('missing: one of /s/a, /s/b.');
  });
});

/** Takes a lock every `period` steps, and holds it for `held` steps. */
function locker(step: number, { period, held, id }: Record<'period' | 'held' | 'id', number>): Session {
  const path = sequential('/l/lock-', 10 * Math.floor(step / period) + id);
  const phase = step % period;
  const sends: Request[] =
    phase === 0 ? [['create-ephemeral-sequential', path]] : phase === held ? [['delete', path]] : [];
  return { owns: phase < held ? [path] : [], sends };
}

describe('what an application repeats', () => {
  const loops = fc
    .record({ period: fc.integer({ min: 2, max: 8 }), held: fc.integer({ min: 1, max: 7 }) })
    .filter(({ period, held }) => held < period);
  const phases = fc.array(fc.nat(7), { minLength: 3, maxLength: 3 });

  it('passes in any phase of its loops, and fails if one instance stops', () => {
    fc.assert(
      fc.property(loops, fc.integer({ min: 1, max: 3 }), phases, (loop, instances, shifts) => {
        const shifted = (step: number) =>
          shifts.slice(0, instances).map((shift, id) => locker(step + shift, { ...loop, id }));
        expect(kinds(shifted, (step) => shifted(step + 3))).toEqual([]);
        expect(kinds(shifted, (step) => (step < 8 ? shifted(step) : shifted(step).with(0, {})))).toContain(
          'activity',
        );
      }),
      { numRuns },
    );
  });

  it('does not include the requests of its start', () => {
    const start: Script = (step) => [{ sends: step < 6 ? [['getData', '/config']] : [] }];
    expect(hasEvidence(expectationFrom(record(start)))).toBe(false);
  });

  it('does not include the requests with which it creates a container again', () => {
    const sends: Request[] = [
      ['exists', '/l'],
      ['create-container', '/l/locks'],
    ];
    expect(hasEvidence(expectationFrom(record(() => [{ sends }])))).toBe(false);
  });

  it.each([
    [['a', 'b'], ['activity']],
    [['a', 'b', 'c', 'd', 'e'], []],
  ])('is compared for each of the siblings %j only if they are few', (names, expected) => {
    const writer =
      (used: readonly string[]): Script =>
      (step) => [{ sends: [['setData', `/keys/${used[step % used.length]}`]] }];
    expect(kinds(writer(names), writer(names.slice(1)))).toEqual(expected);
  });

  it('may end if a longer control ends it too', () => {
    const writer =
      (steps: number): Script =>
      (step) => [{ sends: step < steps ? [['setData', '/job']] : [] }];
    const run = record(writer(60), 90);
    const expectation = expectationFrom(record(writer(60)));
    const findings = findingsOf(expectation, run);
    expect(mayBeVoluntary(findings, run, expectation)).toBe(true);
    const against = (control: RunRecord) =>
      confirmFindings(
        { findings, period: periodOf(expectation, run), record: run },
        { record: control, end: endWith(control) },
      ).findings;
    expect([against(record(writer(60), 130)), against(record(writer(130), 130))]).toEqual([[], findings]);
  });

  it.each([
    ['has given up its znode', [], true],
    ['has only replaced its znode', ['/services/a'], false],
  ])(
    'may excuse a missing watch only of an application that has released something: it %s',
    (_, owns, expected) => {
      const whole = { owns: ['/services/a'], watches: ['/config/a'] };
      const run = record((step) => [
        step < 20 ? whole : { owns, sends: step === 20 ? [['delete', '/services/a']] : [] },
      ]);
      const expectation = expectationFrom(record(() => [whole]));
      const findings = findingsOf(expectation, run);
      expect(findings.map(({ kind }) => kind)).toContain('watcher');
      expect(mayBeVoluntary(findings, run, expectation)).toBe(expected);
    },
  );
});

describe('a sequential znode', () => {
  const owning =
    (prefix: string, ...sequences: readonly (readonly number[])[]): Script =>
    () =>
      sequences.map((own) => ({ owns: own.map((sequence) => sequential(prefix, sequence)) }));

  it.each([
    ['a session behind itself', '/l/lock-', [[1]], [[1, 2]], ['ownLock']],
    ['a second registration', '/s/worker-', [[1], [2]], [[3, 4], [5]], ['duplicate']],
    ['a read lock behind its own write lock', '/l/a__rlock__', [[1]], [[1, 2]], []],
    ['threads that share a session', '/l/lock-', [[1, 2]], [[3, 4]], []],
    ['an instance that has taken over', '/s/shard-', [[1], [2]], [[3, 4], []], []],
  ])('is judged for %s', (_, prefix, control, round, expected) => {
    expect(kinds(owning(prefix, ...control), owning(prefix, ...round))).toEqual(expected);
  });

  it('is not one whose name the client has only copied', () => {
    const copies: Script = (step) => [
      {
        ...owning('/taken/entry-', [1, 2])(step)[0],
        sends: [['create-ephemeral', sequential('/taken/entry-', 2)]],
      },
    ];
    expect(kinds(owning('/taken/entry-', [1]), copies)).toEqual([]);
  });

  const producer =
    (checksums: (step: number) => number | null, lostStep = -1): Script =>
    (step) => {
      const checksum = checksums(step);
      const outcome = step === lostStep ? 'lost' : 'answered';
      return [
        {
          sends:
            checksum === null
              ? []
              : [['create-sequential', sequential('/q/item-', step), { checksum, outcome }]],
        },
      ];
    };

  it.each([
    ['repeats the data', (step: number) => step, (step: number) => Math.max(step, 1), ['duplicate']],
    ['goes on with other data', (step: number) => step, (step: number) => step, []],
    ['always writes the same data', () => 1, () => 1, []],
    [
      'creates more than the control',
      (step: number) => (step < 1 ? 7 : null),
      (step: number) => (step < 2 ? step : null),
      ['duplicate'],
    ],
  ])('whose reply was lost is judged if the client %s', (_, control, round, expected) => {
    expect(kinds(producer(control), producer(round, 0))).toEqual(expected);
  });

  it.each([
    [1, []],
    [3, ['duplicate']],
  ])('that is repeated in step 2 and deleted in step %i is judged', (deletedStep, expected) => {
    const creates = producer((step) => (step === 1 ? null : Math.max(step, 2)), 0);
    const removal: Request = ['delete', sequential('/q/item-', 0)];
    const round: Script = (step) => (step === deletedStep ? [{ sends: [removal] }] : creates(step));
    expect(
      kinds(
        producer((step) => step),
        round,
      ),
    ).toEqual(expected);
  });
});

describe('the end of a process', () => {
  const service = () => record(() => [{ owns: ['/a/b'] }]);
  const job = (sends: readonly Request[] = [['setData', '/result']]) => record(() => [{ sends }], 1);

  it.each([
    ['a service that crashes', service(), ended(service(), 1), ['exit']],
    ['a service that ends', service(), ended(service(), 0), ['exit']],
    ['a service that is restarted', service(), ended(service(), 1, true), []],
    ['a job that ends', ended(job(), 0), ended(job(), 0), []],
    ['a job that hangs', ended(job(), 0), job(), ['exit']],
    ['a job that omits its write', ended(job(), 0), ended(job([]), 0), ['activity']],
  ])('is judged for %s', (_, control, round, expected) => {
    expect(findingsOf(expectationFrom(control), round).map(({ kind }) => kind)).toEqual(expected);
  });
});

describe('the rounds', () => {
  const application = (znodes: number) =>
    expectationFrom(
      record((step) => {
        const reads = Array.from(
          { length: znodes },
          (_, index): Request => ['getData-watch', `/data/${index}`],
        );
        const start: Request[] = [['setData', '/version'], ...reads];
        return [{ sends: step === 0 ? start : [['setData', '/heartbeat']] }];
      }),
    );

  it.each([1, 2_000])('follow the kinds of requests and the session timeout, with %i znodes', (znodes) => {
    const rounds = chooseRounds(application(znodes), 'observed');
    expect(
      rounds
        .filter(({ omission }) => omission === undefined)
        .map(({ name, fault }) => ('durationMs' in fault ? `${name} ${fault.durationMs}` : name)),
    ).toEqual([
      ...['disconnect', 'leader', 'lose-setData', 'lose-setData-later', 'lose-getData-watch'],
      ...['expire', 'cut 12000', 'quorum 9000'],
    ]);
  });

  it('lose only the replies to repeated requests of a client that is running already', () => {
    const lost = chooseRounds(application(1), 'unobserved').filter(({ fault }) => fault.kind === 'lostReply');
    expect(lost.map(({ fault }) => fault)).toEqual([
      { kind: 'lostReply', request: 'setData', isFirst: false },
    ]);
  });
});
