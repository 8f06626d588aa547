/**
 * Reads a history from text: JSON lines, a JSON list, EDN maps in lines or in a list, or the lines of Jepsen's own
 * log. Which of them it is, the text tells.
 */
import { fail, ok, type Result } from '../base/result.ts';
import { parseExactJson } from './exact-numbers.ts';
import {
  depthMax,
  type HistoryEvent,
  type HistoryProblem,
  isDeeperThan,
  isList,
  type Value,
} from './history.ts';
import { EdnReader, MalformedEdn } from './history-edn.ts';
import { logRecord } from './history-log.ts';
import { eventOf, keyText, type NumberedEvent, type PlacedRecord, shown } from './history-record.ts';

export interface ReadHistory {
  readonly events: readonly HistoryEvent[];
  /** Events that no client caused, such as a nemesis's, left out. */
  readonly skipped: number;
}

/** Records between two calls of `checkLimits`. */
const recordsPerCheck = 4_096;

/** The events in the order of real time. `name` labels places in errors; `checkLimits` throws to stop reading. */
export function readHistory(
  text: string,
  name: string,
  checkLimits?: () => void,
): Result<ReadHistory, HistoryProblem> {
  const numbered: NumberedEvent[] = [];
  let count = 0;
  for (const record of readRecords(text.replace(/^\uFEFF/, ''), name)) {
    if ('message' in record) return fail(record);
    count += 1;
    if (count % recordsPerCheck === 0) checkLimits?.();
    if (isDeeperThan(record.value, depthMax))
      return fail({ place: record.place, message: `more than ${depthMax} levels of lists and objects.` });
    const event = eventOf(record);
    if (!event.ok) return fail({ place: record.place, message: `${event.error}.` });
    if (event.value !== null) numbered.push(event.value);
  }
  return ok({ events: withKeys(inOrder(numbered)), skipped: count - numbered.length });
}

type Records = Iterable<PlacedRecord | HistoryProblem>;

function readRecords(text: string, name: string): Records {
  const start = text.search(/[^\s]/);
  if (start === -1) return [{ place: name, message: 'nothing in it; expected a history, one event a line.' }];
  const opening = text.slice(start, start + 200);
  if (/^\{\s*("|\})/.test(opening)) return jsonLines(text, name);
  if (/^\[\s*(\{\s*"|\])/.test(opening)) return jsonList(text, name);
  if (/^[[({#;]/.test(opening)) return ednForms(text, name);
  return logLines(text, name);
}

/** The lines that are not blank, without an array of all lines. */
function* linesOf(text: string, name: string): Iterable<{ readonly line: string; readonly place: string }> {
  for (let start = 0, number = 1; start < text.length; number += 1) {
    const next = text.indexOf('\n', start) + 1 || text.length + 1;
    const line = text.slice(start, next - 1);
    if (line.trim() !== '') yield { line, place: `${name}:${number}` };
    start = next;
  }
}

function* jsonLines(text: string, name: string): Records {
  for (const { line, place } of linesOf(text, name)) {
    const value = parseJson(line);
    yield value === undefined
      ? { place, message: `${shown(line)} is not JSON; expected one object a line.` }
      : { value, place };
  }
}

function* jsonList(text: string, name: string): Records {
  const parsed = parseJson(text);
  if (!isList(parsed))
    yield { place: name, message: 'it begins as a JSON list and is none; expected [{…}, {…}].' };
  else for (const [at, value] of parsed.entries()) yield { value, place: `${name}, event ${at + 1}` };
}

function parseJson(text: string): Value | undefined {
  try {
    return parseExactJson(text);
  } catch {
    return undefined;
  }
}

function* ednForms(text: string, name: string): Records {
  try {
    for (const { value, line } of new EdnReader(text).elements()) yield { value, place: `${name}:${line}` };
  } catch (failure) {
    if (!(failure instanceof MalformedEdn)) throw failure;
    yield { place: `${name}:${failure.line}`, message: `not EDN: ${failure.message}.` };
  }
}

function* logLines(text: string, name: string): Records {
  let hasEvents = false;
  for (const { line, place } of linesOf(text, name)) {
    const value = logRecord(line);
    if (value === null) continue;
    hasEvents = true;
    yield { value, place };
  }
  if (hasEvents) return;
  const [first = ''] = text.trim().split('\n', 1);
  yield {
    place: `${name}:1`,
    message: `${shown(first)} is no event; expected JSON lines such as {"process":0,"type":"invoke","f":"read","value":null}, EDN, or Jepsen's log.`,
  };
}

/** Lines are in the order of time; events that are all numbered may be shuffled, as when keys were written apart. */
function inOrder(numbered: readonly NumberedEvent[]): readonly HistoryEvent[] {
  const indices = new Set(numbered.map(({ index }) => index));
  const isNumbered = !indices.has(null) && indices.size === numbered.length;
  const sorted = isNumbered
    ? [...numbered].sort((a, b) => (a.index as number) - (b.index as number))
    : numbered;
  return sorted.map(({ event }) => event);
}

/**
 * Jepsen's independent keys: every value is a pair of key and value. A single pair proves nothing, since a cas takes
 * one as well; so all calls must have it.
 */
function withKeys(events: readonly HistoryEvent[]): readonly HistoryEvent[] {
  const calls = events.filter(({ type }) => type === 'invoke');
  const isPair = (value: Value): value is readonly [Value, Value] => isList(value) && value.length === 2;
  const isKeyed = ({ f, key, value }: HistoryEvent): boolean =>
    key === null && isPair(value) && (f.toLowerCase() !== 'cas' || isPair(value[1]));
  const others = calls.some(({ f }) => f.toLowerCase() !== 'cas');
  if (calls.length === 0 || !calls.every(isKeyed)) return events;
  if (!others && !calls.every(({ value }) => isPair(value) && isPair(value[1]))) return events;
  return events.map((event) =>
    isPair(event.value) ? { ...event, key: keyText(event.value[0]), value: event.value[1] } : event,
  );
}
