import { expect, it } from 'vitest';
import { laneLines } from './timeline-text.ts';

it('draws a stop that is shorter than one character, and explains only the characters that occur', () => {
  const range = { fromMs: 0, toMs: 56_000 };
  const lines = laneLines({
    ...range,
    engine: 'raft',
    recorded: range,
    writes: [
      { fromMs: 0, toMs: 2_100, state: 'acknowledged' },
      { fromMs: 2_100, toMs: 2_160, state: 'stopped' },
      { fromMs: 2_160, toMs: 6_000, state: 'acknowledged' },
    ],
    members: [
      { member: 1, spans: [{ fromMs: 3_000, toMs: 5_000, state: 'leader', term: 2, condition: null }] },
    ],
    clients: [],
    marks: [{ kind: 'fault', atMs: 2_100, members: [], label: '', text: '', by: null }],
    isCoarse: false,
  });
  expect(lines.slice(1)).toEqual([
    '            !',
    'Writes    ==#===',
    'Member 1     LL',
    '= served, L leader, # no service, ! fault',
  ]);
});
