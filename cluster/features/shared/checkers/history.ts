/** Types for histories of concurrent operations, with events in real-time order. See docs/reference/histories.md. */

/** A JSON value. Objects are compared by content, ignoring key order. */
export type Value = null | boolean | number | string | readonly Value[] | { readonly [name: string]: Value };

/** `ok`: took effect. `fail`: did not. `info`: may take effect at any time after the call, or never. */
export type EventType = 'invoke' | 'ok' | 'fail' | 'info';

export interface HistoryEvent {
  /** A logical thread: at most one operation at a time. */
  readonly process: string | number;
  readonly type: EventType;
  /** The operation name, as defined by the model. */
  readonly f: string;
  /** Each key is an independent object. Null in a single-object history. */
  readonly key: string | null;
  readonly value: Value;
  /** Any epoch. The linearizability checker uses it only for display. */
  readonly timeMs: number | null;
  /** Source location as `file:line`. */
  readonly place?: string;
}

export interface HistoryProblem {
  readonly place: string;
  readonly message: string;
}

export function isObject(value: Value | undefined): value is { readonly [name: string]: Value } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns 0 if the field is missing or not a number. */
export function numberField(value: Value, name: string): number {
  const found = isObject(value) ? value[name] : undefined;
  return typeof found === 'number' ? found : 0;
}

export function isList(value: Value | undefined): value is readonly Value[] {
  return Array.isArray(value);
}

/** Nesting limit, which prevents stack overflows. */
export const depthMax = 200;

export function isDeeperThan(value: Value, levels: number): boolean {
  if (!isList(value) && !isObject(value)) return false;
  return levels === 0 || Object.values(value).some((inner) => isDeeperThan(inner, levels - 1));
}

/** Serializes with sorted keys, so that equal values give equal strings. */
export function canonicalText(value: Value): string {
  if (isList(value)) return `[${value.map(canonicalText).join(',')}]`;
  if (!isObject(value)) return JSON.stringify(value);
  const names = Object.keys(value).sort();
  return `{${names.map((name) => `${JSON.stringify(name)}:${canonicalText(value[name] ?? null)}`).join(',')}}`;
}
