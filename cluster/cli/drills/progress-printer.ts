/** Prints a drill's live progress: phases, events, client availability and operator actions. */

import { type DrillPhase, type DrillProgress, textIn } from '#api/drills/drills.ts';
import { Scope } from '#base/scope.ts';
import { actionLine } from '#drills/report/events.ts';
import type { StartedDrillRun } from '#drills/service/drill-service.ts';
import { shown } from '../shared/wording.ts';
import { textWidth, wrap } from '../shared/wrap.ts';
import { eventLine } from './event-line.ts';
import { clockText } from './format.ts';
import {
  copyQuestion,
  decisionLines,
  diagnosisReminder,
  failureText,
  nextStepText,
  walkthroughText,
} from './status-text.ts';

const phaseText: Readonly<Record<Exclude<DrillPhase, 'finished'>, string>> = {
  preparing: 'Preparing the ensemble.',
  steady: 'Verifying the steady state.',
  running: 'Steady state verified. A fault may occur at any time.',
  holding: 'The success conditions are met and must now hold.',
  debriefing: 'The drill has ended. Verifying the data and restarting the members…',
};

const stepDelayMs = 500;

export interface ProgressPrinterOptions {
  readonly print: (line: string) => void;
  /** False for an interactive operator, who sees each command's output. Unsafe and charged actions are always printed. */
  readonly printsActions: boolean;
}

export class ProgressPrinter {
  readonly #started: StartedDrillRun;
  readonly #options: ProgressPrinterOptions;
  readonly #scope = new Scope();
  #phase: DrillPhase | null = null;
  #runningSinceMs: number | null = null;
  #lastProbe: 'good' | 'bad' | null = null;
  readonly #printedNotices = new Set<string>();
  /** Null until the alert has been printed. */
  #wasAlertResolved: boolean | null = null;
  #printedActions = 0;
  /** The tutorial step that is the last line printed, if any. */
  #lastStep: string | null = null;
  #lastLineAtMs = 0;

  constructor(started: StartedDrillRun, options: ProgressPrinterOptions) {
    this.#started = started;
    this.#options = options;
    const { supervisor } = started.instance.services;
    this.#scope.add(
      supervisor.onEvent((event) => {
        const text = eventLine(event, supervisor.view().engine);
        const isActive = this.#phase === 'running' || this.#phase === 'holding';
        if (isActive && text !== null) this.#print(text);
      }),
    );
    this.#scope.add(started.run.onChange(() => this.#update(started.run.view())));
  }

  /** Elapsed time, probe result, throughput and median write latency: `01:23 good 48/s 3 ms`. */
  get status(): string {
    const second = this.#started.run.lastSecond;
    if (this.#runningSinceMs === null) return 'preparing';
    const rate = second === null ? '' : ` ${second.writes.ok + second.reads.ok}/s`;
    const latency =
      second === null || second.writes.p50Ms === null ? '' : ` ${Math.round(second.writes.p50Ms)} ms`;
    return `${this.#clock()} ${second?.probe ?? 'no clients'}${rate}${latency}`;
  }

  stop(): Promise<void> {
    return this.#scope.close();
  }

  #update(view: DrillProgress): void {
    if (view.phase !== this.#phase) this.#enterPhase(view);
    if (view.phase !== 'running' && view.phase !== 'holding') return;
    const probe = this.#started.run.lastSecond?.probe ?? null;
    if (probe !== this.#lastProbe && probe !== null)
      this.#print(probe === 'good' ? 'service available' : 'service unavailable');
    this.#lastProbe = probe;
    const { alert, isAlertResolved, symptoms, updates, failure, diagnosisLeftMs } = view;
    if (alert !== null && isAlertResolved !== this.#wasAlertResolved) {
      this.#print(`${isAlertResolved ? 'alert resolved' : 'alert'}: ${textIn(alert, 'en')}`);
      this.#wasAlertResolved = isAlertResolved;
    }
    if (symptoms !== null) this.#printOnce('symptoms', `users report: ${textIn(symptoms, 'en')}`);
    for (const [index, update] of updates.entries())
      this.#printOnce(`update ${index}`, `update: ${textIn(update, 'en')}`);
    this.#printActions(view);
    if (failure !== null) this.#printOnce('failure', failureText(view));
    if (diagnosisLeftMs !== null) this.#printOnce('diagnosis', diagnosisReminder(view));
    for (const [index, line] of decisionLines(view).entries()) this.#printOnce(`decision ${index}`, line);
    for (const [index, step] of (view.walkthrough ?? []).entries())
      this.#printOnce(`step ${index}`, `${index + 1}. ${walkthroughText(step)}`);
    if (view.missingCopies?.length)
      this.#printOnce(`copy ${view.missingCopies}`, copyQuestion(view.missingCopies));
  }

  /** Prints the step once the events have paused, and again after further events, so that it stays above the prompt. */
  printNextStep(): void {
    const { nextStep, elapsedMs } = this.#started.run.view();
    if (nextStep === undefined || elapsedMs === null) return;
    const text = nextStepText(nextStep);
    if (nextStep.kind === 'watch' || nextStep.kind === 'hold') this.#printOnce(nextStep.kind, text);
    else if (text !== this.#lastStep && performance.now() - this.#lastLineAtMs >= stepDelayMs) {
      this.#print(text);
      this.#lastStep = text;
    }
  }

  #printActions(view: DrillProgress): void {
    for (const action of view.actions.slice(this.#printedActions)) {
      const isNotable = action.unsafe.length > 0 || (action.price ?? 0) > 0;
      if (!this.#options.printsActions && !isNotable) continue;
      const problem = action.problem === null ? '' : ` (${shown(action.problem)})`;
      this.#print(`operator: ${textIn(actionLine(action), 'en')}${problem}`);
    }
    this.#printedActions = view.actions.length;
  }

  #enterPhase({ phase, isPlannedWork }: DrillProgress): void {
    const previous = this.#phase;
    this.#phase = phase;
    if (phase === 'running') this.#runningSinceMs ??= performance.now();
    if (phase === 'finished') return;
    if (phase === 'running' && previous === 'holding')
      this.#print('The success conditions are no longer met.');
    else if (phase === 'running' && isPlannedWork) this.#print('Steady state verified. The task follows.');
    else this.#print(phaseText[phase]);
  }

  #printOnce(notice: string, text: string): void {
    if (!this.#printedNotices.has(notice)) this.#print(text);
    this.#printedNotices.add(notice);
  }

  #print(text: string): void {
    this.#lastStep = null;
    this.#lastLineAtMs = performance.now();
    this.#options.print(wrap(`${this.#clock()}  ${text}`, { width: textWidth(), hang: 7 }));
  }

  #clock(): string {
    return this.#runningSinceMs === null ? '--:--' : clockText(performance.now() - this.#runningSinceMs);
  }
}
