import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { faultRequest } from '../../../cluster/api/faults/faults.ts';
import type { RecordedFailure } from '../../../cluster/api/history/explanations.ts';
import type { NextStep } from '../../../cluster/api/recovery/next-step.ts';
import { noon, sampleEvent } from '../../store/testing/samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  scripted.preferences.stored.settings['showsDetails'] = false;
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
    screen.getByText(/^Member 2 leads: it sends every write to the others/);
    expect(sent(/^(znode|tree|workload)\.|inject/)).toEqual([]);
    expect(screen.queryByRole('table')).toBeNull();
    await click('Details', 'switch');
    screen.getByRole('table');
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
    const sentences = ['The network was cut.', 'The service has stopped.'];
    const failure = { id: 1, atMs: noon - 1_000, lastCauseAtMs, isOver: false, sentences };
    scripted.server.responses.set('explanation.list', [failure]);
    await open();
    await click(/Lose the quorum/);
    expect(screen.queryAllByText('The service has stopped.')).toHaveLength(count);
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

  it('slow a link on ZooKeeper, whose disk Muster cannot slow', async () => {
    scripted.server.ensemble = { ...scripted.server.ensemble, engine: 'zookeeper' };
    await open();
    screen.getByRole('button', { name: /Slow a link/ });
  });

  it('add and remove sample data under one path', async () => {
    await open();
    for (const item of [/^Add it/, 'Remove it']) {
      await click('Sample data');
      await click(item, 'menuitem');
    }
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
    id: 1,
    atMs: noon,
    isOver: false,
    sentences: ['The leader was killed.', 'Member 1 was elected.', 'Clients waited 90 ms.'],
    diagram: { members: [1, 2, 3], rows, omitted: 0 },
  };
  await open();
  await scripted.updateServer((server) => {
    server.responses.set('explanation.list', [failure]).set('explanation.show', failure);
    server.responses.set('recovery.next', startStep);
    server.events.push(sampleEvent(3, { kind: 'memberKilled', member: 2 }));
    server.updateMember(2, { process: { kind: 'stopped' } });
  });
  await scripted.advance(0);
  within(screen.getByRole('region', { name: 'What happened' })).getByText('Clients waited 90 ms.');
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
  await click('More faults');
  fireEvent.click(await screen.findByRole('radio', { name: 'Pause' }));
  await click('Inject');
  expect(sent(/^workload.start|^fault.inject/)).toMatchObject([
    { name: 'workload.start' },
    { input: { fault: { kind: 'pause' }, durationMs: null } },
  ]);
  expect(screen.queryByRole('dialog')).toBeNull();
});

it('offers the next step in the top bar of every screen', async () => {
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
  const account = {
    endedAtMs: noon,
    answers: { service: '', data: text, clients: '' },
    events: [],
    data: [lost],
    clients: [],
    clientCount: 0,
    hasUndismissedLoss: true,
    isChanging: false,
  };
  scripted.server.responses.set('explanation.dismiss', null).set('explanation.list', [
    { id: 1, atMs: noon, isOver: true, sentences: ['The disks failed.'], account },
    { id: 2, atMs: noon, isOver: true, sentences: ['A member stalled.'] },
  ]);
  await open();
  screen.getByRole('link', { name: 'Data was lost' });
  await click(/54 writes were lost/);
  expect(screen.getByRole('link', { name: /in the log/ }).getAttribute('href')).toBe('#/log?index=7');
  await click('Dismiss loss');
  expect(sent(/dismiss/)).toMatchObject([{ input: { id: 1 } }]);
});

it('moves the element of a client to its new member, and groups many clients', async () => {
  const clients = [{ session: '5', name: 'worker-a', role: 'application', isServed: true }] as const;
  scripted.server.responses.set('session.byMember', [{ member: 1, total: 1_000, unserved: 1, clients }]);
  await open();
  const client = await screen.findByRole('button', { name: 'worker-a, on member 1' });
  screen.getByTitle(/^1,?000 clients on member 1/);
  scripted.server.responses.set('session.byMember', [{ member: 3, total: 1, unserved: 0, clients }]);
  expect(await screen.findByRole('button', { name: 'worker-a, on member 3' })).toBe(client);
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

  it('has nine screens, of which some have tabs', async () => {
    await open('#/log');
    expect(namesIn('Screens').join()).toBe(
      'Clusters,Incidents,Drills,Overview,Znodes,Logs,Metrics,Recovery,Settings',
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
