/** Sample lanes of a timeline. */
import { type Lanes, laneMarksMax, spansPerLaneMax } from '#api/history/timeline.ts';
import { noon } from './samples.ts';

export const laneFaultMs = noon - 30_000;

/** The leader, member 2, is killed, and member 1 leads 60 ms later. */
export function sampleLanes(): Lanes {
  const whole = { fromMs: noon - 60_000, toMs: noon };
  const before = { ...whole, toMs: laneFaultMs };
  const during = { fromMs: laneFaultMs, toMs: laneFaultMs + 60 };
  const after = { ...whole, fromMs: during.toMs };
  const member = { term: null, condition: null };
  const client = { count: 1, member: null, lock: null };
  const fault = { kind: 'fault', atMs: laneFaultMs, members: [2], by: null } as const;
  return {
    ...whole,
    engine: 'raft',
    recorded: { fromMs: noon - 600_000, toMs: noon },
    writes: [
      { ...before, state: 'acknowledged' },
      { ...during, state: 'stopped' },
      { ...after, state: 'acknowledged' },
    ],
    members: [
      {
        member: 1,
        spans: [
          { ...before, ...member, state: 'unknown' },
          { ...during, ...member, state: 'electing' },
          { ...after, ...member, state: 'leader', term: 4 },
        ],
      },
      {
        member: 2,
        spans: [
          { ...before, ...member, state: 'leader', term: 3 },
          { ...whole, ...member, fromMs: laneFaultMs, state: 'down' },
        ],
      },
    ],
    clients: [
      {
        kind: 'client',
        session: '5',
        name: 'worker-a',
        count: 1,
        spans: [
          { ...before, ...client, state: 'served', lock: { path: '/jobs', isHeld: true } },
          { ...during, ...client, state: 'waiting' },
          { ...after, ...client, state: 'expired' },
        ],
      },
    ],
    marks: [{ ...fault, label: 'Kill of 2', text: 'The leader was ended by SIGKILL.' }],
    isCoarse: false,
  };
}

/** An hour in which every lane has as many spans as the server sends. */
export function fullLanes(members: readonly number[], toMs: number): Lanes {
  const range = { fromMs: toMs - 3_600_000, toMs };
  const lengthMs = 3_600_000 / spansPerLaneMax;
  const alternate = <const State, Rest>(states: readonly [State, State], rest: Rest) =>
    Array.from({ length: spansPerLaneMax }, (_, at) => {
      const fromMs = range.fromMs + at * lengthMs;
      return { ...rest, fromMs, toMs: fromMs + lengthMs, state: at % 2 === 0 ? states[0] : states[1] };
    });
  const writes = alternate(['acknowledged', 'stopped'], {});
  const fault = { kind: 'fault', members, by: null, label: 'Kill', text: 'It was killed.' } as const;
  return {
    ...range,
    engine: 'raft',
    recorded: range,
    writes,
    members: members.map((member) => ({
      member,
      spans: alternate(['leader', 'down'], { term: 1, condition: null }),
    })),
    clients: [1, 1, 1, 1, 990, 6].map((count, at) => ({
      kind: count === 1 ? 'client' : count === 6 ? 'muster' : 'others',
      session: count === 1 ? String(at) : null,
      name: `client-${at}`,
      count,
      spans: alternate(['served', 'waiting'], { count, member: null, lock: null }),
    })),
    marks: writes.slice(0, laneMarksMax).map(({ fromMs }) => ({ ...fault, atMs: fromMs })),
    isCoarse: true,
  };
}
