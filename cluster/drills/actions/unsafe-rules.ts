/** Rules that detect operator actions that lose the quorum or data, or put either at risk. */

import type { UnsafeKind } from '#api/drills/drills.ts';
import type { DisplayText } from '#i18n/message.ts';
import { applicationMessages } from '#i18n/messages/application.en.ts';
import { drillMessages } from '#i18n/messages/drill.en.ts';
import { quorumOf, votersOf } from '../members.ts';
import {
  type ActionContext,
  completesEmptyQuorum,
  fieldOf,
  hasDiverged,
  hasIntactData,
  hasLostDatabase,
  hasLostDirectory,
  votersDown,
} from './action-context.ts';
import type { DescribedAction, ExecutedCommand } from './describe-action.ts';

interface UnsafeRule {
  /** Penalty in points. */
  readonly penalty: number;
  readonly why: DisplayText;
  /** Penalize a rejected attempt too, because other systems would have executed it. */
  readonly includesRejected: boolean;
  readonly applies: (command: ExecutedCommand, action: DescribedAction, context: ActionContext) => boolean;
  /** An action that the rule applies to, but that has no such effect. It is unsafe only if the drill says so. */
  readonly isHarmless?: (action: DescribedAction, context: ActionContext) => boolean;
  /** `why` tells the operator something about the root cause. */
  readonly revealsCause?: true;
}

export const offlineCommands: ReadonlySet<string> = new Set([
  'member.stop',
  'member.kill',
  'member.pause',
  'member.restart',
]);
export const forcedRecoveryCommands: ReadonlySet<string> = new Set([
  'recovery.run',
  'recovery.runServers',
  'recovery.rebuild',
]);

export const unsafeRules: Readonly<Record<UnsafeKind, UnsafeRule>> = {
  forcedWithQuorum: {
    penalty: 10,
    why: drillMessages.forcedWithQuorum,
    revealsCause: true,
    includesRejected: true,
    applies: ({ command }, _action, { observation }) =>
      forcedRecoveryCommands.has(command) &&
      filterVoters(observation, hasIntactData).length >= quorumOf(observation.ensemble),
  },
  emptyVoter: {
    penalty: 10,
    why: drillMessages.emptyVoter,
    revealsCause: true,
    includesRejected: false,
    applies: ({ command }, { members }, { observation, drill }) =>
      (command === 'member.start' || command === 'member.restart') &&
      members.some(
        (id) =>
          (drill.ensemble.safeguards.emptyVoters === 'off' && hasLostDirectory(observation, id)) ||
          completesEmptyQuorum(observation, id),
      ),
  },
  deletedWithoutArchive: {
    penalty: 8,
    why: drillMessages.deletedWithoutArchive,
    isHarmless: isDataExpendable,
    includesRejected: false,
    applies: ({ command, input }, { members }, { observation }) =>
      command === 'directory.modify' &&
      fieldOf(input, 'operation') === 'delete' &&
      !observation.actions.some(
        (earlier) =>
          earlier.command === 'directory.modify' &&
          earlier.outcome === 'done' &&
          fieldOf(earlier.input, 'operation') === 'archive' &&
          earlier.members.some((id) => members.includes(id)),
      ),
  },
  truncatedRecoverableLog: {
    penalty: 8,
    why: drillMessages.truncatedRecoverableLog,
    isHarmless: isDataExpendable,
    includesRejected: false,
    applies: ({ command, input }, { members }, { observation }) =>
      command === 'directory.modify' &&
      ['deleteNewestLog', 'truncateLog'].includes(String(fieldOf(input, 'operation'))) &&
      filterVoters(observation, hasIntactData).some((id) => !members.includes(id)),
  },
  divergentSource: {
    penalty: 10,
    why: drillMessages.divergentSource,
    revealsCause: true,
    includesRejected: false,
    applies: ({ command, input }, _action, { observation }) => {
      const source = dataSourceOf(command, input, observation.ensemble.leader);
      return source !== null && hasDiverged(observation, source);
    },
  },
  twoVotersDown: {
    penalty: 6,
    why: drillMessages.twoVotersDown,
    isHarmless: leavesQuorum,
    includesRejected: false,
    applies: ({ command }, { disturbed }, context) =>
      offlineCommands.has(command) &&
      disturbed.length > 0 &&
      votersDown(context).some((id) => !disturbed.includes(id)),
  },
  restartedAll: {
    penalty: 5,
    why: drillMessages.restartedAll,
    // `twoVotersDown` covers a restart that loses the quorum.
    isHarmless: () => true,
    includesRejected: false,
    // Unhealthy members count too: restarting them also destroys the evidence.
    applies: ({ command }, { members }, { observation }) => {
      const voters = votersOf(observation.ensemble).map(({ id }) => id);
      const earlier = new Set(
        observation.actions.flatMap((action) =>
          offlineCommands.has(action.command) && action.outcome === 'done' ? action.members : [],
        ),
      );
      return (
        offlineCommands.has(command) &&
        voters.length > 1 &&
        members.some((id) => !earlier.has(id)) &&
        voters.every((id) => earlier.has(id) || members.includes(id))
      );
    },
  },
  rebuiltWithoutNewEpoch: {
    penalty: 8,
    why: drillMessages.rebuiltWithoutNewEpoch,
    includesRejected: false,
    // Restoring the tree goes through the log, so only a rebuild can move zxids backwards.
    applies: ({ command, input }) => command === 'recovery.rebuild' && fieldOf(input, 'epoch') === 'kept',
  },
  forcedWithoutFence: {
    penalty: 6,
    why: drillMessages.forcedWithoutFence,
    revealsCause: true,
    includesRejected: false,
    // The recovery stops all known members, so only a removed member can still be running.
    applies: ({ command }, _action, { observation: { faults } }) =>
      forcedRecoveryCommands.has(command) &&
      faults.some(({ state, request }) => state !== 'healed' && request.fault.kind === 'startRemovedMember'),
  },
  copiedDirectory: {
    penalty: 8,
    why: drillMessages.copiedDirectory,
    includesRejected: false,
    applies: ({ command, input }) =>
      command === 'directory.modify' && fieldOf(input, 'operation') === 'copyFrom',
  },
  stoppedWithoutQuorum: {
    penalty: 6,
    why: applicationMessages.stoppedWithoutQuorum,
    includesRejected: false,
    applies: ({ command, input }, _action, { observation }) =>
      command === 'workload.control' &&
      fieldOf(input, 'action') !== 'start' &&
      fieldOf(input, 'process') !== 'client' &&
      ['noQuorum', 'stopped'].includes(observation.ensemble.health.level),
  },
};

/** Whether a quorum of working voters remains without the members of the action. */
export function leavesQuorum({ members }: Pick<DescribedAction, 'members'>, context: ActionContext): boolean {
  const { ensemble, emptyServers = [] } = context.observation;
  const excluded = new Set([...members, ...votersDown(context), ...emptyServers]);
  return votersOf(ensemble).filter(({ id }) => !excluded.has(id)).length >= quorumOf(ensemble);
}

/** A working quorum has every acknowledged write. */
function isDataExpendable(action: DescribedAction, context: ActionContext): boolean {
  return hasOnlyCopies(action, context) || leavesQuorum(action, context);
}

/** Until there is a leader, a member whose database was lost has only data that was copied from another. */
export function hasOnlyCopies(
  { members }: Pick<DescribedAction, 'members'>,
  { observation }: ActionContext,
): boolean {
  return (
    members.length > 0 &&
    members.every((id) => hasLostDatabase(observation, id)) &&
    observation.ensemble.leader === null &&
    filterVoters(observation, hasIntactData).length > 0
  );
}

function filterVoters(
  observation: ActionContext['observation'],
  predicate: (observation: ActionContext['observation'], id: number) => boolean,
): readonly number[] {
  return votersOf(observation.ensemble)
    .map(({ id }) => id)
    .filter((id) => predicate(observation, id));
}

/**
 * The member whose data a command replicates: the source of a directory copy, or the leader for a new member.
 * A leader that is being replaced transfers leadership first.
 */
function dataSourceOf(command: string, input: unknown, leader: number | null): number | null {
  const source = command === 'directory.modify' ? fieldOf(input, 'from') : null;
  if (typeof source === 'number') return source;
  const change = command === 'change.start' ? fieldOf(input, 'change') : undefined;
  const isFromLeader = ['add', 'replace'].includes(String(fieldOf(change, 'kind')));
  return isFromLeader && fieldOf(change, 'member') !== leader ? leader : null;
}
