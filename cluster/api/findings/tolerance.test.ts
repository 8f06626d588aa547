import { expect, it } from 'vitest';
import type { HealthReason } from './health.ts';
import { toleranceOf } from './tolerance.ts';

const deadLink = (a: number, b: number): HealthReason => ({
  kind: 'linkDown',
  members: [a, b],
  silentMs: 5_000,
});

it.each([
  { working: [1, 2, 3], needed: 2, reasons: [], tolerance: 1 },
  { working: [1, 2], needed: 2, reasons: [], tolerance: 0 },
  { working: [1], needed: 2, reasons: [], tolerance: -1 },
  { working: [1, 2, 3, 4, 5, 6, 7], needed: 4, reasons: [], tolerance: 3 },
  // Losing the only member that reaches both others would lose quorum.
  { working: [1, 2, 3], needed: 2, reasons: [deadLink(1, 3)], tolerance: 0 },
  {
    working: [1, 2, 3],
    needed: 2,
    reasons: [{ kind: 'linkCut', from: 1, to: 3, silentMs: 5_000 } as const],
    tolerance: 0,
  },
  { working: [1, 2, 3, 4, 5], needed: 3, reasons: [deadLink(1, 2)], tolerance: 2 },
  { working: [1, 2, 3, 4, 5], needed: 3, reasons: [deadLink(1, 2), deadLink(1, 3)], tolerance: 1 },
])(
  'tolerates $tolerance failures with voters $working and a quorum of $needed',
  ({ tolerance, ...state }) => {
    expect(toleranceOf(state)).toBe(tolerance);
  },
);
