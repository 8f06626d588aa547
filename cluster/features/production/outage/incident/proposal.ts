/** Divides a plan into what Muster does and what only a person can do. */
import { concatText, type DisplayText } from '#i18n/message.ts';
import { incidentMessages } from '#i18n/messages/incident.en.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';
import type { Host } from '../hosts/host.ts';
import type { Action } from '../repair-plan/actions.ts';
import { memberName, memberNames } from '../repair-plan/names.ts';
import { isContainer } from '../repair-plan/site.ts';
import { fileChangeOf, hasKnownFolders } from '../repair-plan/steps/file-changes.ts';
import { hostOf, isAutomatic } from '../runner/step-runner.ts';

/** The actions that Muster carries out. */
export const ownActions = (actions: readonly Action[], hosts: readonly Host[]): readonly Action[] =>
  actions.filter((it) =>
    it.kind === 'advice'
      ? it.fault.advice.some((step) => isAutomatic(step, it.fault, hostOf(it.member, hosts)))
      : !((it.kind === 'import' || it.kind === 'export') && it.recovery.branches.length === 0),
  );

/**
 * The advice that a person must follow. With `isBeforeStart`, only that without which a start would fail again: other
 * faults, such as a peer that did not answer, often end with the repair.
 */
export function requestsOf(
  actions: readonly Action[],
  hosts: readonly Host[],
  isBeforeStart: boolean,
): readonly DisplayText[] {
  const steps = actions.flatMap((action) => {
    if (action.kind !== 'advice') return [];
    const { fault, member } = action;
    const isRequired =
      (fault.affects === 'server' && fault.cause !== 'unexplainedError') ||
      (fault.affects === 'peers' && ['tlsHandshake', 'authenticationFailed'].includes(fault.cause));
    return fault.advice
      .filter(
        (step) =>
          !isBeforeStart ||
          step.isRequired ||
          (isRequired &&
            !step.isRestart &&
            (step.command === null || step.user !== undefined) &&
            !isAutomatic(step, fault, hostOf(member, hosts))),
      )
      .map(({ text, isForAll }) => ({ text, member: isForAll ? undefined : member }));
  });
  const requests = [...new Map(steps.map(({ text }) => [String(text), text]))].map(([key, text]) => {
    const members = [...new Set(steps.flatMap((it) => (String(it.text) === key ? (it.member ?? []) : [])))];
    return concatText`${planMessages.onServer({ server: memberNames(members) || planMessages.eachServer })}: ${text}`;
  });
  return [...requests, ...spaceRequests(actions), ...containerRequests(actions)];
}

/** The changes of a configuration that Muster cannot make itself. */
const handEdits = (actions: readonly Action[]) =>
  actions.flatMap((action) => {
    const { kind, member } = action;
    if (kind !== 'writeServerList' && kind !== 'swapFolders' && kind !== 'writeMyid') return [];
    const { script, text } = fileChangeOf(action);
    const request = concatText`${planMessages.onServer({ server: memberName(member) })}: ${text}`;
    return script === null ? { site: member.site, request } : [];
  });

/** A process does not read its configuration again, so these edits come before any stop. The next collection shows them. */
export const fileEditsOf = (actions: readonly Action[]): readonly DisplayText[] =>
  handEdits(actions).flatMap(({ site, request }) =>
    !isContainer(site) && hasKnownFolders(site) ? request : [],
  );

/** A new setting replaces and starts its container, so a person can only prepare it before the service is interrupted. */
function containerRequests(actions: readonly Action[]): readonly DisplayText[] {
  const stopsServing = actions.some(({ kind, member }) => kind === 'stop' && member.state === 'serving');
  const edits = handEdits(actions).flatMap(({ site, request }) => (isContainer(site) ? request : []));
  return stopsServing && edits.length > 0 ? [incidentMessages.prepareEdits, ...edits] : [];
}

/**
 * Asks for space at once if the first start needs it, and the plan frees none. Otherwise the quorum comes first. A
 * running server is stopped before: it may have failed to write an epoch file, and would go on without it.
 */
function spaceRequests(actions: readonly Action[]): readonly DisplayText[] {
  const frees = ({ kind }: Action) => ['purge', 'setAside', 'clear'].includes(kind);
  const checks = actions.filter(
    ({ kind, member }) =>
      kind === 'checkSpace' && member?.hasNoSpace && !actions.some((it) => it.member === member && frees(it)),
  );
  const beforeQuorum = actions.slice(0, actions.findIndex(({ kind }) => kind === 'wait') + 1);
  return checks.some((check) => beforeQuorum.includes(check)) &&
    checks.every(({ member }) => member?.state === 'stopped')
    ? [
        incidentMessages.enlargeVolumes({
          servers: memberNames(checks.flatMap(({ member }) => member ?? [])),
        }),
      ]
    : [];
}
