/** The list of the acknowledged writes that a recovery or a restore would lose, or has lost. */
import { z } from 'zod';
import type { DisplayText } from '#i18n/message.ts';
import { lostWritesMessages as messages } from '#i18n/messages/lost-writes.en.ts';
import { decimalId } from '../bytes.ts';
import { displayText } from '../display-text.ts';
import { observedClient } from '../history/observed-sessions.ts';

/** Limits the list only; `count` includes all recorded writes. */
export const lostOperationsMax = 10_000;

/** One operation. Those of a `multi` have the same zxid. */
const lostOperation = z.object({
  zxid: decimalId,
  /** When its member reported the acknowledgement. */
  atMs: z.number(),
  session: decimalId,
  client: displayText,
  role: observedClient.shape.role,
  operation: z.enum(['create', 'setData', 'setAcl', 'delete']),
  path: z.string(),
  /** `text` is the recorded beginning of the value, and `length` is the size of the whole value in bytes. */
  value: z
    .object({ text: z.string(), encoding: z.enum(['utf8', 'hex']), length: z.number(), isWhole: z.boolean() })
    .nullable(),
});
export type LostOperation = z.infer<typeof lostOperation>;

export const lostWrites = z.object({
  /** A `multi` counts as one write. */
  count: z.number(),
  /** Why `count` is only a lower bound, or null if it is exact. */
  doubt: displayText.nullable(),
  /** Oldest first, except that the writes of Muster's workload and load faults come last. */
  operations: z.array(lostOperation).readonly(),
  /** The operations beyond the limit of the list. */
  omitted: z.number(),
});
export type LostWrites = z.infer<typeof lostWrites>;

export const lostWritesCommands = {
  'account.lostWrites': {
    description: 'Lists the acknowledged writes that a failure and its repair have lost.',
    access: 'read',
    input: z.object({ id: z.number() }),
    output: lostWrites,
  },
} as const;

/** One sentence for a step that has not been taken yet. */
export function wouldLoseText({ count, doubt }: Pick<LostWrites, 'count' | 'doubt'>): DisplayText {
  if (count === 0) return doubt === null ? messages.wouldLoseNone : messages.wouldLoseUnknown;
  return (doubt === null ? messages.wouldLose : messages.wouldLoseAtLeast)({ count });
}

export function hasLostText({ count, doubt }: Pick<LostWrites, 'count' | 'doubt'>): DisplayText {
  if (count === 0) return doubt === null ? messages.lostNone : messages.lostUnknown;
  return (doubt === null ? messages.lost : messages.lostAtLeast)({ count });
}

export function valueText({ value }: Pick<LostOperation, 'value'>): DisplayText {
  if (value === null) return '';
  const text = value.encoding === 'hex' ? `0x${value.text}` : value.text;
  return value.isWhole ? text : messages.partOfValue({ text, bytes: value.length });
}
