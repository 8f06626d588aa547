/** The steps that repair a local ensemble: a title, the reason, and a preview of any loss. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const nextStepMessages = defineMessages('nextStep', {
  members: { one: 'member {members}', other: 'members {members}' },
  permissions: 'write permission of the data directory',

  wait: 'Wait',
  waitForOperation: 'An injection or a recovery is in progress.',
  waitForProcess: 'Member {member} is starting or stopping.',
  waitForChange: 'The membership change of member {member} is in progress.',
  waitForElection: 'The running members are trying to elect a leader.',
  waitForMember: 'Member {member} is joining the leader and catching up.',
  waitForMeasurements:
    'Muster knows of nothing more to repair. The remaining warnings cover up to the last minute.',
  inspect: 'Wait for the inspection',
  inspectWhy: 'Muster is reading the data directories, because their contents decide which step is safe.',

  resume: 'Resume member {member}',
  resumeWhy: 'Its process is suspended, and continues with its memory and its data intact.',
  repairLinks: 'Repair the network of {who}',
  repairLinksWhy: 'Members can vote and replicate only over links that deliver their messages in time.',
  repairClientLinks: 'Repair the client network of {who}',
  repairClientLinksWhy: 'Clients lose their sessions if their requests do not arrive in time.',
  repairClient: 'Repair the network of {client}',
  repairClientWhy: 'The fault affects only this client, so no member needs a repair.',
  repairDisk: 'Repair the disk of {who}',
  repairDiskWhy: 'A member may acknowledge a write only after its disk has stored it.',
  repairClock: 'Repair the clock of {who}',
  repairClockWhy: 'The timestamps of znodes come from the clock of whichever member leads.',
  repairLoad: 'Stop the misbehaving clients of {who}',
  repairLoadWhy: 'They compete with the other clients, and restarting a member would only add load.',
  repairRemovedMembers: 'Stop the old process of {who}',
  repairRemovedMembersWhy: 'It runs on a data directory that was removed from the ensemble.',
  correct: 'Correct the configuration of member {member}',
  correctWhy: 'The member cannot work properly until this is corrected: {settings}.',
  ownHistoryPreview:
    'Member {member} has been the leader of an ensemble of its own. Its data is moved to its `aside` folder, so the ensemble will not have the writes that it accepted alone.',

  start: 'Start member {member}',
  startUncheckedWhy: 'It checks its own data directory, and then receives the writes that it has missed.',
  startWhy: 'Its data directory is usable, so it only needs the writes that it has missed.',
  startForQuorumWhy: 'Its data directory is usable, and the ensemble needs a majority of its voters.',
  startBehindWhy: 'It lacks data, but the other members have a leader from which it can synchronize.',
  restart: 'Restart member {member}',
  restartWhy: 'The problem is in its running process, and a new process rebuilds its state from the disk.',
  restartStuckWhy:
    'It has not recovered within {seconds} s, although Muster finds no fault in its network or its files.',
  stop: 'Stop {who}',
  stopWhy:
    'They have elected a leader that lacks the data of member {member}, and must accept no more writes before a recovery.',
  campaign: 'Call an election on member {member}',
  campaignWhy:
    'Elections are manual, and no member that may lead has a more recent log than member {member}.',

  replace: 'Replace member {member}',
  replaceWhy: 'A replacement receives all data from the leader.',
  resynchronize: 'Resynchronize member {member}',
  resynchronizeWhy: 'With its files moved aside, it receives all data from the leader at its next start.',
  directoryMissing: 'Member {member} has lost its data directory.',
  directoryDamaged: 'The data directory of member {member} is damaged.',
  directoryRejected: 'Member {member} has refused to start on its data directory.',
  directoryUnusable: 'The data directory of member {member} may not rejoin the ensemble.',
  cannotJoin: 'Member {member} does not catch up with the data that it has.',
  remove: 'Remove member {member}',
  removeWhy: 'It has no process, but still counts toward the quorum.',
  finishChange: 'Continue the change of member {member}',
  finishChangeWhy: 'No other membership change can begin until this one is complete.',

  recover: 'Force a recovery from member {member}',
  recoverWhy:
    'Too few members still have their data to form a quorum. Of those, member {member} has the most recent writes.',
  recoverServersWhy:
    'Too few servers have all their data for a safe election. Of those, member {member} has the most recent writes.',
  recoverKeeps:
    'Member {member} continues alone with its data, and all sessions expire. The other members ({members}) must then be replaced.',
  recoverServersKeeps:
    'Every member gets the {znodes} znodes of member {member}, and the old files are archived.',
  sessionsKept: 'The sessions are kept.',
  sessionsExpire: 'All sessions expire.',
  recoverLoses: {
    one: 'At least 1 later entry of the log is lost, and it may have been acknowledged.',
    other: 'At least {count} later entries of the log are lost, and they may have been acknowledged.',
  },
  rebuild: 'Rebuild from the latest backup',
  rebuildWhy: 'No data directory is readable, so the backup is the only copy of the data.',
  rebuildNewerWhy:
    'Too few members still have their data to form a quorum, and the backup is newer than what they have.',
  rebuildOlderWhy:
    'The backup has no write that the remaining data lacks. Choose it only if you do not trust that data.',
  rebuildKeeps:
    'Every member gets the {znodes} znodes of the backup, and all sessions expire. The old files are archived.',

  freeSpace: 'Free space on the disk',
  freeSpaceWhy:
    'The volume of {folder} is full, so the members cannot store writes. Delete other files on it, or run `muster archive prune`.',
  inspectionFailed: 'Make the data directories readable',
  inspectionFailedWhy: 'Muster cannot tell which step is safe, and keeps trying. {problem} {todo}',
  examineCopies: 'Examine the remaining data',
  examineCopiesWhy:
    'A copy of the data remains, but Muster cannot use it. {problem} If it cannot be repaired, give it up with `muster reset`.',
  backupUnreadable: 'The backup {name} cannot be read: {problem}.',
  readLogs: 'Read the logs of the members',
  readLogsWhy:
    'The members have not recovered after restarts, and Muster does not know why. `muster logs` shows what they report.',

  reset: 'Start again',
  resetWithoutData: 'No data directory is readable and there is no backup, so the data cannot be recovered.',
  resetPreview:
    'The new ensemble has no znodes. The old data is moved to the archive, the traffic and all faults end, and your own clients must be restarted. Settings and backups are kept.',
});

export const nextStepErrors = defineErrors('nextStep', {
  directoryUnknown: {
    code: 'operationFailed',
    what: 'The data directory of member {member} could not be read, so it may still have its data: {problem}.',
    todo: 'Correct that. If the data is lost for good, continue on the Recovery screen or with `muster recover`.',
  },
  notPractice: {
    code: 'refused',
    what: 'Only the local ensemble can be replaced with a new one.',
    todo: 'End the drill or the rehearsal, or select the local ensemble with --data.',
  },
  notHealthy: {
    code: 'operationFailed',
    what: 'The old ensemble was archived in {archive}, but the new one has not become healthy.',
    todo: 'Run `muster doctor` for the next step.',
  },
});
