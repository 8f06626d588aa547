/** What the console shows of an incident. Whichever process runs it saves each change, so that any other can read it. */

import { forConsole } from '#api/console-wording.ts';
import type { IncidentServer } from '#api/outage/incidents.ts';
import {
  type IncidentPhase,
  type IncidentProgress,
  incidentProgress,
  type RunEnding,
} from '#api/outage/incidents.ts';
import type { PlanPhase, PlanStep } from '#api/outage/repair-plan.ts';
import { escapeControls } from '#base/command-text.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { readJson } from '#control/supervisor/read-json.ts';
import { type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { progressKind } from '#migrations/incident.ts';
import { readDerived, writeDerived } from './derived-file.ts';

const eventsMax = 500;
const noticesMax = 10;
const outputLengthMax = 1_000;

const statesAfter: Partial<Record<PlanStep['action'], IncidentServer['state']>> = {
  stop: 'stopped',
  start: 'running',
  wait: 'serving',
};

const progressFile = { ...progressKind, schema: incidentProgress };

export class Progress {
  readonly #file: string;
  #value: IncidentProgress | undefined;

  constructor(file: string) {
    this.#file = file;
  }

  /** Fails for the file of a newer version, so that no run continues its incident. */
  static open(file: string): Result<Progress, DisplayText> {
    const read = readJson(file, progressFile);
    if (!read.ok && read.error.kind === 'newerFormat') return fail(read.error.problem);
    const progress = new Progress(file);
    if (read.ok) progress.#value = read.value ?? undefined;
    return ok(progress);
  }

  get value(): Readonly<IncidentProgress> {
    this.#value ??= readDerived(this.#file, progressFile) ?? incidentProgress.parse({});
    return this.#value;
  }

  update(changes: Partial<IncidentProgress>, event?: DisplayText): void {
    const added = event === undefined ? [] : [{ atMs: Date.now(), text: forConsole(event) }];
    this.#value = { ...this.value, ...changes, events: [...this.value.events, ...added].slice(-eventsMax) };
    writeDerived(this.#file, progressFile, this.#value);
  }

  begin(): void {
    this.update({ ending: null, question: null, activity: null, notices: [] });
  }

  notify(text: DisplayText): void {
    this.update({ notices: uniqueTexts([...this.value.notices, forConsole(text)]).slice(-noticesMax) }, text);
  }

  setPhase(name: PlanPhase, state: IncidentPhase['state']): void {
    const phase = this.value.plan?.phases.find((it) => it.name === name);
    if (phase === undefined || phase.state === state) return;
    const event = {
      pending: messages.phaseUnticked,
      running: undefined,
      done: messages.phaseDone,
      ticked: messages.phaseTicked,
      shared: messages.phaseShared,
      failed: messages.phaseFailed,
    }[state];
    this.#changePhase(phase, { state }, event?.({ phase: phase.text }));
  }

  /** Saves the state in which a step has left its server, so that it is known after a crash. */
  recordStep(action: PlanStep['action'], isTarget: (server: IncidentServer) => boolean): void {
    if (action === 'install') this.update({ restoredAtMs: Date.now() });
    const lastState = statesAfter[action];
    if (lastState !== undefined)
      this.update({ servers: this.value.servers.map((it) => (isTarget(it) ? { ...it, lastState } : it)) });
  }

  beginStep(text: DisplayText): void {
    const phase = this.#runningPhase;
    if (phase !== undefined) this.#changePhase(phase, { output: [...phase.output, { text, output: '' }] });
  }

  addOutput(text: string): void {
    const phase = this.#runningPhase;
    const step = phase?.output.at(-1);
    if (phase === undefined || step === undefined || text.trim() === '') return;
    const output = `${step.output}\n${escapeControls(text)}`.trim().slice(-outputLengthMax);
    this.#changePhase(phase, { output: phase.output.with(-1, { ...step, output }) });
  }

  end({ outcome, texts, report, without, hasLosses, undoOn }: RunEnding): void {
    const phase = this.#runningPhase;
    if (phase !== undefined) this.setPhase(phase.name, outcome === 'verified' ? 'done' : 'failed');
    this.update(
      {
        ending: {
          outcome,
          texts: texts.map(forConsole),
          ...(report && { report }),
          ...(without && { without }),
          ...(hasLosses && { hasLosses }),
          ...(undoOn && { undoOn }),
        },
        question: null,
        activity: null,
      },
      outcome === 'verified' || outcome === 'failed' ? joinText(texts, ' ') : undefined,
    );
  }

  get #runningPhase(): IncidentPhase | undefined {
    return this.value.plan?.phases.find(({ state }) => state === 'running');
  }

  #changePhase(phase: IncidentPhase, changes: Partial<IncidentPhase>, event?: DisplayText): void {
    const { plan } = this.value;
    if (plan === null) return;
    const phases = plan.phases.map((it) => (it === phase ? { ...it, ...changes } : it));
    this.update({ plan: { ...plan, phases }, hasChanges: true }, event);
  }
}
