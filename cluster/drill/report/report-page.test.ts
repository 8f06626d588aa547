import { describe, expect, it } from 'vitest';
import type { DrillReport } from '../../api/drill-report.ts';
import { faultCatalogue } from '../../fault/catalogue.ts';
import { pastRunOf } from '../history/past-run.ts';
import { judgeRun } from '../judge/judge-run.ts';
import { localize } from '../localize.ts';
import { cleanVerdict, injectedAtMs, recordWith, startedWallMs, struck } from '../testing/sample.ts';
import { reportPage } from './report-page.ts';
import { reportText } from './report-text.ts';

const attack = '</td><script>alert(1)</script><img src=x onerror=alert(1)>" onload="x';

/** A report with every kind of failure, and HTML in every text field. */
function worst(): DrillReport {
  const lost = [
    { path: attack, serial: attack, zxid: '8589934700', acknowledgedAtMs: startedWallMs + 19_000 },
  ];
  const report = judgeRun(
    recordWith({
      run: attack,
      seed: attack,
      actions: [
        {
          atMs: injectedAtMs + 5_000,
          command: 'x',
          input: {},
          text: attack,
          outcome: 'refused',
          problem: attack,
          members: [],
          disturbed: [],
          unsafe: [{ kind: 'forcedWithQuorum', weight: 10, why: attack }],
        },
      ],
      injected: [{ atMs: injectedAtMs, what: attack, members: [1], decoy: false }],
      autopilotTold: [attack],
      verdict: {
        ...cleanVerdict,
        lost,
        lostCount: 1,
        broken: [attack],
        linearizability: { verdict: 'illegal', summary: attack, counterExample: `<svg>${attack}</svg>` },
      },
    }),
  );
  const text = { en: attack, zh: attack };
  return {
    ...report,
    drill: { ...report.drill, title: text, symptoms: text, accepted: [text], grounding: [attack] },
  };
}

describe('the HTML report', () => {
  it.each(['en', 'zh'] as const)(
    'escapes all text and contains no scripts or external resources (%s)',
    (language) => {
      const page = reportPage(worst(), [], language);
      expect(page).not.toMatch(/<script|<img src=x|" onload|https?:|url\(|@import|<link/);
      expect(page).toContain("default-src 'none'");
      expect(page).toContain('src="data:image/svg+xml,%3Csvg%3E');
    },
  );

  it('shows the command that repeats the run', () => {
    const twin = judgeRun(recordWith({ operator: 'reference', autopilot: true, seed: '7' }));
    expect(reportPage(twin, [], 'en')).toContain(
      'muster drill run T01 --operator reference --autopilot --seed 7',
    );
  });

  it('shows the events and the comparison with earlier runs', () => {
    const report = judgeRun(recordWith());
    const before = { ...pastRunOf(report), run: 'r0', startedAtMs: startedWallMs - 1, total: 60 };
    const page = reportPage(report, [before], 'en');
    expect(page).toContain('Best of 2 runs, 37 above the previous best.');
    expect(page).toContain('Incident declared.');
    expect(page).toContain('Process terminated: member 1.');
    expect(reportPage(report, [], 'zh')).toContain('宣布故障。');
  });

  it('renders a run that ended before the injection', () => {
    const ending = { kind: 'aborted', why: 'No steady state.' } as const;
    const page = reportPage(
      judgeRun(recordWith({ injectedAtMs: null, recoveredAtMs: null, ending })),
      [],
      'en',
    );
    expect(page).toContain('Aborted');
    expect(page).toContain('No steady state.');
  });

  it('lists the removed faults of an aborted run', () => {
    const faults = [struck({ kind: 'pause' }, [2])];
    const ending = { kind: 'aborted', why: 'Stopped by the operator.' } as const;
    const line = `member 2: ${localize(faultCatalogue.pause.what, 'en')}`;
    const off = judgeRun(recordWith({ ending, recoveredAtMs: null, verdict: null, faults }));
    expect(reportPage(off, [], 'en')).toContain(line);
    expect(reportText(off, [], 'en')).toContain(line);
    expect(reportText(off, [], 'en')).toContain('**Aborted**');
    expect(reportPage(off, [], 'en') + reportText(off, [], 'en')).not.toMatch(/\/ 100|did not recover/);
    const chineseLine = `成员 2：${localize(faultCatalogue.pause.what, 'zh')}`;
    expect(reportPage(off, [], 'zh')).toContain(chineseLine);
    expect(reportText(off, [], 'zh')).toContain(chineseLine);
    expect(reportPage(judgeRun(recordWith({ faults })), [], 'en')).not.toContain(line);
  });
});

describe('the Markdown report', () => {
  it('escapes markup and shows the result', () => {
    const text = reportText(worst(), [], 'en');
    expect(text).not.toMatch(/(^|[^\\])<(script|img)/);
    expect(reportText(judgeRun(recordWith()), [], 'en')).toContain('**Passed, 97 / 100**');
  });
});
