/** Structured events, named in the past tense, for member logs, the console and simulator traces. */
import type { DisplayText } from '#i18n/message.ts';
export interface Trace {
  emit(level: TraceLevel, event: string, fields?: TraceFields): void;
}

export type TraceFields = Readonly<Record<string, DisplayText | number | boolean | null>>;

export type TraceLevel = 'debug' | 'info' | 'warn' | 'error';
