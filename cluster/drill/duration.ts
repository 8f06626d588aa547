/** Times as a drill file writes them: `500ms`, `30s`, `2min`. */
import { z } from 'zod';
import { assert } from '../base/assert.ts';
import { durationPattern, parseDurationMs } from '../base/duration.ts';

export const duration = z.string().regex(durationPattern, 'not a time such as 500ms, 30s or 2min');

/** Of a `duration`, in milliseconds. */
export function durationMs(text: string): number {
  const ms = parseDurationMs(text);
  assert(ms !== null, 'not a duration', { text });
  return ms;
}
