import { describe, expect, it } from 'vitest';
import type { HealthReason } from '../../../api/health.ts';
import { follows } from '../../../supervisor/testing/sample-ensemble.ts';
import { leadsAll, situation } from '../testing/sample-situation.ts';
import { applySettings } from './settings.ts';

describe('applySettings', () => {
  const waits = (member: number): HealthReason => ({ kind: 'restartPending', member, settings: ['preVote'] });
  const health = (working: number) => ({
    health: {
      level: 'degraded' as const,
      working,
      total: 3,
      tolerance: 1,
      sinceMs: 0,
      reasons: [1, 2, 3].map((member) => ({ ...waits(member), sinceMs: 0 })),
    },
  });
  const members = [leadsAll, follows, follows];

  it('restarts one member at a time, only while all voters are working', () => {
    const advice = applySettings(situation(members, [], health(3)));
    expect(advice).toMatchObject([{ act: { kind: 'restart', member: 2 } }]);
    expect(applySettings(situation(members, [], health(2)))).toEqual([]);
  });

  it('transfers leadership before restarting the leader', () => {
    const last = health(3);
    const only = { health: { ...last.health, reasons: [{ ...waits(1), sinceMs: 0 }] } };
    expect(applySettings(situation(members, [], only))).toMatchObject([{ act: { kind: 'transfer', to: 2 } }]);
    const slow: HealthReason = { kind: 'slowDisk', member: 2, fsyncP99Ms: 840, othersMs: 2 };
    const beside = {
      health: {
        ...last.health,
        reasons: [
          { ...slow, sinceMs: 0 },
          { ...waits(1), sinceMs: 0 },
        ],
      },
    };
    expect(applySettings(situation(members, [], beside))).toMatchObject([{ act: { to: 3 } }]);
  });
});
