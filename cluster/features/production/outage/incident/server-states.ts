/** Follows which servers a run has left stopped, and which it has started. */
import type { DisplayText } from '../../../../i18n/message.ts';
import { incidentMessages as messages } from '../../../../i18n/messages/incident.en.ts';
import type { Action } from '../repair-plan/actions.ts';
import { memberNames } from '../repair-plan/names.ts';
import type { Member, RepairSituation } from '../repair-plan/situation.ts';

export class ServerStates {
  /** These collections are keyed by site name. */
  readonly #stopped = new Map<string, Member>();
  readonly #cleared = new Set<string>();
  /** The started servers that have not served since. */
  readonly #started = new Set<string>();
  readonly #everStarted = new Set<string>();

  /** A server that could not be reached keeps its last known state. */
  observe({ members, omitted }: RepairSituation): void {
    for (const member of [...members, ...omitted]) {
      if (member.state === 'stopped') this.#stopped.set(member.site.name, member);
      else if (member.state !== 'unknown') this.#stopped.delete(member.site.name);
      if (member.state === 'serving') this.#started.delete(member.site.name);
    }
  }

  record({ kind, member }: Action): void {
    if (member === undefined) return;
    const { name } = member.site;
    if (kind === 'stop') this.#stopped.set(name, member);
    if (kind === 'clear') this.#cleared.add(name);
    if (kind === 'wait') this.#started.delete(name);
    if (kind !== 'start') return;
    this.#started.add(name);
    this.#everStarted.add(name);
    this.#stopped.delete(name);
    this.#cleared.delete(name);
  }

  /** The servers that did not join after their start, if the actions would only restart them unchanged. */
  repeatedStarts(actions: readonly Action[]): readonly Member[] {
    const started = actions.flatMap(({ kind, member }) => (kind === 'start' ? member : []));
    const isRepetition =
      actions.every(({ kind }) => ['stop', 'copy', 'start', 'wait', 'advice'].includes(kind)) &&
      started.every(({ state, site }) => state === 'running' && this.#started.has(site.name));
    return isRepetition ? started : [];
  }

  /** Selects the running servers that this run has started. */
  startedAmong(members: readonly Member[]): readonly Member[] {
    return members.filter(({ site }) => this.#everStarted.has(site.name) && !this.#stopped.has(site.name));
  }

  describeStopped(): readonly DisplayText[] {
    const stopped = [...this.#stopped.values()];
    const empty = stopped.filter(({ site }) => this.#cleared.has(site.name));
    return [
      ...(stopped.length === 0 ? [] : [messages.remainStopped({ servers: memberNames(stopped) })]),
      ...(empty.length === 0 ? [] : [messages.remainEmpty({ servers: memberNames(empty) })]),
    ];
  }
}
