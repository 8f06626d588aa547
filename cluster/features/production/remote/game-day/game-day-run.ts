/** One game day: a workload on a remote cluster, its measurements and its report. It injects no faults. */

import { randomBytes } from 'node:crypto';
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ApiError } from '#api/errors.ts';
import type {
  GameDayReport,
  WorkloadRequest,
  WorkloadVerdict,
  WorkloadView,
} from '#api/workload/workload.ts';
import { formatServer } from '#base/connect-string.ts';
import { childPathOf } from '#base/path.ts';
import { fail, type Result } from '#base/result.ts';
import type { Stop } from '#base/scope.ts';
import { withoutSecrets } from '#base/without-secrets.ts';
import { makeFolder } from '#control/supervisor/make-folder.ts';
import { writeJson } from '#control/supervisor/write-json.ts';
import type { ConnectionTarget } from '#features/production/connections/connection-target.ts';
import type { ClientsHost } from '#features/shared/workload/clients-process.ts';
import type { WorkloadTarget } from '#features/shared/workload/target.ts';
import { WorkloadService } from '#features/shared/workload/workload-service.ts';
import { errorText } from '#i18n/error.ts';
import { gameDayMessages } from '#i18n/messages/game-day.en.ts';
import { gameDayReportKind } from '#migrations/home.ts';
import type { RemoteEnsemble } from '../remote-ensemble.ts';
import { DowntimeMeter } from './downtime.ts';
import { EventLog } from './event-log.ts';

/** A history can take 128 MiB. */
const runsKept = 20;
const namePattern = /^muster-\d{8}T\d{6}-[\da-f]{8}$/;

export interface GameDayContext {
  readonly ensemble: RemoteEnsemble;
  readonly target: ConnectionTarget;
  /** Its `dataFolder` receives a folder for each run. */
  readonly host: ClientsHost;
}

export class GameDayRun {
  readonly #ensemble: RemoteEnsemble;
  readonly #request: WorkloadRequest;
  readonly #root: string;
  readonly #folder: string;
  readonly #workload: WorkloadService;
  readonly #meter: DowntimeMeter;
  readonly #log: EventLog;
  readonly #onChange: () => void;
  readonly #stopWatchingProtection: Stop;
  #samples: { readonly firstMs: number; readonly lastMs: number } | null = null;
  #isStopping = false;
  #isClosed = false;
  #outcome: Pick<GameDayReport, 'verdict' | 'leftover' | 'reportFile' | 'problem'> | null = null;

  /** Throws if the run's folder cannot be created. */
  constructor(
    { ensemble, target, host }: GameDayContext,
    options: { readonly request: WorkloadRequest; readonly path: string; readonly onChange: () => void },
  ) {
    const { name, folder } = createRunFolder(host.dataFolder);
    this.#ensemble = ensemble;
    this.#request = options.request;
    this.#root = childPathOf(options.path, name);
    this.#folder = folder;
    this.#onChange = options.onChange;
    this.#meter = new DowntimeMeter(options.request.operationsPerSecond);
    this.#log = new EventLog(ensemble, target.tunnel);
    this.#workload = new WorkloadService({
      ...host,
      dataFolder: folder,
      target: workloadTarget(target, this.#root),
      onChange: () => () => undefined,
      isClosing: () => false,
      event: () => undefined,
    });
    this.#workload.onChange(() => this.#onWorkloadChange());
    this.#stopWatchingProtection = ensemble.onChange(() => this.#enforceProtection());
  }

  get isActive(): boolean {
    return this.#outcome === null;
  }

  view(): WorkloadView {
    const view = this.#workload.view();
    const state = this.#isStopping && this.isActive ? 'stopping' : view.state;
    const problem = view.problem ?? this.#outcome?.problem ?? null;
    return { ...view, state, problem, ...(this.#samples && { gameDay: this.#report(this.#samples) }) };
  }

  async start(): Promise<Result<null, ApiError>> {
    const started = await this.#workload.start(this.#request);
    // `close` cannot stop a process that is still being spawned.
    if (this.#isClosed) await this.#workload.close();
    if (!started.ok) return fail({ ...started.error, todo: gameDayMessages.startAdvice });
    this.#samples ??= { firstMs: Date.now(), lastMs: Date.now() };
    this.#enforceProtection();
    this.#onChange();
    return started;
  }

  /** Only for a running workload. */
  async stop(): Promise<Result<WorkloadVerdict, ApiError>> {
    this.#isStopping = true;
    const keepsZnodes = this.#ensemble.protection === 'readOnly';
    // A final poll finds an election in the last second.
    const [verdict] = await Promise.all([this.#workload.stop([], { keepsZnodes }), this.#ensemble.test()]);
    this.#finish(verdict.ok ? { verdict: verdict.value } : { problem: verdict.error.what });
    return verdict;
  }

  /** Stops without a check. The workload's znodes are deleted if the cluster is reachable. */
  async close(): Promise<void> {
    this.#isClosed = true;
    this.#unsubscribe();
    await this.#workload.close();
  }

  #enforceProtection(): void {
    if (this.#ensemble.protection !== 'readOnly' || this.view().state !== 'running') return;
    this.#log.add('stoppedByProtection', gameDayMessages.stoppedByProtection);
    // The outcome is reported in the view.
    void this.stop();
  }

  #onWorkloadChange(): void {
    const { seconds, state, problem } = this.#workload.view();
    const second = seconds.at(-1);
    if (second !== undefined && second.atMs + 1_000 !== this.#samples?.lastMs) {
      this.#meter.add(second);
      this.#samples = {
        firstMs: seconds.length === 1 ? second.atMs : (this.#samples?.firstMs ?? second.atMs),
        lastMs: second.atMs + 1_000,
      };
    }
    if (state === 'failed' && this.isActive) this.#finish({ problem });
    else this.#onChange();
  }

  #finish({ verdict = null, problem = null }: Partial<Pick<GameDayReport, 'verdict' | 'problem'>>): void {
    this.#unsubscribe();
    const reason = verdict === null ? 'unverified' : verdict.leftover;
    const leftover = reason === undefined ? null : gameDayMessages[reason]({ root: this.#root });
    const reportFile = join(this.#folder, 'report.json');
    this.#outcome = { verdict, problem, leftover, reportFile };
    try {
      if (this.#samples !== null) writeJson(reportFile, gameDayReportKind, this.#report(this.#samples));
    } catch (failure) {
      const saveFailed = gameDayMessages.saveFailed({ problem: errorText(failure) });
      this.#outcome = { verdict, problem: problem ?? saveFailed, leftover, reportFile: null };
    }
    this.#onChange();
  }

  #report({ firstMs, lastMs }: { readonly firstMs: number; readonly lastMs: number }): GameDayReport {
    return {
      root: this.#root,
      startedAtMs: firstMs,
      durationMs: lastMs - firstMs,
      ...this.#meter.downtime,
      ...withoutSecrets(
        {
          ...this.#log.read(),
          ...(this.#outcome ?? { verdict: null, problem: null, leftover: null, reportFile: null }),
        },
        ['reportFile'],
      ),
    };
  }

  #unsubscribe(): void {
    this.#log.stop();
    this.#stopWatchingProtection();
  }
}

function workloadTarget(target: ConnectionTarget, root: string): WorkloadTarget {
  const { chroot, tls, tunnel, sasl, credential } = target;
  const servers = target.servers.map(formatServer);
  return {
    connect: () => servers.join(','),
    readBarrier: () => 'transaction',
    mayHaveQuorum: () => true,
    members: () => servers.map((server) => ({ name: server, server })),
    remote: { root, chroot, tls, ports: tunnel?.ports ?? null, sasl, digest: credential },
  };
}

/**
 * One folder per game day, with its history and report. Deletes the oldest runs. The name is unique, and is
 * also used for the run's znode.
 */
function createRunFolder(parent: string): { readonly name: string; readonly folder: string } {
  const time = new Date().toISOString().replace(/[-:]|\..*/g, '');
  const name = `muster-${time}-${randomBytes(4).toString('hex')}`;
  const folder = join(parent, name);
  makeFolder(folder);
  const runs = readdirSync(parent).filter((entry) => namePattern.test(entry));
  for (const old of runs.sort().slice(0, -runsKept))
    rmSync(join(parent, old), { recursive: true, force: true });
  return { name, folder };
}
