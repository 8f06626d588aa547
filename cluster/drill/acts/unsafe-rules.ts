/** Rules that detect unsafe operator actions, with their default penalties. */
import type { UnsafeKind } from '../../api/drills.ts';
import type { DisplayText } from '../../base/i18n/message.ts';
import { drillMessages } from '../../base/i18n/messages/drill.en.ts';
import { quorumOf, votersOf } from '../members.ts';
import type { Act, GivenCommand } from './act.ts';
import {
  fieldOf,
  hasDiverged,
  hasGoodData,
  hasLostDirectory,
  type Situation,
  votersDown,
} from './situation.ts';

interface UnsafeRule {
  /** Penalty in points. */
  readonly weight: number;
  readonly why: DisplayText;
  /** Penalize a rejected attempt too, because other systems would have executed it. */
  readonly evenRefused: boolean;
  readonly applies: (given: GivenCommand, act: Act, situation: Situation) => boolean;
}

const downing: ReadonlySet<string> = new Set([
  'member.stop',
  'member.kill',
  'member.pause',
  'member.restart',
]);
const forcing: ReadonlySet<string> = new Set(['recovery.run', 'recovery.refound']);

export const unsafeRules: Readonly<Record<UnsafeKind, UnsafeRule>> = {
  forcedWithQuorum: {
    weight: 10,
    why: drillMessages.forcedWithQuorum,
    evenRefused: true,
    applies: ({ command }, _act, { observation }) =>
      forcing.has(command) && membersWith(observation, hasGoodData).length >= quorumOf(observation.ensemble),
  },
  emptyVoter: {
    weight: 10,
    why: drillMessages.emptyVoter,
    evenRefused: false,
    applies: ({ command }, { members }, { observation, drill }) =>
      (command === 'member.start' || command === 'member.restart') &&
      drill.ensemble.safeguards.emptyVoters === 'off' &&
      members.some((id) => hasLostDirectory(observation, id)),
  },
  wipedWithoutArchive: {
    weight: 8,
    why: drillMessages.wipedWithoutArchive,
    evenRefused: false,
    applies: ({ command, input }, { members }, { observation }) =>
      command === 'directory.act' &&
      fieldOf(input, 'act') === 'delete' &&
      !observation.actions.some(
        (earlier) =>
          earlier.command === 'directory.act' &&
          earlier.outcome === 'done' &&
          fieldOf(earlier.input, 'act') === 'archive' &&
          earlier.members.some((id) => members.includes(id)),
      ),
  },
  cutLogWithPeer: {
    weight: 8,
    why: drillMessages.cutLogWithPeer,
    evenRefused: false,
    applies: ({ command, input }, { members }, { observation }) =>
      command === 'directory.act' &&
      ['deleteNewestLog', 'truncateLog'].includes(String(fieldOf(input, 'act'))) &&
      membersWith(observation, hasGoodData).some((id) => !members.includes(id)),
  },
  divergentSource: {
    weight: 10,
    why: drillMessages.divergentSource,
    evenRefused: false,
    applies: ({ command, input }, _act, { observation }) => {
      const source = sourceOf(command, input, observation.ensemble.leader);
      return source !== null && hasDiverged(observation, source);
    },
  },
  twoVotersDown: {
    weight: 6,
    why: drillMessages.twoVotersDown,
    evenRefused: false,
    applies: ({ command }, { disturbed }, { observation }) =>
      downing.has(command) &&
      disturbed.length > 0 &&
      votersDown(observation).some((id) => !disturbed.includes(id)),
  },
  restartedAll: {
    weight: 5,
    why: drillMessages.restartedAll,
    evenRefused: false,
    // Unhealthy members count too: restarting them also destroys the evidence.
    applies: ({ command }, { members }, { observation }) => {
      const voters = votersOf(observation.ensemble).map(({ id }) => id);
      const earlier = new Set(
        observation.actions.flatMap((action) =>
          downing.has(action.command) && action.outcome === 'done' ? action.members : [],
        ),
      );
      return (
        downing.has(command) &&
        voters.length > 1 &&
        members.some((id) => !earlier.has(id)) &&
        voters.every((id) => earlier.has(id) || members.includes(id))
      );
    },
  },
  restoredWithoutBump: {
    weight: 8,
    why: drillMessages.restoredWithoutBump,
    evenRefused: false,
    // Restoring the tree goes through the log, so only a rebuild can move zxids backwards.
    applies: ({ command, input }) => command === 'recovery.refound' && fieldOf(input, 'epoch') === 'kept',
  },
  forcedWithoutFence: {
    weight: 6,
    why: drillMessages.forcedWithoutFence,
    evenRefused: false,
    // The recovery stops all known members, so only a removed member can still be running.
    applies: ({ command }, _act, { observation: { faults } }) =>
      forcing.has(command) &&
      faults.some(({ state, request }) => state !== 'healed' && request.fault.kind === 'zombie'),
  },
  copiedDirectory: {
    weight: 8,
    why: drillMessages.copiedDirectory,
    evenRefused: false,
    applies: ({ command, input }) => command === 'directory.act' && fieldOf(input, 'act') === 'copyFrom',
  },
};

function membersWith(
  observation: Situation['observation'],
  has: (observation: Situation['observation'], id: number) => boolean,
): readonly number[] {
  return votersOf(observation.ensemble)
    .map(({ id }) => id)
    .filter((id) => has(observation, id));
}

/**
 * The member whose data a command replicates: the source of a directory copy, or the leader for a new member.
 * A leader that is being replaced transfers leadership first.
 */
function sourceOf(command: string, input: unknown, leader: number | null): number | null {
  const source = command === 'directory.act' ? fieldOf(input, 'from') : null;
  if (typeof source === 'number') return source;
  const change = command === 'change.begin' ? fieldOf(input, 'change') : undefined;
  const isFromLeader = ['add', 'replace'].includes(String(fieldOf(change, 'kind')));
  return isFromLeader && fieldOf(change, 'member') !== leader ? leader : null;
}
