// @module-tag slow-file
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { unassistedScan } from '#api/drills/unassisted.ts';
import type { RecoveryScan } from '#api/recovery/recovery.ts';
import { noon, sampleMember } from '#renderer/store/testing/samples.ts';
import { samplePreview, sampleScan } from '../testing/recovery-samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
  const schedule = { everyMs: null, kept: 24 };
  scripted.server.responses.set('recovery.read', []).set('work.list', []);
  scripted.server.responses.set('backup.list', { backups: [], unreadable: [], cluster: 'c1', schedule });
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function openWithoutQuorum(hash: string, scan: RecoveryScan): Promise<void> {
  scripted.server.responses.set('recovery.inspect', unassistedScan(scan));
  scripted.server.publish({
    unassisted: true,
    leader: null,
    members: [1, 2, 3].map((id) => sampleMember(id, { process: { kind: 'stopped' }, report: null })),
    health: { level: 'noQuorum', working: 0, total: 3, tolerance: 0, sinceMs: noon - 5_000, reasons: [] },
  });
  render(scripted.open(hash));
  await scripted.advance(0);
  await scripted.advance(0);
}

describe('Recovery screen in an unassisted drill', () => {
  it('shows the files without a conclusion', async () => {
    const scan = sampleScan([1, 2]);
    const error = {
      code: 'checksum',
      file: 'log-1',
      offset: 8,
      what: 'Checksum mismatch',
      meaning: '',
      todo: '',
    };
    const members = scan.members.map((member) =>
      member.member === 3 ? { ...member, directory: { kind: 'unreadable', error } as const } : member,
    );
    await openWithoutQuorum('#/recovery', { ...scan, members });
    expect(screen.getByRole('list', { name: 'File problems' }).textContent).toMatch(
      /Member 3.*log-1.*Checksum mismatch/,
    );
    expect(screen.getByRole('main').textContent).not.toMatch(
      /Recommended|Unavailable|form a quorum|are healthy|No data directory/,
    );
  });

  it('sends the repair that the operator selects', async () => {
    scripted.server.responses.set('component.repair', { mended: [] });
    await openWithoutQuorum('#/recovery', sampleScan([1, 2, 3]));
    fireEvent.change(screen.getByLabelText('Repair'), { target: { value: 'disk' } });
    expect(screen.queryByRole('button', { name: 'Repair disk' })).toBeNull();
    fireEvent.change(screen.getByLabelText('On member'), { target: { value: '2' } });
    fireEvent.click(screen.getByRole('button', { name: 'Repair disk' }));
    await scripted.advance(0);
    expect(scripted.server.commands.find(({ name }) => name === 'component.repair')?.input).toEqual({
      component: 'disk',
      member: 2,
    });
  });

  it('shows no plan for a forced recovery until the operator selects a survivor', async () => {
    scripted.server.responses.set('recovery.plan', samplePreview());
    const confirmations = [2, 3].map((id) => ({ about: `gone ${id} ${id}a`, atMs: noon }));
    scripted.server.responses.set('recovery.read', confirmations);
    await openWithoutQuorum('#/recovery/force', sampleScan([1]));
    await scripted.advance(0);
    expect(screen.queryByRole('button', { name: /Recover from member/ })).toBeNull();
    fireEvent.click(screen.getByRole('radio', { name: 'Member 1' }));
    await scripted.advance(0);
    screen.getByRole('button', { name: 'Recover from member 1' });
  });
});
