/** An operator who follows the printed routine, but makes one slip. A seed decides where. */
import { readFileSync } from 'node:fs';
import {
  type Answer,
  type InstructionName,
  instructions,
  type Question,
  type RoutineStep,
} from '#drills/course/routine.ts';
import { type TaughtCommand, taughtCommands } from '#drills/course/taught-commands.ts';
import type { Placeholders } from '../examine.ts';
import { type Knowledge, RoutineOperator } from '../routine-operator.ts';
import type { Host } from './hosts.ts';

export const slipKinds = [
  'wrongShell',
  'wrongAnswer',
  'pastedPage',
  'pastedLeaf',
  'skippedStep',
  'skippedCommand',
  'repeatedStep',
] as const;

export interface Slip {
  readonly kind: (typeof slipKinds)[number] | 'none';
  readonly seed: number;
}

const page = readFileSync(
  new URL('../../../../cluster/features/shared/runbook/zookeeper-routine.md', import.meta.url),
  'utf8',
);
const pageBlocks = (page.match(/(?<=```text\n)[^`]+/g) ?? []).flatMap((block) => block.trim().split('\n'));

export class CarelessOperator extends RoutineOperator<Host> {
  /** What the operator did wrong. Undefined if the outage gave no opportunity. */
  madeSlip: string | undefined;
  afterCopies = () => Promise.resolve();
  readonly #slip: Slip;
  #step: RoutineStep = 'examine';
  #opportunities = 0;

  constructor(hosts: readonly Host[], knowledge: Knowledge<Host>, slip: Slip) {
    super(hosts, knowledge);
    this.#slip = slip;
  }

  /** Whether to make the slip at this one of about `count` opportunities. */
  #slips(kind: Slip['kind'], count: number, what: string): boolean {
    if (kind !== this.#slip.kind || this.#opportunities++ !== this.#slip.seed % count) return false;
    this.madeSlip = `${kind}: ${what}`;
    return true;
  }

  #otherThan(host?: Host): Host {
    const others = this.shells.filter((other) => other !== host);
    return others[Math.floor(this.#slip.seed / 7) % others.length] ?? (host as Host);
  }

  protected override async step(name: RoutineStep): Promise<void> {
    this.#step = name;
    if (name === 'examine' && this.#slips('pastedPage', 1, 'every block, in every shell'))
      for (const host of this.shells) await host.run(...pageBlocks);
    // Step 1 is done again after the repair, where it sees the result of any loss.
    if (name === 'verify' && this.#slips('repeatedStep', 1, 'steps 1 to 3, before step 4'))
      for (const again of ['examine', 'copy', 'repair'] as const) await super.step(again);
    if (name === 'verify' || name === 'examine' || !this.#slips('skippedStep', 2, name))
      await super.step(name);
    if (name === 'copy') await this.afterCopies();
  }

  protected override async type(host: Host, name: TaughtCommand, values?: Placeholders): Promise<string> {
    const what = `${taughtCommands[name]} of server ${host.id}`;
    if (this.#step !== 'examine' && this.#slips('skippedCommand', 11, what)) return '';
    const isMisplaced = this.#step === 'repair' && this.#slips('wrongShell', 5, what);
    const shell = isMisplaced ? this.#otherThan(host) : host;
    const output = await shell.type(name, values);
    // The page says to do what a message asks for.
    if (!output.includes('Run zk_copy first')) return output;
    await shell.type('copy');
    return shell.type(name, values);
  }

  protected override async answer(question: Question): Promise<Answer> {
    const right = await super.answer(question);
    const wrong = question.branches.map(([name]) => name).filter((it) => it !== right && it !== 'other');
    const [chosen] = wrong.toReversed();
    if (chosen === undefined || !this.#slips('wrongAnswer', 3, `${chosen} to ${question.question}`))
      return right;
    return chosen;
  }

  protected override async carryOut(lines: readonly InstructionName[]): Promise<void> {
    const commands = lines
      .flatMap((name) => instructions[name].command ?? [])
      .map((it) => taughtCommands[it]);
    const host = this.#otherThan();
    if (commands.length > 0 && this.#slips('pastedLeaf', 1, `its commands, on server ${host.id}`))
      await host.run(...commands);
    await super.carryOut(lines);
  }
}
