/** Implements the `drill.*` commands: catalogue, current run and history. */

import { randomInt } from 'node:crypto';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandInput, CommandOutput } from '#api/commands.ts';
import { countSafePasses, type DrillReport } from '#api/drills/drill-report.ts';
import type { DrillRunView } from '#api/drills/drills.ts';
import type { DrillTest } from '#api/drills/saved-drills.ts';
import type { EngineName } from '#api/engine/engines.ts';
import type { ApiError, Outcome } from '#api/errors.ts';
import type { RunningInstance } from '#app/instance.ts';
import { consoleEnsemblePeriodMs } from '#base/limits.ts';
import { fail, ok, type Result } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import { apiFailure } from '#control/console-server/failures.ts';
import type { ConsoleDrills } from '#control/console-server/ports.ts';
import type { Drill } from '#drills/drill-file.ts';
import { measuredPars, summarizeDrillRun } from '#drills/history/past-run.ts';
import { unpinnedSeed } from '#drills/history/surprise.ts';
import { renderProvisionalReport } from '#drills/report/html-report.ts';
import { isTaught, planRun, type RunRequest } from '#drills/run/plan.ts';
import { evaluateRun } from '#drills/scoring/evaluate-run.ts';
import { nextGuidedSeed } from '#drills/variation.ts';
import { bilingual } from '#i18n/chinese.ts';
import { concatText } from '#i18n/message.ts';
import { drillsErrors, drillsMessages } from '#i18n/messages/drills.en.ts';
import { followAlert } from './alert-events.ts';
import { approvedDrill, authorizedCommand } from './approval.ts';
import { buildDrillBriefing, summarizeDrills } from './briefing.ts';
import type { Campaigns } from './campaigns.ts';
import type { ListedDrill } from './catalogue.ts';
import type { CustomDrills } from './custom-drills.ts';
import { renderStoredReport } from './document.ts';
import { missingApplicationError, missingSoftwareError } from './drill-instance.ts';
import { type LibraryOptions, openLibrary } from './drill-library.ts';
import type { InstanceContext } from './drill-options.ts';
import type { DrillSharing } from './drill-sharing.ts';
import { treeFolder } from './history.ts';
import { operatorHandlers } from './operator-handlers.ts';
import { DrillRecordings } from './recordings.ts';
import { refused } from './refused.ts';
import { RunningDrill } from './running-drill.ts';
import { judgeReference, SavedDrills } from './saved-drills.ts';
import { selectSurprise } from './select-surprise.ts';
import { shareableReport } from './shareable-report.ts';

export interface DrillServiceOptions extends LibraryOptions {
  readonly instanceContext: InstanceContext;
  readonly runsFolder: string;
  /** Returns the export file that each run imports, if any. */
  readonly treeFile?: () => string | null;
}

export interface StartRunOptions extends Omit<RunRequest, 'run' | 'seed'> {
  /** Defaults to the drill's first engine. */
  readonly engine?: EngineName | undefined;
  /** Null generates a random seed. */
  readonly seed: string | null;
  /** Keep the data folder after the run. */
  readonly keep: boolean;
  /** A drill's application runs only if this is the exact text of its command. */
  readonly approvedCommand?: string | undefined;
}

export interface StartedDrillRun {
  readonly run: RunningDrill;
  readonly instance: RunningInstance;
  /** Settles after the run has been cleaned up. */
  readonly report: Promise<DrillReport>;
}

interface CurrentRun {
  readonly run: RunningDrill;
  readonly outcome: () => DrillRunView['outcome'];
  /** URL of the run's console; null if that is this console. */
  readonly console: string | null;
}

/** Lets the final state of a run reach its consoles before they close. */
const closeDelayMs = 3 * consoleEnsemblePeriodMs;

const referenceHoldMs = 3_000;

export class DrillService implements ConsoleDrills {
  readonly recordings: DrillRecordings;
  readonly files: CustomDrills;
  readonly campaigns: Campaigns;
  readonly sharing: DrillSharing;
  readonly authoring: SavedDrills;
  readonly operator = operatorHandlers(() => this.#current?.run);
  readonly #options: DrillServiceOptions;
  readonly #listeners = new Set<() => void>();
  /** Runs started by this service, from bootstrap until cleanup. */
  readonly #activeRuns = new Map<RunningDrill, Promise<unknown>>();
  readonly #closing = new AbortController();
  #current: CurrentRun | null = null;
  #lastShownRun: string | null = null;

  constructor(options: DrillServiceOptions) {
    this.#options = options;
    this.recordings = new DrillRecordings(options.history);
    const { files, campaigns, sharing } = openLibrary(options);
    this.files = files;
    this.campaigns = campaigns;
    this.sharing = sharing;
    this.authoring = new SavedDrills(files);
  }

  /** Bootstraps a dedicated ensemble with its own console and starts the run. */
  async startRun({
    seed,
    keep,
    engine,
    approvedCommand,
    ...request
  }: StartRunOptions): Promise<Result<StartedDrillRun, ApiError>> {
    if (this.#closing.signal.aborted) return fail(drillsErrors.shuttingDown());
    const runnable = approvedDrill(request.drill, { engine, approvedCommand });
    if (!runnable.ok) return runnable;
    const drill = runnable.value;
    const run = `${request.surprise === true ? 'surprise' : drill.id}-${randomInt(36 ** 6)
      .toString(36)
      .padStart(6, '0')}`;
    const ownSeed = seed !== null && request.surprise === true ? unpinnedSeed(seed) : seed;
    const plan = planRun({ ...request, drill, run, seed: ownSeed ?? this.#newSeed({ ...request, drill }) });
    if (!plan.ok) return fail(apiFailure('invalidInput', plan.error));
    const { instanceContext, runsFolder, history } = this.#options;
    const runService = new DrillService(this.#options);
    let outcome: DrillRunView['outcome'] = null;
    const running = new RunningDrill({
      plan: plan.value,
      instanceContext,
      runsFolder,
      keep,
      treeFile: this.#options.treeFile?.() ?? null,
      drills: runService,
      measured: measuredPars(
        history.runs().filter((past) => past.drill === drill.id && past.engine === drill.engines[0]),
      ),
      saveReport: (record, recording, sleeps) => {
        const report = shareableReport({ ...evaluateRun(record), sleeps: [...sleeps] });
        history.add(report, recording);
        const { result, isUnsafe, total } = summarizeDrillRun(report);
        // During shutdown, no console remains to show the report.
        if (!this.#closing.signal.aborted) outcome = { result, isUnsafe, total };
        return report;
      },
      treeFolder: join(history.folderOf(run), treeFolder),
      beforeClose: async () => {
        if (!this.#closing.signal.aborted) await sleep(closeDelayMs);
      },
    });
    const current = { run: running, outcome: () => outcome };
    runService.#setCurrent({ ...current, console: null });
    const starting = running
      .bootstrap()
      .then((bootstrapped) =>
        bootstrapped.ok
          ? ok({ run: running, instance: bootstrapped.value, report: running.execute() })
          : fail({ ...bootstrapped.error, code: 'operationFailed' as const }),
      );
    const finished = starting.then((started) => (started.ok ? started.value.report : null));
    this.#activeRuns.set(running, finished);
    void finished.catch(instanceContext.onDefect).finally(() => this.#activeRuns.delete(running));
    const started = await starting;
    if (!started.ok) return started;
    const { instance } = started.value;
    const updateAlert = followAlert((event) => instance.supervisor.addEvent(event));
    running.onChange(() => updateAlert(running.view()));
    this.#setCurrent({ ...current, console: instance.console.openUrl });
    return started;
  }

  async test({ drill, approval }: CommandInput<'drill.test'>): Outcome<DrillTest> {
    await this.#options.catalogue.load();
    if (this.#activeRuns.size > 0) return fail(drillsErrors.alreadyRunning());
    const listed = this.#find(drill);
    if (!listed.ok) return listed;
    const approved = authorizedCommand(approval, this.#options.instanceContext.terminal);
    return approved.ok ? this.playReference(listed.value.drill, approved.value) : approved;
  }

  async playReference(drill: Drill, approvedCommand: string | undefined): Outcome<DrillTest> {
    const request = {
      operator: 'reference',
      autopilot: false,
      seed: null,
      holdMs: referenceHoldMs,
      keep: false,
    };
    const started = await this.startRun({ ...request, drill, approvedCommand });
    if (!started.ok) return started;
    // The author gets the result, and needs no reminder of its debrief.
    this.#lastShownRun = started.value.run.name;
    return ok(judgeReference(await started.value.report));
  }

  #newSeed(request: Omit<RunRequest, 'run' | 'seed'>): string {
    const seed = String(randomInt(2 ** 32));
    const passCount = countSafePasses(this.#options.history.runs(), request.drill.id);
    return isTaught(request) ? nextGuidedSeed(request.drill, passCount, seed) : seed;
  }

  /** Makes this run the target of subsequent commands. */
  #setCurrent(current: CurrentRun): void {
    this.#current = current;
    current.run.onChange(() => this.#notify());
    this.#notify();
  }

  async list({ engine }: CommandInput<'drill.list'>): Outcome<CommandOutput<'drill.list'>> {
    const { catalogue, history } = this.#options;
    const { drills } = await catalogue.load();
    return ok(summarizeDrills(drills, { runs: history.runs(), engine }));
  }

  async show({ drill, ...options }: CommandInput<'drill.show'>): Outcome<CommandOutput<'drill.show'>> {
    await this.#options.catalogue.load();
    const listed = this.#find(drill);
    if (!listed.ok) return listed;
    const briefing = buildDrillBriefing(listed.value, { ...options, runs: this.#options.history.runs() });
    if (!briefing.ok) return briefing;
    const { summary } = briefing.value;
    const missing =
      (await missingSoftwareError(summary.engine, this.#options.instanceContext)) ??
      (await missingApplicationError(listed.value.drill));
    if (missing === null) return briefing;
    const unavailable = bilingual(concatText`${missing.what} ${missing.todo}`);
    const isInstallable = missing.facts['reason'] === 'zookeeperMissing';
    return ok({ ...briefing.value, summary: { ...summary, unavailable, isInstallable } });
  }

  async installZooKeeper(): Outcome<null> {
    const { instanceContext } = this.#options;
    const zookeeper = { fetch: true, signal: this.#closing.signal };
    // A folder that the user has named takes precedence over the download, so the usual search is repeated.
    const error =
      (await missingSoftwareError('zookeeper', { ...instanceContext, zookeeper })) ??
      (await missingSoftwareError('zookeeper', instanceContext));
    return error === null ? ok(null) : fail(error);
  }

  async start({
    drill,
    level,
    approval,
    ...request
  }: CommandInput<'drill.start'>): Outcome<CommandOutput<'drill.start'>> {
    await this.#options.catalogue.load();
    if (this.#activeRuns.size > 0) return fail(drillsErrors.alreadyRunning());
    const listed = drill === null ? selectSurprise({ ...request, level }, this.#options) : this.#find(drill);
    if (!listed.ok) return listed;
    const approved = authorizedCommand(approval, this.#options.instanceContext.terminal);
    if (!approved.ok) return approved;
    const started = await this.startRun({
      ...request,
      approvedCommand: approved.value,
      drill: listed.value.drill,
      surprise: drill === null,
      keep: false,
    });
    if (!started.ok) return started;
    const { run, instance } = started.value;
    return ok({
      run: run.name,
      console: instance.console.openUrl,
      dataFolder: instance.supervisor.dataFolder,
    });
  }

  read(): DrillRunView | null {
    if (this.#current === null) return null;
    const { run, outcome, console } = this.#current;
    const isReportUnread = outcome() !== null && this.#lastShownRun !== run.name;
    return { ...run.view(), checked: run.checked, outcome: outcome(), isReportUnread, console };
  }

  onChange(listener: () => void): Stop {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  async history({ drill, player }: CommandInput<'drill.history'>): Outcome<CommandOutput<'drill.history'>> {
    const runs = player === undefined ? ok(this.#options.history.runs()) : this.sharing.runsOf(player);
    return runs.ok ? ok(runs.value.filter((run) => drill === null || run.drill === drill)) : runs;
  }

  async report({ run }: CommandInput<'drill.report'>): Outcome<DrillReport> {
    return this.#options.history.readReport(run);
  }

  async document(input: CommandInput<'drill.document'>): Outcome<CommandOutput<'drill.document'>> {
    const { history } = this.#options;
    const run = this.#current?.run;
    if (run?.name !== input.run) return renderStoredReport(input, history);
    const record = input.provisional === true && input.format === 'html' ? run.provisionalRecord() : null;
    if (record !== null) {
      const options = { checked: run.checked ?? [], earlier: history.runs(), language: input.language };
      return ok({
        text: renderProvisionalReport(evaluateRun(record), options),
        isProvisional: true,
        order: null,
      });
    }
    const stored = renderStoredReport(input, history);
    if (stored.ok && this.#lastShownRun !== run.name) {
      this.#lastShownRun = run.name;
      this.#notify();
    }
    return stored;
  }

  /** Aborts all runs, waits for their cleanup and rejects new ones. */
  async close(): Promise<void> {
    this.#closing.abort();
    for (const run of this.#activeRuns.keys()) run.abort(drillsMessages.abortedByShutdown);
    await Promise.allSettled(this.#activeRuns.values());
  }

  /** Kills the processes of all runs without waiting. */
  kill(): void {
    for (const run of this.#activeRuns.keys()) run.kill();
  }

  #find(id: string): Result<ListedDrill, ApiError> {
    const listed = this.#options.catalogue.find(id);
    return listed === null
      ? fail(refused(drillsMessages.unknownDrill({ id }), drillsMessages.listDrills))
      : ok(listed);
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
