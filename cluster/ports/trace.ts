/** Things worth telling, past tense, structured: a member's log file, the timeline, a simulator's trace. */
import type { DisplayText } from '../base/i18n/message.ts';
export interface Trace {
  emit(
    level: TraceLevel,
    event: string,
    facts?: Readonly<Record<string, DisplayText | number | boolean | null>>,
  ): void;
}

export type TraceLevel = 'debug' | 'info' | 'warn' | 'error';
