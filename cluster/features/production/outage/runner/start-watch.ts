/** Decides from the observations of a server and from its logs whether a wait for it should go on. */

import type { ServerStatus } from '#base/server-status.ts';
import { concatText, type DisplayText } from '#i18n/message.ts';
import { runnerMessages as messages } from '#i18n/messages/runner.en.ts';
import { hasResponded } from '../diagnosis/servers/queries.ts';
import { floodCountMin, reportTexts, type StartReport } from './server-log.ts';

export interface Observation {
  readonly status: ServerStatus | null;
  /** `pending`: there is no process, but its supervisor may be starting one. */
  readonly process: 'running' | 'pending' | 'absent';
}

interface Wait {
  readonly server: DisplayText;
  readonly secondsMax: number;
  readonly isContainer: boolean;
}

type Inspect = (question: {
  readonly hasExited: boolean;
  readonly asksPeers: boolean;
}) => Promise<StartReport>;

/** A start script can return before its process exists. */
const absencesMax = 3;
/** The logs are read after each observation for this long, and then once in each such period. */
const logPeriodSeconds = 30;
/** An error that still recurs after this time is not taken for a passing one. */
const recurrenceSecondsMin = 8;
const synchronizationSecondsMax = 6 * 3_600;

export class StartWatch {
  readonly #server: DisplayText;
  readonly #isContainer: boolean;
  readonly #inspect: Inspect;
  /** The log lines with which the transfers of a snapshot began. */
  readonly #transfers = new Set<string>();
  #limit: number;
  #absences = 0;
  #hasRun = false;
  #inspectedAtSeconds = 0;
  #report: StartReport | null = null;
  /** When the cause in `#report` was first seen. */
  #causeSinceSeconds = 0;
  /** When the leader last logged the warning of a loop, by its own clock. */
  #floodAt: number | null = null;
  /** The synchronization for which the limit was raised. */
  #awaitedSynchronization: string | undefined;

  constructor({ server, secondsMax, isContainer }: Wait, inspect: Inspect) {
    this.#isContainer = isContainer;
    this.#server = server;
    this.#limit = secondsMax;
    this.#inspect = inspect;
  }

  get isSynchronizing(): boolean {
    return this.#report?.synchronization !== undefined;
  }

  /** What the logs have shown so far. */
  get explanation(): readonly DisplayText[] {
    return this.#report ? reportTexts(this.#report) : [];
  }

  describe(waiting: typeof messages.waitingToServe, seconds: number): DisplayText {
    const server = this.#server;
    if (this.#report?.synchronization) return messages.synchronizing({ server, seconds });
    const text = waiting({ server, seconds, limit: this.#limit });
    return this.#report?.cause?.isLasting ? concatText`${text}: ${this.#report.cause.what}` : text;
  }

  /** Takes an observation that has missed the goal. Returns null to go on, or how the wait has ended and its cause. */
  async judge({ status, process }: Observation, seconds: number) {
    this.#hasRun ||= process === 'running';
    const isAbsent = status === null && (process === 'absent' || (process === 'pending' && this.#hasRun));
    if (isAbsent) this.#absences += 1;
    // Only a second container can read the files of a stopped one, and a healthy start must not create one.
    if (isAbsent && this.#isContainer && this.#absences < absencesMax) return null;
    const hasExpired = seconds >= this.#limit;
    const isDue =
      seconds <= logPeriodSeconds ||
      seconds - this.#inspectedAtSeconds >= logPeriodSeconds ||
      isAbsent ||
      hasExpired;
    if (!isDue) return null;
    const report = await this.#inspect({ hasExited: isAbsent, asksPeers: !isAbsent });
    // A process that does not answer is frozen, whatever it has logged last.
    const synchronization = status === null ? undefined : report.synchronization;
    const isRejected = this.#isRejected(report, seconds);
    const recurs = this.#remember({ ...report, synchronization }, seconds);
    const server = this.#server;
    const end = (ending: DisplayText) => ({ ending, explanation: reportTexts(report) });
    const hasCrashed = process === 'absent' && isAbsent && report.cause?.isFatal === true;
    if (hasCrashed || this.#absences >= absencesMax) return end(messages.exited({ server }));
    // A server that is still loading its data does not answer, and has not yet contacted any peer.
    const isStuck = status === null ? report.cause?.isFatal : synchronization === undefined;
    if (synchronization?.includes('snapshot') && this.#transfers.add(synchronization).size > 1)
      return end(messages.transferRepeated({ server, seconds }));
    if ((recurs || isRejected) && isStuck) return end(messages.keepsFailing({ server, seconds }));
    if (!hasExpired || this.#extendFor(synchronization, seconds)) return null;
    return end(messages.waitExpired({ server, seconds }));
  }

  /**
   * Whether the server and its leader are in a loop, whatever its message means. Only the end of a long log is read, so
   * the count of a warning can fall while the loop goes on.
   */
  #isRejected({ warnings = [] }: StartReport, seconds: number): boolean {
    const flood = warnings.find(({ server, count }) => hasResponded(server) && count >= floodCountMin);
    if (flood === undefined) return false;
    const before = this.#floodAt;
    this.#floodAt = flood.entry.at;
    return seconds >= 2 * recurrenceSecondsMin && before !== null && (this.#floodAt ?? 0) > before;
  }

  /** Returns whether a lasting error has been logged again, long enough after it was first seen. */
  #remember(report: StartReport, seconds: number): boolean {
    const before = this.#report?.cause;
    const { cause } = report;
    this.#report = report;
    this.#inspectedAtSeconds = seconds;
    if (!cause?.isLasting || !before?.isLasting || cause.id !== before.id) {
      this.#causeSinceSeconds = seconds;
      return false;
    }
    return (
      cause.occurrence !== before.occurrence && seconds - this.#causeSinceSeconds >= recurrenceSecondsMin
    );
  }

  /** A synchronization that has begun again has failed, and would fail in the same way. */
  #extendFor(synchronization: string | undefined, seconds: number): boolean {
    this.#awaitedSynchronization ??= synchronization;
    const continues = synchronization !== undefined && synchronization === this.#awaitedSynchronization;
    if (!continues || seconds > synchronizationSecondsMax) return false;
    this.#limit = seconds + logPeriodSeconds;
    return true;
  }
}
