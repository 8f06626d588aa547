/** Records operator actions during a drill, in the console and in a shell, and rejects forbidden commands. */

import { z } from 'zod';
import type { DrillReport } from '#api/drills/drill-report.ts';
import { type DrillProgress, type LocalText, type OperatorAction, textIn } from '#api/drills/drills.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import { componentRepair } from '#api/faults/faults.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { fail } from '#base/result.ts';
import type { CommandInterceptor, ValidatedCommand } from '#control/console-server/ports.ts';
import type { ActionContext } from '#drills/actions/action-context.ts';
import { assessAction } from '#drills/actions/assess-action.ts';
import { databasePath } from '#drills/actions/file-changes.ts';
import type { OtherWrites } from '#drills/actions/other-writes.ts';
import { Precautions } from '#drills/actions/precautions.ts';
import { repairPrice } from '#drills/actions/repair-price.ts';
import { ZnodeChanges } from '#drills/actions/znode-changes.ts';
import { drillPropertiesOf, isScoredCommand } from '#drills/command-properties.ts';
import type { Drill } from '#drills/drill-file.ts';
import { composeOn } from '#drills/localize.ts';
import { memberOf } from '#drills/members.ts';
import type { Observation } from '#drills/observation.ts';
import { describeCheck } from '#drills/run/record.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { drillsErrors } from '#i18n/messages/drills.en.ts';
import { zookeeperDrillsMessages } from '#i18n/messages/zookeeper-drills.en.ts';
import { appliedZxid } from './newest-data.ts';
import type { OperatorCopies } from './operator-copies.ts';
import { type CopySearch, ShellActions, type ShellCommand } from './shell-actions.ts';

/** A `component.repair` that finds nothing is free, except in unassisted mode, where it would replace a diagnosis. */
const emptyRepair = z.object({ mended: z.array(z.unknown()).max(0) });

const znodeWrites =
  /^(?:znode\.(?:create|createOn|set|setOn|delete)|tree\.(?:begin|import)|backup\.restore|recovery\.(?:run|runServers)|fault\.inject)$/;

export interface ActionRecorderOptions {
  readonly drill: Drill;
  readonly nowMs: () => number;
  readonly repairPrices: () => DrillProgress['repairPrices'];
  /** The current state; null before the first observation. */
  readonly context: () => ActionContext | null;
  /** The ensemble at the last poll, which precedes an action in a shell. */
  readonly polled: () => EnsembleView | null;
  /** Actions are not recorded once the debriefing has started. */
  readonly isOver: () => boolean;
  readonly unassisted: boolean;
  readonly hasDiagnosed: () => boolean;
  readonly copies: OperatorCopies;
  /** A script cannot be asked where its copies are. */
  readonly canAsk: boolean;
  /** Records the members' state. Around each action, it keeps the effects of two quick actions apart. */
  readonly sample: () => Promise<void>;
}

/** An action on files of which Muster has found no copy. Its risks count once the operator has named none. */
interface Doubt {
  readonly index: number;
  readonly isCopied: CopySearch;
  readonly ifCopied: OperatorAction;
  readonly otherwise: OperatorAction;
}

export class ActionRecorder implements CommandInterceptor {
  readonly precautions: Precautions;
  /** The checks and the copies in the console, oldest first. */
  readonly checks: NonNullable<DrillReport['checks']> = [];
  readonly #options: ActionRecorderOptions;
  readonly #actions: OperatorAction[] = [];
  readonly #znodes: ZnodeChanges;
  #doubts: readonly Doubt[] = [];
  #shell: ShellActions | null = null;
  #runningWrites = 0;
  #lastWriteAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: ActionRecorderOptions) {
    this.#options = options;
    this.precautions = new Precautions({
      hasDiagnosed: options.hasDiagnosed,
      wallMs: Date.now,
      isTreeSaved: (atMs) => {
        if (this.#shell?.hasCopyOfDeletedLog(atMs)) return true;
        const observation = options.context()?.observation;
        return (
          observation !== undefined &&
          options.copies.hasTree(appliedZxid(observation.before ?? observation.ensemble), atMs)
        );
      },
    });
    this.#znodes = new ZnodeChanges(options.drill);
  }

  /** Oldest first. */
  get actions(): readonly OperatorAction[] {
    return this.#actions;
  }

  /** The members about whose copy the operator is asked. Muster asks only if the answer changes the result. */
  get missingCopies(): readonly number[] {
    const unsafe = this.#doubts.flatMap(({ otherwise }) =>
      otherwise.unsafe.length > 0 ? otherwise.members : [],
    );
    return this.#options.canAsk ? [...new Set([...this.precautions.missingCopies, ...unsafe])].sort() : [];
  }

  /** Repeats the search for every missing copy, and returns whether it has found one. */
  searchAgain(): boolean {
    const count = () => this.#doubts.length + this.precautions.missingCopies.length;
    const before = count();
    const found = this.#doubts.filter(({ isCopied }) => isCopied());
    for (const { index, ifCopied } of found) this.#actions[index] = ifCopied;
    this.#doubts = this.#doubts.filter((doubt) => !found.includes(doubt));
    this.precautions.searchAgain();
    return count() < before;
  }

  /** The operator has named no further copy. */
  stopSearching(): void {
    this.searchAgain();
    for (const { index, otherwise } of this.#doubts) this.#actions[index] = otherwise;
    this.#doubts = [];
    this.precautions.stopSearching();
  }

  /** Starts to record actions in a shell. The caller scans for them, and closes the result. */
  watchShell(supervisor: Supervisor): ShellActions {
    this.#shell = new ShellActions(supervisor, this.#options.copies, (command) =>
      this.#recordShellCommand(command),
    );
    return this.#shell;
  }

  /** Records the operator's changes to znodes since the previous observation. */
  observe(observation: Observation, others?: OtherWrites): void {
    const lastWriteAtMs = this.#runningWrites > 0 ? observation.nowMs : this.#lastWriteAtMs;
    for (const command of this.#znodes.scan(observation, lastWriteAtMs, others))
      this.#recordShellCommand({ ...command, member: null });
  }

  /** Runs a command so that its changes to files and znodes are not mistaken for actions in a shell. */
  async run<Value>(command: string, run: () => Promise<Value>): Promise<Value> {
    const writes = Number(znodeWrites.test(command) || command === 'recovery.rebuild');
    this.#runningWrites += writes;
    try {
      return await (this.#shell?.during(command, run) ?? run());
    } finally {
      this.#runningWrites -= writes;
      if (writes > 0) this.#lastWriteAtMs = this.#options.nowMs();
    }
  }

  async intercept<Value>({ name, input }: ValidatedCommand, run: () => Outcome<Value>): Outcome<Value> {
    if (drillPropertiesOf(name).isForbiddenToOperators)
      return fail(drillsErrors.commandForbidden({ command: name }, {}));
    // What the input of a terminal does is detected like any action in a shell.
    if (name.startsWith('terminal.')) return run();
    if (this.#options.isOver() && !name.startsWith('drill.')) return run();
    if (isScoredCommand(name)) await this.#options.sample();
    const context = this.#options.context();
    const repair = name === 'component.repair' ? componentRepair.parse(input) : null;
    const price = repair === null ? 0 : repairPrice(repair, this.#options.repairPrices());
    const isRuledOut = repair !== null && this.#options.drill.refusedRepairs.includes(repair.component);
    const outcome = isRuledOut ? fail(drillsErrors.repairRuledOut()) : await this.run(name, run);
    if (outcome.ok) this.#options.copies.recordCommand(name, input, outcome.value);
    if (outcome.ok) this.#recordCheck(describeCheck(this.#options.drill.engines[0], name, input));
    const foundNothing = outcome.ok && emptyRepair.safeParse(outcome.value).success;
    if (context === null || (foundNothing && !this.#options.unassisted)) return outcome;
    const action = assessAction(
      {
        command: name,
        input,
        outcome: outcome.ok ? 'done' : 'refused',
        problem: outcome.ok ? null : outcome.error.what,
      },
      context,
    );
    const isCharged = price > 0 && outcome.ok && !foundNothing;
    if (action !== null) this.#record(isCharged ? { ...action, price } : action, context);
    return outcome;
  }

  /** A screen repeats its checks by itself, so each is listed once between two actions. */
  #recordCheck(text: LocalText | null): void {
    const sinceMs = this.#actions.at(-1)?.atMs ?? 0;
    const isListed = (check: { atMs: number; text: LocalText }) =>
      check.atMs >= sinceMs && textIn(check.text, 'en') === textIn(text ?? '', 'en');
    if (text !== null && !this.checks.some(isListed)) this.checks.push({ atMs: this.#options.nowMs(), text });
  }

  /** The action has already happened, so its member is judged by the state at the last poll. */
  #recordShellCommand({ member, ...command }: ShellCommand): void {
    const context = this.#options.context();
    const polled = this.#options.polled();
    if (context === null || polled === null || this.#options.isOver()) return;
    const { observation } = context;
    const members = polled.members.map((old) => {
      const current = memberOf(observation.ensemble, old.id);
      return old.id === member || current === null ? old : { ...old, process: current.process };
    });
    const before = {
      ...context,
      isInShell: true,
      observation: { ...observation, ensemble: { ...polled, members } },
    };
    const action = assessAction({ ...command, outcome: 'done', problem: null }, before);
    if (action === null) return;
    // Muster saw that the files are gone, but not whether they were deleted or moved.
    const isRemoval = member !== null && action.command === 'directory.modify';
    const text = inShell(isRemoval ? drillMessages.removeDataFiles({ member }) : action.text);
    // A copy takes several scans.
    const last = this.#actions.at(-1);
    if (
      ['shell.copyDatabase', 'shell.changeDataFile'].includes(action.command) &&
      last?.command === 'shell.copyDatabase' &&
      last.members[0] === member
    )
      return;
    this.#record({ ...action, text }, before);
  }

  #record(action: OperatorAction, context: ActionContext): void {
    const isCopied = action.outcome === 'done' ? this.#shell?.copySearchOf(action) : null;
    if (!isCopied || isCopied()) {
      const recorded = isCopied ? withCopy(action) : action;
      this.precautions.assess(recorded, context);
      this.#actions.push(recorded);
      return;
    }
    const otherwise = { ...action, lacksCopy: true } as const;
    this.precautions.assess(otherwise, context, isCopied);
    this.#doubts = [
      ...this.#doubts,
      { index: this.#actions.length, isCopied, ifCopied: withCopy(action), otherwise },
    ];
    this.#actions.push(this.#options.canAsk ? { ...otherwise, unsafe: [] } : otherwise);
  }
}

function inShell(action: LocalText | DisplayText): LocalText {
  return composeOn('zookeeper', (translate) =>
    zookeeperDrillsMessages.inShell({ action: translate(action) }),
  );
}

/** A removal of files that have a copy is a move. */
function withCopy(action: OperatorAction): OperatorAction {
  const [member] = action.members;
  if (action.command !== 'directory.modify' || member === undefined) return action;
  const input = { member, path: databasePath };
  return {
    ...action,
    command: 'serverFile.moveAside',
    input,
    text: inShell(zookeeperDrillsMessages.moveFileAside(input)),
    unsafe: [],
  };
}
