/**
 * Steps that add a member: create its directory, announce its address, add it as a learner, catch up,
 * promote.
 */

import type { MemberView } from '#api/ensemble/ensemble.ts';
import type { ApiError } from '#api/errors.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { clearUnfinishedMember } from '#control/supervisor/data-folder.ts';
import type { ChangeRecord } from '#control/supervisor/ensemble-file.ts';
import type { EnsembleStore } from '#control/supervisor/ensemble-store.ts';
import { type ChangeEnvironment, nextChangeOrPoll } from '#control/supervisor/environment.ts';
import { recordSaveFailed } from '#control/supervisor/failures.ts';
import { planPorts } from '#control/supervisor/ports.ts';
import { termText } from '#i18n/message.ts';
import { membershipMessages } from '#i18n/messages/membership.en.ts';
import { supervisorErrors } from '#i18n/messages/supervisor.en.ts';
import { includesIdentity, isInMembership, type LeaderView, leaderViewOf } from './leader-view.ts';
import { stepFailed, stepTimedOut } from './refusals.ts';
import { catchUpProgress, isStepDone } from './step-done.ts';
import { submitToLeader } from './submit-to-leader.ts';

type Outcome = Promise<Result<null, ApiError>>;

/** Longer than it takes to load a large snapshot. */
const noProgressMs = 120_000;
/** Many heartbeat intervals. */
const linkTimeoutMs = 2_000;

/** Records the member, then starts its process, which creates the directory and waits to be added. */
export async function createDirectory(environment: ChangeEnvironment, change: ChangeRecord): Outcome {
  const { ensembleStore, memberProcesses } = environment;
  const { member } = change;
  const recorded = await recordMember(ensembleStore, change);
  if (!recorded.ok) return recorded;
  const process = memberProcesses.get(member) ?? memberProcesses.register(member);
  if (ensembleStore.member(member)?.membership === 'creating') {
    clearUnfinishedMember(ensembleStore.path, ensembleStore.record, member);
    memberProcesses.allowDirectoryCreation(member);
  }
  // The supervisor may already be starting it. The start timeout limits this wait.
  while (process.state.kind === 'starting') await nextChangeOrPoll(environment);
  const { kind } = process.state;
  if (kind === 'up') return ok(null);
  if (kind === 'paused') return process.resume();
  const started = await process.start();
  return mayJoinWhileDown(ensembleStore, change) ? ok(null) : started;
}

/**
 * ZooKeeper's `reconfig` adds an observer even if it is not running. Muster does the same once the directory
 * exists; a member that cannot start, for example because its port is in use, is shown as crashed.
 */
function mayJoinWhileDown(
  ensembleStore: EnsembleStore,
  { member, endpoints, promote }: ChangeRecord,
): boolean {
  return endpoints !== null && !promote && ensembleStore.member(member)?.membership !== 'creating';
}

/** Ports and incarnation are durable before anything uses them. */
async function recordMember(
  ensembleStore: EnsembleStore,
  { member, newIncarnation, endpoints: requested }: ChangeRecord,
): Outcome {
  const { members, clientPortBase } = ensembleStore.record;
  if (ensembleStore.member(member) !== null) return ok(null);
  const usedPorts = new Set(
    members.flatMap(({ clientPort, peerPort, adminPort }) => [clientPort, peerPort, adminPort]),
  );
  const defaultPort = clientPortBase === 0 ? 0 : clientPortBase + member - 1;
  const preferred =
    requested === null
      ? [usedPorts.has(defaultPort) ? 0 : defaultPort, 0]
      : [requested.clientPort, requested.peerPort];
  const planned = await planPorts([...preferred, 0], usedPorts);
  const [clientPort, peerPort] = requested === null ? (planned ?? []) : preferred;
  const adminPort = planned?.[2];
  const hasPorts = clientPort !== undefined && peerPort !== undefined && adminPort !== undefined;
  if (!hasPorts || newIncarnation === null) {
    return fail(stepFailed(member, membershipMessages.noFreePorts({ member })));
  }
  const entry = {
    id: member,
    clientPort,
    peerPort,
    adminPort,
    incarnation: newIncarnation,
    membership: 'creating',
    ...(requested?.announced === undefined ? {} : { announced: requested.announced }),
  } as const;
  const sorted = [...members, entry].sort((left, right) => left.id - right.id);
  const saved = ensembleStore.update({ members: sorted });
  return saved.ok ? saved : fail(recordSaveFailed(saved.error));
}

/** Sends the peer addresses to all members. Only the leader needs them now; others can read them later. */
export async function announcePeers({ memberProcesses }: ChangeEnvironment): Outcome {
  await memberProcesses.broadcastPeers();
  return ok(null);
}

export function addLearner(
  environment: ChangeEnvironment,
  { member, newIncarnation }: ChangeRecord,
): Outcome {
  const incarnation = newIncarnation ?? 0;
  return submitToLeader(environment, {
    member,
    operation: { kind: 'addLearner', identity: { member, incarnation } },
    isDone: ({ settled, membership }) => settled && isInMembership(membership, { id: member, incarnation }),
    timeoutMessage: membershipMessages.learnerNotAdded({ member }),
  });
}

/** Waits while the learner makes progress, and reports that progress and any broken link to the leader. */
export async function catchUp(
  environment: ChangeEnvironment,
  change: ChangeRecord,
  onProgress: (state: Pick<ChangeRecord, 'progress' | 'cut'>) => void,
): Outcome {
  const { member } = change;
  let progressedMs = performance.now();
  let before = '';
  for (;;) {
    if (environment.isClosing()) return fail(supervisorErrors.shuttingDown());
    const view = environment.view();
    const leaderView = leaderViewOf(view);
    if (isStepDone('catchUp', { change, record: environment.ensembleStore.record, leaderView, view }))
      return ok(null);
    const learner = view.members.find(({ id }) => id === member);
    const state = learner?.process.kind ?? 'stopped';
    if (state === 'crashed' || state === 'stopped') {
      return fail(stepFailed(member, membershipMessages.learnerDown({ member, state: termText(state) })));
    }
    const progress = catchUpProgress(member, leaderView);
    const linkCut = detectLinkCut(member, { leaderView, learner });
    if (progress !== null || linkCut !== null) onProgress({ progress, cut: linkCut });
    // Both log entries and snapshots count as progress.
    const position = JSON.stringify([
      progress?.done,
      learner?.report?.last,
      learner?.report?.snapshots.length,
    ]);
    if (position !== before) progressedMs = performance.now();
    before = position;
    if (performance.now() - progressedMs > noProgressMs) {
      const what =
        linkCut === null
          ? membershipMessages.noProgress({ member })
          : membershipMessages.noProgressLinkCut({ member, leader: linkCut.leader });
      return fail(stepTimedOut(member, { what, waitedMs: noProgressMs }));
    }
    await nextChangeOrPoll(environment);
  }
}

/** Checks both ends, because a link can fail in one direction. */
function detectLinkCut(
  member: number,
  {
    leaderView,
    learner,
  }: { readonly leaderView: LeaderView | null; readonly learner: MemberView | undefined },
): ChangeRecord['cut'] {
  if (leaderView === null) return null;
  const { leader, report } = leaderView;
  const idleAtLeaderMs = report.followers.find(({ id }) => id === member)?.silentMs ?? 0;
  const idleAtLearnerMs = learner?.report?.links.find(({ id }) => id === leader)?.heardMsAgo ?? 0;
  const silentMs = Math.max(idleAtLeaderMs, idleAtLearnerMs);
  return silentMs < linkTimeoutMs ? null : { leader, silentMs };
}

export function promote(environment: ChangeEnvironment, { member, newIncarnation }: ChangeRecord): Outcome {
  const identity = { id: member, incarnation: newIncarnation ?? 0 };
  return submitToLeader(environment, {
    member,
    operation: { kind: 'promote', members: [member] },
    isDone: ({ settled, membership }) => settled && includesIdentity(membership.voters, identity),
    timeoutMessage: membershipMessages.notPromoted({ member }),
  });
}
