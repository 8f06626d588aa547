/** Validates a fault request and selects its targets, without side effects. */
import { randomInt } from 'node:crypto';
import type { ApiError } from '../../api/errors.ts';
import type { FaultRequest, FaultTarget } from '../../api/faults.ts';
import { type DisplayText, termText } from '../../base/i18n/message.ts';
import { faultsMessages } from '../../base/i18n/messages/faults.en.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import { createSeededRandom, type SeededRandom } from '../../base/seeded-random.ts';
import { faultCatalogue, isFaultSupported } from '../../fault/catalogue.ts';
import { isFelt } from '../../fault/felt-faults.ts';
import { type Crowd, resolveTarget } from '../../fault/targets.ts';
import { invalidInput } from '../../supervisor/failures.ts';
import { activeFaultOf, type FaultEntry, rowOf } from './fault-entry.ts';
import type { FaultSite } from './fault-site.ts';
import { buried, nobodyBuried } from './zombie.ts';

export interface Asked {
  readonly request: FaultRequest;
  readonly id: string;
  readonly nowMs: number;
}

/** Returns the journal entry to persist before injection. */
export function planFault(site: FaultSite, { request, id, nowMs }: Asked): Result<FaultEntry, ApiError> {
  const { fault, target } = request;
  const row = faultCatalogue[fault.kind];
  if (!isFaultSupported(fault.kind, process.platform))
    return fail(
      invalidInput(
        faultsMessages.unsupportedPlatform({
          platform: process.platform,
          kind: termText(fault.kind),
          description: row.what,
        }),
      ),
    );
  const seed = request.seed ?? String(randomInt(2 ** 32));
  const random = createSeededRandom(seed);
  const crowd = crowdOf(site, fault.kind);
  if (crowd.members.length === 0) return fail(nobodyBuried([]));
  const members = resolveTarget(target, crowd, random.fork('target'));
  if (!members.ok)
    return fail(fault.kind === 'zombie' ? nobodyBuried(crowd.members) : invalidInput(members.error));
  const peers = peersOf(fault, crowd, random.fork('peers'));
  if (!peers.ok) return fail(invalidInput(peers.error));
  const chance = random.fork('chance');
  const struck = members.value.filter(() => chance.chance(request.probability));
  const entry: FaultEntry = {
    record: {
      id,
      request: { ...request, seed },
      members: struck,
      state: 'active',
      injectedAtMs: nowMs,
      endsAtMs: endOf(request, nowMs),
      healedAtMs: null,
      done: [],
      undo: [String(row.undo)],
    },
    peers: peers.value === null ? null : [...peers.value],
    mended: [],
    struck: struck.map((member) => ({ member, launch: site.memberProcesses.get(member)?.launches ?? 0 })),
    owed: [],
  };
  const strikesNothing =
    rowOf(entry).layer === 'links' && struck.length > 0 && !isFelt(activeFaultOf(entry), crowd.members);
  return strikesNothing
    ? fail(invalidInput(faultsMessages.noLinksAffected({ target, kind: termText(fault.kind) })))
    : ok(entry);
}

function crowdOf(
  { memberProcesses, ensembleStore, view }: FaultSite,
  kind: FaultRequest['fault']['kind'],
): Crowd {
  if (kind === 'zombie') {
    const members = [...buried(ensembleStore.path, ensembleStore.record).keys()].sort(
      (one, other) => one - other,
    );
    return { members, voters: members, running: [], leader: null };
  }
  const { members, leader } = view();
  return {
    members: members.map(({ id }) => id),
    voters: members.filter(({ standing }) => standing === 'voter').map(({ id }) => id),
    running: memberProcesses.members
      .filter((member) => !member.isDown && !member.isStill)
      .map(({ id }) => id),
    leader,
  };
}

function peersOf(
  fault: FaultRequest['fault'],
  crowd: Crowd,
  random: SeededRandom,
): Result<readonly number[] | null, DisplayText> {
  const wanted: FaultTarget | null = 'peers' in fault ? fault.peers : null;
  return wanted === null ? ok(null) : resolveTarget(wanted, crowd, random);
}

function endOf({ fault, durationMs }: FaultRequest, nowMs: number): number | null {
  const restartAfterMs = fault.kind === 'stop' ? fault.restartAfterMs : null;
  const ends = [durationMs, restartAfterMs].filter((ms) => ms !== null);
  return ends.length === 0 ? null : nowMs + Math.min(...ends);
}
