import { describe, expect, it } from 'vitest';
import type { DrillReport } from '#api/drills/drill-report.ts';
import { faultCatalogue } from '#api/faults/catalogue.ts';
import { summarizeDrillRun } from '../history/past-run.ts';
import { localize } from '../localize.ts';
import { evaluateRun } from '../scoring/evaluate-run.ts';
import { activeFault, cleanVerdict, injectedAtMs, recordWith, startedWallMs } from '../testing/sample.ts';
import { renderHtmlReport } from './html-report.ts';
import { renderMarkdownReport } from './markdown-report.ts';

const markup = '</td><script>alert(1)</script><img src=x onerror=alert(1)>" onload="x';

/** A report with every kind of failure, and HTML in every text field. */
function reportWithMarkup(): DrillReport {
  const lost = [
    { path: markup, serial: markup, zxid: '8589934700', acknowledgedAtMs: startedWallMs + 19_000 },
  ];
  const report = evaluateRun(
    recordWith({
      run: markup,
      seed: markup,
      actions: [
        {
          atMs: injectedAtMs + 5_000,
          command: 'x',
          input: {},
          text: markup,
          outcome: 'refused',
          problem: markup,
          members: [],
          disturbed: [],
          unsafe: [{ kind: 'forcedWithQuorum', penalty: 10, why: markup }],
        },
      ],
      injected: [{ atMs: injectedAtMs, what: markup, members: [1], decoy: false }],
      autopilotLog: [markup],
      verdict: {
        ...cleanVerdict,
        lost,
        lostCount: 1,
        broken: [markup],
        linearizability: { verdict: 'illegal', summary: markup, counterExample: `<svg>${markup}</svg>` },
      },
    }),
  );
  const text = { en: markup, zh: markup };
  return {
    ...report,
    drill: { ...report.drill, title: text, symptoms: text, accepted: [text], sources: [markup] },
  };
}

describe('the HTML report', () => {
  it.each(['en', 'zh'] as const)(
    'escapes all text and contains no scripts or external resources (%s)',
    (language) => {
      const page = renderHtmlReport(reportWithMarkup(), [], language);
      expect(page).not.toMatch(/<script|<img src=x|" onload|https?:|url\(|@import|<link/);
      expect(page).toContain("default-src 'none'");
      expect(page).toContain('src="data:image/svg+xml,%3Csvg%3E');
    },
  );

  it('shows the command that repeats the run', () => {
    const withAutopilot = evaluateRun(recordWith({ operator: 'reference', autopilot: true, seed: '7' }));
    expect(renderHtmlReport(withAutopilot, [], 'en')).toContain(
      'muster drill run T01 --engine raft --operator reference --autopilot --seed 7',
    );
  });

  it('shows the events and the comparison with earlier runs', () => {
    const report = evaluateRun(recordWith());
    const before = { ...summarizeDrillRun(report), run: 'r0', startedAtMs: startedWallMs - 1, total: 60 };
    const page = renderHtmlReport(report, [before], 'en');
    expect(page).toContain('Best of 2 runs, 40 above the previous best.');
    expect(page).toContain('Incident declared.');
    expect(page).toContain('Process crashed or stopped: member 1.');
    expect(renderHtmlReport(report, [], 'zh')).toContain('宣布故障。');
  });

  it('opens with the timeline, labels the commands, and takes the return of the writes from its lane', () => {
    const sample = evaluateRun(recordWith());
    const at = (ms: number) => (sample.injectedAtMs ?? 0) + ms;
    const range = { fromMs: at(-30_000), toMs: at(60_000) };
    const writes = [
      // This longer stop is a part of the drill's preparation.
      { ...range, toMs: at(-20_000), state: 'stopped' },
      { fromMs: at(-20_000), toMs: at(0), state: 'acknowledged' },
      { fromMs: at(0), toMs: at(4_000), state: 'stopped' },
      { ...range, fromMs: at(4_000), state: 'acknowledged' },
    ] as const;
    const marks = [
      { kind: 'election', atMs: at(4_000), members: [2], label: 'Elected', text: 'Member 2 won.', by: null },
    ] as const;
    const lanes = {
      ...range,
      engine: 'raft' as const,
      recorded: range,
      writes,
      members: [],
      clients: [],
      marks,
      isCoarse: false,
    };
    const commands = [{ atMs: 6_000, member: 3, text: 'ls <data>' }];
    const page = renderHtmlReport({ ...sample, actions: [], lanes, commands }, [], 'en');
    const opening = page.slice(page.indexOf('<header>'), page.indexOf('class="takeaways"'));
    for (const text of [
      'Stopped 4 s',
      '>ls &lt;data&gt; (member 3)<',
      'Writes resumed after this event: Member 2 won.',
    ])
      expect(opening).toContain(text);
  });

  it('renders a run that ended before the injection', () => {
    const ending = { kind: 'aborted', why: 'No steady state.' } as const;
    const page = renderHtmlReport(
      evaluateRun(recordWith({ injectedAtMs: null, recoveredAtMs: null, ending })),
      [],
      'en',
    );
    expect(page).toContain('Aborted');
    expect(page).toContain('No steady state.');
  });

  it('lists the removed faults of an aborted run', () => {
    const faults = [activeFault({ kind: 'pause' }, [2])];
    const ending = { kind: 'aborted', why: 'Stopped by the operator.' } as const;
    const line = `member 2: ${localize(faultCatalogue.pause.texts.what, 'en')}`;
    const aborted = evaluateRun(recordWith({ ending, recoveredAtMs: null, verdict: null, faults }));
    expect(renderHtmlReport(aborted, [], 'en')).toContain(line);
    expect(renderMarkdownReport(aborted, [], 'en')).toContain(line);
    expect(renderMarkdownReport(aborted, [], 'en')).toContain('**Aborted**');
    expect(renderHtmlReport(aborted, [], 'en') + renderMarkdownReport(aborted, [], 'en')).not.toMatch(
      /\/ 100|did not recover/,
    );
    const chineseLine = `成员 2：${localize(faultCatalogue.pause.texts.what, 'zh')}`;
    expect(renderHtmlReport(aborted, [], 'zh')).toContain(chineseLine);
    expect(renderMarkdownReport(aborted, [], 'zh')).toContain(chineseLine);
    expect(renderHtmlReport(evaluateRun(recordWith({ faults })), [], 'en')).not.toContain(line);
  });
});

describe('the Markdown report', () => {
  it('escapes markup and shows the result', () => {
    const text = renderMarkdownReport(reportWithMarkup(), [], 'en');
    expect(text).not.toMatch(/(^|[^\\])<(script|img)/);
    expect(renderMarkdownReport(evaluateRun(recordWith()), [], 'en')).toContain('**Passed, 100 / 100**');
  });
});
