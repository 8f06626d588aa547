import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { BackupView, RestorePlan } from '#api/recovery/backups.ts';
import { sampleChange, sampleChanges } from '#renderer/store/testing/history-samples.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

const backup = (minutesAgo: number, change: Partial<BackupView> = {}): BackupView => ({
  name: `b${minutesAgo}.gz`,
  sizeBytes: 2_048,
  takenAtMs: noon - minutesAgo * 60_000,
  zxid: String(8_589_934_700 - minutesAgo),
  index: 100 - minutesAgo,
  term: 2,
  ensemble: 'orders',
  cluster: 'c1',
  znodes: 7,
  ephemerals: 0,
  digest: 'd1',
  follows: null,
  why: 'asked',
  verified: { atMs: noon, problem: null },
  ...change,
});
const backups = [backup(30), backup(20, { follows: { index: 70, term: 2 } }), backup(5)];
const deletion = sampleChange({ kind: 'deleted', operation: 'delete', zxid: '8589934695' });
const counts = { added: 6, changed: 0, removed: 0, unchanged: 0, kept: 0, skipped: 0 };
const plan: RestorePlan = {
  id: 'p1',
  destroys: false,
  difference: { ...counts, listed: [{ path: '/config', what: 'added' }] },
};

beforeEach(() => {
  scripted = new ScriptedConsole();
  scripted.server.responses
    .set('backup.list', { backups, unreadable: [], cluster: 'c1', schedule: { everyMs: null, kept: 24 } })
    .set('work.list', [])
    .set('history.changes', sampleChanges(deletion))
    .set('history.fate', { kind: 'deleted', change: deletion, restorePoint: '8589934689', znodes: 6 })
    .set('backup.plan', plan)
    .set('backup.restore', { ...plan, zxid: null, before: null, beforeZxid: null });
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
  await scripted.advance(0);
}

const sentInputs = (name: string): readonly unknown[] =>
  scripted.server.commands.filter((command) => command.name === name).map(({ input }) => input);

describe('Backups screen', () => {
  it('shows gaps in coverage and warns before deleting a backup', async () => {
    await open('#/backups/b20.gz');
    screen.getByText('1 gap not covered by any log or backup');
    fireEvent.click(screen.getByRole('button', { name: 'Delete…' }));
    screen.getByText(/Restore points between .* will also be lost/);
    fireEvent.click(screen.getByRole('button', { name: 'Delete' }));
    await scripted.advance(0);
    expect(sentInputs('backup.delete')).toEqual([{ backup: 'b20.gz' }]);
  });

  it('shows nothing as backed up before the first backup', async () => {
    const schedule = { everyMs: null, kept: 24 };
    scripted.server.responses.set('backup.list', { backups: [], unreadable: [], cluster: 'c1', schedule });
    await open('#/backups');
    screen.getByText('No backup: a restore depends on the disks of the members');
    expect(screen.queryByText(/No gaps/)).toBeNull();
  });

  it('restores a subtree to just before its deletion', async () => {
    await open('#/backups?path=/');
    fireEvent.click(await screen.findByRole('row', { name: /Deleted \/config/ }));
    await scripted.advance(0);
    await scripted.advance(0);
    expect(location.hash).toBe('#/backups?path=%2Fconfig&before=8589934690');
    within(screen.getByRole('region', { name: '2. Preview the restore' })).getByText('6 added');
    fireEvent.click(screen.getByRole('button', { name: 'Restore /config' }));
    await scripted.advance(0);
    const source = { backup: null, upTo: '8589934689', path: '/config', existing: 'replace' };
    expect(sentInputs('backup.restore')).toEqual([{ ...source, confirm: null }]);
    screen.getByText('Restore complete');
  });

  it('keeps the chosen rule when the path changes, and offers no restore for another path than the typed one', async () => {
    await open('#/backups/b20.gz?path=/');
    const path = screen.getByRole('textbox', { name: 'Path to restore' });
    fireEvent.click(screen.getByRole('radio', { name: 'Add missing only' }));
    fireEvent.change(path, { target: { value: '/app/' } });
    fireEvent.submit(path);
    await scripted.advance(0);
    expect(screen.queryByRole('button', { name: /^Restore \// })).toBeNull();
    fireEvent.change(path, { target: { value: '/app' } });
    fireEvent.submit(path);
    await scripted.advance(0);
    expect(path.isConnected).toBe(true);
    fireEvent.click(screen.getByRole('button', { name: 'Restore /app' }));
    await scripted.advance(0);
    expect(sentInputs('backup.restore')).toMatchObject([{ path: '/app', existing: 'keep' }]);
  });

  it('requires the typed path before overwriting data', async () => {
    const difference = { ...plan.difference, changed: 2, removed: 1 };
    scripted.server.responses.set('backup.plan', { ...plan, destroys: true, difference });
    await open('#/backups?path=/config&before=8589934690');
    const restoreButton = screen.getByRole<HTMLButtonElement>('button', { name: 'Restore /config' });
    expect(restoreButton.disabled).toBe(true);
    fireEvent.change(screen.getByLabelText('Type "/config" to confirm'), { target: { value: '/config' } });
    fireEvent.click(restoreButton);
    await scripted.advance(0);
    expect(sentInputs('backup.restore')).toEqual([expect.objectContaining({ confirm: 'p1' })]);
  });
});
