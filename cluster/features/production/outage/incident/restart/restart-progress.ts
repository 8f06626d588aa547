/** The progress of a rolling restart, which its incident keeps so that a later run can continue. */

import type { RestartCheck } from '#api/outage/restart-check.ts';
import { assert } from '#base/assert.ts';
import type { Incident } from '../incident-folder.ts';
import { clientLossKey } from './client-watch.ts';
import { expectedAgain, type ServerProcesses } from './compare-processes.ts';
import type { RestartEnvironment } from './restart-environment.ts';

export type RestartState = NonNullable<Incident['state']['restart']>;

type ProgressEnvironment = Pick<RestartEnvironment, 'incident' | 'isDryRun' | 'selection'>;

export class RestartProgress {
  readonly #environment: ProgressEnvironment;
  /** A dry run leaves the saved progress of an unfinished restart as it is. */
  #dryRunState: RestartState | undefined;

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

  addDoubts(names: readonly string[]): void {
    if (names.length > 0) this.save({ inDoubt: [...new Set([...(this.state.inDoubt ?? []), ...names])] });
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
    const isUpToDate = (name: string) =>
      check.servers.some((it) => it.name === name && it.pendingChanges.length === 0);
    const done = selection === this.state.selection ? this.state.done.filter(isUpToDate) : [];
    const { loss, untested = [], acceptedLosses = [] } = this.state;
    this.save({
      done,
      selection,
      acceptedLosses: [...acceptedLosses, ...(acceptsLosses ? [...(loss?.keys ?? []), ...untested] : [])],
      untested: undefined,
    });
  }

  /** The clients have left that server, so they might not try it again before the last one that admits them stops. */
  repeatsClientLoss({ servers }: RestartCheck): boolean {
    const { loss, acceptedLosses } = this.state;
    const isOpen = loss?.keys.includes(clientLossKey) === true && !acceptedLosses?.includes(clientLossKey);
    return (
      isOpen && servers.some(({ name, pendingChanges }) => name === loss?.name && pendingChanges.length === 0)
    );
  }
}
