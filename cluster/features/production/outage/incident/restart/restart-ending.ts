/** Describes where a rolling restart has ended: the state of the service, each server's result and what was tested. */

import type { RestartSelection, RunEnding } from '#api/outage/incidents.ts';
import type { RestartCheck } from '#api/outage/restart-check.ts';
import type { ServiceReport } from '#api/outage/service-report.ts';
import { concatText, type DisplayText, joinText, uniqueTexts } from '#i18n/message.ts';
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
import {
  type AppliedChange,
  ineffectiveKey,
  type RestartProgress,
  type RestartState,
} from './restart-progress.ts';

export interface RestartEnd extends RunEnding {
  readonly confirm?: string;
  /** Null if no command can be given, because the operator must change the arguments. */
  readonly next?: null;
}

/** The result of the last check, and whether a step has run since. */
export interface LastSituation {
  readonly check: RestartCheck;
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
function restartReport(
  { done, current, loss, versions, byHand = [] }: RestartState,
  ended: Ended,
): ServiceReport {
  const { outcome, situation, members, isAssumed } = ended;
  // A server can reject clients because of a restart that was not Muster's.
  const begun = [current?.name, loss && versions?.[loss.name] && loss.name];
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
  const changes = [changed, serviceMessages.changedByHand].flatMap((describe) => {
    const own = touched.filter(({ site }) => byHand.includes(site.name) === (describe !== changed));
    return own.length === 0 ? [] : describe({ servers: namesAmong(own, members.length) });
  });
  const isComplete = done.length === members.length;
  const report = {
    state: (isAssumed ? lastKnownState : serviceState)(members, situation),
    changes: changes.length === 0 ? serviceMessages.unchanged : joinText(changes, ' '),
    servers: members.map((member) => ({
      name: member.site.name,
      role: roleOf(member, situation),
      ...(touched.length + lockedOut.length > 0 && !isComplete && { result: resultOf(member.site.name) }),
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

/** A change that has failed on one server must also be undone on all others that run with it. */
function changeToUndo(progress: RestartProgress, outcome: RunEnding['outcome']): AppliedChange {
  const { current, loss } = progress.state;
  return progress.changeOf(outcome === 'failed' ? (current ?? loss)?.name : undefined);
}

/** The edits that the restarted processes still lack, each with the servers that have it. */
function ineffectiveEdits({ done, versions }: RestartState, { check, processes }: CheckedEnsemble) {
  const found = done.flatMap((name) => {
    const edited = versions?.[name]?.expected.editedSettings ?? [];
    const lines = processes.get(name)?.ineffective?.filter(({ key }) => edited.includes(key)) ?? [];
    const pending = check.servers.find((it) => it.name === name)?.pendingChanges ?? [];
    return [...lines.map(({ text }) => text), ...pending].map((text) => ({ name, text }));
  });
  return uniqueTexts(found.map(({ text }) => text)).map((reason) => {
    const names = found.filter(({ text }) => String(text) === String(reason)).map(({ name }) => name);
    return {
      key: ineffectiveKey(reason),
      text: messages.withoutEffect({ servers: names.join(', '), reason }),
    };
  });
}

/** The servers other than these whose next start would apply a change. */
const stillPending = (check: RestartCheck | undefined, names: readonly string[]) =>
  check?.servers.filter(({ name, pendingChanges }) => pendingChanges.length > 0 && !names.includes(name)) ??
  [];

/** A crash would apply the failed change to a server that still waits for it. */
function undoTexts(
  { servers, changes }: AppliedChange,
  check: RestartCheck | undefined,
): readonly DisplayText[] {
  if (changes.length === 0) return [];
  const waiting = stillPending(check, servers).flatMap(({ name, pendingChanges }) =>
    pendingChanges.some((it) => changes.map(String).includes(String(it))) ? name : [],
  );
  return [
    messages.takeBack({ servers: servers.join(', ') }),
    ...changes,
    ...(waiting.length > 0 ? [messages.takeBackPending({ servers: waiting.join(', ') })] : []),
  ];
}

/** What has been restarted, and after a failure the change to undo. */
function progressTexts(
  state: RestartState,
  outcome: RunEnding['outcome'],
  undo: readonly DisplayText[],
): readonly DisplayText[] {
  const { done, current, loss } = state;
  if (outcome === 'planned') return [];
  if (outcome === 'verified') return versionTexts(state);
  if (done.length === 0 && (current ?? loss) === undefined) return [messages.noneStopped];
  return [
    ...undo,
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

/** The ending of a run that has no server left to restart. It succeeds only if the changes are in force. */
export function conclusion(
  progress: RestartProgress,
  selection: RestartSelection,
  checked: CheckedEnsemble,
): RestartEnd {
  const { state } = progress;
  const { done } = state;
  const { members } = checked.context;
  const absent = members.filter((member) => !isServing(member));
  const pending = stillPending(checked.check, done).map(({ name }) => name);
  const omissions = [
    ...(absent.length === 0 ? [] : [messages.leftOut({ servers: namesOf(absent) })]),
    ...(pending.length === 0 ? [] : [messages.stillPending({ servers: pending.join(', ') })]),
  ];
  if (done.length === 0)
    return selection.onlyPending
      ? end('verified', ...omissions, messages.nothingPending)
      : { ...end('blocked', messages.noneSelected), next: null };
  const edits = ineffectiveEdits(state, checked);
  const ineffective = edits.map(({ text }) => text);
  if (!edits.every(({ key }) => progress.isAccepted(key))) {
    progress.save({ untested: edits.map(({ key }) => key) });
    return { ...end('failed', ...ineffective, messages.notInForce, ...omissions), hasLosses: true };
  }
  return end(
    'verified',
    ...omissions,
    messages.restarted({ servers: done.join(', ') }),
    messages.done,
    ...ineffective,
    ...unreadPortTexts(state, members),
  );
}

interface Run {
  readonly progress: RestartProgress;
  readonly last: LastSituation | undefined;
}

/** Adds the progress and the state of the service. It asks the servers again if a step has run since the last check. */
export async function withServiceState(
  ending: RestartEnd,
  { progress, last }: Run,
  { incident, signal, refresh }: RestartEnvironment,
): Promise<RestartEnd> {
  const { outcome } = ending;
  const { state } = progress;
  const { current, done } = state;
  const undo = changeToUndo(progress, outcome);
  const texts = [...ending.texts, ...progressTexts(state, outcome, undoTexts(undo, last?.check))];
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
  const hasUndo = undo.changes.length > 0;
  const isFailedServerDown = members.some((it) => it.site.name === current?.name && isDown(it));
  const needsRecovery =
    (outcome === 'failed' || outcome === 'blocked') &&
    (members.every(isDown) || (isFailedServerDown && !hasUndo));
  return {
    ...ending,
    ...(needsRecovery && { needsRecovery }),
    ...(hasUndo && { undoOn: undo.servers }),
    texts: [...texts, ...(mayBeStopped ? [messages.mayBeStopped({ server: absent.site.name })] : [])],
    report: restartReport(state, { outcome, situation, members, isAssumed }),
  };
}
