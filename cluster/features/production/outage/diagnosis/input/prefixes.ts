/**
 * Learns the prefix that an unknown tool has added to each line. What precedes a log header or a stack frame is a
 * prefix, and so is the beginning of any other line that has the same sequence of words, numbers and punctuation.
 */

import { escapePattern } from '#base/escape-pattern.ts';
import type { UnwrappedLine } from './evidence.ts';
import { textBeforeLandmark } from './landmarks.ts';

const shapesMax = 30;

/** `zk-1/log:12:` has the same shape as `zk-3/log:4711:`. */
function shapeOf(prefix: string): string {
  return prefix.replace(/[\p{L}\d]+|\s+|[\\^$.*+?()[\]{}|]/gu, (token) => {
    if (/^\d+$/.test(token)) return String.raw`\d+`;
    if (/^\s/.test(token)) return String.raw`\s+`;
    return /[\p{L}\d]/u.test(token) ? String.raw`[\p{L}\d]+` : escapePattern(token);
  });
}

/** A time with the date before it, in any language: `Di 2025-03-04 09:15:02 CET` or `mars 04 09:15:02`. */
const dateAndTime =
  /(?:^(?:\p{L}{2,5}\.? +){1,2}|(?<![\p{L}\d._-]))\d[\d/\p{Lo}. -]*T?\d:\d\d:\d\d\S*(?: [A-Z]{3,4}\b)?/gu;
const process = /([\w./@-]+)\[\d+\]/;

/** The first word that is no time, level or process names the host, pod or file. */
export function originOf(prefix: string): Pick<UnwrappedLine, 'label' | 'program'> {
  const words =
    prefix
      .replace(dateAndTime, ' ')
      .replace(process, ' ')
      .replace(/-\d+-$/, '')
      .match(/\p{L}[\p{L}\d._-]*|\d+(?:\.\d+){3}/gu) ?? [];
  const names = words.filter(
    (word) => !/^(?:(?:std)?(?:out|err)|info|warn(?:ing)?|error|debug|.)$/i.test(word),
  );
  const label =
    names.find((name) => /\d/.test(name.replace(/\.(?:log|out).*/, ''))) ??
    names.join('/').replace(/\.(?:log|out).*/, '');
  const program = process.exec(prefix)?.[1];
  return program === undefined ? { label } : { label, program };
}

/** Returns a function that removes the prefix from a line, or null if most log lines in the sample have none. */
export function learnPrefix(
  sample: readonly UnwrappedLine[],
): (<Line extends UnwrappedLine>(line: Line) => Line) | null {
  const found = sample.flatMap(({ text }) => textBeforeLandmark(text.split('\n', 1)[0] ?? '') ?? []);
  // A trace that has lost its line breaks has its exception before the first frame.
  const prefixes = found.filter((prefix) => prefix !== '' && !/Exception|Error\b/.test(prefix));
  if (prefixes.length * 2 <= found.length) return null;
  const distinct = [...new Set(prefixes)];
  const shapes = [...new Set(distinct.map(shapeOf))].slice(0, shapesMax).sort((a, b) => b.length - a.length);
  const ended = shapes.map((shape) => (shape.endsWith('+') ? String.raw`${shape}(?!\S)` : shape));
  const pattern = new RegExp(String.raw`^\s*(${ended.join('|')})\s*(?:#011)?`, 'u');
  if (sample.filter(({ text }) => pattern.test(text)).length < 2) return null;
  const namesSeveral = new Set(distinct.map((prefix) => originOf(prefix).label)).size > 1;
  return (line) => {
    const [whole, prefix = ''] = pattern.exec(line.text) ?? [];
    if (whole === undefined || textBeforeLandmark(line.text) === '') return line;
    const origin = originOf(prefix);
    return {
      ...line,
      ...origin,
      label: line.label || (namesSeveral ? origin.label : ''),
      text: line.text.slice(whole.length),
    };
  };
}
