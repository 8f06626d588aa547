/**
 * Recovers the commands that a person types from the input and the output of a terminal. Only a line that the terminal
 * has echoed counts, so a password is never reported. Input to a full-screen program, such as an editor, is ignored.
 */

interface EnteredLine {
  /** Null if completion, the history or the cursor keys were used, so that only the screen shows the command. */
  readonly text: string | null;
  readonly prompt: string;
}

const lineCharactersMax = 2_000;
const enteredLinesMax = 100;
/** A control sequence with its parameters and its letter, another escape sequence, or one character. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are a terminal's control sequences.
const tokens = /\x1b\[([\d;?>]*)[ -/]*([@-~])|\x1b\][^\x07\x1b]*(?:\x07|\x1b\\)|\x1b[O()]?[^[\]]|[\s\S]/gu;
// biome-ignore lint/suspicious/noControlCharactersInRegex: this is the start of a control sequence.
const unfinishedSequence = /\x1b(?:\[[\d;?>]*|\][^\x07\x1b]{0,500})?$/;
/** The letters of the reports that the terminal itself sends. */
const reportLetters = 'RcnIO';
const usualPrompt = /^.*?(?:[$#%>]|\d\]) /;

export class TypedCommands {
  columns: number;
  readonly #report: (command: string) => void;
  readonly #reportOutput: ((line: string) => void) | undefined;
  #typed: EnteredLine | null = null;
  #entered: EnteredLine[] = [];
  /** The current line of the screen, which may wrap over several rows. */
  #line: string[] = [];
  #cursor = 0;
  #unfinished = '';
  #isFullScreen = false;

  /** `reportOutput` receives every line of the screen that is not a command. */
  constructor(columns: number, report: (command: string) => void, reportOutput?: (line: string) => void) {
    this.#reportOutput = reportOutput;
    this.columns = columns;
    this.#report = report;
  }

  input(keys: string): void {
    for (const [key, parameters, letter] of this.#isFullScreen ? [] : keys.matchAll(tokens)) {
      if (letter !== undefined && (reportLetters.includes(letter) || /^20[01]$/.test(parameters ?? '')))
        continue;
      const { text, prompt } = this.#typed ?? {
        text: '',
        prompt: this.#line.slice(0, this.#cursor).join(''),
      };
      if (key === '\r' || key === '\n') {
        if (text?.trim() !== '') this.#entered = [...this.#entered, { text, prompt }].slice(-enteredLinesMax);
        this.#typed = null;
      } else if (key === '\x03') this.#typed = null;
      else if (key === '\x7f') this.#typed = { text: text?.slice(0, -1) ?? null, prompt };
      else
        this.#typed = {
          text: text === null || key < ' ' ? null : (text + key).slice(0, lineCharactersMax),
          prompt,
        };
    }
  }

  output(text: string): void {
    const whole = this.#unfinished + text;
    this.#unfinished = unfinishedSequence.exec(whole)?.[0] ?? '';
    for (const [token, parameters = '', letter] of whole
      .slice(0, whole.length - this.#unfinished.length)
      .matchAll(tokens)) {
      if (letter !== undefined) this.#control(letter, parameters);
      else if (token === '\n') this.#endLine();
      else if (token === '\r') this.#cursor -= this.#cursor % this.columns;
      else if (token === '\b') this.#cursor = Math.max(0, this.#cursor - 1);
      else if (token >= ' ' && this.#cursor < lineCharactersMax) {
        while (this.#line.length < this.#cursor) this.#line.push(' ');
        this.#line[this.#cursor] = token;
        this.#cursor += 1;
      }
    }
  }

  #control(letter: string, parameters: string): void {
    const count = Math.min(Number(parameters) || 1, lineCharactersMax);
    const column = this.#cursor % this.columns;
    const moves: Record<string, number> = {
      A: -count * this.columns,
      B: count * this.columns,
      C: count,
      D: -count,
      G: count - 1 - column,
    };
    this.#cursor = Math.max(0, this.#cursor + (moves[letter] ?? 0));
    const rowEnd = this.#cursor - column + this.columns;
    if (letter === 'K' && this.#line.length > rowEnd) this.#line.fill(' ', this.#cursor, rowEnd);
    else if (letter === 'K' || letter === 'J') this.#line.splice(this.#cursor);
    else if (letter === 'P') this.#line.splice(this.#cursor, count);
    else if (letter === '@') this.#line.splice(this.#cursor, 0, ...' '.repeat(count));
    else if (letter === 'H') [this.#line, this.#cursor] = [[], 0];
    else if (/^\?(?:1049|1047|47)$/.test(parameters))
      [this.#isFullScreen, this.#typed] = [letter === 'h', null];
  }

  #endLine(): void {
    // A line editor also moves down within a wrapped line.
    if (this.#cursor - (this.#cursor % this.columns) + this.columns < this.#line.length) {
      this.#cursor += this.columns;
      return;
    }
    const shown = this.#line.join('');
    [this.#line, this.#cursor] = [[], 0];
    if (this.#isFullScreen) return;
    const withoutSpaces = (text: string) => text.replaceAll(' ', '');
    const index = this.#entered.findIndex(
      ({ text }) => text === null || withoutSpaces(shown).endsWith(withoutSpaces(text)),
    );
    const line = this.#entered[index];
    if (line === undefined) {
      this.#reportOutput?.(shown);
      return;
    }
    // The earlier lines were not echoed.
    this.#entered = this.#entered.slice(index + 1);
    const hasPrompt = line.prompt !== '' && shown.startsWith(line.prompt);
    const command = (
      line.text ?? (hasPrompt ? shown.slice(line.prompt.length) : shown.replace(usualPrompt, ''))
    ).trim();
    if (command !== '') this.#report(command);
  }
}
