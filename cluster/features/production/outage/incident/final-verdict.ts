/** The part of the verification that needs the running servers: they commit, name the members, and would start again. */

import type { Outcome } from '#api/errors.ts';
import type { RunEnding } from '#api/outage/incidents.ts';
import { fail, ok } from '#base/result.ts';
import { type DisplayText, joinText } from '#i18n/message.ts';
import { incidentMessages as messages } from '#i18n/messages/incident.en.ts';
import { planMessages } from '#i18n/messages/plan.en.ts';
import { verdictMessages } from '#i18n/messages/verdict.en.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import { judgeEndState, type ServerStart } from '../diagnosis/next-start/end-state.ts';
import { awaitingRenewedCertificate } from '../diagnosis/rules/expired-certificate.ts';
import type { Host } from '../hosts/host.ts';
import { memberName } from '../repair-plan/names.ts';
import { isListed, isServing } from '../repair-plan/predicates.ts';
import type { Site } from '../repair-plan/site.ts';
import type { Member, RepairSituation } from '../repair-plan/situation.ts';
import { givenUpTexts, hasUnexplainedAbsence, verdictText } from '../repair-plan/verification.ts';
import type { ClientAccess } from '../runner/client-access.ts';
import type { CommitResult } from '../runner/commit-test.ts';
import { hostOf } from '../runner/step-runner.ts';
import { stepsWithoutFault } from './next-steps.ts';
import { judgeServedLists, type ListVerdict } from './served-lists.ts';
import { formerDataDirs, inactiveUnits, servedTree, unreachableByClients } from './served-state.ts';

export interface LiveChecks {
  readonly hosts: readonly Host[];
  /** The servers are local copies, whose addresses and folders mean nothing to the operator. */
  readonly isRehearsal?: boolean;
  testCommit(host: Host, site: Site): Promise<CommitResult>;
  probeAccess(member: Member): Outcome<ClientAccess>;
  /** Resolves to the lines of `/zookeeper/config`, or to null if the server rejects the read. */
  readServedList(host: Host, site: Site): Outcome<readonly string[] | null>;
  /** Whether each member would start again. */
  judgeStarts(examined: Examination): Promise<readonly ServerStart[]>;
}

/** `stalled` names the servers that the next plan must restart. `text` is the verdict's sentence if there is none. */
export async function testCommits(
  { members }: RepairSituation,
  { hosts, testCommit }: LiveChecks,
): Promise<{ readonly stalled: readonly string[]; readonly text: DisplayText }> {
  const results = await Promise.all(
    members
      .filter((member) => isServing(member) && isListed(member))
      .flatMap((member) => {
        const host = hostOf(member, hosts);
        return host === undefined ? [] : testCommit(host, member.site).then((it) => ({ ...it, member }));
      }),
  );
  const stalled = results.flatMap(({ kind, member }) => (kind === 'stalled' ? member : []));
  // Every transaction passes through the leader.
  const leaders = stalled.filter(({ isLeader }) => isLeader);
  const untested = results.flatMap((it) => ('reason' in it ? it : []));
  const server = joinText(
    untested.map(({ member }) => memberName(member)),
    ', ',
  );
  return {
    stalled: (leaders.length > 0 ? leaders : stalled).map(({ site }) => site.name),
    text:
      untested.length === 0
        ? messages.commits
        : messages.commitUntested({ server, reason: untested[0]?.reason }),
  };
}

interface Findings {
  readonly commits: DisplayText;
  /** What a person must still do about the faults that remain. */
  readonly advice: readonly DisplayText[];
  /** The incident has changed a server. */
  readonly hasChanges: boolean;
  /** The names of the servers that this run has started. */
  readonly started: readonly string[];
}

interface Verdict extends RunEnding {
  /** The servers that must be restarted first. The list is empty if no restart helps. */
  readonly restart?: readonly string[];
}

/** The copies of a rehearsal keep the list of their originals, which is among its stated differences. */
async function checkServedLists(
  { context, ensemble }: Examination,
  checks: LiveChecks,
): Promise<ListVerdict> {
  const members = checks.isRehearsal ? [] : context.members.filter((it) => isServing(it) && isListed(it));
  const lists = members.flatMap(async (member) => {
    const host = hostOf(member, checks.hosts);
    if (host === undefined) return [];
    const read = await checks.readServedList(host, member.site);
    if (read.ok && read.value !== null) return { member, read: ok(read.value) };
    return { member, read: fail(read.ok ? verdictMessages.noSessionForList : read.error.what) };
  });
  return judgeServedLists((await Promise.all(lists)).flat(), ensemble);
}

/** A server that was stopped has no process to compare with, so only its peers show that the files have changed. */
function startedWithChanges(
  starts: readonly ServerStart[],
  started: readonly string[],
): readonly DisplayText[] {
  const hasUntestedChange = starts.some(({ obstacles }) =>
    obstacles.some(({ kind, isConfirmable }) => kind === 'configuration' && isConfirmable),
  );
  return hasUntestedChange && started.length > 0
    ? [verdictMessages.startedWithChanges({ servers: started.join(', ') })]
    : [];
}

/** Call it only if the data is verified and no server has stalled. */
export async function finalVerdict(
  examined: Examination,
  { commits, advice, hasChanges, started }: Findings,
  checks: LiveChecks,
): Promise<Verdict> {
  const { context, repair, ensemble } = examined;
  const { judgeStarts, isRehearsal } = checks;
  const lists = await checkServedLists(examined, checks);
  if (lists.wrong.length > 0) {
    const isStandalone = context.topology === 'standalone';
    const remedy = isStandalone ? verdictMessages.rewriteForList : verdictMessages.restartForList;
    return {
      outcome: 'waiting',
      texts: [joinText([planMessages.notVerified, ...lists.texts], ' '), ...givenUpTexts(context), remedy],
      restart: isStandalone ? [] : lists.wrong.map(({ site }) => site.name),
    };
  }
  const starts = await judgeStarts(examined);
  const endState = judgeEndState(starts);
  const isCompared = context.earlier !== null || context.omitted.length > 0;
  const intact = hasChanges ? messages.intact : messages.nothingToRepair;
  const unreachable = unreachableByClients(ensemble);
  const hasCause = repair !== null || unreachable.length > 0;
  const verdict = verdictText(context, endState, {
    commits,
    hasCause,
    ...(!isCompared && { heading: intact }),
  });
  const served = isRehearsal
    ? []
    : [...servedTree(ensemble), ...formerDataDirs(ensemble), ...inactiveUnits(ensemble)];
  const texts = [
    verdict,
    ...startedWithChanges(starts, started),
    ...lists.texts,
    ...served,
    ...advice,
    ...unreachable,
  ];
  if (!endState.canRestart || hasUnexplainedAbsence(context))
    return { outcome: 'waiting', texts: [...texts, messages.repeatCommand] };
  // A follower was started, and some programs still exceed their connection limit. The outage is over. Without a
  // repair, such a fault is the only known reason for the incident, which therefore stays open.
  const concernsOnlyClients =
    unreachable.length === 0 &&
    context.faults.every(
      ({ affects, needsData }) => !needsData && (affects === 'requests' || affects === 'client'),
    );
  const renewed = awaitingRenewedCertificate(ensemble);
  if (renewed.length > 0) {
    const remedy = verdictMessages.restartForCertificate({ servers: renewed.join(', ') });
    return { outcome: 'waiting', texts: [...texts, remedy], restart: renewed };
  }
  if (hasCause && !(hasChanges && concernsOnlyClients))
    return { outcome: 'waiting', texts, ...(advice.length + unreachable.length === 0 && { restart: [] }) };
  if (hasCause) return { outcome: 'verified', texts };
  const foundNothing = !hasChanges && !isCompared;
  return { outcome: 'verified', texts: [...texts, ...(foundNothing ? stepsWithoutFault(examined) : [])] };
}
