import { describe, expect, it } from 'vitest';
import type { DrillReport, ObservedEvidence } from '#api/drills/drill-report.ts';
import type { OperatorAction } from '#api/drills/drills.ts';
import { sampleFindings } from '#api/testing/sample-findings.ts';
import { evaluateRun } from '../scoring/evaluate-run.ts';
import type { RunRecord } from '../scoring/run-record.ts';
import { cleanVerdict, ensembleWith, injectedAtMs, recordWith, unsafeRestart } from '../testing/sample.ts';
import { reportEvents } from './events.ts';
import { reportKeyFigures } from './header.ts';
import { renderHtmlReport } from './html-report.ts';
import { reportLabels } from './labels.ts';
import { renderMarkdownReport } from './markdown-report.ts';
import { runbookPagesFor } from './runbook-pages.ts';
import { scoreRows } from './score-rows.ts';
import { takeawaysOf } from './takeaways.ts';

const labels = reportLabels.en;
const reportWith = (changes: Partial<RunRecord> = {}) => evaluateRun(recordWith(changes));
const takeaway = (title: string, report: DrillReport) =>
  takeawaysOf(report, { language: 'en', labels }).find((item) => item.title === title);
const clue = (text: string, changes: Partial<ObservedEvidence> = {}): ObservedEvidence => ({
  text,
  source: 'log',
  atMs: 2_000,
  excerpt: 'Connection refused',
  ...changes,
});

it('gives the reason for a failure directly after the verdicts', () => {
  const [first] = takeawaysOf(reportWith({ actions: [unsafeRestart(injectedAtMs + 1)] }), {
    language: 'en',
    labels,
  });
  expect(first).toMatchObject({
    title: 'Why the run failed',
    lead: expect.stringContaining('Unsafe action'),
  });
});

it('tells the fault apart from a distraction', () => {
  const injected = [
    { atMs: injectedAtMs - 1, what: 'The log level is changed.', members: [2], decoy: true },
    { atMs: injectedAtMs, what: 'Member 1 is killed.', members: [1], decoy: false },
    { atMs: injectedAtMs, what: 'set /prices', members: [], decoy: false },
  ];
  expect(takeaway('What happened', reportWith({ injected }))).toMatchObject({
    lead: 'Process crashed or stopped: member 1.',
    detail: 'Member 1 is killed.',
  });
  expect(takeaway('Distraction', reportWith({ injected }))?.detail).toBe('The log level is changed.');
});

it('names the unmet conditions of a failed run, and the member that is still down', () => {
  const reasons = sampleFindings
    .filter(({ kind }) => kind === 'memberDown')
    .map((finding) => ({ ...finding, sinceMs: 0 }));
  const report = reportWith({
    ending: { kind: 'notRecovered', why: 'The time is up.' },
    recoveredAtMs: null,
    unmetConditions: ['3 voters are healthy'],
    after: ensembleWith({ health: { ...ensembleWith().health, reasons } }),
  });
  expect(takeaway('Not met', report)).toMatchObject({
    lead: '3 voters are healthy',
    detail: expect.stringMatching(/member \d/i),
  });
  expect(takeaway('Next time', report)?.lead).toMatch(/This remained: .*member \d/i);
  expect(takeaway('Not met', reportWith())).toBeUndefined();
});

describe('the decisive clue', () => {
  it('is the marked item, with its time before the diagnosis', () => {
    const evidence = [clue('Marked.', { isDecisive: true }), clue('Last.')];
    expect(takeaway('Decisive clue', reportWith({ evidence }))).toMatchObject({
      lead: 'Marked.',
      excerpt: 'Connection refused',
      detail: 'Process log, 2 s after the fault and 5 s before the correct diagnosis.',
    });
  });

  it('is an item that did not appear only if it describes files and no other appeared', () => {
    const missing = clue('Missing.', { isDecisive: true, atMs: null, source: 'files' });
    expect(
      takeaway('Decisive clue', reportWith({ evidence: [{ ...missing, source: 'log' }] })),
    ).toBeUndefined();
    expect(takeaway('Decisive clue', reportWith({ evidence: [clue('Seen.'), missing] }))?.lead).toBe('Seen.');
    expect(takeaway('Decisive clue', reportWith({ evidence: [missing] }))?.detail).toBe(
      labels.clueNotRecorded,
    );
  });
});

describe('the advice', () => {
  const gaveUp = { ending: { kind: 'notRecovered', why: 'Gave up.' }, recoveredAtMs: null } as const;
  const guess = {
    atMs: injectedAtMs + 1,
    diagnosis: { members: [2], cause: 'diskFull' as const },
    right: false,
  };

  it.each<[string, Partial<RunRecord>, string]>([
    [
      'an unsafe action',
      { ...gaveUp, actions: [unsafeRestart(injectedAtMs + 5_000)] },
      'Avoid the action taken 5 s after the fault: restart member 2.',
    ],
    ['lost writes', { verdict: { ...cleanVerdict, lostCount: 3 } }, labels.protectData],
    ['a wrong cause', { diagnoses: [{ ...guess, partly: false }] }, labels.confirmCause],
    ['wrong members', { diagnoses: [{ ...guess, partly: true }] }, labels.checkMembers],
    ['no diagnosis', { diagnoses: [] }, labels.submitDiagnosis],
    ['no repair', gaveUp, labels.completeRepair],
    ['neither diagnosis nor repair', { ...gaveUp, diagnoses: [] }, labels.startFromEvidence],
    ['paid help', { unassisted: true, hasUsedDoctor: true }, labels.workWithoutHelp],
    ['a perfect run', { unassisted: true, declaredAtMs: [injectedAtMs + 1] }, labels.nothingToImprove],
  ])('addresses %s', (_name, changes, lead) => {
    expect(takeaway('Next time', reportWith(changes))?.lead).toBe(lead);
  });
});

it.each([renderHtmlReport, renderMarkdownReport])('puts the takeaways before the score', (render) => {
  const text = render(reportWith({ evidence: [clue('Sets `initLimit`.')] }), [], 'en');
  expect(text).toMatch(/What happened.*Decisive clue.*Next time.*muster runbook member-down.*\/ 100/s);
});

it.each(['inconsistentEpochs', 'directoryLost', 'zxidBehindClients'] as const)(
  'links to the page on epochs for the cause %s on ZooKeeper',
  (cause) => {
    const report = { ...reportWith(), answer: { members: [1, 2], cause } };
    expect(runbookPagesFor({ ...report, engine: 'zookeeper' })).toContain('zookeeper-epochs');
    expect(runbookPagesFor(report)).not.toContain('zookeeper-epochs');
  },
);

it('explains an unsafe action once before the list of actions', () => {
  const text = renderMarkdownReport(reportWith({ actions: [unsafeRestart(injectedAtMs + 1)] }), [], 'en');
  expect(text.split('## Operator actions')[0]?.match(/The leader had been killed/g)).toHaveLength(1);
});

it('folds the points, and shows code without backticks', () => {
  const injected = [{ atMs: injectedAtMs, what: 'Sets `initLimit=1`.', members: [1], decoy: false }];
  const page = renderHtmlReport(reportWith({ hintsTaken: 1, injected }), [], 'en');
  expect(page).toMatch(/<details>.*<td>Hints used: 1.*acknowledged writes was lost.*<\/details>/s);
  expect(page).not.toContain('`');
});

it.each<[string, Partial<RunRecord>]>([
  [
    'an alert without client impact',
    { seconds: recordWith().seconds.map((second) => ({ ...second, probe: 'good' })) },
  ],
  ['a diagnosis after the recovery', { recoveredAtMs: injectedAtMs + 4_000 }],
])('shows the same times in the figures and the chart for %s', (_name, changes) => {
  const report = reportWith(changes);
  const [detection, diagnosis] = reportKeyFigures(report, labels);
  const page = renderHtmlReport(report, [], 'en');
  expect(page).toContain(`title="Detect ${detection?.value}"`);
  expect(page).toContain(`title="Diagnose ${diagnosis?.value}"`);
});

function startOf(member: number, second: number): OperatorAction {
  return {
    ...unsafeRestart(injectedAtMs + second * 1_000),
    command: 'member.start',
    input: { member },
    text: `start member ${member}`,
    members: [member],
    disturbed: [],
    unsafe: [],
  };
}

it.each([
  [90, 92, [94], labels.declareSooner, 'the detection: 90 s'],
  [1, 92, [94], labels.startFromEvidence, 'the diagnosis: 91 s'],
  [1, 92, [2, 94], labels.startFromEvidence, 'the diagnosis: 91 s'],
  [1, 2, [94], labels.repairSooner, 'first step of the repair: 92 s'],
  [1, 2, [4, 97], labels.planRepair, 'to its last: 93 s'],
])(
  'names the longest phase after a declaration at %i s, a diagnosis at %i s and actions at %j s',
  (...row) => {
    const [declared, diagnosed, acted, lead, phase] = row;
    const report = reportWith({
      unassisted: true,
      alarmedAtMs: injectedAtMs,
      declaredAtMs: [injectedAtMs + declared * 1_000],
      diagnoses: recordWith().diagnoses.map((item) => ({ ...item, atMs: injectedAtMs + diagnosed * 1_000 })),
      actions: acted.map((second) => startOf(1, second)),
      recoveredAtMs: injectedAtMs + 100_000,
    });
    expect(takeaway('Next time', report)).toMatchObject({ lead, detail: expect.stringContaining(phase) });
  },
);

it('gives no advice about the time that the ensemble itself needed', () => {
  const report = reportWith({
    unassisted: true,
    actions: [startOf(1, 8)],
    declaredAtMs: [injectedAtMs + 2_000],
    recoveredAtMs: injectedAtMs + 100_000,
  });
  expect(takeaway('Next time', report)?.lead).toBe(labels.onlyWaited);
});

const deduction = (kind: string, changes: Partial<RunRecord>) =>
  scoreRows(reportWith(changes)).deductions.find((row) => row.kind === kind)?.why;

it('states the longest time that earns full marks', () => {
  expect(
    deduction('recoveryTime', { unassisted: true, recoveredAtMs: injectedAtMs + 14_000 }),
  ).toBeUndefined();
  expect(deduction('recoveryTime', { unassisted: true, recoveredAtMs: injectedAtMs + 15_000 })).toMatchObject(
    {
      en: 'Recovered in 15 s; par is 40 s. Full marks need 14 s or less.',
    },
  );
});

it.each(['extraActions', 'disruption', 'repairs'])('names the action behind the deduction %s', (kind) => {
  const actions = [startOf(1, 4), { ...startOf(3, 5), disturbed: [3], price: 10 }];
  expect(deduction(kind, { actions })).toMatchObject({
    en: expect.stringMatching(/ The action: start member 3\.$/),
  });
});

it('lists the alert at the time when the operator received it', () => {
  const events = reportEvents(reportWith({ reportedAtMs: injectedAtMs + 3_200 }));
  expect(events.filter(({ kind }) => kind === 'alarm')).toMatchObject([
    { atMs: 600, text: { en: labels.findingRaised } },
    { atMs: 3_200, text: { en: labels.alertRaised } },
  ]);
});

it.each([
  ['Cannot open channel to 4', 'zookeeper-server-lists-differ'],
  ['My id 2 not in the peer list', 'zookeeper-id-not-in-peer-list'],
])('links only to the page that explains "%s"', (excerpt, page) => {
  const report = reportWith({ evidence: [clue('Logged.', { excerpt })] });
  const answer = { members: [2], cause: 'misconfiguration' as const, setting: 'server.N' };
  expect(runbookPagesFor({ ...report, answer, engine: 'zookeeper' })).toEqual([page]);
});

it.each([renderHtmlReport, renderMarkdownReport])('has Chinese units and defines lost writes', (render) => {
  const report = reportWith({
    recoveredAtMs: injectedAtMs + 125_000,
    verdict: { ...cleanVerdict, lostCount: 3, lostSpanMs: 9_500 },
    actions: [startOf(1, 4)],
    evidence: [clue('Logged.')],
  });
  const text = render(report, [], 'zh');
  expect(text).toMatch(/9\.5 秒内的写入.*不含临时节点/);
  expect(text.match(/\d (ms|s|min)\b/g)).toBeNull();
});
