import { describe, expect, it } from 'vitest';
import { textIn } from '#api/drills/drills.ts';
import type { IncidentCause } from '#api/drills/incident-causes.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import { harnessDrillFile, RunHarness } from '../testing/run-harness.ts';
import { unsafeRestart } from '../testing/sample.ts';
import type { RunRequest } from './plan.ts';

function duringIncident(request: Partial<RunRequest> = {}, changes = {}): RunHarness {
  const harness = new RunHarness({ limit: '10min', ...changes }, 'person', request);
  while (harness.run.injection.injectedAtMs === null) {
    expect(harness.view()).toMatchObject({ alert: null, symptoms: null, conditions: [] });
    harness.observe('healthy');
  }
  harness.observe('degraded', 6_000);
  return harness;
}

function diagnose(harness: RunHarness, cause: IncidentCause): void {
  harness.run.step({ kind: 'diagnosed', nowMs: harness.nowMs, diagnosis: { members: [2], cause } });
}

describe('modes', () => {
  it('shows the unmet conditions in guided mode', () => {
    expect(inEnglish(duringIncident().view())).toMatchObject({
      briefing: 'Watch.',
      symptoms: 'Writes pause.',
      conditions: [{ text: 'The ensemble is healthy', isMet: false }],
    });
  });

  it('withholds the briefing, conditions and explanations in unassisted mode', () => {
    const harness = duringIncident({ unassisted: true }, { handover: 'Patching is under way.' });
    harness.changes = { actions: [unsafeRestart(harness.nowMs)] };
    const view = harness.view();
    expect(view).toMatchObject({ symptoms: 'Writes pause.', conditions: [], doctorPrice: 10 });
    expect(textIn(view.briefing, 'en')).toContain('Patching is under way.');
    expect(JSON.stringify(view)).not.toMatch(/Watch\.|What is wrong|had been killed/);
  });

  it('conceals a surprise drill until the debrief and varies its timing by seed', () => {
    const harness = duringIncident({ surprise: true, run: 'surprise-1' });
    expect(JSON.stringify(harness.view())).not.toMatch(/T01|A leader dies|Watch\./);
    harness.run.step({ kind: 'gaveUp' });
    expect(harness.view()).toMatchObject({ drill: 'T01', title: 'A leader dies', isConcealed: false });
    const injectedAt = (seed: string) => duringIncident({ surprise: true, seed }).run.injection.injectedAtMs;
    expect(injectedAt('a')).toBe(injectedAt('a'));
    expect(injectedAt('a')).not.toBe(injectedAt('b'));
  });

  it('becomes an autopilot run when the autopilot acts', () => {
    const harness = duringIncident();
    harness.changes = {
      events: [{ kind: 'autopilotActed', sequence: 1, atMs: 0, level: 'info', member: 2, facts: {} }],
    };
    harness.observe('healthy', 4_000);
    expect(harness.view()).toMatchObject({ autopilot: true, phase: 'debriefing' });
  });
});

describe('the end of a run', () => {
  it('waits for the diagnosis of a recovered ensemble', () => {
    const harness = duringIncident();
    harness.observe('healthy', 10_000);
    expect(harness.view().diagnosisLeftMs).toBeGreaterThan(0);
    diagnose(harness, 'processTerminated');
    harness.observe('healthy');
    expect(harness.run.ending).toEqual({ kind: 'recovered' });
  });

  it('stops waiting for a diagnosis after two minutes', () => {
    const harness = duringIncident();
    harness.observe('healthy', 124_000);
    expect(harness.run.ending).toEqual({ kind: 'recovered' });
  });

  it('reports failure after three wrong diagnoses and ignores a fourth', () => {
    const harness = duringIncident();
    for (const cause of ['diskFull', 'diskSlow', 'partition', 'processTerminated'] as const)
      diagnose(harness, cause);
    expect(inEnglish(harness.view())).toMatchObject({
      guessesLeft: 0,
      needsDiagnosis: true,
      failure: 'All 3 diagnoses were incorrect.',
    });
  });

  it('reports failure right after an unsafe action', () => {
    const harness = duringIncident();
    harness.changes = { actions: [unsafeRestart(harness.nowMs)] };
    harness.observe('degraded');
    expect(String(harness.view().failure)).toBe('An unsafe action was taken.');
  });

  it.each([
    [0, 'aborted'],
    [1, 'notRecovered'],
  ])('after %d unsafe actions, an abort ends the run as %s', (count, ending) => {
    const harness = duringIncident();
    harness.changes = { actions: Array.from({ length: count }, () => unsafeRestart(harness.nowMs)) };
    harness.observe('degraded');
    harness.run.step({ kind: 'abortedByOperator' });
    expect(harness.run.ending?.kind).toBe(ending);
  });

  it('reports a condition that can no longer be met and still ends on recovery', () => {
    const success = [...harnessDrillFile.success, { probe: 'elapsed', tolerance: { max: 5 } }];
    const harness = duringIncident({}, { success });
    harness.changes = { injectedAtMs: 0 };
    harness.observe('degraded');
    expect(String(harness.view().failure)).toContain('can no longer be met: elapsed ≤ 5');
    harness.observe('healthy', 4_000);
    expect(harness.run.ending).toEqual({ kind: 'recovered' });
  });

  it.each([
    ['healthy', 'recovered'],
    ['degraded', 'notRecovered'],
  ] as const)('completes the hold period after giving up: if %s, it ends as %s', (level, ending) => {
    const harness = duringIncident();
    diagnose(harness, 'processTerminated');
    harness.observe('healthy');
    harness.run.step({ kind: 'gaveUp' });
    expect(harness.run.ending).toBeNull();
    harness.observe(level, 4_000);
    expect(harness.run.ending?.kind).toBe(ending);
  });
});
