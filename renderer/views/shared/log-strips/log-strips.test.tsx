import { cleanup, fireEvent, render, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { sampleFailure } from '#api/testing/sample-failure.ts';
import { ScriptedConsole } from '../../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

afterEach(() => {
  cleanup();
  scripted.close();
});

beforeEach(() => {
  scripted = new ScriptedConsole();
});

async function open(
  change: { readonly unassisted?: true } = {},
  positions = {},
  staleTerms = [{ term: 2, from: 1, to: 103 }],
): Promise<void> {
  const current = {
    last: 900,
    persisted: 900,
    commit: 900,
    applied: 900,
    ...positions,
    logTerms: [
      { term: 2, from: 1, to: 100 },
      { term: 3, from: 101, to: 900 },
    ],
  };
  const stale = { commit: 100, logTerms: staleTerms };
  const members = scripted.server.ensemble.members.map((member) => ({
    ...member,
    report: member.report && { ...member.report, ...(member.id === 3 ? stale : current) },
  }));
  scripted.server.publish({ members, ...change });
  render(scripted.open(''));
  await scripted.advance(0);
  await scripted.advance(0);
}

it('says where a log diverges, and opens the entry that was clicked', async () => {
  await open();
  const strips = screen.getByRole('link', {
    name: /Member 3 ?The log ends at 103 in term 2.*3 entries diverge/,
  });
  expect(strips.getAttribute('href')).toBe('#/log?index=101');
  fireEvent.click(within(strips).getAllByTitle('102')[2] ?? strips);
  await scripted.advance(0);
  expect(location.hash).toBe('#/log?index=102&member=3');
});

it('says how many entries a member has discarded', async () => {
  const place = { member: 1, index: 101, restore: null, writes: [] };
  const data = [
    { ...place, kind: 'discarded', count: 5, isLowerBound: false, text: 'A long sentence.' },
  ] as const;
  scripted.server.responses.set('account.list', [sampleFailure({ id: 1, atMs: 0 }, {}, { data })]);
  await open();
  expect(screen.getByText('5 entries discarded').getAttribute('data-index')).toBe('101');
});

it.each([
  [{ persisted: 400, applied: 400 }, '500 not on disk'],
  [{ applied: 300 }, '600 not applied'],
])('says what a member with a complete log has yet to do: %o', async (positions, note) => {
  await open({}, positions);
  expect(screen.getAllByText(note)).toHaveLength(2);
});

it('marks the entries that precede the start of a log', async () => {
  await open({}, {}, [{ term: 3, from: 899, to: 900 }]);
  expect(screen.getAllByTitle(/in a snapshot/).length).toBeGreaterThan(0);
});

it('is withheld in an unassisted drill', async () => {
  await open({ unassisted: true });
  expect(screen.queryByText(/diverge/)).toBeNull();
});
