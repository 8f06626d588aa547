/**
 * Determines from one check which servers still run with the old settings, and which servers run with
 * the new ones. It reads only the servers' state, so it does not matter who has restarted them, or in how many commands.
 */
import type { CheckedServer, RestartObstacle } from '#api/outage/restart-check.ts';
import { anySetting } from '../../diagnosis/next-start/obstacle.ts';
import { isServing } from '../../repair-plan/predicates.ts';
import type { Member } from '../../repair-plan/situation.ts';
import type { CheckedEnsemble } from './restart-environment.ts';

/** The effect on the clients is also unknown for a change that is certain, such as the loss of a security flag. */
const isDoubt = ({ kind, safe, isConfirmable, keepsAccess }: RestartObstacle) =>
  isConfirmable && !keepsAccess && (safe === 'unknown' || kind === 'configuration');

export const hasUnknownChange = ({ obstacles }: CheckedServer): boolean => obstacles.some(isDoubt);

export const verdictOf = ({ site }: Member, { check }: CheckedEnsemble): CheckedServer | undefined =>
  check.servers.find(({ name }) => name === site.name);

/** The changes of unknown effect that the next start of this server applies. */
export const doubtsOf = (member: Member, checked: CheckedEnsemble): readonly RestartObstacle[] =>
  verdictOf(member, checked)?.obstacles.filter(isDoubt) ?? [];

export const hasPendingChange = (member: Member, checked: CheckedEnsemble): boolean =>
  (verdictOf(member, checked)?.pendingChanges.length ?? 0) > 0;

const inputsOf = ({ site }: Member, { processes }: CheckedEnsemble) => processes.get(site.name)?.inputs;

/** Any TLS connection, also one of Muster's, could make this process load its pending change. */
export const mayLoadChange = (member: Member, checked: CheckedEnsemble): boolean =>
  inputsOf(member, checked)?.mayLoadNewStores === true;

/** After a second edit, a server that already runs with the first has a pending change again, like those that do not. */
function mayRunWithEarlierEdit(peer: Member, member: Member, checked: CheckedEnsemble): boolean {
  const rejectedBy = ({ site }: Member) =>
    checked.rejections.flatMap((it) =>
      it.server === site.name && it.isRecent && it.isOfProcess ? it.cause : [],
    );
  return (
    rejectedBy(peer).some((cause) => !rejectedBy(member).includes(cause)) ||
    hasStartedSinceFirstEdit(peer, member, checked)
  );
}

function hasStartedSinceFirstEdit(peer: Member, member: Member, checked: CheckedEnsemble): boolean {
  const [own, theirs] = [inputsOf(member, checked), inputsOf(peer, checked)];
  if (own === undefined || theirs === undefined || !hasPendingChange(member, checked)) return false;
  return (
    own.startedAtSeconds < own.firstChangedAtSeconds && own.firstChangedAtSeconds < theirs.startedAtSeconds
  );
}

/** The settings in doubt, and the other doubts. Their texts can name paths of one host, so their keys stand for them. */
function topicsOf(member: Member, checked: CheckedEnsemble) {
  const doubts = doubtsOf(member, checked);
  return {
    settings: doubts.flatMap(({ settings }) => settings ?? []),
    others: doubts.flatMap(({ settings, what }) =>
      settings ? [] : typeof what === 'string' ? what : what.key,
    ),
  };
}

/**
 * Whether the process of `peer` lacks every unknown change of `member`. A peer that lacks only some of them already runs
 * with the others. A doubt without a pending change, such as a file that Muster cannot read, outlasts a restart. It
 * therefore counts only on a server that is `waiting` for its restart.
 */
export function runsAsBefore(
  peer: Member,
  { member, waiting }: { readonly member: Member; readonly waiting: readonly Member[] },
  checked: CheckedEnsemble,
): boolean {
  const [own, theirs] = [topicsOf(member, checked), topicsOf(peer, checked)];
  // Without an earlier copy on one side, the edits of the two configurations cannot be told apart.
  const mayBeSame = theirs.settings.length > 0 && [...own.settings, ...theirs.settings].includes(anySetting);
  return (
    (mayBeSame || own.settings.every((it) => theirs.settings.includes(it))) &&
    own.others.every((it) => theirs.others.includes(it)) &&
    (hasPendingChange(peer, checked) || waiting.includes(peer)) &&
    !mayLoadChange(peer, checked) &&
    !mayRunWithEarlierEdit(peer, member, checked)
  );
}

/**
 * The other servers that already run with the pending change of this one. Their files have changed since it started.
 * They were restarted after its own edit, or have the same settings if each server was edited just before its restart.
 * After a second edit, they include those that have started between the two.
 */
export function serversWithChangeOf(member: Member, checked: CheckedEnsemble): readonly Member[] {
  const own = inputsOf(member, checked);
  if (own === undefined || !hasPendingChange(member, checked)) return [];
  return checked.context.members.filter((peer) => {
    const theirs = inputsOf(peer, checked);
    if (theirs === undefined || !isServing(peer)) return false;
    if (hasPendingChange(peer, checked))
      return (
        own.firstChangedAtSeconds < own.changedAtSeconds && hasStartedSinceFirstEdit(peer, member, checked)
      );
    const hasSame = theirs.startedAtSeconds > own.changedAtSeconds || theirs.settings === own.settings;
    return hasSame && theirs.changedAtSeconds > own.startedAtSeconds;
  });
}
