// @module-tag slow-file
import { cleanup, fireEvent, render, screen } from '@testing-library/react';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { MetricBlock } from '#api/history/metrics.ts';
import { sampleLanes } from '#renderer/store/testing/lane-samples.ts';
import { noon } from '#renderer/store/testing/samples.ts';
import { ScriptedConsole } from '../testing/scripted-console.tsx';

let scripted: ScriptedConsole;

/** One minute of samples. Member 2 stops after 30 s. */
const minute: MetricBlock = {
  stepMs: 1_000,
  timesMs: Array.from({ length: 60 }, (_, second) => noon + second * 1_000),
  columns: [1, 2].map((member) => ({
    member,
    metric: 'sessions',
    values: Array.from({ length: 60 }, (_, second) => (member === 2 && second >= 30 ? null : 10 * member)),
  })),
};

const requestColumns = (['getData', 'otherOperations', 'noAuth'] as const).map((metric, index) => ({
  member: null,
  metric,
  values: minute.timesMs.map(() => index + 1),
}));

beforeEach(async () => {
  scripted = new ScriptedConsole();
  const lanes = sampleLanes();
  const marks = lanes.marks.map((mark) => ({ ...mark, atMs: noon + 30_000, label: 'Member 2 killed' }));
  scripted.server.responses.set('lanes.read', { ...lanes, marks });
  scripted.server.metrics = {
    blocks: [{ ...minute, columns: [...minute.columns, ...requestColumns] }],
    events: [],
  };
  render(scripted.open('#/metrics'));
  await scripted.advance(100);
});
afterEach(() => {
  cleanup();
  scripted.close();
});

const legendOf = (title: string) =>
  screen
    .getByRole('img', { name: new RegExp(`^${title} over time`) })
    .closest('figure')
    ?.querySelector('figcaption')?.textContent;

it('shows eight charts, with the latest values and a dash for a stopped member', () => {
  expect(screen.getAllByRole('img', { name: /over time/ })).toHaveLength(8);
  expect(legendOf('Sessions')).toBe('SessionsMember 110Member 2–');
});

it('shows the requests by operation and the errors by result', () => {
  expect(legendOf('Requests by operation')).toMatch(/getData1\/s.*Other2\/s/);
  expect(legendOf('Errors')).toContain('NoAuth3/s');
});

it('aggregates members, hides charts and saves the grouping', async () => {
  fireEvent.click(screen.getByRole('radio', { name: 'Ensemble' }));
  expect(legendOf('Sessions')).toBe('SessionsMaximum across members10');
  fireEvent.click(screen.getByRole('button', { name: /^Charts:/ }));
  fireEvent.click(screen.getByRole('checkbox', { name: 'Sessions' }));
  expect(screen.queryByRole('img', { name: /^Sessions over time/ })).toBeNull();
  expect(scripted.preferences.stored.settings).toMatchObject({ metrics: { grouping: 'together' } });
});

it('zooms to an event and back', async () => {
  await scripted.advance(0);
  fireEvent.click(screen.getByRole('button', { name: 'Member 2 killed' }));
  await scripted.advance(0);
  fireEvent.click(screen.getByRole('button', { name: 'Back' }));
  await scripted.advance(0);
  expect(screen.queryByRole('button', { name: 'Back' })).toBeNull();
});
