// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { PastRun } from '#api/drills/drill-report.ts';
import { currentFormula } from '#api/drills/drill-report.ts';
import type { DrillSummary } from '#api/drills/drills.ts';
import { courseOf, tracks } from '#drills/course/tracks.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { HostContext } from '../shared/context/host-context.tsx';
import { sampleRun } from '../testing/sample-run.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';
import './lab/lab-screen.tsx';

const hourMs = 3_600_000;
const unattempted = { runs: 0, lastScore: null, bestScore: null, lastPassedAtMs: null };
const crash: DrillSummary = {
  id: 'D01',
  title: { en: 'Leader crash', zh: '领导者崩溃' },
  level: 1,
  mode: 'manual',
  origin: 'built-in',
  engines: ['raft'],
  engine: 'raft',
  sources: ['Stripe, 10 July 2019: two nodes had stalled'],
  members: 3,
  ...unattempted,
  unassisted: unattempted,
};
const passed = (hours: number) => ({
  runs: 3,
  lastScore: 70,
  bestScore: 91,
  lastPassedAtMs: noon - hours * hourMs,
});

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  scripted.server.responses.set('drill.history', []);
  scripted.server.responses.set('drill.start', {
    run: 'D01-abc',
    console: 'http://127.0.0.1:1/#token=x',
    dataFolder: '/data',
  });
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string, drills: DrillSummary[]): Promise<void> {
  scripted.server.responses.set('drill.list', drills);
  render(scripted.open(hash));
  await scripted.advance(0);
}

async function click(role: string, name: string): Promise<void> {
  fireEvent.click(screen.getByRole(role, { name }));
  await scripted.advance(0);
}

const lastInput = (name: string) =>
  scripted.server.commands.findLast((command) => command.name === name)?.input;

const run = (total: number, change: Partial<PastRun> = {}): PastRun => ({
  run: `D01-${total}`,
  drill: 'D01',
  engine: 'raft',
  isUnsafe: false,
  startedAtMs: noon,
  operator: 'person',
  autopilot: false,
  unassisted: false,
  formula: currentFormula,
  result: 'passed',
  total,
  detectMs: null,
  locateMs: null,
  recoverMs: null,
  lost: 0,
  excess: 0,
  unsafePoints: 0,
  ...change,
});

describe('course', () => {
  const drills = tracks
    .flatMap((track) => track.drills)
    .map((id) => ({ ...crash, id, title: `Drill ${id}`, duration: { parMs: 90_000, limitMs: 480_000 } }));
  const nextStep = () => screen.getByRole('region', { name: 'Next step' }).textContent;

  it('leads from the first lesson to its drill, and stores the progress', async () => {
    await open('#/drills', drills);
    expect(screen.queryByRole('table')).toBeNull();
    expect(nextStep()).toContain('A majority elects the leader');
    await click('button', 'Open lesson');
    await screen.findByText(/What happens to writes/);
    expect(screen.queryByText(/^Writes pause until/)).toBeNull();
    const texts = { briefing: '', question: '', wrongWays: [], acceptedWays: [], spoilers: null };
    scripted.server.responses.set('drill.show', {
      ...texts,
      summary: crash,
      members: 3,
      hints: 3,
      limitMs: 1,
      hasAutopilot: false,
    });
    await click('button', 'They stop until you start it again.');
    expect(screen.getByText(/^Writes pause until/).parentElement?.textContent).toMatch(
      /^Your answer is incorrectThey stop.*The correct answerThey pause briefly.*without a pause/,
    );
    await click('button', 'Start drill');
    expect(lastInput('drill.start')).toMatchObject({ drill: 'D01' });
    expect(scripted.preferences.stored.settings['finishedLessons']).toEqual(['election']);
    location.hash = '#/drills';
    await scripted.advance(0);
    expect(nextStep()).toMatch(/Drill D01.*step 2 of 13 · 2–8 min/);
  });

  it('counts only safe passes by a person, and continues the track that was practised last', async () => {
    scripted.server.responses.set('drill.history', [
      run(100, { drill: 'Z12', operator: 'reference' }),
      run(70, { drill: 'Z12', isUnsafe: true }),
      run(20, { drill: 'Z12', result: 'failed' }),
      run(95, { drill: 'Z01' }),
      run(96),
    ]);
    await open(
      '#/drills',
      drills.map((drill) => (drill.id === 'Z01' ? { ...drill, lesson: 'Copy first.' } : drill)),
    );
    expect(nextStep()).toContain('How a server finds its place');
    const track = screen.getByRole('region', { name: 'On call for ZooKeeper' });
    expect(track.textContent).toMatch(/5 of 14 done.*Z01.*Copy first\..*Z12.*recovered unsafely/);
  });

  it('continues with a passed drill until its second incident is passed too', async () => {
    scripted.server.responses.set('drill.history', [run(95, { drill: 'Z01' })]);
    await open(
      '#/drills',
      drills.map((drill) => (drill.id === 'Z01' ? { ...drill, guidedIncidents: 2 } : drill)),
    );
    expect(nextStep()).toContain('Drill Z01');
    const track = screen.getByRole('region', { name: 'On call for ZooKeeper' });
    expect(track.textContent).toMatch(/4 of 14 done.*Z01.*next incident/);
  });

  it.each([
    ['Z17', true],
    ['Z20', false],
    ['Z01', false],
  ])('counts an unassisted surprise with %s as the final one: %s', (drill, isDone) => {
    const runs = [run(90, { run: 'surprise-1', drill, engine: 'zookeeper', unassisted: true })];
    const last = courseOf(drills, { runs, finishedLessons: [] }).tracks.at(-1)?.steps.at(-1);
    expect(last).toMatchObject({ kind: 'surprise', isDone });
  });

  it('ends with an unassisted surprise on Apache ZooKeeper', async () => {
    scripted.server.responses.set(
      'drill.history',
      drills.map(({ id }) => run(90, { drill: id })),
    );
    await open('#/drills', drills);
    await click('button', 'Go to the drill');
    fireEvent.click(await screen.findByRole('button', { name: 'Start drill' }));
    await scripted.advance(0);
    expect(lastInput('drill.start')).toMatchObject({
      drill: null,
      unassisted: true,
      engine: 'zookeeper',
      final: true,
    });
  });

  it.each([
    ['linux', 'zk_find ID', 'WSL'],
    ['win32', 'WSL', 'zk_find'],
  ])('shows a lesson on %s with %s, and without %s', async (platform, shown, hidden) => {
    render(
      <HostContext value={{ command: 'muster', platform }}>
        {scripted.open('#/lab/routine/course')}
      </HostContext>,
    );
    await scripted.advance(0);
    const { textContent } = await screen.findByRole('article');
    expect(textContent).toContain(shown);
    expect(textContent).not.toContain(hidden);
  });
});

describe('drill catalogue', () => {
  it.each([
    [1, 'Passed today'],
    [25, 'Passed 1 day ago'],
    [40 * 24, 'Passed 40 days ago'],
  ])('labels a drill passed %i h ago as "%s"', async (hours, label) => {
    await open('#/drills/catalogue', [{ ...crash, ...passed(hours) }]);
    expect(screen.getByRole('link', { name: /^Guided D01/ }).textContent).toContain(label);
  });

  it('shows the scores of each mode and marks the earlier formula', async () => {
    const unassisted = { ...passed(1), lastScore: 55, bestScore: 60 };
    await open('#/drills/catalogue', [{ ...crash, ...passed(1), isEarlierFormula: true, unassisted }]);
    expect(screen.getByRole('link', { name: /^Guided D01/ }).textContent).toMatch(/70.*91.*earlier formula/);
    expect(screen.getByRole('link', { name: /^Unassisted D01/ }).textContent).toMatch(/55.*60Passed/);
  });

  it('names source incidents without revealing their cause', async () => {
    await open('#/drills/catalogue', [crash]);
    screen.getByTitle('Stripe, 10 July 2019');
    expect(screen.queryByText(/stalled/)).toBeNull();
  });

  it('starts a drill in the mode that was chosen in its row', async () => {
    scripted.server.responses.set('drill.history', []).set('drill.show', {
      summary: crash,
      briefing: 'You are on call.',
      question: 'What is the root cause?',
      members: 3,
      hints: 3,
      limitMs: 300_000,
      wrongWays: [],
      hasAutopilot: true,
      spoilers: null,
    });
    await open('#/drills/catalogue', [crash]);
    await click('link', 'Unassisted D01 Open');
    expect(lastInput('drill.show')).toEqual({ drill: 'D01', spoilers: false, unassisted: true });
    expect(screen.queryByText('Enable autopilot')).toBeNull();
    await click('button', 'Start drill');
    expect(lastInput('drill.start')).toMatchObject({ drill: 'D01', unassisted: true, operator: 'person' });
  });

  it('offers a download and another engine for a drill whose engine is not installed', async () => {
    const summary = {
      ...crash,
      engines: ['raft', 'zookeeper'],
      engine: 'zookeeper',
      unavailable: 'ZooKeeper was not found.',
      isInstallable: true,
    };
    const briefing = {
      briefing: '',
      question: '',
      members: 3,
      hints: 3,
      limitMs: 1,
      wrongWays: [],
      hasAutopilot: false,
      spoilers: null,
    };
    scripted.server.responses.set('drill.history', []).set('drill.show', { ...briefing, summary });
    await open('#/drills/D01?engine=zookeeper', [crash]);
    expect(lastInput('drill.show')).toMatchObject({ engine: 'zookeeper' });
    screen.getByText('ZooKeeper was not found.');
    expect(screen.queryByRole('button', { name: 'Start drill' })).toBeNull();
    scripted.server.responses.set('drill.installZooKeeper', null);
    await click('button', 'Download Apache ZooKeeper');
    expect(scripted.server.commands.slice(-2).map(({ name }) => name)).toEqual([
      'drill.installZooKeeper',
      'drill.show',
    ]);
    scripted.server.responses.set('drill.show', { ...briefing, summary: crash });
    await click('radio', 'Raft');
    await click('button', 'Start drill');
    expect(lastInput('drill.start')).toMatchObject({ drill: 'D01', engine: 'raft' });
  });

  it('starts a surprise drill on the console’s engine, with the mode and level that were chosen last', async () => {
    scripted.server.ensemble = { ...scripted.server.ensemble, engine: 'paxos' };
    await open('#/drills/catalogue', [crash]);
    fireEvent.change(screen.getByLabelText('Level'), { target: { value: '3' } });
    await click('radio', 'Unassisted');
    await click('link', 'History');
    await click('link', 'All drills');
    await click('button', 'Start surprise drill');
    expect(lastInput('drill.start')).toMatchObject({
      drill: null,
      level: 3,
      unassisted: true,
      engine: 'paxos',
    });
  });

  it('continues from a debrief with the next step of the course', async () => {
    const order = {
      drill: 'D02',
      engine: 'paxos',
      seed: '1',
      operator: 'person',
      autopilot: false,
      unassisted: true,
    };
    scripted.server.responses
      .set('drill.document', { text: '<main></main>', order })
      .set('drill.campaigns', []);
    await open('#/drills/runs/D02-abc', [{ ...crash, skill: 'process' }]);
    await scripted.advance(0);
    screen.getByRole('button', { name: 'Try a surprise' });
    await click('button', 'Next lesson');
    expect([location.hash, lastInput('drill.start')]).toEqual(['#/lab/election/course', undefined]);
  });

  it('opens its campaigns at their own address', async () => {
    scripted.server.responses.set('drill.campaigns', []);
    await open('#/drills/campaigns', [crash]);
    expect(screen.getByText('New campaign').closest('details')?.open).toBe(true);
    screen.getByRole('table', { name: 'Drills' });
  });

  it('links to a running drill that was started here', async () => {
    scripted.server.drill = sampleRun({ console: 'http://127.0.0.1:1/#token=x' });
    await open('#/drills/catalogue', [crash]);
    screen.getByText('Drill in progress: D01');
    screen.getByRole('button', { name: 'Continue' });
    screen.getByRole('button', { name: /^Continue D01/ });
    expect(screen.queryByRole('complementary', { name: 'Drill D01' })).toBeNull();
  });
});

describe('drill history', () => {
  it('recommends the same drill as a finished course', async () => {
    const hard: DrillSummary = { ...crash, id: 'Z10', level: 1, skill: 'disk', engines: ['zookeeper'] };
    const failed = run(50, { drill: 'Z10', result: 'failed', engine: 'zookeeper', unassisted: true });
    scripted.server.responses.set('drill.history', [failed, run(95)]);
    await open('#/drills/history', [{ ...crash, skill: 'process' }, hard]);
    const first = screen.getAllByRole('link', { name: /Leader crash/ })[0]?.getAttribute('href');
    await click('link', 'Course');
    expect(screen.getByRole('region', { name: 'Recommended next' }).textContent).toMatch(
      /Z10.*failed last time/,
    );
    await click('button', 'View briefing');
    expect(location.hash).toBe(first);
  });

  it('shows the results, the time to diagnose and the next drill for each kind of failure', async () => {
    const runs = [
      run(20, { result: 'failed' }),
      run(99, { autopilot: true }),
      run(55, { unassisted: true, locateMs: 40_000 }),
      run(91, { locateMs: 20_000 }),
      run(0, { result: 'aborted' }),
    ];
    scripted.server.responses.set('drill.history', runs);
    await open('#/drills/history', [{ ...crash, skill: 'process' }]);
    const row = within(screen.getByRole('row', { name: /^Processes/ }));
    expect(row.getAllByRole('cell').map((cell) => cell.textContent)).toEqual([
      '915520',
      '30 s',
      'D01 Leader crashfailed last time',
    ]);
    expect(row.getByRole('link', { name: 'D01, failed, 20' }).getAttribute('href')).toBe(
      '#/drills/runs/D01-20',
    );
    await click('radio', 'Unassisted');
    screen.getByText('1 of 5 runs');
  });
});
