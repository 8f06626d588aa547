/** Runs inspections of the data directories in the background, and keeps the latest for as long as it is valid. */

import { isDeepStrictEqual } from 'node:util';
import { isEnsembleServing } from '#api/findings/findings.ts';
import type { NextStep } from '#api/recovery/next-step.ts';
import type { BackgroundTasks } from '#control/supervisor/background-tasks.ts';
import { nextStepMessages as messages } from '#i18n/messages/next-step.en.ts';
import { BackupStore } from '../backups/backup-store.ts';
import { filesChangedAtMs, type InspectionSource, inspectDirectories } from './inspection.ts';
import type { EnsembleSituation, Inspection, MemberFacts } from './situation.ts';
import { inspect, obstacle } from './steps.ts';

type Facts = Pick<EnsembleSituation, 'ensemble' | 'members'>;

interface Source extends InspectionSource {
  readonly backgroundTasks: BackgroundTasks;
}

/** What an inspection depends on. The files of a running member change all the time, so its state stands for them. */
interface Fingerprint {
  readonly members: ReadonlyMap<number, { readonly launches: number; readonly files: string }>;
  /** The ends of the logs, and the backups. Null while the ensemble serves. */
  readonly outage: string | null;
}

/** A failed inspection is repeated after this time. */
const retryMs = 5_000;
const unimpaired = 'running';

export class InspectionCache {
  readonly #source: Source;
  #latest: { readonly of: Fingerprint; readonly inspection: Inspection } | null = null;
  /** The last two inspections have proposed the same last resort. */
  #isRepeated = false;
  #failure: { readonly atMs: number; readonly step: NextStep } | null = null;
  #isRunning = false;

  constructor(source: Source) {
    this.#source = source;
  }

  /** Null while an inspection runs. If the directories cannot be read at all, the result is a step. */
  read(facts: Facts): Inspection | NextStep | null {
    const now = this.#fingerprint(facts);
    const valid = this.#stillValid(now, facts);
    const needsLogEnds = !valid?.hasQuorum || facts.ensemble.settings.elections === 'manual';
    const hasOldEnds = needsLogEnds && now.outage !== null && now.outage !== this.#latest?.of.outage;
    if (valid !== null && !hasOldEnds) return valid;
    const isRetryDue = performance.now() - (this.#failure?.atMs ?? -retryMs) >= retryMs;
    if (!this.#isRunning && isRetryDue)
      void this.#source.backgroundTasks.run(() => this.#inspect(now, facts));
    // A leader can append entries although nobody is served, so no inspection would ever have the ends of the logs.
    // Only the last resort depends on them then.
    if (valid !== null && facts.ensemble.members.some(({ report }) => report?.role === 'leader'))
      return this.#isRepeated ? valid : { ...valid, lastResort: valid.lastResort && inspect };
    return this.#isRunning || isRetryDue ? null : (this.#failure?.step ?? null);
  }

  async #inspect(of: Fingerprint, { ensemble }: Facts): Promise<void> {
    this.#isRunning = true;
    const inspected = await inspectDirectories(this.#source, ensemble).finally(() => {
      this.#isRunning = false;
    });
    this.#isRepeated =
      inspected.ok &&
      isDeepStrictEqual(inspected.value.lastResort?.calls, this.#latest?.inspection.lastResort?.calls);
    this.#latest = inspected.ok ? { of, inspection: inspected.value } : null;
    this.#failure = inspected.ok
      ? null
      : {
          atMs: performance.now(),
          step: obstacle(
            messages.inspectionFailed,
            messages.inspectionFailedWhy({ problem: inspected.error.what, todo: inspected.error.todo }),
          ),
        };
  }

  /** Starting a member on a usable directory changes nothing, so several can be started after one inspection. */
  #stillValid(now: Fingerprint, { members }: Facts): Inspection | null {
    if (this.#latest === null) return null;
    const { of, inspection } = this.#latest;
    const directories = new Map(inspection.directories);
    for (const { id, isWorking } of members) {
      const [before, current, directory] = [of.members.get(id), now.members.get(id), directories.get(id)];
      if (before === undefined || current === undefined || directory === undefined) return null;
      if (before.launches === current.launches && before.files === current.files) continue;
      const wasStarted = current.files === unimpaired && current.launches === before.launches + 1;
      if (!wasStarted || !(isWorking || directory.state === 'usable')) return null;
      directories.set(id, { ...directory, state: 'usable', problem: null });
    }
    return { ...inspection, directories };
  }

  #fingerprint({ ensemble, members }: Facts): Fingerprint {
    const { ensembleStore, memberProcesses } = this.#source;
    const { path } = ensembleStore;
    const launchesOf = (id: number) => memberProcesses.get(id)?.launches ?? 0;
    const filesOf = ({ id, view, findings, needsRestart, correction }: MemberFacts) => {
      if (!('pid' in view.process)) return `${view.membership} ${filesChangedAtMs(path, id)}`;
      const faults = findings.filter(({ kind }) => kind === 'directoryRefused' || kind === 'memberFenced');
      const mustRestart = needsRestart || correction !== null;
      // A member that has found entries missing at its start may not lead, whatever an earlier inspection has found.
      const states = [...(mustRestart ? ['restart'] : []), ...(view.report?.repairing ? ['repairing'] : [])];
      return [unimpaired, ...faults.map(({ kind }) => kind), ...states].join();
    };
    const ends = ensemble.members.map(({ id, report }) => [launchesOf(id), report?.last]);
    return {
      members: new Map(
        members.map((member) => [member.id, { launches: launchesOf(member.id), files: filesOf(member) }]),
      ),
      outage: isEnsembleServing(ensemble) ? null : JSON.stringify([ends, new BackupStore(path).files]),
    };
  }
}
