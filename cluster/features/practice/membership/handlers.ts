/** Command handlers for membership changes. */

import type { Handlers } from '#control/console-server/handlers.ts';
import type { MembershipService } from './membership-service.ts';

export function membershipHandlers(
  changes: Pick<MembershipService, 'plan' | 'startSoon' | 'resume' | 'abort'>,
) {
  return {
    'change.plan': async ({ change }) => changes.plan(change),
    'change.start': ({ change }) => changes.startSoon(change),
    'change.continue': async () => changes.resume(),
    'change.abort': async () => changes.abort(),
  } satisfies Handlers;
}
