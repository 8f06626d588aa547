/** The ensembles of `muster test`: one for each round, without a console, in a folder that is removed afterwards. */

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { importRequest } from '#api/recovery/backups.ts';
import { createSupervisor } from '#app/create-supervisor.ts';
import type { Supervisor } from '#app/supervisor.ts';
import { durationText } from '#base/duration-text.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { watchFolder } from '#features/practice/application-test/processes/watchdog.ts';
import type { OpenedEnsemble } from '#features/practice/application-test/round-runner.ts';
import { isComplete } from '#features/practice/application-test/test-ensemble.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { applicationTestErrors } from '#i18n/messages/application-test.en.ts';
import { identitySettingsUpdate } from '../ensemble/client-options.ts';
import { zookeeperSource } from '../ensemble/engine-options.ts';
import { workerOptions } from '../shared/instance-context.ts';
import { type CliFailure, exitCodes, printError, toCliFailure } from '../shared/outcome.ts';
import { shown } from '../shared/wording.ts';
import type { TestOptions } from './test-options.ts';

const healthTimeoutMs = 90_000;
const healthPollMs = 200;
/** An empty container is then removed during the shortest cut, as it is during a long outage in production. */
const containerCheckMs = 3_000;
/**
 * The members share the machine with starting applications, where the default timeouts cause repeated elections.
 * The heartbeat interval must not exceed one batch of ticks, or an unused ensemble cannot enter idle mode.
 */
const timing = { heartbeatMs: 100, electionMinMs: 900, electionMaxMs: 1_500 };

const stopped = toCliFailure(applicationTestErrors.testEnded());

type Opened = Promise<Result<OpenedEnsemble, CliFailure>>;

export class TemporaryEnsembles {
  readonly #options: TestOptions;
  readonly #signal: AbortSignal;
  readonly #folder = mkdtempSync(join(tmpdir(), 'muster-test-'));
  readonly #stopWatchdog = watchFolder(this.#folder);
  #count = 0;
  #isClosed = false;
  /** The ensembles that no round has taken yet. */
  readonly #spares: Opened[] = [];
  /** The ensembles start one after another, or the members of a busy machine would miss their deadline. */
  #lastStart: Promise<unknown> = Promise.resolve();

  constructor(options: TestOptions, signal: AbortSignal) {
    this.#options = options;
    this.#signal = signal;
  }

  /** `pending` gives the number of rounds that follow. Their ensembles start ahead of time, one for each job. */
  async open(pending: () => number): Opened {
    const opened = await (this.#spares.shift() ?? this.#enqueueStart());
    const wanted = opened.ok ? Math.min(pending(), this.#options.jobs ?? 1) : 0;
    while (this.#spares.length < wanted) this.#spares.push(this.#enqueueStart());
    return opened;
  }

  #enqueueStart(): Opened {
    const isStopped = () => this.#isClosed || this.#signal.aborted;
    const started = this.#lastStart.then(() => (isStopped() ? fail(stopped) : this.#start()));
    this.#lastStart = Promise.allSettled([started]);
    return started;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    for (const spare of this.#spares.splice(0)) {
      const unused = await spare;
      if (unused.ok) await unused.value.close();
    }
    await this.#stopWatchdog();
    const problem = this.#remove(this.#folder);
    if (problem !== null) printError(`Warning: ${this.#folder} could not be removed: ${shown(problem)}.`);
  }

  /** A container can leave files of another user. That must not end the test, so only `close` reports it. */
  #remove(folder: string): DisplayText | null {
    try {
      rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
      return null;
    } catch (failure) {
      return errorText(failure);
    }
  }

  async #start(): Opened {
    const { engine } = this.#options;
    this.#count += 1;
    const dataFolder = join(this.#folder, String(this.#count));
    const { spawn, memberModule } = workerOptions();
    const created = await createSupervisor({
      memberModule,
      // Each process of the application has its own session, and would otherwise get as much CPU time as all members.
      spawn: { spawn: (request, listener) => spawn.spawn({ ...request, hasOwnSession: true }, listener) },
      dataFolder,
      engine,
      zookeeper: { ...zookeeperSource(this.#options), signal: this.#signal },
      name: null,
      members: null,
      clientPortBase: 0,
      timing: engine === 'zookeeper' ? null : timing,
      settings: {
        clients: engine === 'zookeeper' ? {} : { containerCheckMs },
        identities: identitySettingsUpdate(this.#options),
      },
      sessionTimeoutMaxMs: this.#options.maxSessionTimeout,
      drill: null,
    });
    if (!created.ok) return fail({ exit: exitCodes.refused, ...created.error });
    const ensemble = created.value;
    const folder = mkdtempSync(join(this.#folder, 'round-'));
    const close = async () => {
      await ensemble.close();
      for (const it of [dataFolder, folder]) this.#remove(it);
    };
    const prepared = await this.#prepare(ensemble);
    if (!prepared.ok) await close();
    return prepared.ok ? ok({ ensemble, folder, close }) : prepared;
  }

  async #prepare(ensemble: Supervisor): Promise<Result<null, CliFailure>> {
    const healthy = await this.#untilHealthy(ensemble);
    const file = this.#options.import;
    if (!healthy.ok || file === undefined || this.#signal.aborted) return healthy;
    // No client knows the versions of a new ensemble, so those that are too high need no confirmation.
    const request = importRequest.parse({ file: resolve(file), keepVersions: true });
    const imported = await ensemble.backups.restorer.import(request);
    return imported.ok ? this.#untilHealthy(ensemble) : fail(toCliFailure(imported.error));
  }

  async #untilHealthy(ensemble: Supervisor): Promise<Result<null, CliFailure>> {
    for (const untilMs = performance.now() + healthTimeoutMs; performance.now() < untilMs; ) {
      if (isComplete(await ensemble.untilHealthy(healthPollMs)) || this.#signal.aborted) return ok(null);
    }
    return fail(
      toCliFailure(applicationTestErrors.ensembleNotHealthy({ duration: durationText(healthTimeoutMs) })),
    );
  }
}
