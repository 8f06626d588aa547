/** The end of a disk that lies: the power fails, and what it had not written is lost. */

import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';
import { endProcess, startAgain } from './strike-processes.ts';

/** Strikes those whose disk still lies; `spread` tells the members, whose disks are honest from here on. */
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
    if (!outcome.ok) hand.did(faultsMessages.powerDidNot({ what: outcome.error.what }));
  hand.mend(lying.map(({ id }) => id));
  await spread();
  if (fault.kind !== 'lieAboutSync' || fault.leave === 'down') return;
  await Promise.all(lying.map((member) => startAgain(hand, member)));
}
