/** Measures text and wraps it to the terminal width. */

import { escapePattern } from '#base/escape-pattern.ts';
import { muster } from './wording.ts';

// These packages load Unicode tables, which takes about 15 ms, and most output needs neither. The bundler turns
// `require` into a synchronous import on first use.
const loadStringWidth = (): typeof import('string-width') => require('string-width');
const loadWrapAnsi = (): typeof import('wrap-ansi') => require('wrap-ansi');

const widthMax = 100;
const defaultWidth = 80;

export interface TerminalSize {
  readonly columns?: number;
}

/** Undefined for a file, a pipe or a terminal that reports 0 columns, such as a serial line. */
export function columnsOf({ columns }: TerminalSize): number | undefined {
  return columns === 0 ? undefined : columns;
}

/** The number of terminal columns, in which a CJK character takes two. */
export function displayWidth(text: string): number {
  return isPrintableAscii(text) ? text.length : loadStringWidth().default(text);
}

const isPrintableAscii = (text: string): boolean => /^[ -~]*$/.test(text);

export function textWidth(): number {
  return Math.min(widthMax, columnsOf(process.stdout) ?? defaultWidth);
}

/** Wraps each line with a hanging indent. Redirected output and commands meant for copying are not wrapped. */
export function fitTerminal(text: string, stream: TerminalSize): string {
  const width = columnsOf(stream);
  if (width === undefined) return text;
  return text
    .split('\n')
    .map((line) => (isCommandLine(line) ? line : wrapLine(line, { width, hang: hangOf(line, width) })))
    .join('\n');
}

const isCommandLine = (line: string): boolean =>
  line.startsWith(' ') && line.trimStart().startsWith(`${muster()} `);

/** Indentation, followed by a list marker or the first table column. */
const hangingPrefix = /^ *(?:(?:\*|\d+\.) |\S+(?: \S+)? {2,})?/;

function hangOf(line: string, width: number): number {
  const prefix = hangingPrefix.exec(line)?.[0] ?? '';
  return displayWidth(prefix) <= width / 2 ? prefix.length : 0;
}

interface WrapOptions {
  readonly width: number;
  /** Continuation lines are indented by the width of this many leading characters. */
  readonly hang?: number;
}

/** A line break within a paragraph. List items and indented lines start a new one. */
const softLineBreak = /(?<=\S)\n(?=[^\s*-])/g;

/** Reflows paragraphs. Words longer than the width are not split. */
export function wrap(text: string, { width, hang = 0 }: WrapOptions): string {
  return text
    .trimEnd()
    .replace(softLineBreak, ' ')
    .split('\n')
    .map((line) => wrapLine(line, { width, hang }))
    .join('\n');
}

/** Stands in for a space that must not be trimmed or broken. ZooKeeper forbids this character in paths. */
const fixedSpace = '\ue000';

/** Applies a function that wraps text. Indentation and Muster's commands stay on one line, so that they can be copied. */
export function keepingCommands(text: string, wrapText: (text: string) => string): string {
  const command = `${escapePattern(muster())} `;
  const unbreakable = new RegExp(`^ +|\`${command}[^\`\n]*\`|(?<=^|: |  )${command}.*`, 'g');
  return wrapText(text.replace(unbreakable, (part) => part.replaceAll(' ', fixedSpace))).replaceAll(
    fixedSpace,
    ' ',
  );
}

function wrapLine(line: string, { width, hang }: Required<WrapOptions>): string {
  // wrap-ansi normalizes Unicode, which would alter a decomposed znode name.
  if (line !== line.normalize() || line.includes(fixedSpace)) return line;
  // Measuring is slow for long listings, and no character is wider than two columns.
  if (line.length * (isPrintableAscii(line) ? 1 : 2) <= width) return line;
  const prefix = line.slice(0, hang);
  const indent = displayWidth(prefix);
  const wrapped = keepingCommands(line.slice(hang), (body) => loadWrapAnsi().default(body, width - indent));
  return prefix + wrapped.replaceAll('\n', `\n${' '.repeat(indent)}`);
}
