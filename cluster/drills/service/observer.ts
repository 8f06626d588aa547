/** Polls a drill's ensemble and produces the observations for probes, rules and scoring. */

import type { OperatorAction } from '#api/drills/drills.ts';
import type { AutopilotView } from '#api/ensemble/autopilot.ts';
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { Outcome } from '#api/errors.ts';
import type { WorkloadSecond } from '#api/workload/workload.ts';
import type { InvokeCommand } from '#app/execute.ts';
import type { ConsoleSupervisor } from '#control/console-server/ports.ts';
import { compareDigests, type DigestComparison, reportsDigests } from '#drills/digests.ts';
import type { Drill } from '#drills/drill-file.ts';
import { addSample, type EnsembleSample, type Observation } from '#drills/observation.ts';
import { requiredReads } from '#drills/required-reads.ts';
import { eventsInRunTime, secondsInRunTime, toRunTime } from '#drills/sleep.ts';
import { LocalizedError } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { concatText, uniqueTexts } from '#i18n/message.ts';
import { drillsMessages } from '#i18n/messages/drills.en.ts';
import type { DrillClients } from './drill-clients.ts';
import { compareHashes } from './hash-digests.ts';
import { MachineSpeed } from './machine-speed.ts';
import type { RunClock } from './run-clock.ts';
import type { ShellActions } from './shell-actions.ts';
import { type Subtree, ZnodeReader } from './znode-reader.ts';

export interface ObserverOptions {
  readonly drill: Drill;
  readonly supervisor: ConsoleSupervisor;
  /** Commands sent this way are not recorded as operator actions. */
  readonly send: InvokeCommand;
  readonly clock: RunClock;
  readonly actions: () => readonly OperatorAction[];
  readonly isInjecting: () => boolean;
  readonly shell: ShellActions;
  readonly clients: DrillClients;
  /** The login for the protected znodes of the drill's tree. */
  readonly credential: string | null;
  readonly missingCopies: () => readonly number[];
}

const hashIntervalMs = 1_000;

export class Observer {
  /** All workload seconds, including those that the live view has dropped. */
  readonly seconds: WorkloadSecond[] = [];
  /** The autopilot's actions and escalations, without duplicates. */
  autopilotLog: readonly DisplayText[] = [];
  readonly #options: ObserverOptions;
  readonly #requiredReads: ReturnType<typeof requiredReads>;
  readonly #znodes: ZnodeReader;
  readonly #speed = new MachineSpeed();
  #samples: readonly EnsembleSample[] = [];
  #comparison: DigestComparison | null = null;
  #hashesReadAtMs = 0;
  #latest: Observation | null = null;
  #injectedAtMs: number | null = null;
  #before: { readonly ensemble: EnsembleView; readonly subtrees: ReadonlyMap<string, Subtree> } | null = null;
  /** The latest state of each subtree. The injection waits until all have been read. */
  #subtrees: ReadonlyMap<string, Subtree> = new Map();

  constructor(options: ObserverOptions) {
    this.#options = options;
    this.#requiredReads = requiredReads(options.drill);
    this.#znodes = new ZnodeReader({
      connect: () => options.supervisor.view().connect,
      credential: options.credential,
    });
  }

  get latest(): Observation | null {
    return this.#latest;
  }

  /** The last observation, refreshed with the state that is available without I/O. */
  peek(): Observation | null {
    const { supervisor, clock, actions, shell } = this.#options;
    if (this.#latest === null) return null;
    return {
      ...this.#latest,
      nowMs: clock.nowMs(),
      wallMs: clock.wallMs(),
      ensemble: supervisor.view(),
      actions: actions(),
      emptyServers: shell.emptyServers,
      serversWithoutLog: shell.serversWithoutLog,
      injectedAtMs: this.#injectedAtMs,
      before: this.#before?.ensemble ?? null,
    };
  }

  /** The next poll restores the seconds that the workload still reports. */
  discardSeconds(): void {
    this.seconds.length = 0;
  }

  /** Saves the last observation as the state before the injection. */
  saveBaseline(atMs: number): void {
    this.#injectedAtMs = atMs;
    if (this.#latest !== null) this.#before = { ensemble: this.#latest.ensemble, subtrees: this.#subtrees };
  }

  async poll(): Promise<Observation> {
    const { supervisor, send, clock, actions } = this.#options;
    const atMs = clock.nowMs();
    const wallMs = clock.wallMs();
    const ensemble = supervisor.view();
    // A read can block on the fault, which must not delay the next step of the injection.
    const reads = this.#options.isInjecting() ? { znodes: [], subtrees: [] } : this.#requiredReads;
    const { values, subtrees } = await this.#znodes.read(reads);
    if (values.size + subtrees.size > 0) await this.#options.clients.catchUp();
    const [workload, faults, backups] = await Promise.all([
      unwrap(send('workload.read', {})),
      unwrap(send('fault.list', {})),
      this.#requiredReads.backups ? unwrap(send('backup.list', {})).then((list) => list.backups) : [],
    ]);
    this.#options.shell.scan(faults);
    const sleeps = clock.sleeps();
    const seconds = secondsInRunTime(workload.seconds, sleeps);
    this.#appendSeconds(seconds);
    this.#recordAutopilot(ensemble.autopilot);
    this.#subtrees = new Map([...this.#subtrees, ...subtrees]);
    this.#samples = addSample(this.#samples, { atMs, ensemble });
    this.#comparison = await this.#compare(ensemble, atMs);
    this.#speed.observe({ nowMs: atMs, injectedAtMs: this.#injectedAtMs, faults, ensemble });
    this.#latest = {
      nowMs: atMs,
      wallMs,
      ensemble,
      samples: this.#samples,
      comparison: this.#comparison,
      workload: { ...workload, seconds },
      events: eventsInRunTime(supervisor.events(0), sleeps),
      injectedAtMs: this.#injectedAtMs,
      before: this.#before?.ensemble ?? null,
      faults,
      actions: actions(),
      backups: backups.map((backup) => ({ ...backup, takenAtMs: toRunTime(backup.takenAtMs, sleeps) })),
      logCounts: this.#options.shell.logCounts,
      hasCopy: (member) => this.#options.shell.hasCopy(member),
      missingCopies: this.#options.missingCopies(),
      isMachineSlow: this.#speed.isSlow,
      znodes: values,
      subtrees: this.#compareSubtrees(subtrees),
    };
    return this.#latest;
  }

  close(): Promise<void> {
    this.#options.shell.close();
    return this.#znodes.close();
  }

  async #compare(ensemble: EnsembleView, atMs: number): Promise<DigestComparison | null> {
    const needsHashes = this.#requiredReads.digests && !reportsDigests(ensemble);
    if (!needsHashes || atMs - this.#hashesReadAtMs < hashIntervalMs)
      return compareDigests(ensemble, this.#comparison);
    this.#hashesReadAtMs = atMs;
    return compareHashes(ensemble, this.#options.send);
  }

  #compareSubtrees(subtrees: ReadonlyMap<string, Subtree>): Observation['subtrees'] {
    const { writes } = this.#options.clients;
    const baseline = this.#before?.subtrees ?? subtrees;
    return new Map(
      [...subtrees].flatMap(([root, now]) => {
        const before = baseline.get(root);
        if (before === undefined) return [];
        const isSame = (path: string) =>
          now.get(path) === before.get(path) || writes.explains(path, { isMissing: !now.has(path) });
        const state = [...before.keys(), ...now.keys()].every(isSame)
          ? 'same'
          : now.size === 0
            ? 'deleted'
            : 'changed';
        return [[root, state] as const];
      }),
    );
  }

  #recordAutopilot({ policies, needsPerson }: AutopilotView): void {
    this.autopilotLog = uniqueTexts([
      ...this.autopilotLog,
      ...policies.flatMap(({ last }) => (last === null ? [] : concatText`${last.what}: ${last.why}`)),
      ...needsPerson.map(({ what, todo }) => concatText`${what} ${todo}`),
    ]);
  }

  #appendSeconds(seconds: readonly WorkloadSecond[]): void {
    const newestMs = this.seconds.at(-1)?.atMs ?? 0;
    this.seconds.push(...seconds.filter(({ atMs }) => atMs > newestMs));
  }
}

/** For commands that only read local state, where a failure is a defect. */
async function unwrap<Value>(outcome: Outcome<Value>): Promise<Value> {
  const result = await outcome;
  if (!result.ok) throw new LocalizedError(drillsMessages.pollFailed({ reason: result.error.what }));
  return result.value;
}
