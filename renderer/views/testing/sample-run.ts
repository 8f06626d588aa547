/** A sample drill run for tests. */
import type { DrillRunView } from '../../../cluster/api/drills.ts';

export function sampleRun(change: Partial<DrillRunView> = {}): DrillRunView {
  return {
    run: 'D01-abc',
    drill: 'D01',
    title: { en: 'Leader crash', zh: '领导者崩溃' },
    level: 1,
    mode: 'active',
    autopilot: false,
    operator: 'person',
    phase: 'running',
    briefing: 'You are on call.',
    symptoms: null,
    question: 'Which member is it?',
    elapsedMs: 14_000,
    limitMs: 300_000,
    moments: {
      breachedMs: null,
      alarmedMs: null,
      declaredMs: null,
      locatedMs: null,
      mitigatedMs: null,
      recoveredMs: null,
    },
    diagnoses: [],
    hints: { taken: [], left: 2, price: 1 },
    actions: [],
    holdMs: 30_000,
    holdLeftMs: null,
    console: null,
    outcome: null,
    ...change,
  };
}
