/** Runs a drill on a dedicated ensemble: polls it, executes the effects of `DrillRun`, reports and cleans up. */

import { join } from 'node:path';
import type { CommandOutput } from '#api/commands.ts';
import type { DrillReport, EndState } from '#api/drills/drill-report.ts';
import type { DrillProgress } from '#api/drills/drills.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import type { WorkloadSecond } from '#api/workload/workload.ts';
import { createCommandInvoker } from '#app/execute.ts';
import type { InstanceServices } from '#app/feeds.ts';
import type { InstanceFailure, RunningInstance } from '#app/instance.ts';
import { assert, unreachable } from '#base/assert.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import { deferred } from '#control/supervisor/deferred.ts';
import type { Drill } from '#drills/drill-file.ts';
import { deleteLogsCommand } from '#drills/drill-steps.ts';
import { localTextOn } from '#drills/localize.ts';
import { isDown, quorumOf, votersOf } from '#drills/members.ts';
import type { Observation } from '#drills/observation.ts';
import { membersOfRoles } from '#drills/roles.ts';
import type { RunEffect, RunInput } from '#drills/run/messages.ts';
import { decisionOf } from '#drills/run/plan.ts';
import { buildRunRecord, type DebriefResult, type HostData, partialRunRecord } from '#drills/run/record.ts';
import { DrillRun } from '#drills/run/run.ts';
import { runView } from '#drills/run/view.ts';
import type { RunEnding, RunRecord } from '#drills/scoring/run-record.ts';
import type { Variables } from '#drills/variables.ts';
import { encodeRecording } from '#features/practice/recording/recording-file.ts';
import type { DisplayText } from '#i18n/message.ts';
import { drillsErrors, drillsMessages } from '#i18n/messages/drills.en.ts';
import { ActionRecorder } from './action-recorder.ts';
import { copyDatabase } from './copy-database.ts';
import { collectDataEvidence } from './data-evidence.ts';
import { type CheckedVerdict, type DebriefOptions, debrief } from './debrief.ts';
import { deleteLogs } from './delete-logs.ts';
import { DrillApplication } from './drill-application.ts';
import { DrillClients } from './drill-clients.ts';
import { DrillIncidents } from './drill-incidents.ts';
import { startDrillInstance } from './drill-instance.ts';
import type { RunningDrillOptions } from './drill-options.ts';
import { EndStateCheck } from './end-state/end-state-check.ts';
import { EvidenceCollector } from './evidence-collector.ts';
import { executeInDrill } from './execute-in-drill.ts';
import { MemberTrail } from './member-trail.ts';
import { impliedPrecautions, NewestDataScan } from './newest-data.ts';
import { Observer } from './observer.ts';
import { OperatorCopies } from './operator-copies.ts';
import { prepareWrite } from './prepare-tree.ts';
import { findRecoverableZxid, scanDirectories } from './recoverable-zxid.ts';
import { RunClock, runClockPeriodMs } from './run-clock.ts';
import { checkFreeSpace, makeRunFolder, type RunFolder } from './run-folder.ts';
import type { ShellActions } from './shell-actions.ts';
import { startWorkload } from './start-workload.ts';
import { InterruptibleTimer, waitAtMost } from './timers.ts';

/** A completed command also triggers an immediate poll. */
const pollIntervalMs = 250;
const commandCharactersMax = 2_000;
/** How long in-flight commands may take after the run ends. */
const drainTimeoutMs = { recovered: 15_000, notRecovered: 15_000, aborted: 2_000 };

const unverified: DebriefResult = {
  verdict: null,
  after: null,
  digests: 'unknown',
  endState: null,
  faults: [],
};

/** These change the files directly, and are not commands of the API. */
const shellCommands = new Map([
  ['shell.copyDatabase', copyDatabase],
  [deleteLogsCommand.name, deleteLogs],
]);

export class RunningDrill {
  readonly #options: RunningDrillOptions;
  readonly evidence: EvidenceCollector;
  readonly #run: DrillRun;
  readonly #folder: RunFolder;
  readonly #actionRecorder: ActionRecorder;
  readonly #newestData: NewestDataScan;
  readonly #copies: OperatorCopies;
  readonly #incidents: DrillIncidents;
  readonly #listeners = new Set<() => void>();
  readonly #inFlight = new Set<Promise<void>>();
  readonly #startedWallMs = Date.now();
  readonly #clock = new RunClock();
  #instance: RunningInstance | null = null;
  #observer: Observer | null = null;
  #shell: ShellActions | null = null;
  #trail: MemberTrail | null = null;
  #endStateCheck: EndStateCheck | null = null;
  #clients: DrillClients | null = null;
  #application: DrillApplication | null = null;
  readonly #interruption = new AbortController();
  #ending: RunEnding | null = null;
  #endedAtMs: number | null = null;
  #recoverableZxid: string | null = null;
  #lanes: DrillReport['lanes'];
  /** Null unless the run has ended without an abort, and has no report yet. */
  #verification: { readonly checked: CheckedVerdict[]; readonly endState: EndState | null } | null = null;
  readonly #timer = new InterruptibleTimer();
  readonly #ended = deferred();
  readonly #ready = deferred();
  /** Resolves when the ensemble can take the operator's commands, or when the run has ended. */
  readonly ready = Promise.race([this.#ready.promise, this.#ended.promise]);

  constructor(options: RunningDrillOptions) {
    this.#options = options;
    this.#run = new DrillRun(options.plan);
    this.evidence = new EvidenceCollector(this.#run);
    this.#folder = makeRunFolder(options.runsFolder, options.plan.request.run);
    this.#copies = new OperatorCopies(this.#folder.dataFolder);
    this.#incidents = new DrillIncidents(options.instanceContext.diagnosis?.incidents);
    this.#newestData = new NewestDataScan(this.#folder.dataFolder, this.#copies);
    this.#actionRecorder = new ActionRecorder({
      drill: options.plan.request.drill,
      nowMs: () => this.#clock.nowMs(),
      repairPrices: () => this.#run.operator.repairPrices(this.#actionRecorder.actions),
      context: () => {
        const observation = this.#observer?.peek() ?? null;
        const { drill } = options.plan.request;
        return observation === null ? null : { drill, roles: this.#run.variables, observation };
      },
      polled: () => this.#observer?.latest?.ensemble ?? null,
      isOver: () => this.#ending !== null,
      unassisted: options.plan.request.unassisted === true,
      hasDiagnosed: () => this.#run.operator.knowsCause,
      canAsk: options.plan.request.operator === 'person',
      copies: this.#copies,
      sample: async () => this.#trail?.sample(),
    });
  }

  get name(): string {
    return this.#options.plan.request.run;
  }

  /** The incident that the seed chose. */
  get drill(): Drill {
    return this.#options.plan.request.drill;
  }

  get isOver(): boolean {
    return this.#ending !== null;
  }

  get variables(): Variables {
    return this.#run.variables;
  }

  get lastObservation(): Observation | null {
    return this.#observer?.latest ?? null;
  }

  get lastSecond(): WorkloadSecond | null {
    return this.#observer?.seconds.at(-1) ?? null;
  }

  async bootstrap(): Promise<Result<RunningInstance, InstanceFailure>> {
    const started = await startDrillInstance(this.#options, {
      dataFolder: this.#folder.dataFolder,
      interceptor: this.#actionRecorder,
      onTyped: (member, text) => this.recordTyped(member, text),
      onOutput: (member, line) => {
        if (this.#run.updates.reportedAtMs !== null) this.#run.walkthrough.recordOutput(member, line);
      },
    });
    if (started.ok) this.#instance = started.value;
    else this.#folder.remove();
    return started;
  }

  /** Call after `bootstrap`. Settles when the report is stored and all processes have stopped. */
  async execute(): Promise<DrillReport> {
    const instance = this.#requireInstance();
    const shell = this.#actionRecorder.watchShell(instance.supervisor);
    this.#shell = shell;
    this.#trail = new MemberTrail(instance.supervisor, () => this.#clock.nowMs());
    const { supervisor } = instance;
    const folder = join(supervisor.dataFolder, 'application');
    const clients = new DrillClients(supervisor, folder);
    const { application } = this.drill;
    const { signal } = this.#interruption;
    this.#clients = clients;
    this.#application = application
      ? new DrillApplication(application, { supervisor, clients, folder, signal })
      : null;
    const observer = new Observer({
      clients,
      credential: supervisor.settings.copyCredential,
      drill: this.drill,
      supervisor: instance.supervisor,
      send: createCommandInvoker(this.#directServices()),
      clock: this.#clock,
      actions: () => this.#actionRecorder.actions,
      isInjecting: () => this.#run.injection.isBusy(this.nowMs),
      shell,
      missingCopies: () => this.#actionRecorder.missingCopies,
    });
    this.#observer = observer;
    const endStateCheck = new EndStateCheck(
      this.drill,
      instance.supervisor,
      instance.supervisor.settings.copyCredential,
    );
    this.#endStateCheck = endStateCheck;
    const clockTimer = setInterval(() => this.#clock.nowMs(), runClockPeriodMs);
    try {
      // A poll can block on a failing ensemble, which must not delay an abort.
      await Promise.race([this.#pollUntilEnd(instance, observer, endStateCheck), this.#ended.promise]);
      assert(this.#ending !== null, 'polling stopped before the run ended');
      await this.#incidents.remove();
      const recording = encodeRecording(await instance.finishRecording());
      const record = await this.#debrief(instance, this.#ending, { endStateCheck, clients });
      const report = this.#options.saveReport(record, recording, this.#clock.sleeps());
      await instance.supervisor.history.saveTo(this.#options.treeFolder);
      this.#verification = null;
      this.dispatch({ kind: 'debriefed' });
      await this.#options.beforeClose();
      return report;
    } finally {
      clearInterval(clockTimer);
      clients.close();
      await Promise.all([observer.close(), this.#application?.close()]);
      await instance.close();
      if (this.#options.keep) this.#folder.keep();
      else this.#folder.remove();
    }
  }

  view(): DrillProgress {
    return runView(this.#run, {
      facts: partialRunRecord(this.#run, this.#hostData()),
      nowMs: this.#clock.nowMs(),
    });
  }

  get checked(): CheckedVerdict[] | undefined {
    return this.#verification?.checked;
  }

  /** What is known while the run is being verified. Its result and its score mean nothing yet. */
  provisionalRecord(): RunRecord | null {
    if (this.#verification === null || this.#ending === null) return null;
    return this.#record({ ...unverified, endState: this.#verification.endState, ending: this.#ending });
  }

  /** Fires on every change of `view()`, and on every poll. */
  onChange(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  get nowMs(): number {
    return this.#clock.nowMs();
  }

  consultDoctor(): CommandOutput<'drill.doctor'> {
    this.dispatch({ kind: 'doctorUsed' });
    return {
      ensemble: this.#requireInstance().supervisor.view(),
      conditions: [...this.#run.success.conditions],
    };
  }

  /** Marks the run as assisted by this incident, or without one by a diagnosis in a shell. */
  async assist(id: string | undefined): Outcome<null> {
    if (id !== undefined) {
      const incident = await this.#incidents.add(id, this.#requireInstance().supervisor.dataFolder);
      if (!incident.ok) return incident;
      this.#copies.addPlace(incident.value.folder);
    }
    this.dispatch({ kind: 'assisted', nowMs: this.nowMs });
    return ok(null);
  }

  /** A null member stands for the CLI's prompt. */
  recordTyped(member: number | null, text: string): void {
    if (this.isOver) return;
    if (member !== null) {
      this.#copies.recordTyped(member, text);
      this.#clients?.markShellUse();
    }
    this.dispatch({ kind: 'typed', atMs: this.nowMs, member, text: text.slice(0, commandCharactersMax) });
  }

  /** Answers the question for a copy. A relative path starts in the directory of a member that is asked about. */
  locateCopy(path: string | null): Result<null, ApiError> {
    const members = this.#actionRecorder.missingCopies;
    if (members.length === 0) return fail(drillsErrors.noCopyMissing());
    if (path === null) this.#actionRecorder.stopSearching();
    else {
      for (const id of members) this.#copies.addNamedPlace(id, path);
      if (!this.#actionRecorder.searchAgain()) return fail(drillsErrors.copyNotFound({ path }, {}));
    }
    this.#timer.interrupt();
    return ok(null);
  }

  abort(reason: DisplayText): void {
    this.#interruption.abort();
    this.dispatch({
      kind: 'stopped',
      why: typeof reason === 'string' ? reason : localTextOn(this.#run.plan.request.drill.engines[0], reason),
    });
  }

  /** Kills all processes without waiting. The next start removes the files. */
  kill(): void {
    this.#instance?.kill();
  }

  async #pollUntilEnd(
    instance: RunningInstance,
    observer: Observer,
    endStateCheck: EndStateCheck,
  ): Promise<void> {
    const problem = await startWorkload(this.drill, {
      instance,
      firstLeader: this.#options.plan.firstLeader,
      distraction: this.#options.plan.opening.distraction?.steps ?? [],
      treeFile: this.#options.treeFile,
      clock: this.#clock,
      isOver: () => this.isOver,
      wait: () => this.#timer.wait(pollIntervalMs),
      onEnsembleReady: () => this.#ready.resolve(),
    });
    if (problem !== null) this.abort(problem);
    endStateCheck.saveSettings();
    let isApplicationNew = true;
    while (this.#ending === null) {
      // It starts once the preparation has created its znodes, and the injection waits until it has been observed.
      if (this.#run.phase === 'steady' && isApplicationNew) {
        isApplicationNew = false;
        const obstacle = (await this.#application?.start()) ?? null;
        if (obstacle !== null) this.abort(obstacle);
        this.dispatch({ kind: 'applicationStarted', nowMs: this.nowMs });
      }
      if (await this.#incidents.isRepairing()) this.dispatch({ kind: 'assisted', nowMs: this.nowMs });
      if (this.#run.phase === 'steady') await endStateCheck.saveBaseline();
      if (this.#run.phase !== 'holding') endStateCheck.saveRequestCounts();
      const observation = await observer.poll();
      this.#actionRecorder.observe(observation, this.#clients?.writes);
      this.#newestData.observe(observation);
      this.#track(this.#trail?.sample());
      if (!this.#clock.isWaking()) this.dispatch({ kind: 'observed', observation });
      this.#track(this.evidence.collect(observation, createCommandInvoker(this.#directServices())));
      const spaceProblem = checkFreeSpace(this.#options.runsFolder);
      if (spaceProblem !== null) this.abort(spaceProblem);
      await this.#timer.wait(pollIntervalMs);
    }
  }

  dispatch(input: RunInput): void {
    for (const effect of this.#run.step(input)) this.#applyEffect(effect);
    if (this.#instance !== null) this.#instance.supervisor.accounts.lanes.withheldAnswer = this.#openAnswer();
    for (const listener of this.#listeners) listener();
  }

  /** The members that the question of a guided drill asks for, until it is answered. */
  #openAnswer(): readonly number[] {
    const { plan, operator, injection, roles } = this.#run;
    const answer = decisionOf(plan.request)?.answer;
    const isOpen = operator.decision === undefined && injection.injectedAtMs !== null && !this.isOver;
    return isOpen && typeof answer === 'object' ? membersOfRoles(answer, roles) : [];
  }

  #applyEffect(effect: RunEffect): void {
    switch (effect.kind) {
      case 'prepared':
        this.#requireInstance().endPreparation();
        this.#observer?.discardSeconds();
        return;
      case 'injectionStarted':
        this.#application?.markFault();
        this.#clients?.markInjection('start');
        this.#observer?.saveBaseline(this.#run.injection.injectedAtMs ?? this.#clock.nowMs());
        return;
      case 'command':
        this.#track(this.#runCommand(effect));
        return;
      case 'injectionCompleted':
        this.#clients?.markInjection('end');
        this.#shell?.resetContents();
        this.#track(this.#scan());
        this.#track(this.#trail?.readFilesFromNow());
        return;
      case 'debrief':
        this.#ending = effect.ending;
        this.#endedAtMs = this.#clock.nowMs();
        this.#lanes = this.#readLanes();
        if (effect.ending.kind !== 'aborted') this.#verification = { checked: [], endState: null };
        this.#ended.resolve();
        this.#timer.interrupt();
        return;
      default:
        unreachable(effect);
    }
  }

  /** An unexpected exception aborts the run. */
  #track(work: Promise<void> = Promise.resolve()): void {
    const tracked = work
      .catch((defect: unknown) => {
        this.#options.instanceContext.onDefect(defect);
        this.abort(drillsMessages.internalError({ reason: String(defect) }));
      })
      .finally(() => this.#inFlight.delete(tracked));
    this.#inFlight.add(tracked);
  }

  async #runCommand({ sender, ...step }: Extract<RunEffect, { kind: 'command' }>): Promise<void> {
    const sources = sender === 'operator' ? this.#requireInstance().services : this.#directServices();
    const { command, input } =
      sender === 'preparation' ? await prepareWrite(createCommandInvoker(sources), step) : step;
    const outcome = await this.#actionRecorder.run(
      command,
      () =>
        shellCommands.get(command)?.(input, this.#requireInstance().supervisor) ??
        executeInDrill({ command, input }, sources),
    );
    if (sender !== 'operator') this.#endStateCheck?.saveSettings();
    this.dispatch({ kind: 'response', sender, nowMs: this.#clock.nowMs(), outcome });
    this.#timer.interrupt();
  }

  async #scan(): Promise<void> {
    const observation = this.#observer?.peek() ?? null;
    assert(observation !== null, 'the injection completed without an observation');
    const send = createCommandInvoker(this.#directServices());
    const { ensemble, before } = observation;
    const named = this.drill.precautions.map(({ kind, members }) => ({
      kind,
      holders: membersOfRoles(members, this.#run.roles),
    }));
    const isQuorumDown =
      votersOf(ensemble).filter(({ process }) => isDown(process)).length >= quorumOf(ensemble);
    const scan = named.length > 0 || isQuorumDown ? await scanDirectories(send) : null;
    const context = { variables: this.#run.variables, observation, send, scan };
    this.#recoverableZxid = await findRecoverableZxid(this.drill, context);
    if (scan !== null) {
      for (const { kind, holders } of named.length > 0 ? named : impliedPrecautions(scan, before ?? ensemble))
        this.#actionRecorder.precautions.require({ kind, ...this.#newestData.measure(holders, scan) });
    }
    this.dispatch({ kind: 'scanned', nowMs: this.#clock.nowMs() });
    this.#timer.interrupt();
  }

  async #debrief(
    instance: RunningInstance,
    ending: RunEnding,
    checks: Pick<DebriefOptions, 'endStateCheck' | 'clients'>,
  ): Promise<RunRecord> {
    await waitAtMost(drainTimeoutMs[ending.kind], Promise.all(this.#inFlight));
    this.#actionRecorder.stopSearching();
    const observation = this.#observer?.peek() ?? null;
    const sources = this.#directServices();
    const result =
      observation === null
        ? unverified
        : await debrief({
            drill: this.drill,
            variables: this.#run.variables,
            ending,
            observation,
            supervisor: instance.supervisor,
            send: createCommandInvoker(sources),
            sources,
            recoverableZxid: this.#recoverableZxid,
            sleeps: this.#clock.sleeps(),
            ...checks,
            application: this.#application,
            signal: this.#interruption.signal,
            injectionEndMs: this.#run.injection.completedAtMs,
            onChecked: (verdict, endState) => {
              this.#verification = { checked: [...(this.checked ?? []), verdict], endState };
              for (const listener of this.#listeners) listener();
            },
            onDefect: this.#options.instanceContext.onDefect,
          });
    const record = this.#record({ ending, ...result }, observation);
    const { dataFolder } = this.#folder;
    const send = createCommandInvoker(sources);
    return {
      ...record,
      dataEvidence: await collectDataEvidence(record, {
        send,
        copies: this.#copies,
        isOther: (session) => checks.clients.isOther(session),
        dataFolder,
        sleeps: this.#clock.sleeps(),
      }),
    };
  }

  /** The replay shows them with the account that the operator saw last. */
  #readLanes(): DrillReport['lanes'] {
    if (this.#instance === null) return undefined;
    const { accounts } = this.#instance.supervisor;
    const range = { failure: null, fromMs: this.#startedWallMs, toMs: null, clients: 2 };
    accounts.lanes.withheldAnswer = [];
    const [all, visible] = [accounts.lanes.readAll(range), accounts.lanes.read(range)];
    return all.ok ? { ...all.value, observed: visible.ok ? visible.value.observed : undefined } : undefined;
  }

  #record(
    result: DebriefResult & { readonly ending: RunEnding },
    observation = this.#observer?.peek() ?? null,
  ): RunRecord {
    return buildRunRecord(this.#run, {
      ...this.#hostData(),
      ...result,
      observation,
      lanes: this.#lanes,
      checks: this.#actionRecorder.checks,
      trail: this.#trail?.samples ?? [],
      recoverableZxid: this.#recoverableZxid,
      endedWallMs: Date.now(),
      measured: this.#options.measured,
      evidence: this.evidence.items,
      skippedPrecautions: this.#actionRecorder.precautions.skipped,
      autopilotLog: this.#observer?.autopilotLog ?? [],
    });
  }

  #hostData(): HostData {
    return {
      startedWallMs: this.#startedWallMs,
      endedAtMs: this.#endedAtMs ?? this.#clock.nowMs(),
      actions: this.#actionRecorder.actions,
      seconds: this.#observer?.seconds ?? [],
    };
  }

  /** The drill's own commands are neither restricted nor recorded as operator actions. */
  #directServices(): InstanceServices {
    return { ...this.#requireInstance().services, interceptor: null };
  }

  #requireInstance(): RunningInstance {
    assert(this.#instance !== null, 'the ensemble has not been bootstrapped');
    return this.#instance;
  }
}
