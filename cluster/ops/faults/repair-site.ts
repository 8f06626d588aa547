/** What somebody on site mends without knowing what was injected: a cable, a disk, a clock, a configuration. */
import type { ApiError } from '../../api/errors.ts';
import type { SiteRepair } from '../../api/faults.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { MemberFaults } from '../../fault/member-faults.ts';
import { unknownMember } from '../../supervisor/failures.ts';
import { rowOf } from './fault-entry.ts';
import type { FaultInHand } from './fault-in-hand.ts';
import type { FaultSite } from './fault-site.ts';
import { endLoad } from './harmful-loads.ts';
import { correct, start } from './undo.ts';

/** How it is called, and what a member feels of it; null: nothing that `MemberFaults` tells. */
const places: Readonly<
  Record<SiteRepair['what'], { readonly name: DisplayText; readonly part: keyof MemberFaults | null }>
> = {
  links: { name: 'links', part: 'links' },
  clientLinks: { name: faultsMessages.linksClients, part: 'clients' },
  disk: { name: 'disk', part: 'disk' },
  clock: { name: 'clock', part: 'clock' },
  configuration: { name: 'configuration', part: null },
  load: { name: 'load', part: null },
  strays: { name: faultsMessages.processOnDirectory, part: null },
};

interface Repair {
  readonly request: SiteRepair;
  /** The faults that are active. */
  readonly hands: readonly FaultInHand[];
  /** Tells the members what they feel now. */
  readonly spread: () => Promise<void>;
}

/** Names each place where something was wrong, and no more. */
export async function repairSite(
  site: FaultSite,
  { request: { what, member }, hands, spread }: Repair,
): Promise<Result<{ readonly mended: DisplayText[] }, ApiError>> {
  const { memberProcesses } = site;
  const concerned = hands.filter(({ entry }) => rowOf(entry).site === what);
  // A stray process speaks for a member that need not be there any more.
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
  return ok({ mended: wrong.map((id) => faultsMessages.member2({ name, id })) });
}

/** What members do not feel by `MemberFaults`; returns where something was wrong. */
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

/** The members that had something wrong in their configuration. */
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
    // A member that was added by mistake is one like any other now.
    const added = hand.entry.owed.filter(({ kind, member }) => kind === 'takeOut' && member === step.member);
    hand.settle(step, ...added);
    // One that refused to start with the mistake has nothing more in its way.
    for (const due of hand.entry.owed.filter(({ member }) => member === step.member)) {
      if (due.kind !== 'start') continue;
      const started = await start(site.memberProcesses, due);
      if (!started.ok) return started;
      hand.settle(due);
    }
  }
  return ok(found);
}

/** Whose old directories had a process. */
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
