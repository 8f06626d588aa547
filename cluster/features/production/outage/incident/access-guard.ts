/** Keeps a recovery from stopping a second server, or ending, after a restarted one has locked clients out. */

import { joinText } from '#i18n/message.ts';
import { restartMessages } from '#i18n/messages/restart.en.ts';
import type { Examination } from '../diagnosis/analysis/analyze.ts';
import type { Loss } from '../repair-plan/actions.ts';
import { shortId } from '../repair-plan/losses.ts';
import { writePlan } from '../repair-plan/plan.ts';
import { withoutRepair } from '../repair-plan/procedures/gather-evidence.ts';
import type { Member } from '../repair-plan/situation.ts';
import { findLostAccess } from '../runner/client-access.ts';
import { type Attempt, errorProblem, refused } from '../runner/problem.ts';
import type { LiveChecks } from './final-verdict.ts';
import type { Incident } from './incident-folder.ts';

interface Guard extends Pick<LiveChecks, 'probeAccess'> {
  readonly incident: Incident;
  readonly confirmed: readonly string[];
}

/** Returns the first loss on these serving members that nobody has accepted. */
export async function findAccessLoss(
  serving: readonly Member[],
  guard: Guard,
): Promise<(Loss & { readonly member: Member }) | undefined> {
  const { incident, confirmed, probeAccess } = guard;
  for (const member of serving) {
    const { [member.site.name]: before, ...accessBefore } = incident.state.accessBefore;
    if (before === undefined) continue;
    const lost = await findLostAccess(member.site.name, before, () => probeAccess(member));
    const id = shortId('access', ...lost.map(({ key }) => key));
    if (lost.length > 0 && !confirmed.includes(id))
      return { id, texts: lost.map(({ text }) => text), ranges: [], member };
    incident.update({ accessBefore });
  }
  return undefined;
}

/** Checks the members that the plan has restarted so far, and records what clients can do on the next one. */
export async function guardStop(member: Member, restarted: readonly Member[], guard: Guard): Attempt {
  const loss = await findAccessLoss(restarted, guard);
  if (loss !== undefined) return refused(joinText(loss.texts, ' '));
  const access = await guard.probeAccess(member);
  if (!access.ok) return errorProblem(access.error);
  guard.incident.update({
    accessBefore: { [member.site.name]: access.value, ...guard.incident.state.accessBefore },
  });
  return null;
}

/** Replaces the plan with the question about that loss. */
export function blockedByAccess(examined: Examination, { id, texts, ranges }: Loss): Examination {
  const { context, diagnosis } = examined;
  const { givenUp, confirmed } = context;
  const loss = { id, texts, ranges, remedy: restartMessages.restoreAccess };
  const question = { decision: 'confirmAccess', loss, confirm: loss.id, givenUp, confirmed } as const;
  const repair = { ...withoutRepair('blocked', context), ...question };
  return {
    ...examined,
    repair,
    diagnosis: { ...diagnosis, isVerified: false, plan: writePlan(repair, context) },
  };
}
