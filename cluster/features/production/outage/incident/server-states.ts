/** Follows what a run has done to each server, and the state in which it has left them. */

import type { ServiceReport } from '#api/outage/service-report.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { serviceMessages } from '#i18n/messages/service.en.ts';
import type { Action } from '../repair-plan/actions.ts';
import { memberName, memberNames, namesAmong } from '../repair-plan/names.ts';
import type { Member, RepairSituation } from '../repair-plan/situation.ts';
import type { RunnerEnvironment } from '../runner/environment.ts';
import { refreshMembers } from '../runner/step-runner.ts';
import { lastKnownState, roleOf, serviceState, unreachedReport } from './service-state.ts';

/** What a row of the report says about a server: the first of these that the run has done to it. */
const results: readonly (readonly [readonly Action['kind'][], DisplayText])[] = [
  [['install'], serviceMessages.replaced],
  [['clear'], serviceMessages.cleared],
  [['import'], serviceMessages.imported],
  [
    [
      'advice',
      'setAside',
      'purge',
      'writeEpochs',
      'writeMyid',
      'writeServerList',
      'swapFolders',
      'moveFiles',
    ],
    serviceMessages.corrected,
  ],
  [['start'], serviceMessages.started],
  [['stop'], serviceMessages.stoppedByMuster],
];

export class ServerStates {
  #situation: RepairSituation | undefined;
  /** A step may have run since the last collection. */
  #isOutdated = false;
  readonly #done: Action[] = [];
  readonly #byHand = new Set<Action>();
  /** These collections are keyed by site name. */
  readonly #stopped = new Map<string, Member>();
  readonly #cleared = new Set<string>();
  /** The started servers that have not served since. */
  readonly #started = new Set<string>();
  readonly #everStarted = new Set<string>();

  /** A server that could not be reached keeps its last known state. */
  observe(situation: RepairSituation): void {
    const { members, omitted } = situation;
    [this.#situation, this.#isOutdated] = [situation, false];
    for (const member of [...members, ...omitted]) {
      if (member.state === 'stopped') this.#stopped.set(member.site.name, member);
      else if (member.state !== 'unknown') this.#stopped.delete(member.site.name);
      if (member.state === 'serving') this.#started.delete(member.site.name);
    }
  }

  /** A step that fails can also change the state of a server. */
  beginSteps(): void {
    this.#isOutdated = true;
  }

  record(action: Action, how?: { readonly isByHand: boolean }): void {
    const { kind, member } = action;
    if (member === undefined) return;
    this.#done.push(action);
    if (how?.isByHand) this.#byHand.add(action);
    this.#isOutdated = true;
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

  get startedNames(): readonly string[] {
    return [...this.#everStarted];
  }

  #resultOf({ site }: Member): DisplayText | undefined {
    const own = this.#done.filter(({ member }) => member?.site.name === site.name);
    const [, result] = results.find(([kinds]) => own.some(({ kind }) => kinds.includes(kind))) ?? [];
    const hasRun = own.some(({ kind, member }) => kind === 'stop' && member?.state !== 'stopped');
    const isStoppedByHand = own.some((it) => it.kind === 'stop' && this.#byHand.has(it));
    if (result === serviceMessages.stoppedByMuster && isStoppedByHand) return serviceMessages.stoppedByHand;
    return result === serviceMessages.started && hasRun ? serviceMessages.restarted : result;
  }

  /** A server can appear in both lists. Stopping a stopped server does not count as a change. */
  #describeChanges(members: readonly Member[]): readonly DisplayText[] {
    const changes = this.#done.filter(
      ({ kind, member }) =>
        results.some(([kinds]) => kinds.includes(kind)) && (kind !== 'stop' || member?.state !== 'stopped'),
    );
    return [serviceMessages.changedServers, serviceMessages.changedByHand].flatMap((describe) => {
      const own = changes.filter(
        (it) => this.#byHand.has(it) === (describe === serviceMessages.changedByHand),
      );
      const changed = members.filter(({ site }) => own.some(({ member }) => member?.site.name === site.name));
      return changed.length === 0 ? [] : describe({ servers: namesAmong(changed, members.length) });
    });
  }

  #lastKnown(member: Member): Member {
    const last = this.#done.findLast(
      (it) => it.member === member && ['stop', 'start', 'wait'].includes(it.kind),
    )?.kind;
    if (last === undefined) return member;
    return { ...member, state: last === 'stop' ? 'stopped' : last === 'start' ? 'running' : 'serving' };
  }

  /** Asks the servers again if a step has run since the last collection, unless the run was interrupted. */
  async report(environment: RunnerEnvironment, hadChanges: boolean): Promise<ServiceReport> {
    const unchanged = hadChanges ? serviceMessages.unchangedInRun : serviceMessages.unchanged;
    const situation = this.#situation;
    if (situation === undefined)
      return unreachedReport(
        environment.hosts.map(({ name }) => name),
        unchanged,
      );
    const collected = [...situation.members, ...situation.omitted];
    const isAssumed = this.#isOutdated && environment.signal.aborted;
    let members: readonly Member[] = collected;
    if (isAssumed) members = collected.map((it) => this.#lastKnown(it));
    else if (this.#isOutdated) members = await refreshMembers(environment, collected);
    const changes = this.#describeChanges(members);
    return {
      state: (isAssumed ? lastKnownState : serviceState)(members, situation),
      changes: changes.length > 1 ? joinText(changes, ' ') : (changes[0] ?? unchanged),
      servers: members.map((member) => ({
        name: memberName(member),
        role: roleOf(member, situation),
        ...(changes.length > 0 && { result: this.#resultOf(member) ?? serviceMessages.untouched }),
      })),
    };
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
