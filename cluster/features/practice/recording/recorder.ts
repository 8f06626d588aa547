/** Records the ensemble's state changes for replay in the console. */
import type { EnsembleView } from '#api/ensemble/ensemble.ts';
import type { RecordedFailure } from '#api/history/accounts.ts';
import { type RecordingOutline, type RecordingPart, recordingRetentionMs } from '#api/history/recording.ts';
import { Scope } from '#base/scope.ts';
import type { ConsoleSupervisor } from '#control/console-server/ports.ts';
import { parsePart, type RetentionLimits, Tape } from './tape.ts';
import { throttleIntervalMs, throttleView } from './throttle-view.ts';

/** Updates arrive several times per second, so a longer interval is a gap or a clock jump. */
const gapMs = 2_000;

/** The size limit holds 30 minutes of a large ensemble under load, compressed. */
export const liveRecordingLimits: RetentionLimits = {
  retentionMs: recordingRetentionMs,
  bytesMax: 24 * 1024 * 1024,
};
/** Long enough for any complete drill. */
export const drillRecordingLimits: RetentionLimits = {
  retentionMs: 4 * 60 * 60_000,
  bytesMax: 16 * 1024 * 1024,
};

type RecordingSource = Pick<ConsoleSupervisor, 'view' | 'onChange' | 'onEvent' | 'workload'>;

export interface FinishedRecording {
  readonly outline: RecordingOutline;
  readonly parts: Awaited<ReturnType<Tape['finish']>>;
  readonly failures?: readonly RecordedFailure[];
}

export class EnsembleRecorder {
  readonly #source: RecordingSource;
  readonly #tape: Tape;
  readonly #scope = new Scope();
  #lastFullUpdateMs = Number.NEGATIVE_INFINITY;
  #lastWorkloadSecondMs = 0;

  constructor(source: RecordingSource, limits: RetentionLimits) {
    this.#source = source;
    this.#tape = new Tape(limits);
  }

  start(): void {
    this.capture(Date.now());
    this.#scope.add(this.#source.onChange(() => this.capture(Date.now())));
    this.#scope.add(
      this.#source.onEvent((event) => {
        this.#tape.addEvent(event);
        // Capture now, so that seeking to the event shows its effect.
        this.capture(event.atMs);
      }),
    );
  }

  /** Discards what has been recorded so far. */
  restart(): void {
    this.#tape.reset('start');
    this.#lastWorkloadSecondMs = 0;
    this.capture(Date.now());
  }

  capture(wallMs: number): void {
    const lastMs = this.#tape.endsAtMs ?? wallMs;
    if (wallMs < lastMs - gapMs) this.#tape.reset('clock');
    else if (wallMs > lastMs + gapMs) this.#tape.interrupt();
    // Clock synchronization causes small backward steps.
    const nowMs = Math.max(wallMs, this.#tape.endsAtMs ?? 0);
    const { seconds, ...workload } = this.#source.workload.view();
    this.#tape.add({ ensemble: this.#throttledView(nowMs), workload }, nowMs);
    const fresh = seconds.filter(({ atMs }) => atMs > this.#lastWorkloadSecondMs);
    this.#lastWorkloadSecondMs = seconds.at(-1)?.atMs ?? 0;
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

  #throttledView(nowMs: number): EnsembleView {
    const before = this.#tape.latest?.ensemble ?? null;
    const now = this.#source.view();
    const isDue = Math.abs(nowMs - this.#lastFullUpdateMs) >= throttleIntervalMs;
    if (isDue) this.#lastFullUpdateMs = nowMs;
    return before === null ? now : throttleView(before, now, { isDue });
  }
}
