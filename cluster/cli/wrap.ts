/** Text in lines that fit. */

const widthMax = 100;
/** Where nobody says how wide it is. */
const usualWidth = 80;

/** What a stream says of itself; a file says nothing. */
export interface Sized {
  readonly columns?: number;
}

/** Undefined where nobody knows: a file, or a terminal without a size, such as a serial line, which says 0. */
export function columnsOf({ columns }: Sized): number | undefined {
  return columns === 0 ? undefined : columns;
}

/** Columns that texts on standard output may take. */
export function textWidth(): number {
  return Math.min(widthMax, columnsOf(process.stdout) ?? usualWidth);
}

/**
 * Every line broken between words where the terminal ends, and continued below its own text. What goes into a file or
 * a program is left whole, and so is a command that somebody may want to copy.
 */
export function fitTerminal(text: string, stream: Sized): string {
  const width = columnsOf(stream);
  if (width === undefined) return text;
  return text
    .split('\n')
    .map((line) => (command.test(line) ? line : wrapLine(line, { width, hang: hangOf(line, width) })))
    .join('\n');
}

const command = /^ +muster /;

/** Behind the mark of an item, or the first column. */
const mark = /^ *(?:(?:\*|\d+\.) |\S+(?: \S+)? {2,})?/;

function hangOf(line: string, width: number): number {
  const hang = mark.exec(line)?.[0].length ?? 0;
  return hang <= width / 2 ? hang : 0;
}

interface Wrapping {
  readonly width: number;
  /** Columns by which all but the first line of a paragraph are moved in. */
  readonly hang?: number;
}

/** Lines of one paragraph go on after each other; items of a list, and what is moved in, begin anew. */
const withinParagraph = /(?<=\S)\n(?=[^\s*-])/g;

/** Breaks at spaces; a longer word stands alone. */
export function wrap(text: string, { width, hang = 0 }: Wrapping): string {
  return text
    .trimEnd()
    .replace(withinParagraph, ' ')
    .split('\n')
    .map((line) => wrapLine(line, { width, hang }))
    .join('\n');
}

function wrapLine(text: string, { width, hang }: Required<Wrapping>): string {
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
