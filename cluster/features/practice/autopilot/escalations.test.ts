import { describe, expect, it } from 'vitest';
import type { AutopilotPolicy } from '#api/ensemble/autopilot.ts';
import type { HealthReason } from '#api/findings/health.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { inEnglish } from '#base/testing/in-english.ts';
import {
  crashedWith,
  follows,
  type SampleMember,
  stopped,
} from '#control/supervisor/testing/sample-ensemble.ts';
import { campaign, changeMembership, inspect, operate, step } from '../next-step/steps.ts';
import { findEscalations } from './escalations.ts';
import { connectedLeader, missingDirectory, sampleContext, secondCrashed } from './testing/sample-context.ts';

describe('the autopilot escalates', () => {
  const enabled = new Set(['restartCrashed', 'replaceLost', 'replaceDiverged'] as const);
  const escalations = (members: readonly SampleMember[], reasons: readonly HealthReason[], change = {}) =>
    findEscalations(
      { ...sampleContext(members, reasons, change), memberSteps: [operate('start', 2, '')] },
      enabled,
    );

  it.each([
    [step('recover', { title: 'Recover', why: 'Lost.' }), 'lost-majority', 'Recover.'],
    [step('rebuild', { title: 'Rebuild', why: 'Lost.' }), 'older-backup', 'Rebuild.'],
    [operate('start', 3, 'Needed.'), 'no-quorum', 'Start member 3. Command: `muster start 3`.'],
    [campaign(1), 'no-leader', 'Call an election on member 1. Command: `muster campaign 1`.'],
  ])('a next step that it may not take itself (%#)', (next, page, todo) => {
    const context = {
      ...sampleContext([follows, crashedWith(), stopped], [missingDirectory]),
      steps: [next],
    };
    expect(inEnglish(findEscalations(context, enabled))).toMatchObject([{ page, todo }]);
  });

  it('a crashed member unless an enabled policy takes its step', () => {
    const context = sampleContext([connectedLeader, crashedWith(), follows], [secondCrashed]);
    const count = (memberSteps: readonly NextStep[], policy: AutopilotPolicy) =>
      findEscalations({ ...context, memberSteps }, new Set([policy])).length;
    const replace = changeMembership('replace', 2, 'Damaged.');
    expect(count([replace], 'restartCrashed')).toBe(1);
    expect(count([replace], 'replaceLost')).toBe(0);
    expect(count([inspect], 'restartCrashed')).toBe(0);
    expect(count([operate('start', 3, '')], 'restartCrashed')).toBe(1);
  });

  it('the root cause instead of its symptoms', () => {
    const full: HealthReason = { kind: 'diskError', member: 2, disk: 'full' };
    const missing: HealthReason = { kind: 'noQuorum', working: 1, needed: 2 };
    const pages = (reasons: readonly HealthReason[]) =>
      escalations([connectedLeader, follows, follows], reasons).map(({ page }) => page);
    expect(pages([missing, full])).toEqual(['full-disk']);
    expect(pages([missing])).toEqual(['no-quorum']);
  });

  it('findings that no enabled policy handles', () => {
    const clock: HealthReason = { kind: 'clockSkew', member: 2, offsetMs: 3_600_000 };
    expect(
      inEnglish(escalations([connectedLeader, crashedWith(), follows], [secondCrashed, clock])),
    ).toMatchObject([{ member: 2, what: 'The clock of member 2 is 1 h ahead.', page: 'wrong-clock' }]);
    expect(
      inEnglish(
        findEscalations(sampleContext([connectedLeader, crashedWith(), follows], [secondCrashed]), new Set()),
      ),
    ).toMatchObject([{ todo: 'Start the member. Command: `muster start 2`.' }]);
  });
});
