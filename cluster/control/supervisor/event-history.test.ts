import { expect, it } from 'vitest';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { EventHistory } from './event-history.ts';

const event = { kind: 'healed', level: 'info', member: null, facts: {} } as const;

it('numbers events from 1 and resumes after any of them', () => {
  const eventHistory = new EventHistory({ nowMs: () => 7 });
  const received: EnsembleEvent[] = [];
  const stop = eventHistory.subscribe((added) => received.push(added));
  for (let count = 0; count < 3; count += 1) eventHistory.add(event);
  stop();
  eventHistory.add(event);
  expect(received).toEqual([1, 2, 3].map((sequence) => ({ ...event, sequence, atMs: 7 })));
  expect(eventHistory.after(2).map(({ sequence }) => sequence)).toEqual([3, 4]);
  expect(eventHistory.after(4)).toEqual([]);
  expect(eventHistory.after(99)).toEqual([]);
});

it('retains only the latest 5,000 events', () => {
  const eventHistory = new EventHistory({ nowMs: () => 0 });
  for (let count = 0; count < 12_345; count += 1) eventHistory.add(event);
  const retained = eventHistory.after(0);
  expect([retained.length, retained[0]?.sequence, retained.at(-1)?.sequence]).toEqual([5_000, 7_346, 12_345]);
  expect(eventHistory.after(12_344).map(({ sequence }) => sequence)).toEqual([12_345]);
});
