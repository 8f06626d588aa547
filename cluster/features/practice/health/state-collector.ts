/** Collects the supervisor's state for the health rules. */
import type { MemberView } from '#api/ensemble/ensemble.ts';
import { needsRestart } from '#api/ensemble/settings.ts';
import type { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import type { MemberProcesses } from '#control/supervisor/member-processes.ts';
import type { WorkloadService } from '#features/shared/workload/workload-service.ts';
import type { MembershipService } from '../membership/membership-service.ts';
import { changedSettingNames } from '../settings/settings-service.ts';
import { ClockShiftTracker } from './clock-shift.ts';
import type { ObservedState } from './context.ts';
import { WorkloadCleanup } from './workload-cleanup.ts';

/** Normal scheduling delay of a check. */
const normalDelayMs = 150;
/** Lag is remembered for this long, because a busy machine tends to stay busy. */
const lagRetentionMs = 5_000;
const lagMaxMs = 5_000;
const directoriesPeriodMs = 1_000;

type Directories = Pick<ObservedState, 'missingDirectories' | 'misplacedDirectories'>;

interface Sources {
  readonly checks: { readonly periodMs: number };
  readonly changes: Pick<MembershipService, 'current' | 'unfinished'>;
  readonly memberProcesses: Pick<MemberProcesses, 'startedWith' | 'driver'>;
  readonly ensembleStore: Pick<EnsembleStore, 'record'>;
  readonly workload: Pick<WorkloadService, 'view'>;
}

export class StateCollector {
  readonly #sources: Sources;
  readonly #time = new ClockShiftTracker();
  readonly #cleanup = new WorkloadCleanup();
  #directories: Directories = { missingDirectories: [], misplacedDirectories: new Map() };
  #directoriesMs = Number.NEGATIVE_INFINITY;
  #collectedMs: number | null = null;
  #sleptMs = 0;
  #lag = { ms: 0, atMs: 0 };

  constructor(sources: Sources) {
    this.#sources = sources;
  }

  collect(members: readonly MemberView[]): ObservedState {
    // Read both clocks together: a delay between them would be mistaken for a clock adjustment.
    const wallMs = Date.now();
    const nowMs = performance.now();
    // On macOS and Windows the monotonic clock runs during system sleep, which must not time out members.
    const gapMs = nowMs - (this.#collectedMs ?? nowMs);
    if (gapMs > lagMaxMs) this.#sleptMs += gapMs;
    const clockShiftMs = this.#time.update({ wallMs, monotonicMs: nowMs - this.#sleptMs });
    const { changes, memberProcesses, ensembleStore, workload } = this.#sources;
    const { settings } = ensembleStore.record;
    const { current, unfinished } = changes;
    const pending = members.flatMap(({ id, process }) => {
      const inUse = process.kind === 'up' ? memberProcesses.startedWith(id) : null;
      const names = inUse === null ? [] : changedSettingNames(inUse, settings).filter(needsRestart);
      return names.length === 0 ? [] : [{ member: id, settings: names }];
    });
    return {
      clockShiftMs,
      members: members.map((member) => this.#time.normalize(member)),
      unfinished,
      changing: current?.state === 'running' ? current.member : null,
      isReplacing: current?.kind === 'replace',
      pending,
      ...this.#checkDirectories(members, nowMs),
      clearing: this.#cleanup.observe(workload.view().state, nowMs),
      supervisorLagMs: this.#measureLag(nowMs),
      slowDiskMs: settings.slowDiskMs,
    };
  }

  /** The supervisor's largest recent delay, during which it could not receive reports. */
  #measureLag(nowMs: number): number {
    const sinceMs = nowMs - (this.#collectedMs ?? nowMs);
    this.#collectedMs = nowMs;
    const ms = Math.min(lagMaxMs, Math.max(0, sinceMs - this.#sources.checks.periodMs - normalDelayMs));
    if (ms >= this.#lag.ms || nowMs - this.#lag.atMs > lagRetentionMs) this.#lag = { ms, atMs: nowMs };
    return this.#lag.ms;
  }

  #checkDirectories(members: readonly MemberView[], nowMs: number): Directories {
    if (nowMs - this.#directoriesMs < directoriesPeriodMs) return this.#directories;
    this.#directoriesMs = nowMs;
    const joined = members.filter(({ membership }) => membership === 'voter' || membership === 'learner');
    const { driver } = this.#sources.memberProcesses;
    const missingDirectories = joined.map(({ id }) => id).filter((id) => driver.isDirectoryMissing(id));
    const misplaced = missingDirectories.flatMap((id) => {
      const directory = driver.misplacedDirectory?.(id) ?? null;
      return directory === null ? [] : [[id, directory] as const];
    });
    this.#directories = { missingDirectories, misplacedDirectories: new Map(misplaced) };
    return this.#directories;
  }
}
