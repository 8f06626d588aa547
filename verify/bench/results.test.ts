// @module-tag slow-file
import { describe, expect, it } from 'vitest';
import { formatCells, missedBudgetNotes } from './format.ts';
import type { Metric } from './metrics.ts';
import { renderPlot } from './plot.ts';
import { resultRows } from './results.ts';
import type { BenchmarkRun } from './runner.ts';

/** One reading for each run of each engine. */
function runs(
  { subject, metric }: { readonly subject: string; readonly metric: Metric },
  values: { readonly muster: readonly number[]; readonly zookeeper?: readonly number[] },
): readonly BenchmarkRun[] {
  return (['muster', 'zookeeper'] as const).flatMap((engine) =>
    (values[engine] ?? []).map((value, index) => ({
      engine,
      measure: subject,
      run: index + 1,
      busyShare: 0.5,
      readings: [{ subject, metric, value }],
    })),
  );
}

describe('resultRows', () => {
  it('divides the medians and gives the range of the per-run ratios', () => {
    const set = { subject: 'set', metric: 'throughput' } as const;
    const [row] = resultRows(runs(set, { muster: [100, 400, 900], zookeeper: [100, 100, 300] }));
    expect(row?.ratio).toEqual({ runs: 3, median: 4, min: 1, max: 4 });
    expect(row?.met).toBe(true);
  });

  it('checks budgets against the median and skips ratio budgets without ZooKeeper', () => {
    const kill = { subject: 'leader killed to next write', metric: 'duration' } as const;
    expect(resultRows(runs(kill, { muster: [40, 50, 900] })).map(({ met }) => met)).toEqual([true]);
    expect(resultRows(runs(kill, { muster: [40, 500, 900] })).map(({ met }) => met)).toEqual([false]);
    const set = { subject: 'set', metric: 'throughput' } as const;
    expect(resultRows(runs(set, { muster: [1] })).map(({ met }) => met)).toEqual([null]);
  });

  it('omits the ratio if the divisor is zero', () => {
    const seen = { subject: 'leader killed to next write', metric: 'seen' } as const;
    const [row] = resultRows(runs(seen, { muster: [0], zookeeper: [0] }));
    expect([row?.ratio, row?.met]).toEqual([null, true]);
  });

  it('formats a row as table cells', () => {
    const set = { subject: 'set', metric: 'throughput' } as const;
    const rows = resultRows(runs(set, { muster: [12_345], zookeeper: [24_690] }));
    expect(rows.map(formatCells)).toEqual([
      [
        'set',
        'throughput',
        '12,345 /s',
        '12,345–12,345',
        '24,690 /s',
        '24,690–24,690',
        '0.50',
        '0.50–0.50',
        '≥ 2 ×',
        'MISSED',
      ],
    ]);
  });
});

describe('missedBudgetNotes', () => {
  function noteFor({ minimalMs = 5, waitingShare = 0 }): string {
    const subject = 'set, paced';
    const usage = { members: 1, generator: 0.5, others: 0, waitingShare };
    const measured = [
      ...runs({ subject, metric: 'p99' }, { muster: [30], zookeeper: [40] }),
      ...runs({ subject, metric: 'minimalP99' }, { muster: [minimalMs] }),
    ];
    return missedBudgetNotes(resultRows(measured.map((run) => ({ ...run, usage })))).join('\n');
  }

  it("compares the minimal servers with ZooKeeper's p99", () => {
    expect(noteFor({ minimalMs: 20 })).toContain('also missed this budget, with a ratio of 0.50.');
    expect(noteFor({ minimalMs: 10 })).toContain('servers met this budget, with a ratio of 0.25.');
  });

  it('reports a run as CPU-bound if members wait for a core, even at a low mean utilization', () => {
    expect(noteFor({ waitingShare: 0.4 })).toContain('waited for a core 40 % of the time: CPU-bound.');
    expect(noteFor({ waitingShare: 0.02 })).toContain('2 % of the time: limited by disk');
    expect(noteFor({ waitingShare: Number.NaN })).not.toContain('waited');
  });
});

describe('renderPlot', () => {
  it('plots the improvement factor whether higher or lower is better', () => {
    const set = runs({ subject: 'set', metric: 'throughput' }, { muster: [300], zookeeper: [100] });
    const kill = runs({ subject: 'kill', metric: 'duration' }, { muster: [20], zookeeper: [100] });
    const picture = renderPlot(resultRows([...set, ...kill])) ?? '';
    const labels = [...picture.matchAll(/<text class="quiet" x[^>]*>([^<]+)</g)].map(([, label]) => label);
    expect(labels).toEqual(['3', '5']);
  });

  it('returns null without ratios', () => {
    expect(renderPlot(resultRows(runs({ subject: 'set', metric: 'p50' }, { muster: [1] })))).toBeNull();
  });
});
