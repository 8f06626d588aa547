/** Drives a drill run in virtual time, with the ensemble health set by the test. */

import type { DrillProgress } from '#api/drills/drills.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import { fail, ok } from '#base/result.ts';
import { type Drill, drillFile } from '../drill-file.ts';
import type { Observation } from '../observation.ts';
import type { RunEffect } from '../run/messages.ts';
import type { RunRequest } from '../run/plan.ts';
import { planRun } from '../run/plan.ts';
import { partialRunRecord } from '../run/record.ts';
import { DrillRun } from '../run/run.ts';
import { runView } from '../run/view.ts';

export const harnessDrillFile = {
  id: 'T01',
  title: 'A leader dies',
  level: 1,
  mode: 'automatic',
  sources: ['etcd: failure modes, leader failure'],
  briefing: 'Watch.',
  roles: { leader: 'leader' },
  steadyState: [{ probe: 'health', tolerance: 'healthy' }],
  method: [
    { fault: { kind: 'kill' }, target: '$leader' },
    { after: '2s', command: 'member.stop', with: { member: '$leader' } },
  ],
  symptoms: 'Writes pause.',
  diagnosis: { question: 'What is wrong?', answer: { members: ['$leader'], cause: 'processTerminated' } },
  hints: ['Look.', 'Look at the members.', 'One process ended.'],
  accepted: ['Start it again.'],
  success: [{ probe: 'health', tolerance: 'healthy' }],
  hold: '3s',
  limit: '60s',
  par: { detect: '2s', locate: '5s', recover: '10s' },
  operators: {
    reference: [
      { wait: { probe: 'health', tolerance: 'degraded' }, timeout: '5s' },
      { declare: true },
      { diagnose: { members: ['$leader'], cause: 'processTerminated' } },
      { command: 'member.start', with: { member: '$leader' } },
    ],
    wrong: [{ name: 'idle', why: 'The member stays down.', steps: [], expectedFindings: ['notRecovered'] }],
  },
};

type Level = EnsembleView['health']['level'];

export class RunHarness {
  readonly run: DrillRun;
  readonly effects: RunEffect[] = [];
  nowMs = 0;
  /** Overrides for all later observations. */
  changes: Partial<Observation> = {};
  /** Each command fails with the next error in this queue, or succeeds if the queue is empty. */
  readonly errors: ApiError[] = [];

  constructor(
    changes: Partial<Record<keyof Drill, unknown>> = {},
    operator = 'reference',
    request: Partial<RunRequest> = {},
  ) {
    const drill = drillFile.parse({ ...harnessDrillFile, ...changes });
    const plan = planRun({
      run: 'T01-1',
      drill,
      seed: '1',
      operator,
      autopilot: false,
      holdMs: null,
      ...request,
    });
    if (!plan.ok) throw new Error(String(plan.error));
    this.run = new DrillRun(plan.value);
  }

  /** Feeds an observation every 250 ms. Every command is answered immediately. */
  observe(level: Level, forMs = 250): readonly RunEffect[] {
    const before = this.effects.length;
    for (const untilMs = this.nowMs + forMs; this.nowMs < untilMs; ) {
      this.nowMs += 250;
      const effects = this.run.step({
        kind: 'observed',
        observation: { ...observationAt(level, this.nowMs), ...this.changes },
      });
      this.effects.push(...effects);
      for (const effect of effects) this.#respond(effect);
    }
    return this.effects.slice(before);
  }

  view(): DrillProgress {
    const { run, nowMs } = this;
    const hostData = { startedWallMs: 0, endedAtMs: nowMs, actions: this.changes.actions ?? [], seconds: [] };
    return runView(run, { facts: partialRunRecord(run, hostData), nowMs });
  }

  #respond(effect: RunEffect): void {
    const { nowMs } = this;
    if (effect.kind === 'injectionCompleted') this.run.step({ kind: 'scanned', nowMs });
    if (effect.kind !== 'command') return;
    const error = this.errors.shift();
    const outcome = error === undefined ? ok(null) : fail(error);
    this.run.step({ kind: 'response', sender: effect.sender, nowMs, outcome });
  }
}

/** Three members, all up. */
export function observationAt(level: Level, nowMs: number): Observation {
  const members = [1, 2, 3].map((id) => ({
    id,
    membership: 'voter',
    process: { kind: 'up', pid: id },
    report: null,
  }));
  const ensemble = { leader: 2, term: 1, members, health: { level, working: 3, total: 3, reasons: [] } };
  return {
    nowMs,
    wallMs: nowMs,
    ensemble: ensemble as unknown as EnsembleView,
    samples: [],
    comparison: null,
    workload: {
      state: 'running',
      problem: null,
      request: null,
      seconds: [],
      totals: { acknowledged: 0, unknown: 0, refused: 0, failed: 0, reads: 0 },
      servers: null,
      historyFile: null,
    },
    events: [],
    injectedAtMs: null,
    before: null,
    faults: [],
    actions: [],
    backups: [],
    znodes: new Map(),
    subtrees: new Map(),
  };
}
