import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Health } from '#api/findings/health.ts';
import { noon, sampleMember } from '#renderer/store/testing/samples.ts';
import { samplePreview, sampleScan } from '../testing/recovery-samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

const schedule = { everyMs: null, kept: 24 };
let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  scripted.server.responses.set('recovery.read', []).set('work.list', []);
  scripted.server.responses.set('backup.list', { backups: [], unreadable: [], cluster: 'c1', schedule });
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash = '#/recovery'): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
  await scripted.advance(0);
}

const healthWithout = (members: readonly number[]): Health => ({
  level: 'noQuorum',
  working: 3 - members.length,
  total: 3,
  tolerance: 0,
  sinceMs: noon - 5_000,
  reasons: members.map((member) => ({
    kind: 'memberDown',
    member,
    state: 'stopped',
    lastOutput: null,
    sinceMs: noon - 5_000,
  })),
});

function stopTwoMembers(): void {
  const down = [2, 3].map((id) => sampleMember(id, { process: { kind: 'stopped' }, report: null }));
  scripted.server.publish({
    leader: null,
    members: [sampleMember(1), ...down],
    health: healthWithout([2, 3]),
  });
}

const sentInputs = (name: string): readonly unknown[] =>
  scripted.server.commands.filter((command) => command.name === name).map(({ input }) => input);

describe('Recovery screen', () => {
  it('does not inspect data directories while the ensemble is healthy', async () => {
    await open();
    screen.getByRole('heading', { name: 'No recovery needed' });
    expect(sentInputs('recovery.inspect')).toEqual([]);
  });

  it('confirms a removal as the Overview does, and then offers to remove no member', async () => {
    scripted.server.responses
      .set('change.plan', { kind: 'remove', member: 1, steps: [], refusals: [] })
      .set('change.start', null);
    await open('#/recovery/members');
    fireEvent.click(screen.getByRole('radio', { name: 'Remove' }));
    await scripted.advance(0);
    fireEvent.click(screen.getByRole('button', { name: 'Remove member 1…' }));
    fireEvent.change(await screen.findByRole('textbox', { name: 'Type 1 to confirm' }), {
      target: { value: '1' },
    });
    expect(sentInputs('change.start')).toEqual([]);
    fireEvent.click(screen.getByRole('button', { name: 'Remove' }));
    await scripted.advance(0);
    expect(sentInputs('change.start')).toEqual([{ change: { kind: 'remove', member: 1 } }]);
    await scripted.updateServer((server) => server.publish({ members: [sampleMember(2), sampleMember(3)] }));
    expect(screen.queryByRole('button', { name: /^Remove member/ })).toBeNull();
  });

  it('recommends starting members instead of forcing recovery when quorum is restorable', async () => {
    scripted.server.responses.set('recovery.inspect', sampleScan([1, 2, 3]));
    stopTwoMembers();
    await open('#/recovery/force');
    const refusal = screen.getByRole('alert');
    expect(refusal.textContent).toContain('quorum can be restored without data loss');
    expect(screen.queryByRole('button', { name: /Recover from member/ })).toBeNull();
    fireEvent.click(within(refusal).getByRole('link', { name: 'Bring members back' }));
    await scripted.advance(0);
    const steps = within(screen.getByRole('region', { name: 'Bring members back' }));
    fireEvent.click(steps.getByRole('button', { name: 'Start member 2' }));
    await scripted.advance(0);
    expect(sentInputs('member.start')).toEqual([{ member: 2 }]);
  });

  it('forces recovery only after the loss is confirmed and the phrase is typed', async () => {
    scripted.server.responses.set('recovery.inspect', sampleScan([1])).set('recovery.plan', samplePreview());
    const step = { kind: 'recover', member: 1, title: 'Recover', why: 'Lost.', preview: [], calls: [] };
    scripted.server.responses.set('recovery.next', step);
    stopTwoMembers();
    await open();
    screen.getByRole('region', { name: 'Force quorum recovery' });
    scripted.server.responses.set(
      'recovery.read',
      [2, 3].map((id) => ({ about: `gone ${id} ${id}a`, atMs: noon })),
    );
    fireEvent.click(screen.getByRole('checkbox', { name: /directory of member 2 exists/ }));
    await scripted.advance(0);
    await scripted.advance(0);
    expect(sentInputs('recovery.vouch')).toContainEqual({ about: 'gone 2 2a', given: true });
    const recoverButton = screen.getByRole<HTMLButtonElement>('button', { name: 'Recover from member 1' });
    expect(recoverButton.disabled).toBe(true);
    fireEvent.change(screen.getByLabelText(/Type "survivor 1"/), { target: { value: 'survivor 1' } });
    fireEvent.click(recoverButton);
    await scripted.advance(0);
    expect(sentInputs('recovery.run')).toEqual([{ plan: 'abc123abc123' }]);
  });

  it("identifies the cut link that blocks a new member's catch-up", async () => {
    scripted.server.publish({
      members: [sampleMember(1), sampleMember(2), sampleMember(3, { membership: 'learner' })],
      change: {
        id: 'c',
        kind: 'replace',
        member: 3,
        state: 'running',
        step: 'catchUp',
        progress: { done: 0, total: 120 },
        cut: { leader: 2, silentMs: 9_000 },
        error: null,
        startedAtMs: noon,
        by: 'operator',
        archive: null,
      },
    });
    await open('#/recovery/members');
    screen.getByText(/Member 3 has had no contact with leader 2 for 9 s/);
  });
});
