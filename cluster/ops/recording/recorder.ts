/**
 * Records the ensemble as it changes, so that any moment of the last half hour can be looked at again. It only listens:
 * nobody waits for it.
 */
import type { EnsembleView } from '../../api/ensemble.ts';
import { type RecordingOutline, type RecordingPart, recordingKeptMs } from '../../api/recording.ts';
import { Scope } from '../../base/scope.ts';
import type { ConsoleSupervisor } from '../../server/ports.ts';
import { settled, settleEveryMs } from './settle.ts';
import { parsePart, Tape, type TapeBounds } from './tape.ts';

/** The ensemble is looked at several times a second; after so long without, nobody knows what happened. */
const holeMs = 2_000;

/** Packed: hours of an idle ensemble, and the last half hour of a large one under load. */
export const liveBounds: TapeBounds = { keptMs: recordingKeptMs, bytesMax: 24 * 1024 * 1024 };
/** The whole run; of one that is longer than any drill, the end. */
export const drillBounds: TapeBounds = { keptMs: 4 * 60 * 60_000, bytesMax: 16 * 1024 * 1024 };

type Recorded = Pick<ConsoleSupervisor, 'view' | 'onChange' | 'onEvent' | 'workload'>;

/** All of a recording that is over. */
export interface FinishedRecording {
  readonly outline: RecordingOutline;
  readonly parts: Awaited<ReturnType<Tape['finish']>>;
}

export class EnsembleRecorder {
  readonly #recorded: Recorded;
  readonly #tape: Tape;
  readonly #scope = new Scope();
  #settledMs = Number.NEGATIVE_INFINITY;
  #secondMs = 0;

  constructor(recorded: Recorded, bounds: TapeBounds) {
    this.#recorded = recorded;
    this.#tape = new Tape(bounds);
  }

  /** Listens until closed. */
  begin(): void {
    this.look(Date.now());
    this.#scope.add(this.#recorded.onChange(() => this.look(Date.now())));
    this.#scope.add(
      this.#recorded.onEvent((event) => {
        this.#tape.addEvent(event);
        // Who goes to an event sees what it says.
        this.look(event.atMs);
      }),
    );
  }

  look(wallMs: number): void {
    const lastMs = this.#tape.endsAtMs ?? wallMs;
    if (wallMs < lastMs - holeMs) this.#tape.forget();
    else if (wallMs > lastMs + holeMs) this.#tape.interrupt();
    // A clock that is kept in time goes back by a little now and then.
    const nowMs = Math.max(wallMs, this.#tape.endsAtMs ?? 0);
    const { seconds, ...workload } = this.#recorded.workload.view();
    this.#tape.add({ ensemble: this.#settled(nowMs), workload }, nowMs);
    const fresh = seconds.filter(({ atMs }) => atMs > this.#secondMs);
    this.#secondMs = seconds.at(-1)?.atMs ?? 0;
    this.#tape.addSeconds(fresh);
  }

  outline(): RecordingOutline {
    return this.#tape.outline();
  }

  /** Null: it is not kept, or no more. */
  async read(part: number): Promise<RecordingPart | null> {
    const text = await this.#tape.read(part);
    return text === null ? null : parsePart(text);
  }

  /** Ends it; answers all of it. */
  async finish(): Promise<FinishedRecording> {
    await this.#scope.close();
    const parts = await this.#tape.finish();
    return { outline: this.#tape.outline(), parts };
  }

  close(): Promise<void> {
    return this.#scope.close();
  }

  #settled(nowMs: number): EnsembleView {
    const before = this.#tape.latest?.ensemble ?? null;
    const now = this.#recorded.view();
    const isDue = Math.abs(nowMs - this.#settledMs) >= settleEveryMs;
    if (isDue) this.#settledMs = nowMs;
    return before === null ? now : settled(before, now, { isDue });
  }
}
