// @module-tag slow-file
import { act, cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { typeIntoEditor } from '#renderer/ui/testing/type-into-editor.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function open(hash: string): Promise<void> {
  render(scripted.open(hash));
  await scripted.advance(0);
}

async function click(name: string | RegExp, role = 'button'): Promise<void> {
  fireEvent.click(screen.getByRole(role, { name }));
  await scripted.advance(0);
}

/** The editor appears asynchronously, after the value is decoded. */
async function typeNewData(text: string): Promise<void> {
  const textbox = await screen.findByRole('textbox', { name: 'New data as text' });
  act(() => typeIntoEditor(textbox, text));
  await scripted.advance(0);
}

describe('znodes', () => {
  beforeEach(() => {
    scripted.server.znodes.write('/app', '{"a":1}');
    scripted.server.znodes.write('/app/config', 'timeout=30\n');
    scripted.server.znodes.write('/app/lock', '', { ephemeralOwner: '8589934592' });
  });

  const tree = () => within(screen.getByRole('tree', { name: 'Znode tree' }));

  it('expand and collapse with the arrow keys and open with Enter', { tags: ['slow'] }, async () => {
    await open('#/znodes');
    const keys = async (...names: string[]) => {
      for (const key of names) {
        fireEvent.keyDown(screen.getByRole('tree'), { key });
        await scripted.advance(0);
      }
    };
    expect(tree().queryByRole('treeitem', { name: /config/ })).toBeNull();
    await keys('ArrowDown', 'ArrowRight', 'ArrowDown');
    expect(
      tree()
        .getByRole('treeitem', { name: /config/ })
        .getAttribute('aria-level'),
    ).toBe('3');
    await keys('Enter');
    await waitFor(() => screen.getByText('timeout=30'), { timeout: 10_000 });
    await keys('ArrowLeft', 'ArrowLeft');
    expect(tree().queryByRole('treeitem', { name: /config/ })).toBeNull();
  });

  it('appear in the tree when another client creates them', { tags: ['slow'] }, async () => {
    await open('#/znodes/app');
    await scripted.updateServer((server) => server.znodes.write('/fresh', ''));
    await scripted.advance(0);
    tree().getByRole('treeitem', { name: /fresh/ });
  });

  it('are written with a version check', async () => {
    await open('#/znodes/app/config');
    await click('Edit');
    await typeNewData('timeout=60\n');
    await click('Review change');
    const diff = screen.getByRole('region', { name: 'Change from version 0' });
    expect(diff.textContent).toContain('timeout=30');
    expect(diff.textContent).toContain('timeout=60');
    await click('Write if still version 0');
    expect(scripted.server.commands.findLast(({ name }) => name === 'znode.set')).toMatchObject({
      name: 'znode.set',
      input: { path: '/app/config', version: 0 },
    });
    screen.getByText('timeout=60');
  });

  it('keep a draft after a conflict and rebase it on the new version', async () => {
    await open('#/znodes/app/config');
    await click('Edit');
    await typeNewData('mine\n');
    await click('Review change');
    await scripted.updateServer((server) => server.znodes.write('/app/config', 'theirs\n'));
    screen.getByText('Another client wrote version 1 while you were editing.');
    await click('Write if still version 0');
    screen.getByText(/Not written: another client wrote version 1 first/);
    const both = screen.getByRole('region', { name: 'Theirs, version 1' }).textContent;
    expect(both).toContain('Theirstheirs');
    expect(both).toContain('Yoursmine');
    await click('Keep mine, replace version 1');
    await click('Write if still version 1');
    expect(scripted.server.znodes.get('/app/config')).toMatchObject({ value: { stat: { version: 2 } } });
    screen.getByText('mine');
  });

  it('keep a draft and explain the error when quorum is lost', { tags: ['slow'] }, async () => {
    await open('#/znodes/app/config');
    await click('Edit');
    await typeNewData('mine\n');
    await click('Review change');
    scripted.server.treeError = { code: 'noQuorum', what: 'No quorum.', meaning: '', todo: '', facts: {} };
    await click('Write if still version 0');
    screen.getByText('Not written. Your edit is kept.');
    screen.getByText(/Start or resume members/);
    scripted.server.treeError = null;
    await click('Write if still version 0');
    expect(scripted.server.znodes.get('/app/config')).toMatchObject({ value: { stat: { version: 1 } } });
  });

  it('require the typed path for a recursive delete and offer a restore', async () => {
    await open('#/znodes/app');
    await click('Delete');
    const dialog = within(screen.getByRole('dialog'));
    dialog.getByText('3 znodes will be deleted:');
    const button = dialog.getByRole<HTMLButtonElement>('button', { name: 'Delete 3 znodes' });
    expect(button.disabled).toBe(true);
    fireEvent.change(dialog.getByRole('textbox'), { target: { value: '/app' } });
    expect(button.disabled).toBe(false);
    fireEvent.click(button);
    await scripted.advance(0);
    expect(scripted.server.commands.find(({ name }) => name === 'tree.begin')?.input).toMatchObject({
      kind: 'delete',
      paths: ['/app'],
    });
    await scripted.advance(500);
    screen.getByText('3 znodes deleted');
    expect(scripted.server.znodes.get('/app').ok).toBe(false);
    const warnings = [
      { kind: 'versionsTooHigh', count: 1, paths: ['/app'], text: 'The version stays lower.' },
    ];
    const difference = {
      added: 3,
      changed: 0,
      removed: 0,
      unchanged: 0,
      kept: 0,
      skipped: 0,
      listed: [],
      warnings,
    };
    scripted.server.responses.set('backup.plan', { id: 'abc', destroys: true, difference });
    await click('Restore deleted znodes');
    screen.getByText('The version stays lower.');
    await click('Restore anyway');
    expect(scripted.server.commands.filter(({ name }) => name === 'backup.restore')).toMatchObject([
      { input: { confirm: null } },
      { input: { confirm: 'abc' } },
    ]);
  });

  it('can be created from the not-found view', { tags: ['slow'] }, async () => {
    await open('#/znodes/nowhere');
    screen.getByText('Znode does not exist');
    await click('Create it');
    expect(screen.getByRole<HTMLInputElement>('textbox', { name: 'Name' }).value).toBe('nowhere');
    await click('Create');
    expect(scripted.server.znodes.get('/nowhere').ok).toBe(true);
  });
});

describe('Log screen', () => {
  it('shows member logs side by side and decodes the selected entry', { tags: ['slow'] }, async () => {
    await open('#/log?index=42');
    const grid = within(screen.getByRole('grid', { name: 'Entries of each member by index' }));
    expect(grid.getAllByRole('columnheader').map(({ textContent }) => textContent)).toEqual([
      'Index',
      expect.stringContaining('Member 1'),
      expect.stringContaining('Member 2Leader'),
      expect.stringContaining('Member 3'),
    ]);
    const panel = within(screen.getByRole('complementary', { name: 'Entry 42' }));
    expect(panel.getByRole('link', { name: '/orders/item-42' }).getAttribute('href')).toBe(
      '#/znodes/orders/item-42',
    );
    panel.getByText('0x20000002a');
  });

  it('shows when a member lacks an entry', { tags: ['slow'] }, async () => {
    scripted.server.logs = scripted.server.logs.map((page) =>
      page.member === 3 ? { ...page, last: 10, entries: page.entries.slice(0, 10) } : page,
    );
    const { ensemble } = scripted.server;
    const members = ensemble.members.map((member) =>
      member.id === 3 && member.report !== null
        ? { ...member, report: { ...member.report, last: 10 } }
        : member,
    );
    scripted.server.ensemble = { ...ensemble, members };
    await open('#/log?index=42');
    const panel = within(screen.getByRole('complementary', { name: 'Entry 42' }));
    panel.getByText('not in this log');
  });
});
