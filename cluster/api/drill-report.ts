/** What came of a drill: its report, its score, and one line of it for histories and comparisons. */
import { z } from 'zod';
import { diagnosis, drillMoments, drillOperator, drillRunView, localText, operatorAction } from './drills.ts';
import { faultRecord } from './faults.ts';
import { member } from './member-id.ts';
import { timelineEvent } from './timeline.ts';
import { workloadSecond, workloadVerdict } from './workload.ts';

export const scorePart = z.object({
  part: z.enum(['safety', 'recovery', 'detection', 'availability', 'economy']),
  points: z.number(),
  of: z.number(),
  /** What the points were given or withheld for; theirs add up to the part's. */
  reasons: z.array(z.object({ points: z.number(), of: z.number(), why: localText })),
});
export type ScorePart = z.infer<typeof scorePart>;

export const drillScore = z.object({
  /** 0 to 100, whole. */
  total: z.number(),
  parts: z.array(scorePart),
  /** Why the parts together count 40 at most; null: nothing capped them. */
  cappedBy: localText.nullable(),
  /** Taken away from the total. */
  unsafePoints: z.number(),
});
export type DrillScore = z.infer<typeof drillScore>;

/** What a practised operator needs. */
const pars = z.object({ detectMs: z.number(), locateMs: z.number(), recoverMs: z.number() });
export type Pars = z.infer<typeof pars>;

/** One thing that the drill did. */
export const injectedStep = z.object({
  /** Since the injection; a decoy can come before it. */
  atMs: z.number(),
  what: localText,
  members: z.array(member),
  /** Harmless, and there to look suspicious. */
  decoy: z.boolean(),
});
export type InjectedStep = z.infer<typeof injectedStep>;

/** A run that is over, in one line: histories and comparisons are made of these. */
export const pastRun = z.object({
  run: z.string(),
  /** Id of the drill. */
  drill: z.string(),
  startedAtMs: z.number(),
  operator: drillOperator,
  autopilot: z.boolean(),
  result: z.enum(['passed', 'failed', 'aborted']),
  /** 0 to 100. */
  total: z.number(),
  /** From the first symptom; null: it never came to it. */
  detectMs: z.number().nullable(),
  /** From the declaration. */
  locateMs: z.number().nullable(),
  /** From the first symptom. */
  recoverMs: z.number().nullable(),
  /** Acknowledged writes lost, and how many of them without need; null: nobody could judge it. */
  lost: z.number().nullable(),
  excess: z.number().nullable(),
  unsafePoints: z.number(),
});
export type PastRun = z.infer<typeof pastRun>;

/** Everything about a run that is over. Reports are made of this alone. */
export const drillReport = z.object({
  format: z.literal(2),
  run: z.string(),
  drill: z.object({
    id: z.string(),
    title: localText,
    level: z.number(),
    mode: z.enum(['active', 'passive']),
    grounding: z.array(localText),
    briefing: localText,
    symptoms: localText,
    question: localText,
    /** Ways out that are right. */
    accepted: z.array(localText),
  }),
  operator: drillOperator,
  autopilot: z.boolean(),
  seed: z.string(),
  startedAtMs: z.number(),
  /** Wall time of the injection; null: it never came so far. */
  injectedAtMs: z.number().nullable(),
  endedAtMs: z.number(),
  /** Periods of system sleep, in wall time. Durations, `injectedAtMs`, `seconds` and `timeline` exclude them. */
  sleeps: z.array(z.object({ fromMs: z.number(), toMs: z.number() })).optional(),
  /** `passed`: recovered in time, nothing lost beyond what was bound to be, and nothing unsafe done. */
  result: z.enum(['passed', 'failed', 'aborted']),
  /** Why it did not pass. */
  problems: z.array(localText),
  moments: drillMoments,
  /** What times are compared with: the drill's own pars, or what the reference needed here where that was longer. */
  par: pars.extend({ measuredRuns: z.number() }),
  /** Parts of the time from the injection to the recovery, 0 to 1. */
  availability: z.object({
    /** Of the seconds whose probe was good. */
    slots: z.number(),
    /** Of the requests. Unknown outcomes count as failed. */
    requests: z.number(),
    /** The longest time without an acknowledged write. */
    longestOutageMs: z.number(),
  }),
  /** Null: nobody could judge it. */
  loss: z
    .object({
      lost: z.number(),
      /** What nobody could have saved. */
      unavoidable: z.number(),
      excess: z.number(),
      /** From the newest write that was kept to the last one that was lost; 0: nothing is gone. */
      seconds: z.number(),
    })
    .nullable(),
  verdict: workloadVerdict.nullable(),
  diagnoses: drillRunView.shape.diagnoses,
  /** When the operator declared the incident, since the injection; below 0 nothing was wrong yet. */
  declaredAtMs: z.array(z.number()),
  answer: diagnosis,
  hintsTaken: z.number(),
  /** What they said. */
  hints: z.array(localText).default([]),
  actions: z.array(operatorAction),
  /** Members that worked until the operator disturbed them, and that the reference leaves alone. */
  blast: z.array(member),
  /** What the drill did, decoys included. */
  injected: z.array(injectedStep),
  /** What was really broken, and undone. */
  faults: z.array(faultRecord),
  timeline: z.array(timelineEvent),
  seconds: z.array(workloadSecond),
  score: drillScore,
  /** What the autopilot did and asked for. */
  autopilotTold: z.array(z.string()),
});
export type DrillReport = z.infer<typeof drillReport>;
