/** Under faults and load, every member must apply each acknowledged write exactly once. */

import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, describe, expect, it } from 'vitest';
import { repositoryRoot } from '#build/make.js';
import { deferred } from '#control/supervisor/deferred.ts';
import { eventually, TestEnsembles } from '#control/supervisor/testing/test-ensemble.ts';
import { type FaultKind, faultKinds } from '../chaos/faults.ts';
import { runChaos } from '../chaos/run.ts';
import { followersOf, leaderOf, reportOf } from './testing/ensemble-queries.ts';
import { expectNothingLost, startWorkloadOn } from './testing/in-process-workload.ts';

const chaosMsMax = 90_000;
const longRunMs = 20_000;
/** Every run is extended until more than this many writes are acknowledged. */
const writesMin = 100;
/** The run is extended until this many kills, because restarts take longer on a slow machine. */
const killsMin = 11;
const chaosTimeoutMs = 180_000;
const memberModule = join(repositoryRoot, 'dist/node/member.js');
const ensembles = new TestEnsembles({ memberModule });

afterEach(() => ensembles.cleanUp());

interface ShortChaos {
  readonly kinds: readonly FaultKind[];
  readonly everyMs: number;
  readonly durationMsMin: number;
  /** The run is extended until this many members were killed. */
  readonly kills: number;
}

/** A short `npm run chaos` run. Prints the seed and log on failure. */
async function runShortChaos({ kinds, everyMs, durationMsMin, kills }: ShortChaos) {
  const lines: string[] = [];
  const killCount = () => lines.filter((line) => /: kill .* for /.test(line)).length;
  const killsReached = deferred();
  const writesReached = deferred();
  const seed = String(process.env['TEST_SEED']);
  const report = await runChaos({
    seed,
    kinds,
    everyMs,
    memberModule,
    members: 3,
    durationMs: chaosMsMax,
    aborted: Promise.all([sleep(durationMsMin), killsReached.promise, writesReached.promise]).then(
      () => undefined,
    ),
    onStarted: ({ workload }) =>
      workload.onChange(() => {
        if (workload.view().totals.acknowledged > writesMin) writesReached.resolve();
      }),
    dataFolder: join(ensembles.folder(), 'ensemble'),
    log: (line) => {
      lines.push(line);
      if (killCount() >= kills) killsReached.resolve();
    },
  });
  const broken = report.findings.filter(({ wrong }) => wrong !== null);
  if (broken.length > 0) console.log([`seed ${seed}`, ...lines].join('\n'));
  return { ...report, broken };
}

describe('three-member ensemble', () => {
  const longRun = { tags: ['exhaustive'], timeout: chaosTimeoutMs };

  it('preserves all invariants under random faults that include kills', {
    timeout: chaosTimeoutMs,
  }, async () => {
    const report = await runShortChaos({ kinds: faultKinds, everyMs: 250, durationMsMin: 8_000, kills: 2 });
    expect(report.broken).toEqual([]);
    expect(report.faults.kill).toBeGreaterThan(0);
    expect(report.writes.acknowledged).toBeGreaterThan(writesMin);
  });

  it('preserves all invariants when one or all members are killed at random', longRun, async () => {
    const report = await runShortChaos({
      kinds: ['kill', 'blackout'],
      everyMs: 250,
      durationMsMin: longRunMs,
      kills: killsMin,
    });
    expect(report.broken).toEqual([]);
    expect(report.faults.kill).toBeGreaterThanOrEqual(killsMin);
    expect(report.writes.acknowledged).toBeGreaterThan(writesMin);
  });

  it('preserves all invariants under every fault type', longRun, async () => {
    const report = await runShortChaos({
      kinds: faultKinds,
      everyMs: 400,
      durationMsMin: longRunMs,
      kills: 0,
    });
    expect(report.broken).toEqual([]);
    expect(report.writes.acknowledged).toBeGreaterThan(writesMin);
  });

  it('acknowledges writes only in the majority partition while the leader is isolated', async () => {
    const supervisor = await ensembles.startHealthy();
    const leader = leaderOf(supervisor.view());
    const others = followersOf(supervisor.view());
    const leaderWorkload = await startWorkloadOn(supervisor, [leader]);
    const majorityWorkload = await startWorkloadOn(supervisor, others);
    await eventually(
      'both workloads are writing',
      () => leaderWorkload.acknowledged() > 50 && majorityWorkload.acknowledged() > 50,
    );

    expect(await supervisor.faults.partition([[leader], others])).toEqual({ ok: true, value: null });
    const before = majorityWorkload.acknowledged();
    await eventually('the leader steps down', () => reportOf(supervisor.view(), leader).role !== 'leader');
    const acknowledgedAtStepDown = leaderWorkload.acknowledged();
    await eventually('the majority elects a leader and acknowledges writes', () => {
      const elected = others.some((id) => reportOf(supervisor.view(), id).role === 'leader');
      return elected && majorityWorkload.acknowledged() > before + 100;
    });
    expect(leaderWorkload.acknowledged()).toBe(acknowledgedAtStepDown);

    await supervisor.faults.healAll();
    await eventually(
      'the former leader acknowledges writes again',
      () => leaderWorkload.acknowledged() > acknowledgedAtStepDown + 50,
    );
    await expectNothingLost(supervisor, [leaderWorkload, majorityWorkload]);
  });
});
