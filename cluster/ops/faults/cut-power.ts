/** The simulated power failure that ends a `lieAboutSync` fault and loses the unsynced writes. */

import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';
import { endProcess, startAgain } from './strike-processes.ts';

/** Kills the members that are still affected, then clears their disk fault through `propagate`. */
export async function cutPower(
  site: FaultSite,
  hand: FaultInHand,
  spread: () => Promise<unknown>,
): Promise<void> {
  const { fault } = hand.entry.record.request;
  const lying = site.memberProcesses.members.filter(
    ({ id }) => hand.members.includes(id) && !hand.entry.mended.includes(id),
  );
  const ended = await Promise.all(lying.map((member) => endProcess(site, hand, { member, how: 'kill' })));
  for (const outcome of ended)
    if (!outcome.ok) hand.did(faultsMessages.powerCutFailed({ reason: outcome.error.what }));
  hand.mend(lying.map(({ id }) => id));
  await spread();
  if (fault.kind !== 'lieAboutSync' || fault.leave === 'down') return;
  await Promise.all(lying.map((member) => startAgain(hand, member)));
}
