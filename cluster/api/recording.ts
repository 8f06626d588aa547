/**
 * The past of an ensemble, as whoever looks at its picture needs it: kept as it changed, in parts that are asked for
 * one by one. Of the ensemble here and now, or of a drill's that is long gone.
 */
import { z } from 'zod';
import { localText } from './drills.ts';
import { ensembleView } from './ensemble.ts';
import { timelineEvent } from './timeline.ts';
import { workloadSecond, workloadView } from './workload.ts';

/** How far back the past of a running ensemble goes, as long as there is room for it. */
export const recordingKeptMs = 30 * 60_000;

/**
 * Everything at one moment. What moves with each report and tells no story (memory, round trips, counters) is up to a
 * second older than the rest.
 */
export const recordedMoment = z.object({
  ensemble: ensembleView,
  workload: workloadView.omit({ seconds: true }),
});
export type RecordedMoment = z.infer<typeof recordedMoment>;

/** Parts follow each other. Where one begins later than the one before it ended, nobody looked in between. */
const span = z.object({ part: z.number(), fromMs: z.number(), toMs: z.number() });

export const recordingPart = span.extend({
  first: recordedMoment,
  /** What changed since, and when: each a `Difference` (base/difference.ts) to the moment before it. */
  changes: z.array(z.object({ atMs: z.number(), change: z.unknown() })),
  /** Of the workload: those that ended in this part. */
  seconds: z.array(workloadSecond),
  events: z.array(timelineEvent),
});
export type RecordingPart = z.infer<typeof recordingPart>;

/** What happened in a drill, as its report tells it. */
const drillMark = z.object({
  atMs: z.number(),
  kind: z.enum(['fault', 'decoy', 'symptom', 'alarm', 'operator', 'unsafe', 'ensemble', 'well']),
  text: localText,
});
export type DrillMark = z.infer<typeof drillMark>;

export const recordingOutline = z.object({
  /** Oldest first. */
  parts: z.array(span),
  /** Those that explain what is seen: elections, faults, who ended and who came back. Oldest first. */
  events: z.array(timelineEvent),
  /** Of a drill that is over; of others there is none. */
  story: z.array(drillMark),
  /** Why there is nothing before it: nothing ran yet, it was too much to keep, or the clock was set back. */
  begins: z.enum(['start', 'room', 'clock']),
});
export type RecordingOutline = z.infer<typeof recordingOutline>;

/** `missing`: it was never recorded, or is not kept any more. `foreign`: another version of Muster recorded it. */
const unrecorded = z.object({
  kind: z.literal('none'),
  why: z.enum(['missing', 'damaged', 'foreign']),
});
export type WhyUnrecorded = z.infer<typeof unrecorded>['why'];

/** Null: of this ensemble; else of the drill's run of this name. */
const run = z.string().max(200).nullable().default(null);

export const recordingCommands = {
  'recording.show': {
    description: 'Returns the outline of this ensemble’s recording, or of a drill run’s.',
    access: 'read',
    input: z.object({ run }),
    output: z.union([z.object({ kind: z.literal('recorded'), outline: recordingOutline }), unrecorded]),
  },
  'recording.read': {
    description: 'Returns one part of a recording.',
    access: 'read',
    input: z.object({ run, part: z.number().int().nonnegative() }),
    output: z.union([z.object({ kind: z.literal('recorded'), part: recordingPart }), unrecorded]),
  },
} as const;
