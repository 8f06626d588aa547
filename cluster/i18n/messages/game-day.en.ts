/** English messages for game days on remote clusters. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const gameDayMessages = defineMessages('gameDay', {
  pathAdvice: 'Choose an absolute path outside /zookeeper, such as /game-day.',
  protectedParent: 'without a login, the workload could not use znodes that have the ACL of their parent',
  createFailed: 'cannot create {path}: {problem}',
  startAdvice:
    'Check that the cluster has quorum, that the chroot exists, and that the ACL of the path lets this connection create, read, write and delete znodes.',
  stoppedByProtection: 'The workload was stopped because the connection became read-only',
  leaderLost: 'The ensemble has no leader',
  leaderElected: '{server} became the leader',
  otherLeaderElected: 'A leader was elected',
  memberUnreachable: '{server} is unreachable',
  memberReachable: '{server} is reachable again',
  memberStarted: '{server} started',
  memberRestarted: '{server} restarted',
  zxidDecreased: 'The zxid of {server} decreased, as after a restore',
  tunnelDown: 'The SSH tunnel dropped; its outage counts as downtime',
  tunnelRestored: 'The SSH tunnel was re-established',
  violation: '{root} was kept for inspection.',
  unverified: '{root} was kept, because the writes could not be verified.',
  readOnly: '{root} was kept, because the connection is read-only.',
  foreignZnodes: '{root} was kept, because it contains znodes that the workload did not create.',
  deleteFailed: '{root} could not be deleted. Delete it when the cluster is available.',
  saveFailed: 'Cannot save the report: {problem}',
});

export const gameDayErrors = defineErrors('gameDay', {
  pathIsRemoteOnly: {
    code: 'refused',
    reason: 'path',
    what: 'A path can be chosen only on a remote cluster.',
    todo: 'Omit the path.',
  },
  pathRequired: {
    code: 'refused',
    reason: 'path',
    what: 'A workload on a remote cluster requires a path.',
    todo: gameDayMessages.pathAdvice,
  },
  invalidPath: {
    code: 'refused',
    reason: 'path',
    what: 'The workload cannot run under {path}.',
    todo: gameDayMessages.pathAdvice,
  },
  noApplications: {
    code: 'refused',
    reason: 'profile',
    what: 'The Kafka and HDFS profiles are unavailable on a remote cluster.',
    todo: 'Choose the profile mixed, cloud, iot or finance.',
  },
});
