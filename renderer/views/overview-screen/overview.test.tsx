// @module-tag slow-file
import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { sampleVerdict } from '#renderer/store/testing/sample-verdict.ts';
import { idleWorkload, noon, sampleMember } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash = '', token?: null): Promise<void> {
  render(scripted.open(hash, token));
  await scripted.advance(0);
}

async function click(name: string | RegExp, role = 'button'): Promise<void> {
  fireEvent.click(screen.getByRole(role, { name }));
  await scripted.advance(0);
}

async function openTab(name: string): Promise<void> {
  fireEvent.mouseDown(screen.getByRole('tab', { name }));
  await scripted.advance(0);
}

describe('application frame', () => {
  it('shows cluster health and the leader', async () => {
    await open();
    screen.getByRole('button', { name: /Healthy: 3 of 3, can lose 1/ });
    screen.getByRole('button', { name: 'Member 2: Leader' });
    screen.getByRole('button', { name: 'Member 1: Follower' });
  });

  it('shows how long quorum has been lost', async () => {
    await open();
    const { health } = scripted.server.ensemble;
    await scripted.updateServer((server) =>
      server.publish({ leader: null, health: { ...health, level: 'noQuorum', working: 1, sinceMs: noon } }),
    );
    await scripted.advance(14_000);
    screen.getByRole('button', { name: /No quorum: 1 of 3, writes rejected for 00:14/ });
  });

  it('switches language immediately and saves the choice', async () => {
    await open();
    fireEvent.pointerDown(screen.getByRole('button', { name: 'Appearance and language' }), {
      button: 0,
      ctrlKey: false,
    });
    await click('简体中文', 'menuitemradio');
    screen.getByRole('button', { name: /健康：3\/3 正常/ });
    expect(document.documentElement.lang).toBe('zh-CN');
    expect(scripted.preferences.stored.settings).toMatchObject({ language: 'zh' });
  });

  it('shows the age of the data while disconnected, then reconnects', async () => {
    await open();
    scripted.context.reachable = false;
    await scripted.updateServer((server) => server.disconnectAll(1006));
    await scripted.advance(12_000);
    screen.getByText(/The data shown is 12 s old/);
    scripted.context.reachable = true;
    await scripted.advance(5_000);
    screen.getByText('Console connected');
    expect(screen.queryByText(/The data shown/)).toBeNull();
  });

  it('shows instructions when the URL has no token', async () => {
    await open('', null);
    screen.getByRole('heading', { name: 'Access token missing' });
    screen.getByText('npm run -s muster -- status');
  });

  it('filters the events by level and by text', async () => {
    await open();
    await openTab('Events');
    await scripted.updateServer((server) =>
      server.emitEvent({ kind: 'memberCrashed', level: 'error', member: 3, facts: { signal: 'SIGKILL' } }),
    );
    const timeline = within(screen.getByRole('log', { name: 'Events' }));
    timeline.getByText('Leader 2 elected');
    await click('Errors', 'radio');
    timeline.getByText('Member 3 crashed');
    expect(timeline.queryByText('Leader 2 elected')).toBeNull();
    fireEvent.change(screen.getByRole('searchbox', { name: 'Filter by text' }), {
      target: { value: 'nothing' },
    });
    screen.getByText('No events match the filter.');
  });
});

describe('Overview screen', () => {
  it("shows the age of an unresponsive member's last report", async () => {
    await open();
    await openTab('Members');
    scripted.server.ensemble = {
      ...scripted.server.ensemble,
      members: [1, 2].map((id) => sampleMember(id, { reportedAtMs: noon + 12_000 })).concat(sampleMember(3)),
    };
    await scripted.advance(12_000);
    await scripted.updateServer((server) => server.publish());
    const row = screen.getByRole('row', { name: /^3 ?:2183/ });
    within(row).getByText('No response');
    within(row).getByText('12 s ago');
  });

  it('explains the impact before killing the leader', async () => {
    await open();
    fireEvent.pointerDown(screen.getByRole('button', { name: 'Member 2: Leader' }), {
      button: 0,
      ctrlKey: false,
    });
    await click(/Kill/, 'menuitem');
    const dialog = within(screen.getByRole('dialog', { name: 'Kill member 2?' }));
    dialog.getByText(/Sends SIGKILL to process 4702/);
    dialog.getByText(/This member is the leader/);
    dialog.getByText('2 of 3 voters will remain available. Failure tolerance: 0.');
    expect(scripted.server.commands.filter(({ name }) => name.startsWith('member.'))).toEqual([]);
    fireEvent.click(dialog.getByRole('button', { name: 'Kill (-9)' }));
    await scripted.advance(0);
    expect(scripted.server.commands).toContainEqual({ name: 'member.kill', input: { member: 2 } });
    screen.getByText('Kill member 2');
  });

  it('offers to undo all faults on the Faults screen while a link is cut', async () => {
    await open('#/faults');
    await scripted.updateServer((server) => server.updateMember(1, { blocked: { to: [2], from: [] } }));
    scripted.server.responses.set('fault.heal', {
      healed: ['f1'],
      stuck: [],
      probes: [{ what: 'link 1 > 2', ok: true, found: 'seen 20 ms ago' }],
    });
    await click('Undo all faults');
    expect(scripted.server.commands.filter(({ name }) => name === 'fault.heal')).toEqual([
      { name: 'fault.heal', input: { id: null } },
    ]);
    screen.getByText('Undid 1 fault; all checks passed');
  });

  const openMenu = async (name: string) => {
    fireEvent.pointerDown(screen.getByRole('button', { name }), { button: 0, ctrlKey: false });
    await scripted.advance(0);
    await click('More actions', 'menuitem');
  };

  it('moves focus between members with the arrow keys', async () => {
    await open();
    const leader = screen.getByRole('button', { name: 'Member 2: Leader' });
    expect(leader.tabIndex).toBe(0);
    act(() => leader.focus());
    fireEvent.keyDown(leader, { key: 'ArrowRight' });
    expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Member 3: Follower' }));
    fireEvent.keyDown(document.activeElement ?? leader, { key: 'ArrowRight' });
    expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Member 1: Follower' }));
  });

  it('explains why a menu item is disabled', async () => {
    await open();
    const refusal = {
      code: 'refused',
      what: 'Member 1 is too far behind.',
      meaning: '',
      todo: 'Try again.',
      facts: { reason: 'lagging' },
    };
    scripted.server.responses.set('action.plan', {
      kind: 'transfer',
      members: [],
      leader: 2,
      refusals: [refusal],
    });
    await openMenu('Member 1: Follower');
    const item = screen.getByRole('menuitem', { name: /^Transfer leadership ?Member 1 is too far behind/ });
    expect(item.getAttribute('aria-disabled')).toBe('true');
    screen.getByRole('menuitem', { name: 'Start Current state: Up' });
  });

  it('removes a member after a preview and typed confirmation', async () => {
    await open();
    const steps = [{ step: 'archive', done: false, facts: { to: 'archive/member-3' } }];
    scripted.server.responses.set('change.plan', { kind: 'remove', member: 3, steps, refusals: [] });
    await openMenu('Member 3: Follower');
    await click(/^Remove/, 'menuitem');
    const dialog = within(screen.getByRole('dialog', { name: 'Remove member 3' }));
    dialog.getByText('archive/member-3');
    const remove = dialog.getByRole('button', { name: 'Remove' });
    expect(remove).toHaveProperty('disabled', true);
    fireEvent.change(dialog.getByRole('textbox', { name: 'Type 3 to confirm' }), { target: { value: '3' } });
    fireEvent.click(remove);
    await scripted.advance(0);
    expect(scripted.server.commands.filter(({ name }) => name === 'change.start')).toEqual([
      { name: 'change.start', input: { change: { kind: 'remove', member: 3 } } },
    ]);
  });

  it('offers to resume an interrupted membership change', async () => {
    await open();
    const change = { id: 'c', kind: 'replace', member: 3, state: 'interrupted', step: 'catchUp' } as const;
    await scripted.updateServer((server) =>
      server.publish({
        change: {
          ...change,
          cut: null,
          progress: null,
          error: null,
          startedAtMs: noon,
          by: 'operator',
          archive: null,
        },
      }),
    );
    const strip = within(screen.getByRole('region', { name: 'Membership change' }));
    strip.getByText('interrupted');
    fireEvent.click(strip.getByRole('button', { name: 'Resume' }));
    await scripted.advance(0);
    expect(scripted.server.commands.some(({ name }) => name === 'change.continue')).toBe(true);
  });

  it('starts a workload and reports violated guarantees', async () => {
    await open();
    await openTab('Workload');
    await click('Start');
    expect(scripted.server.commands.findLast(({ name }) => name === 'workload.start')).toMatchObject({
      name: 'workload.start',
      input: { profile: 'mixed', clients: 8, operationsPerSecond: 50 },
    });
    scripted.server.responses.set('workload.stop', sampleVerdict);
    await scripted.updateServer((server) => {
      server.workload = { ...idleWorkload, state: 'running' };
      server.publish();
    });
    await click('Stop and verify');
    await scripted.updateServer((server) => {
      server.workload = idleWorkload;
      server.publish();
    });
    screen.getByText('Consistency violation found');
    await click('Details');
    screen.getByRole('img', { name: 'Minimal non-linearizable history' });
    screen.getByText('/muster/a');
  });
});
