/** Records the ensemble's state changes for replay in the console. */
import type { EnsembleView } from '../../api/ensemble.ts';
import { type RecordingOutline, type RecordingPart, recordingKeptMs } from '../../api/recording.ts';
import { Scope } from '../../base/scope.ts';
import type { ConsoleSupervisor } from '../../server/ports.ts';
import { settled, settleEveryMs } from './settle.ts';
import { parsePart, Tape, type TapeBounds } from './tape.ts';

/** Updates arrive several times per second, so a longer interval is a gap or a clock jump. */
const holeMs = 2_000;

/** The size limit holds 30 minutes of a large ensemble under load, compressed. */
export const liveBounds: TapeBounds = { keptMs: recordingKeptMs, bytesMax: 24 * 1024 * 1024 };
/** Long enough for any complete drill. */
export const drillBounds: TapeBounds = { keptMs: 4 * 60 * 60_000, bytesMax: 16 * 1024 * 1024 };

type Recorded = Pick<ConsoleSupervisor, 'view' | 'onChange' | 'onEvent' | 'workload'>;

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

  begin(): void {
    this.look(Date.now());
    this.#scope.add(this.#recorded.onChange(() => this.look(Date.now())));
    this.#scope.add(
      this.#recorded.onEvent((event) => {
        this.#tape.addEvent(event);
        // Capture now, so that seeking to the event shows its effect.
        this.look(event.atMs);
      }),
    );
  }

  look(wallMs: number): void {
    const lastMs = this.#tape.endsAtMs ?? wallMs;
    if (wallMs < lastMs - holeMs) this.#tape.forget();
    else if (wallMs > lastMs + holeMs) this.#tape.interrupt();
    // Clock synchronization causes small backward steps.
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

  /** Returns null for an unknown or evicted part. */
  async read(part: number): Promise<RecordingPart | null> {
    const text = await this.#tape.read(part);
    return text === null ? null : parsePart(text);
  }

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
