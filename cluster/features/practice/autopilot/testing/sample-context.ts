/** Fixtures for autopilot policy tests. */

import { defaultSettings, redactSettings } from '#api/ensemble/settings.ts';
import type { Finding, HealthReason } from '#api/findings/health.ts';
import {
  sampleNowMs as nowMs,
  type SampleMember,
  sampleMembers,
} from '#control/supervisor/testing/sample-ensemble.ts';
import type { ActionRecord, PolicyContext } from '../policy.ts';

type Ensemble = PolicyContext['ensemble'];

/** A leader in contact with members 2 and 3. */
export const connectedLeader: SampleMember = {
  report: {
    role: 'leader',
    followers: [2, 3].map((id) => ({ id, match: 100, next: 101, silentMs: 20, mode: 'replicate' })),
  },
};

/** Every finding is one minute old. */
export function sampleContext(
  members: readonly SampleMember[],
  reasons: readonly HealthReason[],
  { history = [], ...overrides }: Partial<Ensemble> & { readonly history?: readonly ActionRecord[] } = {},
): PolicyContext {
  const views = sampleMembers(members);
  const total = views.filter(({ membership }) => membership === 'voter').length;
  const findings: readonly Finding[] = reasons.map((reason) => ({ ...reason, sinceMs: nowMs - 60_000 }));
  const leader = views.find(({ report, process }) => process.kind === 'up' && report?.role === 'leader');
  return {
    nowMs,
    history,
    backups: null,
    steps: [],
    memberSteps: [],
    readOnlyUntilRoom: false,
    ensemble: {
      name: 'sample',
      engine: 'raft',
      connect: '',
      leader: leader?.id ?? null,
      term: 5,
      health: {
        level: leader === undefined ? 'noQuorum' : 'degraded',
        working: 0,
        total,
        tolerance: 0,
        sinceMs: 0,
        reasons: [...findings],
      },
      settings: redactSettings(defaultSettings),
      members: views,
      change: null,
      ...overrides,
    },
  };
}

export const secondCrashed: HealthReason = {
  kind: 'memberDown',
  member: 2,
  state: 'crashed',
  lastOutput: 'Why.',
};

export const missingDirectory = {
  kind: 'directoryRefused',
  member: 2,
  problem: 'missing',
  lastOutput: null,
} satisfies HealthReason;
