/** Parses process logs: Muster's JSON lines, Apache ZooKeeper's logback or log4j lines, and plain output. */

import { type ProcessLogLevel, processLogLevels } from '#api/history/process-logs.ts';
import { logLineText } from '#migrations/data-folder.ts';
import { parseHeader } from './layouts.ts';

interface ParsedLine {
  readonly format: 'json' | 'apache' | 'plain';
  readonly at: number;
  readonly level: ProcessLogLevel;
  readonly text: string;
}

/** One entry and its byte range in the file. */
export interface LogRecord extends ParsedLine {
  readonly start: number;
  readonly end: number;
}

/** `offset` is the position of `bytes` in the file. `fallbackMs` is used if no line has a timestamp. */
export function parseRecords(bytes: Buffer, offset: number, fallbackMs: number): LogRecord[] {
  const records: LogRecord[] = [];
  for (let start = 0, end = 0; start < bytes.length; start = end) {
    end = bytes.indexOf(0x0a, start) + 1 || bytes.length;
    const line = bytes.toString('utf8', start, end).trimEnd();
    const parsed = parseJson(line) ?? parseApache(line);
    const previous = records.at(-1);
    if (parsed === null && previous !== undefined && isContinuation(line, previous)) {
      records[records.length - 1] = { ...previous, text: `${previous.text}\n${line}`, end: offset + end };
    } else {
      const { format, at, level, text } = parsed ?? parsePlain(line);
      records.push({ format, at, level, text, start: offset + start, end: offset + end });
    }
  }
  let at = records.find(hasTimestamp)?.at ?? fallbackMs;
  return records.map((record) => {
    if (!hasTimestamp(record)) return { ...record, at };
    at = record.at;
    return record;
  });
}

export function hasTimestamp({ format }: LogRecord): boolean {
  return format !== 'plain';
}

function isContinuation(line: string, { format }: LogRecord): boolean {
  return line === '' || format === 'apache' || (format === 'plain' && /^(\s|Caused by:)/.test(line));
}

function parsePlain(text: string): ParsedLine {
  if (/error|exception|fatal/i.test(text)) return { format: 'plain', at: 0, level: 'error', text };
  return { format: 'plain', at: 0, level: /warn/i.test(text) ? 'warn' : 'info', text };
}

function parseJson(line: string): ParsedLine | null {
  if (!line.startsWith('{"at":')) return null;
  try {
    const fields: { at: string; level?: unknown } = JSON.parse(line);
    const at = Date.parse(fields.at);
    const level = processLogLevels.find((known) => known === fields.level);
    if (Number.isNaN(at) || level === undefined) return null;
    return { format: 'json', at, level, text: logLineText(fields) };
  } catch {
    // A partly written line is shown as plain text.
    return null;
  }
}

function parseApache(line: string): ParsedLine | null {
  const header = parseHeader(line);
  if (header === null || header.at === null) return null;
  // ZooKeeper writes local time.
  const at = header.hasZone ? header.at : Date.parse(new Date(header.at).toISOString().slice(0, -1));
  return { format: 'apache', at, level: header.level, text: line.slice(header.length) };
}
