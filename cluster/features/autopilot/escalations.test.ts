import { describe, expect, it } from 'vitest';
import type { HealthReason } from '../../api/health.ts';
import { defaultSettings, redactSettings } from '../../api/settings.ts';
import { inEnglish } from '../../base/testing/in-english.ts';
import {
  crashedWith,
  follows,
  type SampleMember,
  stopped,
} from '../../control/supervisor/testing/sample-ensemble.ts';
import { findEscalations } from './escalations.ts';
import { connectedLeader, missingDirectory, sampleContext, secondCrashed } from './testing/sample-context.ts';

describe('the autopilot escalates', () => {
  const enabled = new Set(['restartCrashed', 'replaceLost', 'mendDiverged'] as const);
  const escalations = (members: readonly SampleMember[], reasons: readonly HealthReason[], change = {}) =>
    findEscalations(sampleContext(members, reasons, change), enabled);

  it('when a majority of voters is permanently lost', () => {
    const lost = [missingDirectory, { ...missingDirectory, member: 3 }];
    expect(inEnglish(escalations([follows, crashedWith(), crashedWith()], lost))).toMatchObject([
      { member: null, todo: expect.stringContaining('muster recover'), page: 'lost-majority' },
    ]);
  });

  it('when all data directories are lost', () => {
    const lost = [1, 2, 3].map((member) => ({ ...missingDirectory, member }));
    expect(inEnglish(escalations([crashedWith(), crashedWith(), crashedWith()], lost))).toMatchObject([
      { todo: expect.stringContaining('muster rebuild'), page: 'older-backup' },
    ]);
  });

  it('when quorum requires a stopped member', () => {
    const off: HealthReason = { kind: 'memberDown', member: 3, state: 'stopped', words: null };
    expect(inEnglish(escalations([follows, crashedWith(), stopped], [missingDirectory, off]))).toMatchObject([
      { member: 3, todo: '`muster start 3`.' },
    ]);
  });

  it('when elections are manual', () => {
    const settings = { ...redactSettings(defaultSettings), elections: 'manual' as const };
    expect(
      inEnglish(
        escalations([follows, { report: { last: 200 } }, follows], [{ kind: 'noLeader' }], { settings }),
      ),
    ).toMatchObject([{ todo: '`muster campaign 2`.' }]);
  });

  it('the root cause instead of its symptoms', () => {
    const full: HealthReason = { kind: 'diskTrouble', member: 2, disk: 'full' };
    const missing: HealthReason = { kind: 'noQuorum', working: 1, needed: 2 };
    const pages = (reasons: readonly HealthReason[]) =>
      escalations([connectedLeader, follows, follows], reasons).map(({ page }) => page);
    expect(pages([missing, full])).toEqual(['full-disk']);
    expect(pages([missing])).toEqual(['no-quorum']);
  });

  it('findings that no enabled policy handles', () => {
    const clock: HealthReason = { kind: 'clockOff', member: 2, offsetMs: 3_600_000 };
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
