/** Validates a fault request and selects its targets, without side effects. */

import { randomInt } from 'node:crypto';
import type { ApiError } from '#api/errors.ts';
import { faultCatalogue, isFaultSupported } from '#api/faults/catalogue.ts';
import type { FaultTarget } from '#api/faults/definition/settings.ts';
import { faultRefusal } from '#api/faults/fault-support.ts';
import type { FaultRecord, FaultRequest } from '#api/faults/faults.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { createSeededRandom, type SeededRandom } from '#base/seeded-random.ts';
import { invalidInput } from '#control/supervisor/failures.ts';
import { isInEffect } from '#engine/fault-injection/effective-faults.ts';
import { resolveTarget, type TargetCandidates } from '#engine/fault-injection/targets.ts';
import type { DisplayText } from '#i18n/message.ts';
import { faultsMessages } from '#i18n/messages/faults.en.ts';
import type { FaultContext } from './fault-context.ts';
import { activeFaultOf, type FaultEntry, metadataOf } from './fault-entry.ts';
import { archivedMembers, noArchive } from './removed-member-processes.ts';

export interface PlanInput {
  readonly request: FaultRequest;
  /** The session that `findClients` has found. Its fault applies on every member, or on none. */
  readonly client: FaultRecord['client'];
  readonly id: string;
  readonly nowMs: number;
}

/** Returns the journal entry to persist before injection. */
export function planFault(
  context: FaultContext,
  { request, client, id, nowMs }: PlanInput,
): Result<FaultEntry, ApiError> {
  const { fault, target } = request;
  const metadata = faultCatalogue[fault.kind];
  if (!isFaultSupported(fault.kind, process.platform))
    return fail(
      invalidInput(
        faultsMessages.unsupportedPlatform({
          platform: process.platform,
          kind: fault.kind,
          description: metadata.texts.what,
        }),
      ),
    );
  const refusal = faultRefusal(context.ensembleStore.engine, fault);
  if (refusal !== null) return fail(invalidInput(refusal));
  const seed = request.seed ?? String(randomInt(2 ** 32));
  const random = createSeededRandom(seed);
  const candidates = candidatesFor(context, fault.kind);
  if (candidates.members.length === 0) return fail(noArchive([]));
  const members = resolveTarget(client === undefined ? target : 'all', candidates, random.fork('target'));
  if (!members.ok)
    return fail(
      fault.kind === 'startRemovedMember' ? noArchive(candidates.members) : invalidInput(members.error),
    );
  const peers = peersOf(fault, candidates, random.fork('peers'));
  if (!peers.ok) return fail(invalidInput(peers.error));
  const chance = random.fork('chance');
  const affectsAll = client && chance.chance(request.probability);
  const affected = members.value.filter(() => affectsAll ?? chance.chance(request.probability));
  const entry: FaultEntry = {
    record: {
      id,
      request: { ...request, seed },
      members: affected,
      ...(client && { client }),
      state: 'active',
      injectedAtMs: nowMs,
      endsAtMs: expiryOf(request, nowMs),
      healedAtMs: null,
      done: [],
      undo: [String(metadata.texts.undo)],
    },
    peers: peers.value === null ? null : [...peers.value],
    mended: [],
    struck: affected.map((member) => ({
      member,
      launch: context.memberProcesses.get(member)?.launches ?? 0,
    })),
    owed: [],
  };
  const affectsNoLink =
    metadataOf(entry).layer === 'links' &&
    affected.length > 0 &&
    !isInEffect(activeFaultOf(entry), candidates.members);
  return affectsNoLink
    ? fail(invalidInput(faultsMessages.noLinksAffected({ target, kind: fault.kind })))
    : ok(entry);
}

function candidatesFor(
  { memberProcesses, ensembleStore, view }: FaultContext,
  kind: FaultRequest['fault']['kind'],
): TargetCandidates {
  if (kind === 'startRemovedMember') {
    const members = [...archivedMembers(ensembleStore.path, ensembleStore.record).keys()].sort(
      (left, right) => left - right,
    );
    return { members, voters: members, running: [], leader: null };
  }
  const { members, leader } = view();
  return {
    members: members.map(({ id }) => id),
    voters: members.filter(({ membership }) => membership === 'voter').map(({ id }) => id),
    running: memberProcesses.members
      .filter((member) => !member.isDown && !member.isSuspended)
      .map(({ id }) => id),
    leader,
  };
}

function peersOf(
  fault: FaultRequest['fault'],
  candidates: TargetCandidates,
  random: SeededRandom,
): Result<readonly number[] | null, DisplayText> {
  const target: FaultTarget | null = 'peers' in fault ? fault.peers : null;
  return target === null ? ok(null) : resolveTarget(target, candidates, random);
}

function expiryOf({ fault, durationMs }: FaultRequest, nowMs: number): number | null {
  const restartAfterMs = fault.kind === 'stop' ? fault.restartAfterMs : null;
  const durations = [durationMs, restartAfterMs].filter((ms) => ms !== null);
  return durations.length === 0 ? null : nowMs + Math.min(...durations);
}
