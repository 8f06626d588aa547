// @module-tag sampled
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ClientLane, ClientSpan, LaneMark, Lanes, MemberSpan, WriteSpan } from '../history/timeline.ts';
import { describeTimeline } from './describe-timeline.ts';
import { boundsText, sumOf, writeStops } from './interruptions.ts';
import { savedTimeline } from './saved-timeline.ts';
import { clientOutcomes, storyEvents } from './story.ts';

const range = { fromMs: 0, toMs: 60_000 };
const period = { fromMs: 1_000, toMs: Number.POSITIVE_INFINITY };

/** Each span lasts until the next one begins. */
const spansFrom = <Value>(...changes: readonly (readonly [number, Value])[]) =>
  changes.map(([fromMs, value], index) => ({
    ...value,
    fromMs,
    toMs: changes[index + 1]?.[0] ?? range.toMs,
  }));

const writes = (...changes: readonly (readonly [number, WriteSpan['state']])[]) =>
  spansFrom(...changes.map(([atMs, state]) => [atMs, { state }] as const));

const mark = (kind: LaneMark['kind'], atMs: number, text: string = kind, members = [1]): LaneMark => ({
  kind,
  atMs,
  members,
  label: text,
  text,
  by: null,
});

function lanesWith(parts: Partial<Lanes>): Lanes {
  return {
    ...range,
    engine: 'raft',
    recorded: range,
    writes: [],
    members: [],
    clients: [],
    marks: [],
    isCoarse: false,
    ...parts,
  };
}

const described = (lanes: Lanes) => describeTimeline(lanes, { engine: 'raft', localize: String });
const looks = (lanes: Lanes, lane: number) =>
  described(lanes).lanes[lane]?.spans.map(({ style, label }) => `${style} ${label}`);

describe('a stop of the writes', () => {
  it.each([
    ['1.1 s', writes([0, 'available'], [1_000, 'stopped'], [2_100, 'available'])],
    [
      '0.2 to 5 s',
      writes(
        [0, 'available'],
        [1_000, 'unknown'],
        [5_000, 'stopped'],
        [5_200, 'unknown'],
        [6_000, 'available'],
      ),
    ],
    ['≤ 5 s', writes([0, 'available'], [1_000, 'unknown'], [6_000, 'available'])],
    ['≥ 59 s', writes([0, 'available'], [1_000, 'stopped'])],
  ])('lasts %s in its lane and in the account', (text, spans) => {
    const lanes = lanesWith({ writes: spans, marks: [mark('election', 6_000)] });
    expect(String(boundsText(sumOf(writeStops(lanes))))).toBe(text);
    expect(described(lanes).lanes[0]?.spans[1]?.label).toBe(`Stopped ${text}`);
  });

  it('is not assumed for an unobserved time without an election', () => {
    expect(
      writeStops(lanesWith({ writes: writes([0, 'available'], [1_000, 'unknown'], [6_000, 'available']) })),
    ).toEqual([]);
  });

  it('has bounds that contain its true length, whatever was not observed', () => {
    const seconds = fc.array(fc.record({ isStopped: fc.boolean(), isObserved: fc.boolean() }), {
      maxLength: 50,
    });
    fc.assert(
      fc.property(seconds, (all) => {
        const states = all.map(
          ({ isStopped, isObserved }, index) =>
            [1_000 * (index + 1), isObserved ? (isStopped ? 'stopped' : 'available') : 'unknown'] as const,
        );
        const marks = all.flatMap(({ isStopped }, index) =>
          isStopped ? mark('election', 1_000 * (index + 2)) : [],
        );
        const spans = writes([0, 'available'], ...states, [1_000 * (all.length + 1), 'available']);
        const { minMs, maxMs } = sumOf(writeStops(lanesWith({ writes: spans, marks })));
        expect(minMs).toBeLessThanOrEqual(1_000 * marks.length);
        expect(maxMs).toBeGreaterThanOrEqual(1_000 * marks.length);
      }),
    );
  });
});

describe('the events of an account', () => {
  it('are all listed, with the repair that has ended the outage', () => {
    const later = [20, 25, 30, 35, 40].map((second) => mark('repair', second * 1_000, `start at ${second}`));
    const lanes = lanesWith({
      writes: writes([0, 'available'], [1_000, 'stopped'], [11_000, 'available']),
      marks: [
        mark('fault', 1_000),
        mark('repair', 5_000, 'first'),
        mark('repair', 10_000, 'second'),
        mark('election', 11_000),
        ...later,
      ],
    });
    const shown = storyEvents(lanes, period);
    expect(shown.map(({ text, resumedAfterMs }) => `${text}${resumedAfterMs === null ? '' : '!'}`)).toEqual([
      'fault',
      'first',
      'second!',
      'election',
      ...later.map(({ text }) => text),
    ]);
  });
});

describe('a client', () => {
  const holding = { path: '/lock', isHeld: true };
  const state = (name: ClientSpan['state'], more: Partial<ClientSpan> = {}) => ({
    state: name,
    count: 1,
    member: null,
    lock: null,
    ...more,
  });
  const client = (spans: readonly ClientSpan[], more: Partial<ClientLane> = {}) =>
    lanesWith({ clients: [{ kind: 'client', session: '1', name: 'a', count: 1, spans, ...more }] });
  const expiry = [
    [0, state('served', { lock: holding })],
    [1_000, state('waiting', { lock: holding })],
    [6_500, state('expired')],
  ] as const;
  const later = (isPresumed = false) => ({ laterSessions: [{ session: '2', atMs: 14_000, isPresumed }] });

  it.each([
    [
      'waited 14 s, kept its session, kept the lock /lock',
      client(spansFrom(expiry[0], expiry[1], [15_000, expiry[0][1]])),
    ],
    ['waited ≥ 5.5 s, lost its session, lost the lock /lock', client(spansFrom(...expiry))],
    [
      'waited 13 s, lost its session and has a new one, got the lock /lock back',
      client(spansFrom(...expiry, [14_000, expiry[0][1]]), later()),
    ],
    [
      'waited 13 s, lost its session and probably has a new one, lost the lock /lock',
      client(spansFrom(...expiry, [14_000, state('served')]), later(true)),
    ],
    [
      'did not wait, closed its session and opened a new one',
      client(spansFrom([0, state('served')], [14_000, state('served')]), later()),
    ],
    ['did not wait, kept its session', client(spansFrom(expiry[0], [3_000, state('served')]))],
    [
      'waited ≥ 59 s, is still without service',
      client(spansFrom([0, state('served')], [1_000, state('waiting')])),
    ],
  ])('%s', (text, lanes) => {
    const [outcome] = clientOutcomes(lanes, period);
    expect(String(outcome?.text)).toBe(text);
    const waits = looks(lanes, 1)?.flatMap((look) => /No service (.+)/.exec(look)?.[1] ?? []);
    expect(waits).toEqual(outcome?.wait ? [String(outcome.wait)] : []);
  });

  it('keeps its lock unbroken through a wait, and shows an expiry after the wait that has caused it', () => {
    const styles = (lanes: Lanes) => looks(lanes, 1)?.map((look) => look.split(' ')[0]);
    const kept = client(spansFrom(expiry[0], expiry[1], [15_000, expiry[0][1]]));
    expect(styles(kept)).toEqual(['held', 'heldUnserved', 'held']);
    const lost = client(spansFrom(...expiry, [14_000, state('served')]), later());
    expect(styles(lost)).toEqual(['held', 'stopped', 'down', 'ok']);
  });

  it('shows a slow request in another style than a lost connection, and reports the latter', () => {
    const served = state('served');
    const lanes = client(
      spansFrom(
        [0, served],
        [1_000, state('waiting', { isSlow: true })],
        [3_000, served],
        [4_000, state('waiting')],
        [4_300, served],
      ),
    );
    expect(looks(lanes, 1)).toEqual([
      'ok Served',
      'slow Slow request 2 s',
      'ok Served',
      'stopped No service 300 ms',
      'ok Served',
    ]);
    expect(String(clientOutcomes(lanes, period)[0]?.wait)).toBe('300 ms');
  });
});

describe('the drawing', () => {
  const role = (state: MemberSpan['state'], term: number | null = null) => ({ state, term, condition: null });
  const twoLeaders = lanesWith({
    members: [
      { member: 1, spans: spansFrom([0, role('leader', 2)]) },
      { member: 2, spans: spansFrom([0, role('follower', 2)], [5_000, role('leader', 3)]) },
    ],
  });

  it('gives the style of the leader only to the latest one, also while the earlier one still acts', () => {
    expect([looks(twoLeaders, 1), looks(twoLeaders, 2)]).toEqual([
      ['formerLeader Was leader · term 2'],
      ['neutral Follower · term 2', 'leader Leader · term 3'],
    ]);
  });

  it('explains exactly the styles that it uses', () => {
    const { text } = savedTimeline(described(twoLeaders), { range, originMs: 0, label: 'Timeline' });
    const styles = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, style]) => style).sort();
    expect(styles(/<i class="ln-(\w+)"/g)).toEqual(['formerLeader', 'leader', 'neutral']);
    expect(styles(/"ln-span ln-(\w+)/g)).toEqual(['formerLeader', 'leader', 'neutral']);
  });
});
