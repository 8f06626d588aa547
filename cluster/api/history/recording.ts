/** Schemas and commands for replaying the recorded state of a running ensemble or a finished drill. */
import { z } from 'zod';
import { localText } from '../drills/drills.ts';
import { ensembleView } from '../ensemble/ensemble.ts';
import { workloadSecond, workloadView } from '../workload/workload.ts';
import { ensembleEvent } from './ensemble-event.ts';

/** Retention for a running ensemble, unless the size limit is reached first. */
export const recordingRetentionMs = 30 * 60_000;

/**
 * The state at one point in time. Frequently changing measurements (memory, round-trip times, counters) may
 * be up to one second older than the rest.
 */
export const recordedState = z.object({
  ensemble: ensembleView,
  workload: workloadView.omit({ seconds: true }),
});
export type RecordedState = z.infer<typeof recordedState>;

/** The time range of a part. Nothing was recorded in a gap between parts. */
const partRange = z.object({ part: z.number(), fromMs: z.number(), toMs: z.number() });

export const recordingPart = partRange.extend({
  first: recordedState,
  /** Each change is a `Difference` (base/json-diff.ts) from the preceding state. */
  changes: z.array(z.object({ atMs: z.number(), change: z.unknown() })),
  /** The workload samples that ended in this part. */
  seconds: z.array(workloadSecond),
  events: z.array(ensembleEvent),
});
export type RecordingPart = z.infer<typeof recordingPart>;

/** An event from the drill's report. */
const drillMark = z.object({
  atMs: z.number(),
  kind: z.enum(['fault', 'decoy', 'symptom', 'alarm', 'operator', 'unsafe', 'ensemble', 'well']),
  text: localText,
});
export type DrillMark = z.infer<typeof drillMark>;

export const recordingOutline = z.object({
  /** Oldest first. */
  parts: z.array(partRange),
  /** Significant events such as elections, faults and restarts, oldest first. */
  events: z.array(ensembleEvent),
  /** Empty unless this is a finished drill. */
  story: z.array(drillMark),
  /** Why the recording starts here: startup, the size limit (`room`), or a backward clock change. */
  begins: z.enum(['start', 'room', 'clock']),
});
export type RecordingOutline = z.infer<typeof recordingOutline>;

/** `missing`: never recorded or no longer retained. `foreign`: recorded by another version of Muster. */
const noRecording = z.object({
  kind: z.literal('none'),
  why: z.enum(['missing', 'damaged', 'foreign']),
});
export type NoRecordingReason = z.infer<typeof noRecording>['why'];

/** The name of a drill run; null selects this ensemble. */
export const recordedRun = z.string().max(200).nullable().default(null);

export const recordingCommands = {
  'recording.show': {
    description: 'Returns the outline of this ensemble’s recording, or of a drill run’s.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ run: recordedRun }),
    output: z.union([z.object({ kind: z.literal('recorded'), outline: recordingOutline }), noRecording]),
  },
  'recording.read': {
    description: 'Returns one part of a recording.',
    access: 'read',
    drill: { isScriptable: true },
    input: z.object({ run: recordedRun, part: z.number().int().nonnegative() }),
    output: z.union([z.object({ kind: z.literal('recorded'), part: recordingPart }), noRecording]),
  },
} as const;
