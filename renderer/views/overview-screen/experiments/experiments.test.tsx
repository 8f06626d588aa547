// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { faultRequest } from '#api/faults/faults.ts';
import type { FailureSummary, RecordedFailure } from '#api/history/accounts.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import { sampleFailure } from '#api/testing/sample-failure.ts';
import { workloadRequest } from '#api/workload/workload.ts';
import { laneFaultMs, sampleLanes } from '#renderer/store/testing/lane-samples.ts';
import { sampleVerdict } from '#renderer/store/testing/sample-verdict.ts';
import { idleWorkload, noon, sampleEvent } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  const { responses, ensemble } = scripted.server;
  const request = faultRequest.parse({ fault: { kind: 'kill' }, target: '2' });
  const times = { injectedAtMs: noon, endsAtMs: null, healedAtMs: null };
  responses.set('workload.start', null).set('ensemble.read', ensemble);
  responses.set('fault.inject', {
    id: 'f1',
    request,
    members: [2],
    state: 'active',
    done: [],
    undo: [],
    ...times,
  });
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash = ''): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
  await scripted.advance(0);
}

async function click(name: string | RegExp, role = 'button'): Promise<void> {
  const control = screen.getByRole(role, { name });
  if (control.getAttribute('aria-haspopup') === 'menu')
    fireEvent.pointerDown(control, { button: 0, ctrlKey: false });
  else fireEvent.click(control);
  await scripted.advance(0);
}

const sent = (pattern: RegExp) => scripted.server.commands.filter(({ name }) => pattern.test(name));

const startStep: NextStep = {
  kind: 'start',
  member: 2,
  title: 'Start member 2',
  why: 'Its data directory is usable.',
  preview: [],
  calls: [{ name: 'member.start', input: { member: 2 }, command: 'start 2' }],
};

describe('the next step', () => {
  it.each(['#/overview', '#/recovery'])("on %s and in the list of problems is the server's", async (hash) => {
    scripted.server.responses.set('recovery.next', startStep);
    await open(hash);
    await click(/^Healthy/);
    await scripted.advance(0);
    expect(screen.getAllByText('Its data directory is usable.')).toHaveLength(2);
  });

  it('that can lose data is taken only after its preview', async () => {
    const calls = [
      { name: 'recovery.run', input: { plan: 'a' }, command: 'recover --survivor 1 --confirm a' },
    ];
    const preview = ['At least 7 later entries are lost.'];
    scripted.server.responses.set('recovery.next', { ...startStep, title: 'Recover', calls, preview });
    await open();
    fireEvent.click(within(screen.getByRole('main')).getByRole('button', { name: 'Recover…' }));
    within(screen.getByRole('dialog')).getByText('At least 7 later entries are lost.');
    expect(sent(/^recovery.run/)).toEqual([]);
    await click('Recover');
    expect(sent(/^recovery.run/)).toMatchObject([{ input: { plan: 'a' } }]);
  });

  it('"Start again" needs a confirmation', async () => {
    await open('#/recovery');
    await click('Start again…');
    await click('Cancel');
    expect(sent(/reset/)).toEqual([]);
    await click('Start again…');
    await click('Start again');
    expect(sent(/reset/)).toMatchObject([{ name: 'ensemble.reset' }]);
  });
});

it("lists a kill from a member's menu in the history of the faults", async () => {
  scripted.server.events.push(sampleEvent(3, { kind: 'memberKilled', member: 2 }));
  await open('#/faults/history');
  expect(screen.getAllByRole('button', { name: /^Repeat: Kill/ })).toHaveLength(1);
});

describe('the experiments', () => {
  it('open no session and write nothing until they are asked to', async () => {
    await open();
    expect(screen.getByRole('main').textContent).toMatch(/Member 2 is the leader\..* 2 of 3 voters/);
    expect(screen.getByRole('link', { name: 'Take the first drill' }).getAttribute('href')).toBe(
      '#/drills/D01',
    );
    expect(sent(/^(znode|tree|workload)\.|inject/)).toEqual([]);
  });

  it.each([
    ['Kill the leader', 'kill', '2'],
    ['Isolate the leader', 'partition', '2'],
    ['Lose the quorum', 'kill', '1,3'],
    ['Slow a disk', 'slowDisk', '1'],
  ])('"%s" starts traffic, then injects its fault', async (title, kind, target) => {
    await open();
    await click(new RegExp(title));
    expect(sent(/^workload.start|^fault.inject/)).toMatchObject([
      { name: 'workload.start' },
      { name: 'fault.inject', input: { fault: { kind }, target } },
    ]);
    screen.getByText(/^Watch the/);
  });

  it.each([
    ['show an earlier failure that their fault has joined', noon + 1_000, 1],
    ['hide a failure that ended before them', noon - 1_000, 0],
  ])('%s', async (_title, lastCauseAtMs, count) => {
    const failure = sampleFailure(
      { id: 1, atMs: noon - 1_000, lastCauseAtMs },
      { headline: 'The network was cut.' },
      { endedAtMs: null },
    );
    scripted.server.responses.set('account.list', [failure]);
    await open();
    await click(/Lose the quorum/);
    expect(screen.queryAllByText('The network was cut.')).toHaveLength(count);
  });

  it('inject nothing if the traffic does not start, or if a member has failed meanwhile', async () => {
    await open();
    const { ensemble, responses, rejections } = scripted.server;
    responses.set('ensemble.read', { ...ensemble, health: { ...ensemble.health, working: 2 } });
    await click(/Kill the leader/);
    screen.getByText(/^No fault was injected/);
    rejections.set('workload.start', 'The clients could not start.');
    await click(/Kill the leader/);
    screen.getByText(/The clients could not start/);
    expect(sent(/inject/)).toEqual([]);
  });

  it('start the chosen traffic, and replace a running workload of another profile', async () => {
    const { server } = scripted;
    server.responses.set('workload.stop', sampleVerdict);
    await open();
    const choose = async (value: string) => {
      await click(/^Choose the traffic/);
      fireEvent.change(screen.getByRole('combobox', { name: 'Traffic' }), { target: { value } });
      await click(/^Choose the traffic/);
    };
    await click(/Kill the leader/);
    await choose('finance');
    await click(/Kill the leader/);
    await scripted.updateServer(() => {
      server.workload = {
        ...idleWorkload,
        state: 'running',
        request: workloadRequest.parse({ profile: 'finance' }),
      };
      server.publish();
    });
    await choose('iot');
    await scripted.advance(0);
    expect(sent(/^workload/)).toMatchObject([
      { name: 'workload.start', input: { profile: 'mixed' } },
      { name: 'workload.start', input: { profile: 'finance' } },
      { name: 'workload.stop' },
      { name: 'workload.start', input: { profile: 'iot' } },
    ]);
    server.responses.set('jars.read', { state: 'missing', files: 0 });
    await choose('hdfs');
    expect(await screen.findByRole('button', { name: 'Download' })).toBeTruthy();
  });

  it('start no traffic for the experiment on locks', async () => {
    scripted.server.responses.set('experiment.cutLockHolder', null);
    await open();
    await click(/Cut off a lock's holder/);
    expect(sent(/^(workload|experiment)/)).toMatchObject([{ name: 'experiment.cutLockHolder' }]);
  });

  it('have the switch of the autopilot, whose step shows when it is due', async () => {
    const autopilot = { atMs: noon + 4_000, text: 'The autopilot will start member 2.' };
    scripted.server.responses.set('recovery.next', { ...startStep, autopilot });
    await open();
    await click('Autopilot', 'radio');
    expect(sent(/^autopilot/)).toMatchObject([{ input: { policy: null, on: true } }]);
    screen.getByText(autopilot.text);
    await scripted.advance(1_000);
    expect(screen.getByRole('timer').textContent).toBe('in 3 s');
  });

  it("count down to the expiry of a lock holder's session, and offer no repair before it", async () => {
    const title = 'Wait until the session of client-a expires';
    const step = { ...startStep, kind: 'wait', title, calls: [], dueAtMs: noon + 6_000 };
    scripted.server.responses.set('recovery.next', step);
    await open();
    await scripted.advance(2_000);
    const next = within(screen.getByRole('region', { name: 'Next step' }));
    expect(next.getByText(title).textContent).toBe(`${title}in 4 s`);
    expect(next.queryByRole('button')).toBeNull();
    await scripted.advance(5_000);
    expect(next.queryByRole('timer')).toBeNull();
  });

  it('slow a link on ZooKeeper, whose disk Muster cannot slow', async () => {
    scripted.server.ensemble = { ...scripted.server.ensemble, engine: 'zookeeper' };
    await open();
    screen.getByRole('button', { name: /Slow a link/ });
  });

  it('add and remove sample data under one path', async () => {
    await open('#/znodes');
    for (const item of [/^Add it/, 'Remove it']) {
      await click('Sample data');
      await click(item, 'menuitem');
    }
    expect(sent(/^znode.delete/)).toEqual([]);
    await click('Remove it');
    screen.getByText('Removed /muster-sample');
    const paths = (name: RegExp) => sent(name).map(({ input }) => (input as { path: string }).path);
    expect(paths(/^znode.create/).every((path) => path.startsWith('/muster-sample'))).toBe(true);
    expect(paths(/^znode.delete/)).toEqual(paths(/^znode.create/).toReversed());
  });
});

it('explains a failure from any source, steps through it and offers its repair', async () => {
  const row = {
    member: 2,
    roles: ['follower', 'crashed', 'follower'],
    message: null,
    sent: [],
    advancesCommit: false,
  } as const;
  const rows = ['Down', 'Election timeout'].map((title) => ({
    ...row,
    title,
    sentences: [`${title} happened.`],
  }));
  const failure: RecordedFailure = {
    ...sampleFailure(
      { id: 1, atMs: noon, state: 'Still to repair: member 2 is down.' },
      { headline: 'The leader was killed.' },
      { endedAtMs: null },
    ),
    diagram: { members: [1, 2, 3], rows, omitted: 0 },
  };
  await open();
  await scripted.updateServer((server) => {
    server.responses.set('account.list', [failure]).set('account.show', failure);
    server.responses.set('recovery.next', startStep);
    server.events.push(sampleEvent(3, { kind: 'memberKilled', member: 2 }));
    server.updateMember(2, { process: { kind: 'stopped' } });
  });
  await scripted.advance(0);
  within(screen.getByRole('region', { name: 'What happened' })).getByText('The leader was killed.');
  await click('Details');
  within(screen.getByRole('region', { name: 'What happened' })).getByText(/^Still to repair/);
  fireEvent.click(within(screen.getByRole('region', { name: 'Next step' })).getByText('Start member 2'));
  await scripted.advance(0);
  expect(sent(/^member.start/)).toMatchObject([{ input: { member: 2 } }]);
  await click('Step through it');
  await scripted.advance(0);
  await click('Next event');
  screen.getByRole('option', { name: '2. Election timeout. Election timeout happened.', selected: true });
});

it('injects any fault from the Overview, after starting traffic and without a duration', async () => {
  await open();
  await click('More faults…');
  fireEvent.click(await screen.findByRole('radio', { name: 'Pause' }));
  await click('Inject');
  expect(sent(/^workload.start|^fault.inject/)).toMatchObject([
    { name: 'workload.start' },
    { input: { fault: { kind: 'pause' }, durationMs: null } },
  ]);
  expect(screen.queryByRole('dialog')).toBeNull();
});

it('offers the next step in the top bar of the other screens', async () => {
  scripted.server.responses.set('recovery.next', startStep);
  await open('#/log');
  await click('Start member 2');
  expect(sent(/^member.start/)).toMatchObject([{ input: { member: 2 } }]);
});

it('keeps an earlier loss in view, with its account one click away', async () => {
  const text = '54 writes were lost.';
  const lost = {
    kind: 'lost',
    count: 54,
    text,
    isLowerBound: false,
    member: null,
    index: 7,
    writes: [],
    restore: null,
  } as const;
  scripted.server.responses
    .set('account.dismiss', null)
    .set('account.list', [
      sampleFailure({ id: 1, atMs: noon }, { data: text }, { data: [lost], hasUndismissedLoss: true }),
      sampleFailure({ id: 2, atMs: noon }),
    ]);
  await open();
  screen.getByRole('link', { name: 'Data was lost' });
  await click(/54 writes were lost/);
  await click('Details');
  expect(screen.getByRole('link', { name: /in the log/ }).getAttribute('href')).toBe('#/log?index=7');
  await click('Dismiss the warning');
  expect(sent(/dismiss/)).toMatchObject([{ input: { id: 1 } }]);
});

describe('the account', () => {
  const timeToHealth = (failure: number, durationMs: number) => ({ failure, durationMs, repairedBy: [] });
  const summary: Partial<FailureSummary> = {
    headline: 'The leader (member 2) was killed.',
    writesStopped: { durationMs: 60, isOngoing: false, isLowerBound: false },
    writesLost: { count: 0, isLowerBound: false },
    sessionsLost: 1,
    losses: ['worker-a has lost the lock /jobs.'],
    workload: { verdict: 'ok', text: 'The balances still have their total.' },
    repair: 'The autopilot started member 2 after 4 s.',
    timeToHealth: null,
    comparison: null,
  };
  async function show(change: Partial<FailureSummary>, hash = '') {
    scripted.server.responses.set('account.list', [
      sampleFailure(
        { id: 1, atMs: laneFaultMs },
        { ...summary, ...change },
        { endedAtMs: hash === '' ? noon : null },
      ),
    ]);
    await open(hash);
    await scripted.advance(0);
    return within(screen.getByRole('region', { name: 'What happened' }));
  }
  const figures = () => screen.getAllByRole('definition').map(({ textContent }) => textContent);

  it('is a headline, three figures, its events, its clients, its losses, the verdict of the workload and its repair', async () => {
    const account = await show({});
    account.getByRole('heading', { name: 'The leader (member 2) was killed.' });
    expect(figures()).toEqual(['60 ms', '0', '1']);
    expect(account.getAllByRole('listitem').map(({ textContent }) => textContent)).toEqual([
      'worker-a has lost the lock /jobs.',
      '0The leader was ended by SIGKILL.  ',
      'worker-a: waited ≥ 60 ms, lost its session',
      summary.workload?.text,
      summary.repair,
    ]);
    expect(sent(/^lanes/).at(-1)).toMatchObject({ input: { failure: 1 } });
  });

  it.each([
    [{ writesLost: { count: null, isLowerBound: false } }, ['60 ms', 'Unknown', '1']],
    [{ writesLost: { count: 7, isLowerBound: true } }, ['60 ms', '≥ 7', '1']],
  ])('does not show %j as an exact figure', async (change, expected) => {
    await show(change);
    expect(figures()).toEqual(expected);
  });

  it('does not rule out a stop in a time that was not observed', async () => {
    const lanes = sampleLanes();
    scripted.server.responses.set('lanes.read', {
      ...lanes,
      writes: [{ fromMs: lanes.fromMs, toMs: noon, state: 'unknown' }],
    });
    await show({ writesStopped: { durationMs: 0, isOngoing: false, isLowerBound: true } });
    expect(figures()).toEqual(['Unknown', '0', '1']);
  });

  it('calls a sum of stops a sum, and takes it from the timeline', async () => {
    const lanes = sampleLanes();
    const writes = [0, 1_000, 5_000, 7_000].map((atMs, at, all) => ({
      fromMs: laneFaultMs + atMs,
      toMs: laneFaultMs + (all[at + 1] ?? 30_000),
      state: at % 2 === 0 ? 'stopped' : 'acknowledged',
    }));
    scripted.server.responses.set('lanes.read', { ...lanes, writes });
    expect((await show({})).getByText('Writes stopped, sum of 2').nextSibling?.textContent).toBe('3 s');
  });

  it('omits no line for its length', async () => {
    const losses = Array.from({ length: 6 }, (_, at) => `The ephemeral znode /workers/${at} was lost.`);
    const account = await show({ losses });
    for (const text of [...losses, summary.workload?.text, summary.repair]) account.getByText(String(text));
  });

  it.each(['#/faults', '#/recovery'])(
    'is shown with its timeline on %s while the failure lasts',
    async (hash) => {
      scripted.server.responses.set('fault.list', []);
      (await show({}, hash)).getByRole('heading', { name: 'The leader (member 2) was killed.' });
      screen.getByRole('figure', { name: 'Timeline' });
    },
  );

  it('compares the times to health', async () => {
    await show({
      comparison: { manual: timeToHealth(0, 12_000), autopilot: timeToHealth(1, 4_200), text: '' },
    });
    expect(screen.getByText('Time to health').parentElement?.textContent).toBe(
      'Time to healthManual12 sAutopilot4.2 s',
    );
  });
});

it("moves the focus among the ring's clients with the arrow keys", async () => {
  const clients = ['a', 'b'].map((name, at) => ({
    session: `${at}`,
    name,
    role: 'application',
    isServed: true,
  }));
  scripted.server.responses.set('session.byMember', [{ member: 1, total: 2, unserved: 0, clients }]);
  await open();
  const first = await screen.findByRole('link', { name: 'a, on member 1' });
  expect(first.tabIndex).toBe(0);
  fireEvent.keyDown(first, { key: 'ArrowRight' });
  expect(document.activeElement).toBe(screen.getByRole('link', { name: 'b, on member 1' }));
});

it('moves the element of a client to its new member, and groups many clients', async () => {
  const clients = [{ session: '5', name: 'worker-a', role: 'application', isServed: true }] as const;
  scripted.server.responses.set('session.byMember', [{ member: 1, total: 1_000, unserved: 1, clients }]);
  await open();
  const client = await screen.findByRole('link', { name: 'worker-a, on member 1' });
  expect(client.getAttribute('href')).toBe('#/clients/0x5');
  screen.getByTitle(/^1,?000 clients on member 1/);
  scripted.server.responses.set('session.byMember', [{ member: 3, total: 1, unserved: 0, clients }]);
  expect(await screen.findByRole('link', { name: 'worker-a, on member 3' })).toBe(client);
});

it("begins a member's menu with what its process can do", async () => {
  await open();
  await click('Member 1: Follower');
  expect(screen.getAllByRole('menuitem')).toHaveLength(6);
  await click('More actions', 'menuitem');
  expect(screen.getAllByRole('menuitem').length).toBeGreaterThan(17);
});

describe('the navigation', () => {
  const namesIn = (label: string) =>
    within(screen.getByRole('navigation', { name: label }))
      .getAllByRole('link')
      .map(({ textContent }) => textContent);

  it('begins with the screens of the ensemble, of which some have tabs', async () => {
    await open('#/log');
    expect(namesIn('Screens').join()).toBe(
      'Overview,Znodes,Clients,Logs,Metrics,Faults,Recovery,Drills,Clusters,Incidents,Settings',
    );
    screen.getByRole('link', { name: 'Logs', current: 'page' });
    expect(namesIn('Tabs of this screen')).toEqual(['Process logs', 'Raft log']);
  });

  it('reopens the terminal on its last tab', async () => {
    await open('#/connect/words');
    expect(location.hash).toBe('#/overview');
    await click('Terminal');
    await click('Terminal');
    screen.getByRole('tab', { name: 'Four-letter words', selected: true });
  });

  it('finds the leader by its role in the palette', async () => {
    await open();
    await click('Open the command palette');
    fireEvent.change(await screen.findByRole('combobox'), { target: { value: 'kill leader' } });
    screen.getByRole('option', { name: /^Kill member 2/, selected: true });
  });
});
