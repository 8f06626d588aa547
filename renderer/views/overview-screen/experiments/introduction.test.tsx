// @module-tag slow-file
import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { en as glossary } from '#renderer/i18n/glossary/glossary.en.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

beforeEach(async () => {
  scripted = new ScriptedConsole();
  render(scripted.open(''));
  await scripted.advance(0);
  await scripted.advance(0);
});

afterEach(() => {
  cleanup();
  scripted.close();
});

async function tooltipOf(element: HTMLElement): Promise<string | null> {
  act(() => element.focus());
  await scripted.advance(0);
  return screen.getByRole('tooltip').textContent;
}

it('says what Muster is, and offers each experiment once, as its question', async () => {
  const bar = screen.getByRole('region', { name: 'Experiments' });
  expect(bar.textContent).toMatch(/^Muster runs a ZooKeeper-compatible .* stores the same tree of znodes/);
  expect(screen.queryByRole('button', { name: /traffic/ })).toBeNull();
  fireEvent.click(screen.getByRole('button', { name: 'Kill the leader Who takes over, and how fast?' }));
  expect(document.activeElement).toBe(bar);
  await scripted.advance(0);
  expect(await tooltipOf(within(bar).getByRole('button', { name: 'Isolate the leader' }))).toBe(
    'Can there be two leaders?',
  );
});

it.each([
  ['ZooKeeper', 'zookeeper'],
  ['znodes', 'znode'],
  ['member', 'member'],
  ['quorum', 'quorum'],
  ['voters', 'voter'],
  ['commits', 'commit'],
  ['entry', 'entry'],
  ['Ensemble', 'ensemble'],
  ['raft', 'raft'],
] as const)('explains "%s" when it has the focus', async (word, term) => {
  expect(await tooltipOf(screen.getByText(word))).toBe(glossary[term].meaning);
});

it.each([
  ['button', /^Cut off a lock/, 'lockHolder'],
  ['radio', 'Autopilot', 'autopilot'],
  ['tab', 'Workload', 'workload'],
  ['link', 'Znodes', 'znode'],
] as const)('explains the term of the %s "%s"', async (role, name, term) => {
  expect(await tooltipOf(screen.getByRole(role, { name }))).toContain(glossary[term].meaning);
});

it.each([
  ...['help', 'manual', 'glossary', '帮助', '手册', '术语'].map(
    (query) => [query, /^Help and glossary/, 'ZooKeeper'] as const,
  ),
  ['quorum', /^Quorum ?More than half/, 'Quorum'] as const,
  ['acknowledged write', /^Acknowledged write/, 'Acknowledged write'] as const,
])('finds "%s" in the palette', async (query, name, firstTerm) => {
  fireEvent.click(screen.getByRole('button', { name: 'Open the command palette' }));
  fireEvent.change(await screen.findByRole('combobox', { name: 'Open the command palette' }), {
    target: { value: query },
  });
  fireEvent.click(screen.getByRole('option', { name }));
  await scripted.advance(10);
  const help = within(await screen.findByRole('dialog', { name: 'Help and glossary' }));
  expect(help.getAllByRole('term')[0]?.textContent).toBe(firstTerm);
});
