// @module-tag slow-file
import { expect, it } from 'vitest';
import { unassistedEvent } from '#api/drills/unassisted.ts';
import { eventText } from '#api/history/events.ts';
import { sampleSeconds } from '#api/testing/sample-seconds.ts';
import { clientEvents } from './client-events.ts';

it.each([
  ['..x.......', []],
  ['.xx.x.x.....', ['workload requests are failing', 'workload requests succeed again']],
  ['.___e', ['workload requests are failing', '2 workload sessions expired']],
])('reports the seconds %s once, also in an unassisted drill', (pattern, expected) => {
  const texts = sampleSeconds(pattern)
    .flatMap((_, index, all) => clientEvents({ state: 'running', seconds: all.slice(0, index + 1) }))
    .flatMap((event) => unassistedEvent({ ...event, sequence: 1, atMs: 0 }) ?? [])
    .map((event) => String(eventText(event, 'raft')));
  expect(texts).toEqual(expected);
});
