/** Prints a drill's live progress: phases, timeline events, client availability and operator actions. */
import { type DrillPhase, type DrillProgress, textIn } from '../../api/drills.ts';
import { Scope } from '../../base/scope.ts';
import type { BegunRun } from '../../ops/drills/drill-service.ts';
import { textWidth, wrap } from '../wrap.ts';
import { eventText } from './event-line.ts';
import { clockText } from './words.ts';

const phaseText: Readonly<Record<Exclude<DrillPhase, 'finished'>, string>> = {
  preparing: 'Preparing the ensemble.',
  steady: 'Verifying the steady state.',
  running: 'Steady state verified. A fault may occur at any time.',
  holding: 'The success conditions are met and must now hold.',
  debriefing: 'The drill has ended. Stopping the clients and healing remaining faults…',
};

export interface NarratorOptions {
  readonly print: (line: string) => void;
  /** False for an interactive operator, who already sees each command's output. */
  readonly tellsActions: boolean;
}

export class Narrator {
  readonly #begun: BegunRun;
  readonly #options: NarratorOptions;
  readonly #scope = new Scope();
  #phase: DrillPhase | null = null;
  #runningSinceMs: number | null = null;
  #service: 'good' | 'bad' | null = null;
  #complained = false;
  #told = 0;

  constructor(begun: BegunRun, options: NarratorOptions) {
    this.#begun = begun;
    this.#options = options;
    const { supervisor } = begun.instance;
    this.#scope.add(
      supervisor.onEvent((event) => {
        const text = eventText(event);
        const isOn = this.#phase === 'running' || this.#phase === 'holding';
        if (isOn && text !== null) this.#tell(text);
      }),
    );
    this.#scope.add(begun.run.onChange(() => this.#look(begun.run.view())));
  }

  /** Elapsed time, probe result, throughput and median write latency: `01:23 good 48/s 3 ms`. */
  get status(): string {
    const second = this.#begun.run.lastSecond;
    if (this.#runningSinceMs === null) return 'preparing';
    const rate = second === null ? '' : ` ${second.writes.ok + second.reads.ok}/s`;
    const latency =
      second === null || second.writes.p50Ms === null ? '' : ` ${Math.round(second.writes.p50Ms)} ms`;
    return `${this.#clock()} ${second?.probe ?? 'no clients'}${rate}${latency}`;
  }

  stop(): Promise<void> {
    return this.#scope.close();
  }

  #look(view: DrillProgress): void {
    if (view.phase !== this.#phase) this.#enter(view.phase);
    if (view.phase !== 'running' && view.phase !== 'holding') return;
    const service = this.#begun.run.lastSecond?.probe ?? null;
    if (service !== this.#service && service !== null)
      this.#tell(service === 'good' ? 'service available' : 'service unavailable');
    this.#service = service;
    if (view.symptoms !== null && !this.#complained) {
      this.#complained = true;
      this.#tell(`users report: ${textIn(view.symptoms, 'en')}`);
    }
    if (this.#options.tellsActions) this.#tellActions(view);
  }

  #tellActions(view: DrillProgress): void {
    for (const action of view.actions.slice(this.#told)) {
      const refused = action.outcome === 'refused' ? `, rejected: ${action.problem ?? ''}` : '';
      this.#tell(`operator: ${textIn(action.text, 'en')}${refused}`);
    }
    this.#told = view.actions.length;
  }

  #enter(phase: DrillPhase): void {
    const before = this.#phase;
    this.#phase = phase;
    if (phase === 'running') this.#runningSinceMs ??= performance.now();
    if (phase === 'finished') return;
    if (phase === 'running' && before === 'holding') this.#tell('The success conditions are no longer met.');
    else this.#tell(phaseText[phase]);
  }

  #tell(text: string): void {
    this.#options.print(wrap(`${this.#clock()}  ${text}`, { width: textWidth(), hang: 7 }));
  }

  #clock(): string {
    return this.#runningSinceMs === null ? '--:--' : clockText(performance.now() - this.#runningSinceMs);
  }
}
