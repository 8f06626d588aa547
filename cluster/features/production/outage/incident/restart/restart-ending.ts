/** Describes where a rolling restart has ended: the state of the service, each server's result and what was tested. */

import type { RestartSelection, RunEnding } from '#api/outage/incidents.ts';
import type { ServiceReport } from '#api/outage/service-report.ts';
import { concatText, type DisplayText, uniqueTexts } from '#i18n/message.ts';
import { restartMessages as messages } from '#i18n/messages/restart.en.ts';
import { serviceMessages } from '#i18n/messages/service.en.ts';
import { namesAmong } from '../../repair-plan/names.ts';
import type { PlanContext } from '../../repair-plan/plan.ts';
import { isDown, isServing } from '../../repair-plan/predicates.ts';
import type { Member, RepairSituation } from '../../repair-plan/situation.ts';
import { clientPorts } from '../../runner/client-sockets.ts';
import { lastKnownState, roleOf, serviceState, unreachedReport, withLockedOut } from '../service-state.ts';
import { versionsText } from './compare-processes.ts';
import type { CheckedEnsemble, RestartEnvironment } from './restart-environment.ts';
import type { RestartState } from './restart-progress.ts';

export interface RestartEnd extends RunEnding {
  readonly confirm?: string;
  /** Null if no command can be given, because the operator must change the arguments. */
  readonly next?: null;
}

/** The result of the last check, and whether a step has run since. */
export interface LastSituation {
  readonly context: PlanContext;
  isOutdated: boolean;
}

interface Ended {
  readonly outcome: RunEnding['outcome'];
  readonly situation: RepairSituation;
  readonly members: readonly Member[];
  /** The servers could not be asked after the last step. */
  readonly isAssumed: boolean;
}

export const end = (outcome: RunEnding['outcome'], ...texts: readonly DisplayText[]): RestartEnd => ({
  outcome,
  texts,
});

export const namesOf = (members: readonly Member[]) => members.map(({ site }) => site.name).join(', ');

/** An earlier run of the same restart counts too. */
function restartReport({ done, current, loss }: RestartState, ended: Ended): ServiceReport {
  const { outcome, situation, members, isAssumed } = ended;
  const begun = [current?.name, loss?.name].filter((name) => name !== undefined);
  const touched = members.filter(({ site }) => [...done, ...begun].includes(site.name));
  const lockedOut = members.filter(
    ({ site }) => outcome !== 'verified' && loss?.lockedOut?.includes(site.name),
  );
  const resultOf = (name: string) => {
    if (
      name === loss?.name ||
      loss?.lockedOut?.includes(name) ||
      (name === current?.name && outcome === 'failed')
    )
      return serviceMessages.failed;
    if (name === current?.name) return serviceMessages.unfinished;
    return done.includes(name) ? serviceMessages.restarted : serviceMessages.notRestarted;
  };
  const changed =
    current?.hasReturned === false ? serviceMessages.stoppedServers : serviceMessages.restartedServers;
  const isComplete = done.length === members.length;
  const report = {
    state: (isAssumed ? lastKnownState : serviceState)(members, situation),
    changes:
      touched.length === 0
        ? serviceMessages.unchanged
        : changed({ servers: namesAmong(touched, members.length) }),
    servers: members.map((member) => ({
      name: member.site.name,
      role: roleOf(member, situation),
      ...(touched.length > 0 && !isComplete && { result: resultOf(member.site.name) }),
    })),
  };
  return withLockedOut(report, lockedOut);
}

/** Servers with the same releases share a sentence, which names them unless all restarted ones have those. */
function versionTexts({ done, loss, versions = {} }: RestartState): readonly DisplayText[] {
  const texts = Object.entries(versions).flatMap(([name, { before, after }]) =>
    after !== undefined && (done.includes(name) || name === loss?.name)
      ? { name, text: versionsText(before, after) }
      : [],
  );
  const distinct = uniqueTexts(texts.map(({ text }) => text));
  if (distinct.length === 1) return distinct;
  return distinct.map((text) => {
    const names = texts.filter((it) => String(it.text) === String(text)).map(({ name }) => name);
    return concatText`${names.join(', ')}: ${text}`;
  });
}

/** A change that has failed on one server must also be undone on those that were restarted with it before. */
function changesToUndo(state: RestartState, applied: Run['applied']) {
  const changesOf = (name: string) => applied.get(name) ?? state.applied?.[name] ?? [];
  const failed = (state.current ?? state.loss)?.name;
  const changes = failed === undefined ? [] : changesOf(failed);
  const hasSame = (name: string) => changesOf(name).some((it) => changes.map(String).includes(String(it)));
  return { servers: [...new Set([...state.done, failed ?? ''])].filter(hasSame).sort(), changes };
}

/** The edits that the restarted processes still lack. Servers with the same one share its sentence. */
function ineffectiveTexts(
  { done, applied, versions }: RestartState,
  { check, processes }: CheckedEnsemble,
): readonly DisplayText[] {
  const found = done
    .filter((name) => applied?.[name]?.length)
    .flatMap((name) => {
      const edited = versions?.[name]?.expected.editedSettings ?? [];
      const lines = (processes.get(name)?.ineffective ?? []).filter(
        ({ setting, replaced }) =>
          (setting === undefined || edited.includes(setting)) &&
          (replaced === undefined || !edited.includes(replaced)),
      );
      const pending = check.servers.find((it) => it.name === name)?.pendingChanges ?? [];
      return [...lines.map(({ text }) => text), ...pending].map((text) => ({ name, text }));
    });
  return uniqueTexts(found.map(({ text }) => text)).map((reason) => {
    const names = found.filter(({ text }) => String(text) === String(reason)).map(({ name }) => name);
    return messages.withoutEffect({ servers: names.join(', '), reason });
  });
}

/** What has been restarted, and after a failure the change to undo. `applied` has the changes of this run, with their keys. */
function progressTexts(
  state: RestartState,
  outcome: RunEnding['outcome'],
  applied: ReadonlyMap<string, readonly DisplayText[]>,
): readonly DisplayText[] {
  const { done, current, loss } = state;
  if (outcome === 'planned') return [];
  if (outcome === 'verified') return versionTexts(state);
  const server = (current ?? loss)?.name;
  if (done.length === 0 && server === undefined) return [messages.noneStopped];
  const { servers, changes } =
    outcome === 'failed' ? changesToUndo(state, applied) : { servers: [], changes: [] };
  return [
    ...(changes.length === 0 ? [] : [messages.takeBack({ servers: servers.join(', ') }), ...changes]),
    ...(done.length === 0 ? [] : [messages.alreadyDone({ servers: done.join(', ') })]),
    ...versionTexts(state),
  ];
}

/** Names the client ports through which Muster could not read, and says whether a real client has tested them. */
function unreadPortTexts(
  { done, versions, clients }: RestartState,
  members: readonly Member[],
): readonly DisplayText[] {
  const unread = members
    .filter(({ site }) => done.includes(site.name))
    .flatMap(({ site }) => {
      const access = versions?.[site.name]?.expected.access ?? [];
      return [...clientPorts(site)].filter(([, port]) => {
        const own = access.filter((it) => it.port === port);
        return access.length > 0 && !own.some(({ stage }) => stage === 'read');
      });
    });
  return [true, false].flatMap((isTested) => {
    const own = unread.filter(([kind]) => (clients?.tested.includes(kind) ?? false) === isTested);
    const ports = [...new Set(own.map(([, port]) => port))].join(', ');
    return ports === '' ? [] : (isTested ? messages.onlyClientsTested : messages.readUntested)({ ports });
  });
}

/** The ending of a run that has no server left to restart. */
export function conclusion(
  state: RestartState,
  selection: RestartSelection,
  checked: CheckedEnsemble,
): RestartEnd {
  const { done } = state;
  const { members } = checked.context;
  const absent = members.filter((member) => !isServing(member));
  const absence = absent.length === 0 ? [] : [messages.leftOut({ servers: namesOf(absent) })];
  if (done.length === 0)
    return selection.onlyPending
      ? end('verified', ...absence, messages.nothingPending)
      : { ...end('blocked', messages.noneSelected), next: null };
  return end(
    'verified',
    ...absence,
    messages.restarted({ servers: done.join(', ') }),
    messages.done,
    ...ineffectiveTexts(state, checked),
    ...unreadPortTexts(state, members),
  );
}

interface Run {
  readonly state: RestartState;
  readonly last: LastSituation | undefined;
  /** The pending changes of the servers that this run has stopped. */
  readonly applied: ReadonlyMap<string, readonly DisplayText[]>;
}

/** Adds the progress and the state of the service. It asks the servers again if a step has run since the last check. */
export async function withServiceState(
  ending: RestartEnd,
  { state, last, applied }: Run,
  { incident, signal, refresh }: RestartEnvironment,
): Promise<RestartEnd> {
  const { outcome } = ending;
  const { current, done } = state;
  const texts = [...ending.texts, ...progressTexts(state, outcome, applied)];
  if (last === undefined) {
    const unchanged = done.length > 0 || current ? serviceMessages.unchangedInRun : serviceMessages.unchanged;
    return { ...ending, texts, report: unreachedReport(incident.state.sources, unchanged) };
  }
  const { context: situation, isOutdated } = last;
  const isAssumed = isOutdated && signal.aborted;
  const lastKnown = situation.members.map(
    (it): Member =>
      isOutdated && current?.hasReturned === false && it.site.name === current.name
        ? { ...it, state: 'stopped' }
        : it,
  );
  const members = isOutdated && !isAssumed ? await refresh(lastKnown) : lastKnown;
  const absent = members.find(({ site }) => site.name === current?.name && !current.hasReturned);
  const mayBeStopped = absent?.state === 'stopped' || absent?.state === 'unknown';
  // The same command cannot succeed without a quorum, or with a server that is down for no reason that an undo removes.
  const hasUndo = outcome === 'failed' && changesToUndo(state, applied).changes.length > 0;
  const isFailedServerDown = members.some((it) => it.site.name === current?.name && isDown(it));
  const needsRecovery =
    (outcome === 'failed' || outcome === 'blocked') &&
    (members.every(isDown) || (isFailedServerDown && !hasUndo));
  return {
    ...ending,
    ...(needsRecovery && { needsRecovery }),
    texts: [...texts, ...(mayBeStopped ? [messages.mayBeStopped({ server: absent.site.name })] : [])],
    report: restartReport(state, { outcome, situation, members, isAssumed }),
  };
}
