/**
 * Implements `site.repair`, which simulates an on-site repair of a cable, disk, clock or configuration. The
 * operator names a component and does not need to know which fault was injected.
 */
import type { ApiError } from '../../api/errors.ts';
import type { SiteRepair } from '../../api/faults.ts';
import { type DisplayText, termText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { MemberFaults } from '../../fault/member-faults.ts';
import { unknownMember } from '../../supervisor/failures.ts';
import { rowOf } from './fault-entry.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';
import { endLoad } from './harmful-loads.ts';
import { correct, start } from './undo.ts';

/** Each component's display name and its `MemberFaults` field, if it has one. */
const places: Readonly<
  Record<SiteRepair['what'], { readonly name: DisplayText; readonly part: keyof MemberFaults | null }>
> = {
  links: { name: termText('links'), part: 'links' },
  clientLinks: { name: faultsMessages.clientLinks, part: 'clients' },
  disk: { name: termText('disk'), part: 'disk' },
  clock: { name: termText('clock'), part: 'clock' },
  configuration: { name: termText('configuration'), part: null },
  load: { name: termText('load'), part: null },
  strays: { name: faultsMessages.strayProcess, part: null },
};

interface Repair {
  readonly request: SiteRepair;
  readonly hands: readonly FaultInHand[];
  /** Sends the updated faults to the members. */
  readonly spread: () => Promise<void>;
}

/** Returns the repaired components without revealing the faults. */
export async function repairSite(
  site: FaultSite,
  { request: { what, member }, hands, spread }: Repair,
): Promise<Result<{ readonly mended: DisplayText[] }, ApiError>> {
  const { memberProcesses } = site;
  const concerned = hands.filter(({ entry }) => rowOf(entry).site === what);
  // A stray process can have the ID of a removed member.
  const all = new Set([
    ...memberProcesses.ids,
    ...(what === 'strays' ? concerned.flatMap(({ members }) => members) : []),
  ]);
  if (member !== null && !all.has(member)) return fail(unknownMember(member));
  const ids = member === null ? [...all] : [member];
  const { name, part } = places[what];
  const felt = (id: number): string =>
    part === null ? '' : JSON.stringify(memberProcesses.faultsOf(id)[part]);
  const before = new Map(ids.map((id) => [id, felt(id)]));
  const corrected = new Set<number>();
  for (const hand of concerned) {
    const outcome = await mendByHand(site, hand, { what, ids });
    if (!outcome.ok) return outcome;
    for (const id of outcome.value) corrected.add(id);
    hand.mend(ids);
  }
  await spread();
  const wrong = ids.filter((id) => corrected.has(id) || felt(id) !== before.get(id));
  return ok({ mended: wrong.map((id) => faultsMessages.repairedComponent({ name, id })) });
}

/** Repairs the faults that `MemberFaults` does not represent. Returns the repaired members. */
async function mendByHand(
  site: FaultSite,
  hand: FaultInHand,
  { what, ids }: { readonly what: SiteRepair['what']; readonly ids: readonly number[] },
): Promise<Result<readonly number[], ApiError>> {
  if (what === 'configuration') return correctAll(site, hand, ids);
  if (what === 'strays') return endStrays(site, hand, ids);
  if (what !== 'load' || !hand.members.some((id) => ids.includes(id))) return ok([]);
  return ok((await endLoad(site, hand)) ? hand.members : []);
}

/** Returns the members that were misconfigured. */
async function correctAll(
  site: FaultSite,
  hand: FaultInHand,
  ids: readonly number[],
): Promise<Result<readonly number[], ApiError>> {
  const found: number[] = [];
  const mistakes = hand.entry.owed.filter(({ kind, member }) => kind === 'correct' && ids.includes(member));
  for (const step of mistakes) {
    const corrected = await correct(site, hand, step.member);
    if (!corrected.ok) return corrected;
    if (corrected.value !== null) found.push(step.member);
    // Once it is reachable, a member that the fault added stays in the ensemble.
    const added = hand.entry.owed.filter(({ kind, member }) => kind === 'takeOut' && member === step.member);
    hand.settle(step, ...added);
    // Start the member if the misconfiguration prevented that.
    for (const due of hand.entry.owed.filter(({ member }) => member === step.member)) {
      if (due.kind !== 'start') continue;
      const started = await start(site.memberProcesses, due);
      if (!started.ok) return started;
      hand.settle(due);
    }
  }
  return ok(found);
}

/** Returns the member IDs of the stopped processes. */
async function endStrays(
  { zombies }: FaultSite,
  hand: FaultInHand,
  ids: readonly number[],
): Promise<Result<readonly number[], ApiError>> {
  const strays = hand.entry.owed.filter(({ kind, member }) => kind === 'endZombie' && ids.includes(member));
  for (const step of strays) {
    await zombies.end(hand, step.member);
    hand.settle(step);
  }
  return ok(strays.map(({ member }) => member));
}
