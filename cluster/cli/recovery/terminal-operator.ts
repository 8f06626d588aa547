/** Shows the plan of `muster recover SOURCES` in a terminal, and asks its questions. */

import { createInterface } from 'node:readline';
import type { PlanChoice } from '#api/outage/repair-plan.ts';
import type {
  Proposal,
  RecoveryOperator,
} from '#features/production/outage/incident/recovery-environment.ts';
import type { DisplayText } from '#i18n/message.ts';
import { printError, printLine, showStatus } from '../shared/outcome.ts';
import { progressPrinter } from '../shared/progress-printer.ts';
import { paragraphs } from '../shared/service-text.ts';
import { shown } from '../shared/wording.ts';
import { fitTerminal } from '../shared/wrap.ts';
import { choiceNotes, choiceTable } from './choice-text.ts';

const causesListedMax = 3;

/** The phases show which servers are merely stopped. Servers with the same cause share its line. */
function causeTexts({ diagnosis }: Proposal): readonly string[] {
  const causes = diagnosis.causes.filter(
    ({ state, cause, consequenceOf }, _, [first]) =>
      state === 'active' && consequenceOf === null && (cause !== 'serverDown' || cause === first?.cause),
  );
  const titles = [...new Set(causes.map(({ title }) => shown(title)))].slice(0, causesListedMax);
  return titles.map((title) => {
    const [first, ...others] = causes.filter((it) => shown(it.title) === title);
    const names = others.flatMap(({ server }) => server ?? []);
    const rest = names.length === 0 ? '' : ` The same applies to ${names.map(shown).join(', ')}.`;
    return `${shown(first?.what)}${rest}`;
  });
}

/**
 * A plan or a check is printed only before the next question or step. If the run ends first, its ending prints them
 * below the state of the service.
 */
export class TerminalOperator implements RecoveryOperator {
  proposal: Proposal | null = null;
  hasPrinted = false;
  readonly isAutomatic: boolean;
  readonly #print: (line: string) => void;
  readonly #interruption: AbortController;
  /** A later plan does not repeat these sentences. */
  readonly #shown = new Set<string>();
  #unshown: { readonly causes: readonly string[]; readonly facts: readonly DisplayText[] } | null = null;
  #unshownCheck = '';
  #unlisted: Proposal['phases'] = [];
  readonly #printProgress = progressPrinter();

  /** With `json`, standard output is left to the result. */
  constructor(
    { yes = false, json = false }: { readonly yes?: boolean; readonly json?: boolean },
    interruption: AbortController,
  ) {
    [this.isAutomatic, this.#print, this.#interruption] = [yes, json ? printError : printLine, interruption];
  }

  showProgress(text: DisplayText): void {
    this.#printProgress(shown(text));
  }

  report(text: DisplayText): void {
    this.hasPrinted = true;
    this.#print(fitTerminal(shown(text), process.stdout));
  }

  show(proposal: Proposal): void {
    this.proposal = proposal;
    const { summary, obstacles = [], isCauseCorrected } = proposal;
    const corrected = 'Muster assumes that you have corrected the cause. A start will show it.';
    const facts = summary.filter((text) => !obstacles.includes(text));
    this.#unshown = isCauseCorrected
      ? { causes: [], facts: [corrected, ...facts] }
      : { causes: causeTexts(proposal), facts };
    this.#unlisted = proposal.phases;
  }

  showCheck(text: string): void {
    this.#unshownCheck = text;
  }

  /** Returns what has not been printed of the last plan or check, followed by `notes`. */
  takeUnshown(notes: readonly DisplayText[] = [], isOmitted = (_: DisplayText) => false): string {
    const { causes = [], facts = [] } = this.#unshown ?? {};
    const isNew = (line: string) => !this.#shown.has(line) && Boolean(this.#shown.add(line));
    const lines = [
      this.#unshownCheck,
      ...causes.filter(isNew).map((line) => `Cause: ${line}`),
      ...[...facts, ...notes]
        .filter((it) => !isOmitted(it))
        .map(shown)
        .filter(isNew),
    ];
    [this.#unshown, this.#unshownCheck] = [null, ''];
    return lines.filter(Boolean).join('\n');
  }

  /** The phases are listed only once it is known that they can run. */
  takePhases(): string {
    const lines = this.#unlisted.map(({ text }, index) => `  ${index + 1}. ${shown(text)}`);
    this.#unlisted = [];
    return lines.join('\n');
  }

  get #canAsk(): boolean {
    const input = process.stdin;
    return (
      !this.isAutomatic && input.isTTY === true && !input.readableEnded && !this.#interruption.signal.aborted
    );
  }

  #printBlocks(...blocks: readonly string[]): void {
    if (blocks.some(Boolean)) this.report(`${paragraphs(blocks)}\n`);
  }

  async approve({ name, text }: Proposal['phases'][number], commands: readonly string[]): Promise<boolean> {
    if (!this.isAutomatic && !this.#canAsk) {
      if (this.proposal === null) this.#unlisted = [{ name, text }];
      return false;
    }
    const phases = this.proposal?.phases ?? [];
    const listed = this.takePhases();
    // Without questions, each phase is printed as it begins.
    this.#printBlocks(this.takeUnshown(), this.isAutomatic ? '' : listed);
    const number = `Phase ${phases.findIndex((it) => it.name === name) + 1}/${phases.length}: `;
    if (this.proposal !== null || !this.isAutomatic)
      this.report(`${this.proposal ? number : ''}${shown(text)}`);
    for (;;) {
      const answer = this.isAutomatic
        ? 'y'
        : await this.#ask('Run it? [y]es, [n]o, or show the [c]ommands: ');
      if (answer === null || /^(?:y|yes|n|no)$/.test(answer)) return answer?.startsWith('y') === true;
      if (answer.startsWith('c')) this.#print(commands.join('\n'));
    }
  }

  async allow(question: DisplayText): Promise<boolean> {
    return this.isAutomatic || /^(?:y|yes)$/.test((await this.#ask(`${shown(question)} [y/N] `)) ?? '');
  }

  async acceptLoss(
    id: string,
    choices: readonly PlanChoice[] = [],
    risks: readonly DisplayText[] = [],
  ): Promise<string | null> {
    if (!this.#canAsk) return null;
    this.#printBlocks(this.takeUnshown([...choiceNotes(choices), ...risks]), choiceTable(choices, String));
    const question =
      choices.length === 0
        ? `To accept the above, type ${id}.`
        : `Type an id. For the recommended choice, type ${id}.`;
    return this.#ask(`${question} Anything else stops: `);
  }

  async request(texts: readonly DisplayText[]): Promise<boolean> {
    if (this.#canAsk) this.#printBlocks(this.takeUnshown());
    const answer = await this.#ask(
      `${fitTerminal(texts.map(shown).join('\n'), process.stdout)}\nPress Enter when this is done, or Ctrl-C to continue later. `,
    );
    return answer !== null && !answer.startsWith('n');
  }

  /** Null if there is nobody to ask, or if the input ends. */
  async #ask(question: string): Promise<string | null> {
    const [input, { signal }] = [process.stdin, this.#interruption];
    if (!this.#canAsk) return null;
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
