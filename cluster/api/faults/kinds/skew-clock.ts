/** The fault `skewClock`: shifts the wall clock by `offsetMs`, and runs it at `rate`. */

import { z } from 'zod';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('skewClock', {
  title: 'Clock skew',
  what: 'the wall clock jumps, drifts or stops',
  undo: 'corrects the clock',
  offsetMs: 'Clock offset',
  rate: 'Clock rate',
  account: 'the clock of {who} went wrong',
  preview: 'Shifts the clock of {members} by {offset} and runs it at {rate}× speed.',
  needsClock: 'Changing the clock of a JVM requires root or a native library.',
});

export const skewClock = defineKind({
  schema: z.strictObject({
    kind: z.literal('skewClock'),
    offsetMs: z
      .number()
      .int()
      .default(3_600_000)
      .describe('Clock offset; negative values move the clock back.'),
    rate: z.number().min(0).max(100).default(1).describe('Clock speed multiplier; 0 stops the clock.'),
  }),
  texts,
  layer: 'control',
  lifetime: 'persistent',
  component: 'clock',
  anchor: 'ZOOKEEPER-1366',
  unavailable: { zookeeper: texts.needsClock },
  onMember: ({ offsetMs, rate }, sinceMs) => ({ clock: { offsetMs, rate, sinceMs } }),
  account: (_fault, { who }) => texts.account({ who }),
  preview: ({ offsetMs, rate }, { members, duration }) =>
    texts.preview({ members, offset: `${offsetMs < 0 ? '−' : '+'}${duration(Math.abs(offsetMs))}`, rate }),
});
