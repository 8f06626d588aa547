// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { FaultRecord, FaultRequest } from '#api/faults/faults.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  scripted.server.responses.set('fault.list', []);
});

afterEach(() => {
  cleanup();
  scripted.close();
});

const slowDisk: FaultRequest = {
  fault: { kind: 'slowDisk', delayMs: 500 },
  target: 'leader',
  durationMs: 30_000,
  probability: 1,
  seed: 'abc',
};

const record: FaultRecord = {
  id: 'f1',
  request: slowDisk,
  members: [2],
  state: 'active',
  injectedAtMs: noon,
  endsAtMs: noon + 30_000,
  healedAtMs: null,
  done: [],
  undo: ['restores normal disk speed'],
};

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
}

async function click(name: string | RegExp, role = 'button'): Promise<void> {
  fireEvent.click(screen.getByRole(role, { name }));
  await scripted.advance(0);
}

const sent = (name: string) => scripted.server.commands.filter((command) => command.name === name);

describe('faults', () => {
  it('omits the faults and the settings that the engine lacks', async () => {
    scripted.server.ensemble = { ...scripted.server.ensemble, engine: 'zookeeper' };
    await open('#/faults');
    expect(screen.queryByRole('radio', { name: /^Slow disk/ })).toBeNull();
    await click(/^Lossy links/, 'radio');
    expect(screen.queryByRole('textbox', { name: /Reorder/i })).toBeNull();
    screen.getByRole('textbox', { name: /Loss/i });
  });

  it.each([
    [/^Lossy links/, /Loss/i, '0.5', { loss: 0.005 }],
    [/^Clock/, /Rate/i, '1.5', { rate: 1.5 }],
  ])('keeps each key of a decimal number in %s', async (kind, name, number, fault) => {
    scripted.server.responses.set('fault.inject', record).set('workload.start', null);
    await open('#/faults');
    await click(kind, 'radio');
    const input = screen.getByRole<HTMLInputElement>('textbox', { name });
    for (const [at, key] of [...number].entries())
      fireEvent.change(input, { target: { value: `${at === 0 ? '' : input.value}${key}` } });
    expect(input.value).toBe(number);
    await click('Inject');
    expect(sent('fault.inject')).toMatchObject([{ input: { fault } }]);
  });

  it('keeps a schedule during a visit to another screen', async () => {
    scripted.server.responses.set('faultSchedule.read', null);
    await open('#/faults');
    await click(/schedule$/);
    fireEvent.change(screen.getByRole('textbox', { name: 'Rounds' }), { target: { value: '7' } });
    for (const hash of ['#/overview', '#/faults/schedule']) {
      location.hash = hash;
      await scripted.advance(0);
    }
    expect(screen.getByRole<HTMLInputElement>('textbox', { name: 'Rounds' }).value).toBe('7');
  });

  it('previews a fault and injects it with the entered values', async () => {
    const plan = { request: slowDisk, members: [2], links: [], refusal: null };
    scripted.server.responses.set('fault.plan', plan).set('fault.inject', record).set('workload.start', null);
    await open('#/faults');
    await click('Slow disk', 'radio');
    const form = within(screen.getByRole('form', { name: 'Slow disk' }));
    form.getByText('Adds 500 ms to every fsync on member 2.');
    form.getByText(/Stays active until it is undone/);
    fireEvent.change(form.getByRole('combobox', { name: 'Duration' }), { target: { value: '30000' } });
    await scripted.advance(0);
    form.getByText(/Is undone automatically after 30 s. Undoing it restores normal disk speed./);
    fireEvent.change(form.getByRole('textbox', { name: 'Delay' }), { target: { value: '700' } });
    fireEvent.change(form.getByRole('textbox', { name: 'Seed' }), { target: { value: 'abc' } });
    await scripted.advance(0);
    fireEvent.submit(screen.getByRole('form', { name: 'Slow disk' }));
    await scripted.advance(0);
    const request = { ...slowDisk, fault: { kind: 'slowDisk', delayMs: 700 } };
    expect(sent('fault.inject')).toEqual([{ name: 'fault.inject', input: request }]);
    expect(location.hash).toBe('#/overview');
  });

  it('rejects out-of-range values', async () => {
    await open('#/faults');
    await click('Bit flips', 'radio');
    const form = within(screen.getByRole('form', { name: 'Bit flips' }));
    fireEvent.change(form.getByRole('textbox', { name: 'Bytes to corrupt' }), { target: { value: '0' } });
    form.getByText('A value is invalid or out of range.');
    expect(form.getByRole('button', { name: 'Inject' })).toHaveProperty('disabled', true);
  });

  it('counts down an active fault and reports a failed heal', async () => {
    scripted.server.responses.set('fault.list', [record]);
    scripted.server.responses.set('fault.heal', {
      healed: [],
      probes: [],
      stuck: [{ id: 'f1', reason: 'Member 2 did not start.' }],
    });
    await open('#/faults');
    await scripted.advance(10_000);
    screen.getByText('undone in 00:20');
    await click('Undo: Slow disk f1');
    expect(sent('fault.heal')).toEqual([{ name: 'fault.heal', input: { id: 'f1' } }]);
    screen.getByText('Member 2 did not start.');
  });

  it('repeats a past fault with the same seed', async () => {
    scripted.server.responses.set('fault.list', [{ ...record, state: 'healed', healedAtMs: noon + 3_000 }]);
    await open('#/faults/history');
    await click('Repeat: Slow disk f1');
    expect(screen.getByRole('textbox', { name: 'Seed' })).toHaveProperty('value', 'abc');
  });

  it('explains that injection is disabled during a drill', async () => {
    scripted.server.rejections.set('fault.list', 'fault.list is not available during a drill.');
    await open('#/faults');
    screen.getByText('Fault injection is disabled during a drill');
  });
});

describe('member links', () => {
  it('support keyboard navigation and are toggled per direction', async () => {
    await open('#/faults/links');
    const cell = (name: RegExp) => screen.getByRole('button', { name });
    fireEvent.focus(cell(/^From 1 to 2: up, 0.4 ms/));
    fireEvent.keyDown(cell(/^From 1 to 2/), { key: 'ArrowRight' });
    expect(document.activeElement).toBe(cell(/^From 1 to 3/));
    fireEvent.click(cell(/^From 1 to 3/));
    await scripted.advance(0);
    await scripted.updateServer((server) => server.updateMember(1, { blocked: { to: [3], from: [] } }));
    fireEvent.click(cell(/^From 1 to 3: cut/));
    await scripted.advance(0);
    expect(sent('fault.cutLinks').map(({ input }) => input)).toEqual([
      { links: [{ from: 1, to: 3 }] },
      { links: [] },
    ]);
  });

  it('are partitioned into groups after a quorum preview', async () => {
    await open('#/faults/links');
    fireEvent.change(screen.getByRole('textbox', { name: 'Groups' }), { target: { value: '2 | 1,3' } });
    screen.getByText('Members that can reach a quorum: 1, 3.');
    expect(sent('fault.cutLinks')).toEqual([]);
    await click('Cut');
    expect(sent('fault.cutLinks')).toHaveLength(1);
  });
});
