import { describe, expect, it } from 'vitest';
import { inEnglish } from '#base/testing/in-english.ts';
import { drillFile } from '../drill-file.ts';
import { minimalDrillFile } from '../testing/sample.ts';
import { planRun } from './plan.ts';

describe('a run plan', () => {
  const drill = drillFile.parse({
    ...minimalDrillFile,
    jitter: '5s',
    decoys: [{ command: 'member.restart', probability: 0.5 }],
  });
  const planOf = (seed: string, operator = 'reference') =>
    planRun({ run: 'T01-1', drill, seed, operator, autopilot: false, holdMs: null });

  it('is deterministic for a seed and varies between seeds', () => {
    expect(planOf('1')).toEqual(planOf('1'));
    const plans = ['1', '2', '3', '4', '5', '6', '7', '8'].map((seed) => planOf(seed));
    expect(new Set(plans.map((plan) => (plan.ok ? plan.value.method[0]?.atMs : null))).size).toBeGreaterThan(
      4,
    );
    expect(new Set(plans.map((plan) => (plan.ok ? plan.value.decoys.length : null)))).toEqual(
      new Set([0, 1]),
    );
  });

  it('waits for the autopilot to escalate before the operator steps', () => {
    const steps = [{ command: 'member.start', with: { member: '$leader' } }];
    const autopilotScript = (autopilot: object) => {
      const variant = drillFile.parse({
        ...minimalDrillFile,
        autopilot: { policies: ['restartCrashed'], ...autopilot },
      });
      const request = { run: 'T01-1', seed: '1', operator: 'reference', holdMs: null } as const;
      const plan = planRun({ ...request, drill: variant, autopilot: true });
      return plan.ok ? plan.value.script : null;
    };
    expect(autopilotScript({ outcome: 'resolves' })).toEqual([]);
    expect(autopilotScript({ outcome: 'escalates', steps })).toMatchObject([
      { wait: { probe: 'autopilot', tolerance: 'escalated' } },
      { command: 'member.start' },
    ]);
  });

  it('rejects an unknown scripted operator', () => {
    expect(planOf('1', 'wrong:idle').ok).toBe(true);
    expect(inEnglish(planOf('1', 'wrong:other'))).toEqual({
      ok: false,
      error: 'T01 has no `wrong` script named "other". Available: idle.',
    });
  });
});
