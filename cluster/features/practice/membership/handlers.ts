/** Command handlers for membership changes. */

import type { Handlers } from '#control/console-server/handlers.ts';
import type { MembershipService } from './membership-service.ts';

export function membershipHandlers(
  changes: Pick<MembershipService, 'plan' | 'beginSoon' | 'resume' | 'abandon'>,
) {
  return {
    'change.plan': async ({ change }) => changes.plan(change),
    'change.start': ({ change }) => changes.beginSoon(change),
    'change.continue': async () => changes.resume(),
    'change.abort': async () => changes.abandon(),
  } satisfies Handlers;
}
