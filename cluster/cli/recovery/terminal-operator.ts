/** Shows the plan of `muster recover SOURCES` in a terminal, and asks its questions. */
import { createInterface } from 'node:readline';
import type { PlanChoice } from '../../api/outage/repair-plan.ts';
import type { Proposal, RecoveryOperator } from '../../features/production/outage/incident/recovery-run.ts';
import type { DisplayText } from '../../i18n/message.ts';
import { planMessages } from '../../i18n/messages/plan.en.ts';
import { printError, printLine, showStatus, withInstalledCommand } from '../shared/outcome.ts';
import { progressPrinter } from '../shared/progress-printer.ts';
import { runtime } from '../shared/runtime.ts';
import { fitTerminal } from '../shared/wrap.ts';

const causesListedMax = 3;

export class TerminalOperator implements RecoveryOperator {
  proposal: Proposal | null = null;
  readonly isAutomatic: boolean;
  readonly #print: (line: string) => void;
  readonly #interruption: AbortController;
  /** A later plan does not repeat these lines. */
  readonly #shown = new Set<string>();
  #unlisted: Proposal['phases'] = [];
  /** When each activity was last printed, by its text without counters. */
  readonly showProgress = progressPrinter();

  /** With `json`, standard output is left to the result. */
  constructor(
    { yes = false, json = false }: { readonly yes?: boolean; readonly json?: boolean },
    interruption: AbortController,
  ) {
    [this.isAutomatic, this.#print, this.#interruption] = [yes, json ? printError : printLine, interruption];
  }

  report(text: DisplayText): void {
    this.#print(fitTerminal(withInstalledCommand(String(text)), process.stdout));
  }

  show(proposal: Proposal): void {
    this.proposal = proposal;
    // The phases show which servers are merely stopped.
    const causes = proposal.diagnosis.causes.filter(
      ({ state, cause, consequenceOf }, _, [first]) =>
        state === 'active' && consequenceOf === null && (cause !== 'serverDown' || cause === first?.cause),
    );
    const titles = [...new Set(causes.map(({ title }) => String(title)))].slice(0, causesListedMax);
    const causeLines = titles.map((title) => {
      const [first, ...others] = causes.filter((it) => String(it.title) === title);
      return `Cause: ${first?.what}${others.length === 0 ? '' : ` The same applies to ${others.map(({ member }) => `server ${member}`).join(', ')}.`}`;
    });
    const { summary, obstacles = [] } = proposal;
    const facts = summary.filter((text) => !obstacles.includes(text)).map((text) => `  * ${text}`);
    const corrected = 'Muster assumes that you have corrected the cause. A start will show it.';
    const blocks = [proposal.isCauseCorrected ? [corrected] : causeLines, facts].map((lines) =>
      lines.filter((line) => !this.#shown.has(line)),
    );
    for (const line of blocks.flat()) this.#shown.add(line);
    this.#unlisted = proposal.phases;
    for (const lines of blocks) if (lines.length > 0) this.report(`\n${lines.join('\n')}`);
    this.#print('');
  }

  /** The phases are listed only once it is known that they can run. */
  listPhases(): void {
    const lines = this.#unlisted.map(({ text }, index) => `  ${index + 1}. ${text}`);
    this.#unlisted = [];
    if (lines.length > 0) this.report(`${lines.join('\n')}\n`);
  }

  async approve({ name, text }: Proposal['phases'][number], commands: readonly string[]): Promise<boolean> {
    const phases = this.proposal?.phases ?? [];
    this.listPhases();
    if (this.proposal === null) this.report(text);
    else if (this.isAutomatic || runtime.stdin().isTTY)
      this.report(`Phase ${phases.findIndex((it) => it.name === name) + 1} of ${phases.length}: ${text}`);
    for (;;) {
      const answer = this.isAutomatic
        ? 'y'
        : await this.#ask('Run it? [y]es, [n]o, or show the [c]ommands: ');
      if (answer === null || /^(?:y|yes|n|no)$/.test(answer)) return answer?.startsWith('y') === true;
      if (answer.startsWith('c')) this.#print(commands.join('\n'));
    }
  }

  async allow(question: DisplayText): Promise<boolean> {
    return this.isAutomatic || /^(?:y|yes)$/.test((await this.#ask(`${question} [y/N] `)) ?? '');
  }

  async acceptLoss(id: string, choices: readonly PlanChoice[] = []): Promise<string | null> {
    const lines = choices.map((choice, index) =>
      fitTerminal(
        `${choice.id}: ${index === 0 ? planMessages.recommended(choice) : choice.text}`,
        process.stdout,
      ),
    );
    const question =
      choices.length === 0
        ? `To accept the above, type ${id}.`
        : `Type an id. For the recommended choice, type ${id}.`;
    return this.#ask([...lines, `${question} Anything else stops: `].join('\n'));
  }

  async request(texts: readonly DisplayText[]): Promise<boolean> {
    const answer = await this.#ask(
      `${fitTerminal(texts.join('\n'), process.stdout)}\nPress Enter when this is done, or Ctrl-C to continue later. `,
    );
    return answer !== null && !answer.startsWith('n');
  }

  /** Null if there is nobody to ask, or if the input ends. */
  async #ask(question: string): Promise<string | null> {
    const [input, { signal }] = [runtime.stdin(), this.#interruption];
    if (this.isAutomatic || !input.isTTY || input.readableEnded || signal.aborted) return null;
    showStatus(null);
    const lines = question.split('\n');
    for (const line of lines.slice(0, -1)) this.#print(line);
    const readline = createInterface({ input, output: process.stderr, signal }).on('SIGINT', () =>
      this.#interruption.abort(),
    );
    const typed = await new Promise<string | null>((resolve) => {
      readline
        .once('close', () => resolve(null))
        .question(lines.at(-1) ?? '', (answer) => resolve(answer.trim().toLowerCase()));
    });
    readline.close();
    if (typed === null) printError('');
    return typed;
  }
}
