/** Wraps text to the terminal width. */

const widthMax = 100;
const defaultWidth = 80;

export interface TerminalSize {
  readonly columns?: number;
}

/** Undefined for a file, a pipe or a terminal that reports 0 columns, such as a serial line. */
export function columnsOf({ columns }: TerminalSize): number | undefined {
  return columns === 0 ? undefined : columns;
}

export function textWidth(): number {
  return Math.min(widthMax, columnsOf(process.stdout) ?? defaultWidth);
}

/** Wraps each line with a hanging indent. Redirected output and commands meant for copying are not wrapped. */
export function fitTerminal(text: string, stream: TerminalSize): string {
  const width = columnsOf(stream);
  if (width === undefined) return text;
  return text
    .split('\n')
    .map((line) => (commandLine.test(line) ? line : wrapLine(line, { width, hang: hangOf(line, width) })))
    .join('\n');
}

const commandLine = /^ +muster /;

/** Indentation, followed by a list marker or the first table column. */
const hangingPrefix = /^ *(?:(?:\*|\d+\.) |\S+(?: \S+)? {2,})?/;

function hangOf(line: string, width: number): number {
  const hang = hangingPrefix.exec(line)?.[0].length ?? 0;
  return hang <= width / 2 ? hang : 0;
}

interface WrapOptions {
  readonly width: number;
  /** Indentation of continuation lines. */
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

function wrapLine(text: string, { width, hang }: Required<WrapOptions>): string {
  const lines: string[] = [];
  let line = '';
  // Spaces at the beginning of a word belong to it: columns stay columns. The start of a command is kept on one line.
  for (const word of text.match(/\s*(?:(?:\S*[:,;] |\S*`)muster )?\S+/g) ?? []) {
    if (line !== '' && line.length + word.length > width) {
      lines.push(line);
      line = ' '.repeat(hang) + word.trimStart();
    } else line += word;
  }
  return [...lines, line].join('\n');
}
