import { expect, it } from 'vitest';
import {
  follows,
  leads,
  sampleMembers,
  sampleObservedState,
} from '#control/supervisor/testing/sample-ensemble.ts';
import { ClockShiftTracker } from './clock-shift.ts';
import { HealthMonitor } from './health-monitor.ts';

it.each([-3_600_000, 3_600_000])(
  'detects an unresponsive member after a clock adjustment of %i ms',
  (shiftMs) => {
    const time = new ClockShiftTracker();
    const monitor = new HealthMonitor();
    /** Member 2 stops reporting after the first second. */
    const healthAfter = (afterMs: number) => {
      const wallMs = 9_000_000 + afterMs + (afterMs > 1_000 ? shiftMs : 0);
      const clockShiftMs = time.update({ wallMs, monotonicMs: afterMs });
      const last = sampleMembers([leads, follows, follows], 9_001_000)[1];
      const members = sampleMembers([leads, follows, follows], wallMs).map((member) =>
        member.id === 2 && last !== undefined && afterMs > 1_000 ? last : member,
      );
      const observed = sampleObservedState(
        members.map((member) => time.normalize(member)),
        { clockShiftMs },
      );
      monitor.update(observed, wallMs);
      return monitor.health(observed, wallMs).reasons;
    };
    expect([1_000, 1_200].map(healthAfter)).toEqual([[], []]);
    expect(healthAfter(4_000)).toMatchObject([
      { kind: 'memberUnresponsive', member: 2, silentMs: 3_100, sinceMs: 9_004_000 + shiftMs },
    ]);
  },
);
