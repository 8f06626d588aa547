/** English messages for the steps of each recovery method. */
export const en = {
  'recovery.bringBack.purpose': 'Start or resume the members whose data is intact. No data is lost.',
  'recovery.bringBack.inspect': 'Inspect the data directories',
  'recovery.bringBack.inspectWhy': 'Two members with missing data could outvote the only up-to-date member.',
  'recovery.bringBack.start': 'Start members with intact data',
  'recovery.bringBack.startWhy':
    'Start the most up-to-date member first. Service resumes once there is a quorum.',
  'recovery.bringBack.doNotStart':
    'Do not start: its data directory is unusable. Replace the member after quorum is restored.',
  'recovery.bringBack.links': 'Restore network connectivity',
  'recovery.bringBack.linksWhy': 'Members must reach each other to form a quorum.',
  'recovery.bringBack.leader': 'Elect a leader',
  'recovery.bringBack.leaderWhy': 'Writes require a leader.',

  'recovery.members.purpose':
    'Change one member at a time while the ensemble has a quorum. Old data directories are archived.',
  'recovery.members.noMajority': 'The ensemble has no quorum.',
  'recovery.members.choose': 'Select action and member',
  'recovery.members.chooseWhy': 'A replacement keeps the member ID and starts with an empty data directory.',
  'recovery.members.replace': 'Replace',
  'recovery.members.promote': 'Promote',
  'recovery.members.remove': 'Remove',
  'recovery.members.add': 'Add',
  'recovery.members.plan': 'Review the plan',
  'recovery.members.planWhy':
    'The plan lists the steps and any blockers. Nothing changes until you start it.',
  'recovery.members.apply': 'Apply the change',
  'recovery.members.applyWhy': 'The change is recorded on disk and can be resumed after a power loss.',

  'recovery.change.title': 'Incomplete membership change',
  'recovery.change.failed': 'The change failed at this step. Completed steps remain in effect.',
  'recovery.change.interrupted': 'The instance stopped during the change. Completed steps remain in effect.',
  'recovery.change.continue': 'Resume change',
  'recovery.change.abort': 'Abort change',
  'recovery.change.abortHelp':
    'Aborting leaves the member in its current state and allows another change to start.',
  'recovery.change.cut':
    'Member {member} has had no contact with leader {leader} for {span}. It cannot catch up until the link is repaired.',
  'recovery.entriesOf': '{done} of {total} entries',
  'recovery.step.transferLeadership': 'Transfer leadership if needed',
  'recovery.step.removeMember': 'Remove the member (requires quorum)',
  'recovery.step.makeDirectory': 'Start with a new data directory',

  'recovery.force.purpose':
    "Restarts the ensemble from one survivor's log, which can lose committed writes. Use only if a majority is permanently lost.",
  'recovery.force.confirmLoss': 'Confirm that the loss is permanent',
  'recovery.force.confirmLossWhy': 'Recovering another data directory may restore quorum without data loss.',
  'recovery.force.fence': 'Fence lost members',
  'recovery.force.fenceWhy': 'A lost member that returns with its old configuration could cause split brain.',
  'recovery.force.backup': 'Back up the remaining data',
  'recovery.force.backupWhy': 'The survivor may hold the only intact copy.',
  'recovery.force.survivor': 'Select the most up-to-date member',
  'recovery.force.survivorWhy':
    'Compare the term and index of the last entry. File size and date are unreliable.',
  'recovery.force.plan': 'Review the data loss',
  'recovery.force.planWhy': 'Nothing has changed yet. If writes will be lost, notify their owners.',
  'recovery.force.apply': 'Recover from the survivor',
  'recovery.force.applyWhy': 'This cannot be undone. All other data directories are permanently fenced.',
  'recovery.loss': 'No copy of the data directory of member {member} exists',
  'recovery.loss.absent': 'Directory not found:',
  'recovery.loss.empty': 'Directory is empty:',
  'recovery.loss.unreadable': 'Directory is corrupt:',
  'recovery.loss.foreign': 'Directory has a different identity:',
  'recovery.loss.unusable': 'Directory is unusable:',
  'recovery.loss.otherwise':
    'Muster cannot verify this. If you can recover a disk, host or copy, restore it instead; this page updates automatically.',
  'recovery.confirmedAt': 'confirmed {age}',
  'recovery.fence.noneRunning': 'No members are running.',
  'recovery.fence.stopped': 'Running members will be stopped first: {members}.',
  'recovery.fence.rejected': 'Members that use a fenced data directory will be rejected.',
  'recovery.fence.stray': 'A process is using the old data directory of member {member}. Stop it first.',
  'recovery.backup.none': 'No backup exists.',
  'recovery.backup.taken': 'Backup taken {age}, after the outage started:',
  'recovery.backup.older': 'The latest backup was taken {age}, before the outage started:',
  'recovery.backup.take': 'Take a backup now',
  'recovery.plan.lostAtLeast': {
    one: 'At least {count} committed entry will be lost.',
    other: 'At least {count} committed entries will be lost.',
  },
  'recovery.plan.lostAtLeastWhy':
    'According to their last reports, other members had committed entries that the survivor lacks.',
  'recovery.plan.kept': 'Kept',
  'recovery.plan.keptUpTo': 'all entries up to index {index} (term {term})',
  'recovery.plan.knownCommitted': 'Of those, known to be committed',
  'recovery.plan.notKnown': 'unknown: no snapshot or commit report covers this log',
  'recovery.plan.upTo': 'up to index {index}',
  'recovery.plan.removed': 'Members removed',
  'recovery.plan.committed': 'Entries {from} to {to} will be treated as committed',
  'recovery.plan.committedWhy':
    'These entries are not known to have reached a quorum. Clients may have received an error or no response.',
  'recovery.plan.lost': 'Entries {from} to {to} exist only on member {holder} and will be lost',
  'recovery.plan.lostWhy': 'These writes may have been acknowledged to clients.',
  'recovery.plan.more': 'and {count} more',
  'recovery.plan.incomplete':
    'The survivor lost log entries that it had acknowledged and could not recover them.',
  'recovery.plan.fenced':
    'The survivor stopped serving because its data may differ from the committed state.',
  'recovery.plan.contradiction':
    'Members {members} have different entries with the same term at index {index}. One of the logs is corrupt.',
  'recovery.apply.effect':
    'Stops all members, archives a copy of the data directory of member {member} and makes that member the only voter. Members {others} are removed, and all sessions are closed.',
  'recovery.apply.confirmationMissing':
    'First confirm that the unreadable data directories are permanently lost.',
  'recovery.apply.type': 'Type "{phrase}" to confirm',
  'recovery.apply.submit': 'Recover from member {member}',
  'recovery.run.before': 'The recovery finished before this instance started.',
  'recovery.run.stopping': 'Stop all members',
  'recovery.run.writing': 'Archive the directory of member {member} and write the new membership',
  'recovery.run.leading': 'Start member {member} and wait for it to become leader',
  'recovery.run.finished': 'Finished {time}. The original directory is archived at:',

  'recovery.after.members': 'Replace lost members one at a time',
  'recovery.after.membersWhy': 'Each member joins as a learner and votes only after catching up.',
  'recovery.after.allVoters': 'All members are voters again.',
  'recovery.after.replace': 'Replace member {member}',
  'recovery.after.verify': 'Verify the recovery',
  'recovery.after.verifyWhy': 'Check that all voters have identical data and that writes succeed.',
  'recovery.after.clients': 'Check the clients',
  'recovery.after.clientsWhy': 'Clients may have cached data that was lost.',
  'recovery.after.connected': 'Connections: {count}. Sessions: {sessions}.',
  'recovery.after.sessionsGone':
    'All sessions were closed. Clients must reconnect and recreate their ephemeral znodes and locks.',
  'recovery.after.staleCaches':
    'A client that read lost writes keeps stale values until it reads again. Restart clients that cache data.',
  'recovery.after.clientsChecked': 'I have checked the critical clients',
  'recovery.check.voters': '{voting} of {total} members are voters',
  'recovery.check.digests': 'All voters have identical data at index {index}',
  'recovery.check.digestsWaiting': 'Comparing voter digests…',
  'recovery.check.digestsBroken': 'Data diverged at index {index}',
  'recovery.check.writes': 'Workload reads and writes succeed',
  'recovery.check.writesWaiting': 'Waiting for workload requests to succeed',
  'recovery.probe': 'Test a write',
  'recovery.probeDone': 'Committed in {span}',

  'recovery.rebuild.purpose':
    'Creates a new data directory for every member from one backup. Use only if no data directory is readable.',
  'recovery.rebuild.fenceWhy':
    'The ensemble gets a new ID and secret, so members with old data directories cannot connect.',
  'recovery.rebuild.source': 'Select a backup',
  'recovery.rebuild.sourceWhy':
    'The latest intact backup loses the least data. All members are restored from the same backup.',
  'recovery.rebuild.backup': 'Backup',
  'recovery.rebuild.backupOf': '{age}, up to {zxid}, {count} znodes',
  'recovery.rebuild.noBackup':
    'No backup exists. If you have a copy elsewhere, import it on the Backups tab.',
  'recovery.rebuild.lostSince': 'All writes made after this backup ({age}) will be lost.',
  'recovery.rebuild.damaged': 'This backup failed verification. Select another.',
  'recovery.rebuild.verify': 'Verify backup',
  'recovery.rebuild.apply': 'Rebuild the ensemble',
  'recovery.rebuild.applyWhy': 'Any remaining data directories are archived. This cannot be undone.',
  'recovery.rebuild.restores': 'Restores',
  'recovery.rebuild.znodes': { one: '{count} znode', other: '{count} znodes' },
  'recovery.rebuild.upTo': 'Last zxid',
  'recovery.rebuild.epoch': 'New zxids',
  'recovery.rebuild.above': 'higher than any zxid seen by clients (term {term})',
  'recovery.rebuild.archived': 'Archived',
  'recovery.rebuild.submit': 'Rebuild from this backup',
  'recovery.rebuild.running': 'Writing new data directories and starting the members…',
  'recovery.rebuild.done': 'The members are running on new data directories.',

  'recovery.refusal.majorityStarts':
    'Not allowed: quorum can be restored without data loss, and this method could discard committed writes. Bring the members back instead.',
  'recovery.refusal.survivorLeft':
    'A data directory is still readable, and may have writes that a backup lacks. The next step compares the two.',
  'recovery.refusal.nothingThere': 'Not allowed: there is no data to recover from.',
  'recovery.refusal.changing': 'A membership change requires a quorum and a committed configuration.',
} as const;
