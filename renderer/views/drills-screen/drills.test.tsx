// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Diagnosis, DrillRunView } from '#api/drills/drills.ts';
import { noon, sampleEnsemble } from '#renderer/store/testing/samples.ts';
import { defaultHost, HostContext } from '../shared/context/host-context.tsx';
import { sampleRun } from '../testing/sample-run.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string, run: DrillRunView | null = null): Promise<void> {
  scripted.server.drill = run;
  render(scripted.open(hash));
  await scripted.advance(0);
}

async function updateRun(change: Partial<DrillRunView>): Promise<void> {
  await scripted.updateServer((server) => {
    server.drill = sampleRun(change);
    server.publish();
  });
  await scripted.advance(0);
}

const button = (name: string | RegExp) => screen.getByRole<HTMLButtonElement>('button', { name });
const causeField = () => screen.getByRole<HTMLInputElement>('combobox', { name: 'Root cause' });
const typeCause = (value: string) => fireEvent.change(causeField(), { target: { value } });
const pressInCause = (key: string) => fireEvent.keyDown(causeField(), { key });
const listedCauses = () =>
  within(screen.getByRole('listbox'))
    .getAllByRole('option')
    .map((option) => option.firstChild?.textContent);
const verdict = { right: true, partly: false, guessesLeft: 2, needsSetting: false };
const sent = (name: string) => scripted.server.commands.filter((command) => command.name === name);

describe('drill panel', () => {
  it('can be hidden with a shortcut while the timer stays visible', async () => {
    await open('#/overview', sampleRun());
    screen.getByRole('complementary', { name: 'Drill D01' });
    button('Drill D01: Running, 00:14');
    fireEvent.keyDown(document.body, { key: 'd' });
    expect(screen.queryByRole('complementary', { name: 'Drill D01' })).toBeNull();
    button('Drill D01: Running, 00:14');
  });

  it('is open in the next drill after it was hidden', async () => {
    await open('#/overview', sampleRun());
    fireEvent.keyDown(document.body, { key: 'd' });
    await scripted.advance(5_000);
    cleanup();
    scripted.close();
    await open('#/overview', sampleRun());
    screen.getByRole('complementary', { name: 'Drill D01' });
  });

  it('shows the alert and user reports only after they arrive', async () => {
    await open('#/overview', sampleRun());
    screen.getByText('No alert or reports yet.');
    await updateRun({ alert: 'A member is not responding.', symptoms: 'The checkout hung.' });
    screen.getByText('A member is not responding.');
    screen.getByText('The checkout hung.');
    expect(screen.queryByText('Resolved')).toBeNull();
    await updateRun({
      alert: 'A member is not responding.',
      isAlertResolved: true,
      updates: ['Still slow.'],
    });
    screen.getByText('Resolved');
    screen.getByText('Still slow.');
  });

  it('offers the declaration only in unassisted mode, and again if it preceded the first symptom', async () => {
    const moments = { ...sampleRun().moments, declaredMs: 3_000 };
    const isOffered = () => screen.queryByRole('button', { name: 'Declare incident' }) !== null;
    await open('#/overview', sampleRun({ unassisted: true, moments }));
    expect(isOffered()).toBe(false);
    await updateRun({ unassisted: true, alert: 'Down.', moments: { ...moments, alarmedMs: 9_000 } });
    expect(isOffered()).toBe(true);
    await updateRun({ alert: 'Down.' });
    expect(isOffered()).toBe(false);
    await updateRun({ unassisted: true, alert: 'Down.', moments: { ...moments, alarmedMs: 2_000 } });
    expect(isOffered()).toBe(false);
  });

  it('asks only for the setting once the cause and the members are correct', async () => {
    const diagnosis: Diagnosis = { members: [2], cause: 'misconfiguration' };
    scripted.server.responses.set('drill.diagnose', {
      right: true,
      partly: false,
      guessesLeft: 1,
      needsSetting: false,
    });
    const diagnoses = [{ atMs: 1, diagnosis, right: true, partly: false }];
    await open('#/overview', sampleRun({ diagnoses, needsSetting: true }));
    expect(screen.queryByLabelText('Root cause')).toBeNull();
    fireEvent.change(screen.getByLabelText('Wrong setting'), { target: { value: ' initLimit' } });
    fireEvent.click(button('Submit diagnosis'));
    await scripted.advance(0);
    expect(sent('drill.diagnose')[0]?.input).toEqual({ ...diagnosis, setting: 'initLimit' });
  });

  it('searches the causes by keyboard, and submits only on request', async () => {
    scripted.server.responses.set('drill.diagnose', verdict);
    await open('#/overview', sampleRun());
    typeCause('server 3 is slow');
    expect(listedCauses().slice(0, 2)).toEqual(['Slow network between members', 'Slow disk']);
    expect(button('Submit diagnosis').disabled).toBe(true);
    pressInCause('ArrowDown');
    expect(pressInCause('Enter')).toBe(false);
    expect([causeField().value, screen.queryByRole('listbox'), sent('drill.diagnose')]).toEqual([
      'Slow disk',
      null,
      [],
    ]);
    fireEvent.click(button('Submit diagnosis'));
    await scripted.advance(0);
    expect(sent('drill.diagnose').map(({ input }) => input)).toEqual([{ members: [3], cause: 'diskSlow' }]);
  });

  it('lists every offered cause for unknown words, and chooses none of them', async () => {
    await open('#/overview', sampleRun({ causes: ['diskFull', 'overload'] }));
    typeCause('gremlins');
    screen.getByText(/No cause matches/);
    expect(listedCauses()).toEqual(['Disk full', 'Client overload']);
    pressInCause('Enter');
    pressInCause('Escape');
    expect([causeField().value, screen.queryByRole('listbox')]).toEqual(['gremlins', null]);
  });

  it('answers a symptom with a question, and proposes no cause for it', async () => {
    await open('#/overview', sampleRun({ observedSymptoms: ['noQuorum'] }));
    fireEvent.change(causeField(), { target: { value: 'lost majority' } });
    screen.getByText('True, but what caused it?');
    expect(causeField().getAttribute('aria-activedescendant')).toBeNull();
    await updateRun({ observedSymptoms: [] });
    screen.getByText('That would be a symptom, not a cause.');
  });

  it('asks where a missing copy is', async () => {
    scripted.server.responses.set('drill.locateCopy', null);
    await open('#/overview', sampleRun({ missingCopies: [2] }));
    fireEvent.change(screen.getByRole('textbox', { name: /with the copy/ }), {
      target: { value: '/tmp/saved' },
    });
    for (const name of ['Check the copy', 'I made no copy']) {
      fireEvent.click(button(name));
      await scripted.advance(0);
    }
    expect(sent('drill.locateCopy').map(({ input }) => input)).toEqual([
      { path: '/tmp/saved' },
      { path: null },
    ]);
  });

  it('warns of a missing member before an attempt is used', async () => {
    scripted.server.responses.set('drill.diagnose', verdict);
    await open('#/overview', sampleRun());
    typeCause('too much traffic');
    pressInCause('Enter');
    expect(button('Submit diagnosis').disabled).toBe(false);
    typeCause('进程崩溃');
    pressInCause('Enter');
    screen.getByText(/A missing member would use an attempt/);
    fireEvent.submit(causeField());
    await scripted.advance(0);
    expect([button('Submit diagnosis').disabled, sent('drill.diagnose')]).toEqual([true, []]);
    fireEvent.click(button('Submit without a member'));
    await scripted.advance(0);
    expect(sent('drill.diagnose')[0]?.input).toEqual({ members: [], cause: 'processTerminated' });
  });

  it('shows planned work as a task without an incident or a root cause', async () => {
    await open(
      '#/overview',
      sampleRun({ isPlannedWork: true, briefing: 'Restart all.', alert: 'A ticket.' }),
    );
    const panel = screen.getByRole('complementary', { name: 'Drill D01' });
    expect(within(panel).getByRole('region', { name: 'Task' }).textContent).toContain('Restart all.');
    expect(panel.textContent).not.toMatch(/incident|diagnosis|root cause|alert/i);
  });

  it('opens the terminal on ZooKeeper once, and reopens it on the chosen server', async () => {
    scripted.server.ensemble = { ...scripted.server.ensemble, engine: 'zookeeper' };
    await open('#/overview', sampleRun({ alert: 'Slow.' }));
    await scripted.advance(0);
    fireEvent.mouseDown(screen.getByRole('tab', { name: 'Server 3' }));
    fireEvent.click(button('Hide terminal'));
    await updateRun({ alert: 'Down.' });
    expect(screen.queryByRole('region', { name: 'Terminal' })).toBeNull();
    fireEvent.click(button('Terminal'));
    await scripted.advance(0);
    screen.getByRole('tab', { name: 'Server 3', selected: true });
  });

  it('submits a diagnosis and shows whether it was correct', async () => {
    scripted.server.responses.set('drill.declare', null);
    scripted.server.responses.set('drill.diagnose', {
      right: false,
      partly: true,
      guessesLeft: 2,
      needsSetting: false,
    });
    await open('#/overview', sampleRun({ unassisted: true }));
    fireEvent.click(button('Declare incident'));
    fireEvent.click(button('Member 3'));
    fireEvent.click(button('Member 1'));
    fireEvent.click(causeField());
    fireEvent.click(screen.getByRole('option', { name: 'Process crashed or stopped' }));
    fireEvent.click(button('Submit diagnosis'));
    await scripted.advance(0);
    const diagnosis: Diagnosis = { members: [1, 3], cause: 'processTerminated' };
    expect([sent('drill.declare').length, sent('drill.diagnose')[0]?.input]).toEqual([1, diagnosis]);
    await updateRun({ diagnoses: [{ atMs: 20_000, diagnosis, right: false, partly: true }] });
    screen.getByText('Right cause, wrong members');
    await updateRun({ diagnoses: [{ atMs: 30_000, diagnosis, right: true, partly: false }] });
    screen.getByText('Correct');
    expect(screen.queryByRole('button', { name: 'Submit diagnosis' })).toBeNull();
  });

  it('declares the incident from the palette, which returns the focus', async () => {
    scripted.server.responses.set('drill.declare', null);
    await open('#/overview', sampleRun({ unassisted: true }));
    const opener = button('Member 1');
    opener.focus();
    fireEvent.keyDown(opener, { key: 'k', ctrlKey: true });
    await scripted.advance(0);
    const search = within(screen.getByRole('dialog')).getByRole('combobox');
    fireEvent.change(search, { target: { value: 'declare' } });
    fireEvent.keyDown(search, { key: 'Enter' });
    await scripted.advance(100);
    expect(sent('drill.declare')).toHaveLength(1);
    expect(document.activeElement).toBe(opener);
  });

  it('shows the cost of a hint in advance', async () => {
    scripted.server.responses.set('drill.hint', { hint: 'Check the members.', left: 1 });
    await open('#/overview', sampleRun());
    fireEvent.click(button('Show hint (costs 1 point)'));
    await scripted.advance(0);
    expect(sent('drill.hint')).toHaveLength(1);
    await updateRun({ hints: { taken: ['Check the members.'], left: 0, price: 1 } });
    screen.getByText('Check the members.');
    screen.getByText('No hints left.');
  });

  it.each([
    ['raft', 'npm run -s muster -- recover'],
    ['zookeeper', 'muster recover'],
  ] as const)('gives the command of a hint on %s as %s in a checkout', async (engine, command) => {
    scripted.server.ensemble = { ...scripted.server.ensemble, engine };
    scripted.server.drill = sampleRun({ hints: { taken: ['Run `muster recover`.'], left: 0, price: 1 } });
    const checkout = { ...defaultHost, command: 'npm run -s muster --' };
    render(<HostContext value={checkout}>{scripted.open('#/overview')}</HostContext>);
    await scripted.advance(0);
    screen.getByText(command);
  });

  it('marks an unsafe action and gives the reason', async () => {
    const action = {
      command: 'member.stop',
      input: {},
      members: [1],
      disturbed: [1],
      problem: null,
    } as const;
    const unsafe = [
      { kind: 'twoVotersDown', penalty: 6, why: 'This stopped a majority of voters.' },
    ] as const;
    await open('#/overview', sampleRun());
    await updateRun({
      actions: [
        {
          ...action,
          atMs: 21_000,
          text: 'stop member 1',
          outcome: 'done',
          members: [1],
          disturbed: [1],
          unsafe: [...unsafe],
        },
      ],
    });
    expect(screen.getByText(/^stop member 1/).closest('li')?.textContent).toMatch(
      /unsafeThis stopped a majority/,
    );
  });

  it('asks for confirmation before aborting', async () => {
    scripted.server.responses.set('drill.abort', null);
    await open('#/overview', sampleRun());
    fireEvent.click(button('Abort drill…'));
    expect(sent('drill.abort')).toEqual([]);
    fireEvent.click(button('Abort drill'));
    await scripted.advance(0);
    expect(sent('drill.abort')).toHaveLength(1);
  });

  it('counts the attempts and says when the run can no longer be passed', async () => {
    await open('#/overview', sampleRun({ guessesLeft: 1 }));
    screen.getByText('1 attempt left');
    expect(screen.queryByRole('alert')).toBeNull();
    await updateRun({ guessesLeft: 0, failure: 'All 3 diagnoses were incorrect.' });
    expect(screen.getByRole('alert').textContent).toMatch(/can no longer be passed.*All 3 diagnoses/);
    expect(screen.queryByRole('button', { name: 'Submit diagnosis' })).toBeNull();
  });

  it('lists unmet success conditions first', async () => {
    const conditions = [
      { text: 'Clients are served', isMet: true },
      { text: '3 voters are available', isMet: false },
    ];
    await open('#/overview', sampleRun({ conditions }));
    const items = within(screen.getByRole('region', { name: 'Success conditions' })).getAllByRole('listitem');
    expect(
      items.map((item) => [within(item).getByRole('img').getAttribute('aria-label'), item.textContent]),
    ).toEqual([
      ['Not met', '3 voters are available'],
      ['Met', 'Clients are served'],
    ]);
  });

  it('asks for the missing diagnosis of a recovered ensemble', async () => {
    await open('#/overview', sampleRun({ phase: 'holding', holdLeftMs: 0, diagnosisLeftMs: 95_000 }));
    expect(screen.getByText(/Submit the correct diagnosis to finish/).textContent).toContain('01:35 left');
  });

  it('does not call it giving up once the ensemble has recovered', async () => {
    await open('#/overview', sampleRun({ phase: 'holding', alert: 'A member is not responding.' }));
    fireEvent.click(button('Finish…'));
    within(screen.getByRole('dialog')).getByText(/^The ensemble has recovered/);
    expect(document.activeElement).toBe(button('Cancel'));
  });

  it('asks for confirmation before giving up', async () => {
    scripted.server.responses.set('drill.finish', null);
    await open('#/overview', sampleRun());
    expect(button('Give up…').disabled).toBe(true);
    await updateRun({ alert: 'A member is not responding.' });
    fireEvent.click(button('Give up…'));
    expect(sent('drill.finish')).toEqual([]);
    fireEvent.click(button('Give up'));
    await scripted.advance(0);
    expect([sent('drill.finish').length, sent('drill.abort').length]).toEqual([1, 0]);
  });

  it('shows the cost of the doctor in advance, and then its findings', async () => {
    const healthy = sampleEnsemble();
    const reasons = [
      { kind: 'memberDown', member: 2, state: 'crashed', lastOutput: null, sinceMs: noon } as const,
    ];
    const ensemble = { ...healthy, health: { ...healthy.health, reasons } };
    scripted.server.responses.set('drill.doctor', { ensemble, conditions: [] });
    await open('#/overview', sampleRun({ unassisted: true, doctorPrice: 10 }));
    expect(sent('drill.doctor')).toEqual([]);
    fireEvent.click(button('Run doctor (costs 10 points)'));
    await scripted.advance(0);
    expect(screen.getByRole('dialog', { name: 'Doctor findings' }).textContent).toMatch(/Member 2.*crashed/);
  });

  it('shows no level or recovery type for a surprise drill', async () => {
    const concealed = {
      run: 'surprise-abc',
      drill: '',
      title: 'Surprise drill',
      level: 0,
      isConcealed: true,
    };
    await open('#/drills', sampleRun(concealed));
    screen.getByRole('complementary', { name: 'Surprise drill' });
    button('Surprise drill: Running, 00:14');
    expect(screen.queryByRole('img', { name: /^Level/ })).toBeNull();
    expect(screen.queryByText(/^(Manual|Automatic) recovery$/)).toBeNull();
  });

  it('hides operator controls during a reference run', async () => {
    await open('#/overview', sampleRun({ operator: 'reference' }));
    screen.getByText(/running the reference solution/);
    expect(screen.queryByRole('button', { name: 'Declare incident' })).toBeNull();
  });
});
