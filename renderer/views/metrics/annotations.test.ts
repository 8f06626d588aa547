import { expect, it } from 'vitest';
import type { TimelineEvent } from '../../../cluster/api/history/timeline.ts';
import { noon, sampleEvent } from '../../store/testing/samples.ts';
import { buildAnnotations } from './annotations.ts';

it('pairs start and end events and leaves ongoing intervals open', () => {
  const events = (
    [
      { kind: 'faultInjected', facts: { id: 'f1', fault: 'slowDisk', struck: '2' } },
      { kind: 'memberKilled', member: 1 },
      { kind: 'leaderLost', member: 1 },
      { kind: 'leaderElected', member: 3 },
      { kind: 'memberStarted', member: 1 },
      { kind: 'memberPaused', member: 2 },
    ] satisfies Partial<TimelineEvent>[]
  ).map((event, index) => sampleEvent(index + 1, event));
  const intervals = buildAnnotations(events, ({ kind }) => kind).map(({ kind, fromMs, toMs }) => [
    kind,
    fromMs - noon,
    toMs === null ? null : toMs - noon,
  ]);
  expect(intervals).toEqual([
    ['fault', 1, null],
    ['down', 2, 5],
    ['leaderless', 3, 4],
    ['instant', 4, 4],
    ['down', 6, null],
  ]);
});
