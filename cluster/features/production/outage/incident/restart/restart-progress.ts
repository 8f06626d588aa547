/** The progress of a rolling restart, which its incident keeps so that a later run can continue. */

import type { RestartCheck } from '#api/outage/restart-check.ts';
import { assert } from '#base/assert.ts';
import type { DisplayText } from '#i18n/message.ts';
import type { Incident } from '../incident-folder.ts';
import { clientLossKey } from './client-watch.ts';
import { expectedAgain, type ServerProcesses } from './compare-processes.ts';
import type { CheckedEnsemble, RestartEnvironment } from './restart-environment.ts';

export type RestartState = NonNullable<Incident['state']['restart']>;

export interface AppliedChange {
  readonly servers: readonly string[];
  readonly changes: readonly DisplayText[];
}

/** The key with which a person accepts that an edit has no effect. */
export const ineffectiveKey = (reason: DisplayText): string => `ineffective ${reason}`;

type ProgressEnvironment = Pick<RestartEnvironment, 'incident' | 'isDryRun' | 'selection'>;

export class RestartProgress {
  readonly #environment: ProgressEnvironment;
  /** A dry run leaves the saved progress of an unfinished restart as it is. */
  #dryRunState: RestartState | undefined;
  /** The changes of this run by their English text, which is all that the incident saves. */
  readonly #texts = new Map<string, DisplayText>();

  constructor(environment: ProgressEnvironment) {
    this.#environment = environment;
  }

  get state(): RestartState {
    const { restart } = this.#environment.incident.state;
    assert(restart !== null, 'the incident is a restart');
    return this.#dryRunState ?? restart;
  }

  saveVersions(name: string, versions: NonNullable<RestartState['versions']>[string]): void {
    this.save({ versions: { ...this.state.versions, [name]: versions } });
  }

  expectAgain(name: string, next: ServerProcesses['next']): void {
    const { before = {}, expected = {} } = this.state.versions?.[name] ?? {};
    this.saveVersions(name, { before, expected: expectedAgain(next, { before, expected }) });
  }

  isAccepted(key: string): boolean {
    return this.state.acceptedLosses?.includes(key) === true;
  }

  /** Call this just before the stop. The servers in `others` already run with these changes. */
  saveApplied(name: string, changes: readonly DisplayText[], others: readonly string[]): void {
    // A restart without a pending change keeps those of the previous start.
    if (changes.length === 0) return;
    for (const text of changes) this.#texts.set(String(text), text);
    const { done, applied = {} } = this.state;
    const own = changes.map(String);
    const entries = [
      ...done.map((it) => [it, applied[it] ?? []]),
      ...others.map((it) => [it, [...new Set([...(applied[it] ?? []), ...own])]]),
      [name, own],
    ];
    this.save({ applied: Object.fromEntries(entries) });
  }

  /** The changes that the last start of this server has applied, and all servers that run with one of them. */
  changeOf(name: string | undefined): AppliedChange {
    const applied = Object.entries(this.state.applied ?? {});
    const [, own = []] = applied.find(([server]) => server === name) ?? [];
    return {
      servers: applied
        .flatMap(([server, texts]) => (texts.some((it) => own.includes(it)) ? server : []))
        .sort(),
      changes: own.map((text) => this.#texts.get(text) ?? text),
    };
  }

  /** These servers fail in the same way as that one, so they need the same undo. */
  addToChangeOf(name: string, others: readonly string[]): void {
    const { servers, changes } = this.changeOf(name);
    this.saveApplied(name, changes, [...servers, ...others]);
  }

  saveByHand(name: string): void {
    this.save({ byHand: [...new Set([...(this.state.byHand ?? []), name])] });
  }

  saveReturn(hasReturned: boolean): void {
    const { current } = this.state;
    this.save({ current: current && { ...current, hasReturned } });
  }

  save(changes: Partial<RestartState>): void {
    const restart = { ...this.state, ...changes };
    if (this.#environment.isDryRun) this.#dryRunState = restart;
    else this.#environment.incident.update({ restart });
  }

  /** What an interrupted run has restarted does not count after an edit, or for another choice of servers. */
  forgetOutdated(check: RestartCheck): void {
    const { only, onlyPending, acceptsLosses } = this.#environment.selection;
    const selection =
      only || onlyPending ? JSON.stringify([only?.toSorted(), onlyPending === true]) : undefined;
    const { loss, untested = [], acceptedLosses = [] } = this.state;
    const accepted = [...acceptedLosses, ...(acceptsLosses ? [...(loss?.keys ?? []), ...untested] : [])];
    const isUpToDate = (name: string) =>
      check.servers.some(
        (it) =>
          it.name === name && it.pendingChanges.every((text) => accepted.includes(ineffectiveKey(text))),
      );
    const done = selection === this.state.selection ? this.state.done.filter(isUpToDate) : [];
    this.save({ done, selection, acceptedLosses: accepted, untested: undefined });
  }

  /** The clients have left that server, so they might not try it again before the last one that admits them stops. */
  repeatsClientLoss({ check, processes }: CheckedEnsemble): boolean {
    const { loss } = this.state;
    if (loss === undefined || !loss.keys.includes(clientLossKey) || this.isAccepted(clientLossKey))
      return false;
    const isSameProcess = [undefined, processes.get(loss.name)?.identity].includes(loss.process);
    return (
      isSameProcess && check.servers.some((it) => it.name === loss.name && it.pendingChanges.length === 0)
    );
  }
}
