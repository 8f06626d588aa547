/** Runs inspections of the data directories in the background, and keeps the latest for as long as it is valid. */

import { isEnsembleServing } from '../../../api/findings/findings.ts';
import type { NextStep } from '../../../api/recovery/next-step.ts';
import { startAgain } from '../../../api/recovery/start-again.ts';
import type { BackgroundTasks } from '../../../control/supervisor/background-tasks.ts';
import { nextStepMessages as messages } from '../../../i18n/messages/next-step.en.ts';
import { BackupStore } from '../backups/backup-store.ts';
import { filesChangedAtMs, type InspectionSource, inspectDirectories } from './inspection.ts';
import type { EnsembleSituation, Inspection, MemberFacts } from './situation.ts';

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
const untroubled = 'running';

export class InspectionCache {
  readonly #source: Source;
  #latest: { readonly of: Fingerprint; readonly inspection: Inspection } | null = null;
  #failure: { readonly atMs: number; readonly step: NextStep } | null = null;
  #isRunning = false;

  constructor(source: Source) {
    this.#source = source;
  }

  /** Null while an inspection runs. If the directories cannot be read at all, the result is a step. */
  read(facts: Facts): Inspection | NextStep | null {
    const now = this.#fingerprint(facts);
    const valid = this.#stillValid(now, facts);
    if (valid !== null) return valid;
    const isRetryDue = performance.now() - (this.#failure?.atMs ?? -retryMs) >= retryMs;
    if (!this.#isRunning && isRetryDue)
      void this.#source.backgroundTasks.run(() => this.#inspect(now, facts));
    return this.#isRunning || isRetryDue ? null : (this.#failure?.step ?? null);
  }

  async #inspect(of: Fingerprint, { ensemble }: Facts): Promise<void> {
    this.#isRunning = true;
    const inspected = await inspectDirectories(this.#source, ensemble).finally(() => {
      this.#isRunning = false;
    });
    this.#latest = inspected.ok ? { of, inspection: inspected.value } : null;
    this.#failure = inspected.ok
      ? null
      : {
          atMs: performance.now(),
          step: startAgain(messages.inspectionFailed({ problem: inspected.error.what })),
        };
  }

  /** Starting a member on a usable directory changes nothing, so several can be started after one inspection. */
  #stillValid(now: Fingerprint, { ensemble, members }: Facts): Inspection | null {
    if (this.#latest === null) return null;
    const { of, inspection } = this.#latest;
    const directories = new Map(inspection.directories);
    for (const { id, isWorking } of members) {
      const [before, current, directory] = [of.members.get(id), now.members.get(id), directories.get(id)];
      if (before === undefined || current === undefined || directory === undefined) return null;
      if (before.launches === current.launches && before.files === current.files) continue;
      const wasStarted = current.files === untroubled && current.launches === before.launches + 1;
      if (!wasStarted || !(isWorking || directory.state === 'usable')) return null;
      directories.set(id, { ...directory, state: 'usable', problem: null });
    }
    const needsLogEnds = !inspection.hasQuorum || ensemble.settings.elections === 'manual';
    return now.outage !== null && needsLogEnds && now.outage !== of.outage
      ? null
      : { ...inspection, directories };
  }

  #fingerprint({ ensemble, members }: Facts): Fingerprint {
    const { ensembleStore, memberProcesses } = this.#source;
    const { path } = ensembleStore;
    const launchesOf = (id: number) => memberProcesses.get(id)?.launches ?? 0;
    const filesOf = ({ id, view, findings, needsRestart, correction }: MemberFacts) => {
      if (!('pid' in view.process)) return `${view.standing} ${filesChangedAtMs(path, id)}`;
      const troubles = findings.filter(({ kind }) => kind === 'directoryRefused' || kind === 'memberFenced');
      const mustRestart = needsRestart || correction !== null;
      // A member that has found entries missing at its start may not lead, whatever an earlier inspection has found.
      const states = [...(mustRestart ? ['restart'] : []), ...(view.report?.repairing ? ['repairing'] : [])];
      return [untroubled, ...troubles.map(({ kind }) => kind), ...states].join();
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
