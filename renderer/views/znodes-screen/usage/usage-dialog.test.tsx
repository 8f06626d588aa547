import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, expect, it } from 'vitest';
import type { TreeUsage } from '#api/tree/tree-usage.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

const subtree = (path: string, bytes: number, isPartial = false) => ({
  path,
  bytes,
  dataBytes: 0,
  znodes: 2,
  isPartial,
});
const usage: TreeUsage = {
  zxid: '1',
  limit: { bytes: 1_000, transactionBytes: 2_024, source: 'default' },
  total: subtree('/', 1_000, true),
  subtrees: [subtree('/queue', 600, true), subtree('/app', 300), subtree('/app/config', 200)],
  values: [],
  childLists: [{ path: '/queue', children: 9, responseBytes: 1_500, shareOfLimit: 1.5, isPartial: false }],
  sessions: [],
  overLimit: { values: 0, childLists: 1, sessions: 0 },
  unreadable: { count: 1, listed: [{ path: '/queue', why: 'tooLarge' }] },
};

let scripted: ScriptedConsole;
afterEach(() => {
  cleanup();
  scripted.close();
});

it('names what exceeds the limit, and moves through the treemap with the keyboard', async () => {
  scripted = new ScriptedConsole();
  scripted.server.treeOutcome = { kind: 'usage', ...usage };
  render(scripted.open('#/znodes/'));
  await scripted.advance(0);
  fireEvent.click(await screen.findByRole('button', { name: 'Show sizes…' }));
  await scripted.advance(0);
  const dialog = within(screen.getByRole('dialog'));
  await dialog.findByText(/1 child list is too large/);
  dialog.getByText('the list is too large to receive');
  dialog.getByRole('row', { name: '/queue 9 1,500 150.0%' });

  const focused = () => document.activeElement as HTMLElement;
  expect(focused().title).toBe('/queue: ≥ 600 B in 2 znodes; contains a response above the limit');
  fireEvent.keyDown(focused(), { key: 'ArrowRight' });
  fireEvent.click(focused());
  expect(focused().title).toBe('/app/config: 200 B in 2 znodes');
  fireEvent.keyDown(focused(), { key: 'Backspace' });
  dialog.getByRole('group', { name: 'Treemap of /' });
});
