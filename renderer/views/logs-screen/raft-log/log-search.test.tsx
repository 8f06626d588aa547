// @module-tag slow-file
import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { LogSearchResult } from '#api/history/log.ts';
import { sampleEntry } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

const marks = { member: 2, first: 1, last: 120, commit: 118, applied: 118 };

let scripted: ScriptedConsole;

beforeEach(() => {
  scripted = new ScriptedConsole();
});

afterEach(() => {
  cleanup();
  scripted.close();
});

function find(found: Partial<LogSearchResult>): void {
  scripted.server.responses.set('log.search', { ...marks, entries: [], looked: 120, next: null, ...found });
}

it("searches the leader's log and shows each entry's result", async () => {
  const refused = sampleEntry(42, { result: { kind: 'refused', error: 'badVersion', part: null } });
  find({ entries: [{ ...refused, written: null }] });
  render(scripted.open('#/log?path=/orders&refused=1'));
  await scripted.advance(0);
  const request = scripted.server.commands.find(({ name }) => name === 'log.search');
  expect(request?.input).toMatchObject({ filter: { path: '/orders', below: true, refused: true } });
  screen.getByText('1 entry found');
  screen.getByText('scanned 120 of 120 on member 2');
  const row = screen.getByRole('row', { name: /BadVersion/ });
  fireEvent.click(row);
  await scripted.advance(0);
  const panel = within(screen.getByRole('complementary', { name: 'Entry 42' }));
  panel.getByText(/Committed\. Confirmed on 3 of 3 voters/);
});

it('starts and clears a search from the filter bar', async () => {
  find({});
  render(scripted.open('#/log'));
  await scripted.advance(0);
  const path = screen.getByRole('textbox', { name: 'Subtree: /path' });
  fireEvent.change(path, { target: { value: '/none/' } });
  fireEvent.keyDown(path, { key: 'Enter' });
  await scripted.advance(0);
  expect(location.hash).toBe('#/log?path=%2Fnone');
  screen.getByText('No matching entries');
  fireEvent.click(screen.getByRole('button', { name: 'Clear' }));
  await scripted.advance(0);
  screen.getByRole('grid', { name: 'Entries of each member by index' });
});
