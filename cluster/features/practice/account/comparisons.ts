/** Compares the times to health of failures with the same causes, with the autopilot off and on. */

import type { AutopilotView } from '#api/ensemble/autopilot.ts';
import type { FailureSummary, TimeToHealth } from '#api/history/accounts.ts';
import { durationText } from '#base/duration-text.ts';
import { take } from '#base/take.ts';
import { repairMessages as messages } from '#i18n/messages/repair.en.ts';
import type { Failure } from './failure.ts';

type Mode = 'manual' | 'autopilot';

const signaturesMax = 100;

export class Comparisons {
  /** The latest run in each mode, by the signature of its causes. */
  readonly #latest = new Map<string, Partial<Record<Mode, TimeToHealth | undefined>>>();
  readonly #modes = new WeakMap<Failure, Mode>();

  /** Call when the failure has ended. One that nobody had to repair says nothing about either mode. */
  add(failure: Failure, { policies }: AutopilotView): void {
    const { signature, timeToHealth } = failure;
    if (signature === null || timeToHealth === null) return;
    const { repairedBy } = timeToHealth;
    if (repairedBy.every((actor) => actor === 'timer')) return;
    const isOn = policies.some(({ policy, on }) => on && policy !== 'backups');
    const mode = isOn || repairedBy.includes('autopilot') ? 'autopilot' : 'manual';
    this.#modes.set(failure, mode);
    this.#latest.set(signature, { ...this.#latest.get(signature), [mode]: timeToHealth });
    for (const oldest of take(this.#latest.keys(), this.#latest.size - signaturesMax))
      this.#latest.delete(oldest);
  }

  /** Compares the failure itself with the latest run in the other mode. */
  of(failure: Failure): FailureSummary['comparison'] {
    const mode = this.#modes.get(failure);
    if (mode === undefined) return null;
    const runs = { ...this.#latest.get(failure.signature ?? '') };
    runs[mode] = failure.timeToHealth ?? runs[mode];
    const { manual, autopilot } = runs;
    if (!manual || !autopilot) return null;
    const text = (autopilot.repairedBy.includes('autopilot') ? messages.compared : messages.comparedUnaided)({
      manual: durationText(manual.durationMs),
      autopilot: durationText(autopilot.durationMs),
    });
    return { manual, autopilot, text };
  }
}
