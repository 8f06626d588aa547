/**
 * Runs a client's `reconfig` as a sequence of membership changes. Additions come first, so the ensemble is
 * never smaller than both its initial and its final size.
 */
import type { ChangeRequest } from '#api/ensemble/changes.ts';
import type { ApiError } from '#api/errors.ts';
import { isFree } from '#control/supervisor/ports.ts';
import type { ReconfigOutcome, ReconfigPlan } from '#engine/member/protocol/member-operations.ts';
import { membershipMessages } from '#i18n/messages/membership.en.ts';
import type { MembershipService } from './membership-service.ts';
import { portInUse } from './refusals.ts';

/** Stops at the first change that fails. */
export async function reconfigure(changes: MembershipService, plan: ReconfigPlan): Promise<ReconfigOutcome> {
  for (const endpoints of plan.joining.filter(({ role }) => role === 'participant')) {
    for (const port of [endpoints.clientPort, endpoints.peerPort]) {
      if (!(await isFree(port)))
        return refusal(portInUse(endpoints.member, membershipMessages.portInUse({ port })));
    }
  }
  for (const request of requestsOf(plan)) {
    const result = await changes.runToCompletion(request);
    if (!result.ok) return refusal(result.error);
    if (result.value.error !== null) return refusal(result.value.error);
  }
  return { kind: 'done' };
}

function requestsOf({ leaving, promoted, joining }: ReconfigPlan): readonly ChangeRequest[] {
  return [
    ...joining.map(
      ({ role, ...endpoints }) => ({ kind: 'add', promote: role === 'participant', endpoints }) as const,
    ),
    ...promoted.map((id) => ({ kind: 'promote', member: id }) as const),
    ...leaving.map((id) => ({ kind: 'remove', member: id }) as const),
  ];
}

/** The ZooKeeper protocol carries only an error code, so the member logs the reason. */
function refusal({ code, what, facts }: ApiError): ReconfigOutcome {
  return { kind: 'refused', error: errorOf(code, facts['reason']), reason: what };
}

function errorOf(
  code: ApiError['code'],
  reason: unknown,
): Extract<ReconfigOutcome, { readonly kind: 'refused' }>['error'] {
  if (code === 'deadline') return 'operationTimeout';
  if (code === 'noQuorum' || reason === 'wouldLoseQuorum' || reason === 'nowhereToHandOver') {
    return 'newConfigNoQuorum';
  }
  const busy = reason === 'changeRunning' || reason === 'changeUnfinished' || reason === 'changing';
  return busy ? 'reconfigInProgress' : 'badArguments';
}
