/** A sample recording in which leader 2 is killed and member 1 wins the election. */
import type { EnsembleView, MemberReport, MemberView } from '#api/ensemble/ensemble.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import type { RecordedState, RecordingOutline, RecordingPart } from '#api/history/recording.ts';
import { diffJson } from '#base/json-diff.ts';
import { idleWorkload, noon, sampleEnsemble, sampleEvent, sampleMember, sampleReport } from './samples.ts';

export const killedMs = noon - 60_000;

const { seconds: _, ...workload } = idleWorkload;

function member(id: number, report: Partial<MemberReport>, change: Partial<MemberView> = {}): MemberView {
  return sampleMember(id, { report: sampleReport(report), reportedAtMs: killedMs, ...change });
}

const killed: Partial<MemberView> = {
  process: { kind: 'crashed', exitCode: null, signal: 'SIGKILL', reason: null, code: null, killed: true },
};
const { health } = sampleEnsemble();
const noQuorum = { ...health, level: 'noQuorum', working: 0, tolerance: 0, sinceMs: killedMs } as const;
const degraded = { ...health, level: 'degraded', working: 2, tolerance: 0, sinceMs: killedMs + 100 } as const;

const states: readonly (readonly [number, Partial<EnsembleView>])[] = [
  [-5_000, { members: [member(1, {}), member(2, { role: 'leader' }), member(3, {})] }],
  [
    0,
    {
      leader: null,
      health: noQuorum,
      members: [member(1, {}), member(2, { role: 'leader' }, killed), member(3, {})],
    },
  ],
  [
    80,
    {
      leader: null,
      health: noQuorum,
      members: [
        member(1, { role: 'candidate', term: 4, votedFor: 1, leader: null }),
        member(2, { role: 'leader' }, killed),
        member(3, {}),
      ],
    },
  ],
  [
    90,
    {
      leader: null,
      health: noQuorum,
      members: [
        member(1, { role: 'candidate', term: 4, votedFor: 1, leader: null }),
        member(2, { role: 'leader' }, killed),
        member(3, { term: 4, votedFor: 1, leader: null }),
      ],
    },
  ],
  [
    100,
    {
      leader: 1,
      term: 4,
      health: degraded,
      members: [
        member(1, { role: 'leader', term: 4, votedFor: 1, leader: 1 }),
        member(2, { role: 'leader' }, killed),
        member(3, { term: 4, votedFor: 1, leader: null }),
      ],
    },
  ],
];

const events: EnsembleEvent[] = [
  sampleEvent(1, { atMs: killedMs, kind: 'memberKilled', member: 2, facts: {} }),
  sampleEvent(2, { atMs: killedMs + 80, kind: 'electionStarted', member: 1, facts: { term: 4 } }),
  sampleEvent(3, { atMs: killedMs + 100, kind: 'leaderElected', member: 1, facts: { term: 4 } }),
];

export function sampleRecording(): { readonly outline: RecordingOutline; readonly part: RecordingPart } {
  const moments = states.map(([atMs, change]): readonly [number, RecordedState] => [
    killedMs + atMs,
    { ensemble: sampleEnsemble(change), workload },
  ]);
  const [first, ...rest] = moments;
  if (first === undefined) throw new Error('The sample recording is empty');
  const span = { part: 7, fromMs: first[0], toMs: noon };
  const changes = rest.map(([atMs, moment], at) => ({
    atMs,
    change: diffJson(moments[at]?.[1], moment),
  }));
  return {
    outline: { parts: [span], events: [...events], story: [], begins: 'room' },
    part: { ...span, first: first[1], changes, seconds: [], events },
  };
}
