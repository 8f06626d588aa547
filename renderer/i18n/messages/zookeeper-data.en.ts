/** English messages for the logs, sessions and backups of Apache ZooKeeper. */
export const en = {
  'log.operation.error': 'Failed request',
  'log.operation.corrupt': 'Corrupt record',
  'log.corruptAt': 'Corrupt: {file}, byte {offset}',
  'log.corruptRecord': 'Server {member} has a corrupt record in {file} at byte {offset}.',
  'log.corruptHelp': 'The zxid is inferred from the preceding record.',
  'log.location': '{file}, byte {offset}',
  'log.noFiles': 'no logged transactions',
  'log.lastLogged': 'logged up to {zxid}',
  'sessions.notReported': 'unknown',
  'restore.currentUnreadable':
    'The current tree cannot be read, so it is compared as if empty and cannot be backed up.',
  'restore.archived': 'Any old data files were moved to the archive.',

  'log.title@zookeeper': 'Transaction log',
  'log.grid@zookeeper': 'Transactions of each member by zxid',
  'log.index@zookeeper': 'zxid',
  'log.jump@zookeeper': 'Go to a zxid or a time',
  'log.jumpExample@zookeeper': '0x10000004d or 14:03',
  'log.jumpInvalid@zookeeper': 'Enter a zxid or a time',
  'log.jumpFailed@zookeeper': 'Could not read the log files',
  'log.rowsShown@zookeeper': 'Showing {first} to {last}; transactions: {total}',
  'log.empty@zookeeper': 'No transactions yet. The first is logged when a client connects.',
  'log.compacted@zookeeper': 'before snapshot',
  'log.uncommitted@zookeeper': 'logged',
  'log.conflict@zookeeper': 'The records for this zxid differ',
  'log.conflictHelp@zookeeper':
    'The servers have different records for this zxid. A record is corrupt, or the epoch was reused after data loss.',
  'log.conflictingTail@zookeeper': {
    one: 'Server {member} has {count} transaction of epoch {term} at {from} that leader {leader} lacks. It is discarded when the server synchronizes.',
    other:
      'Server {member} has {count} transactions of epoch {term} from {from} that leader {leader} lacks. They are discarded when the server synchronizes.',
  },
  'log.entry@zookeeper': 'Transaction {index}',
  'log.term@zookeeper': 'Epoch',
  'log.filterTerm@zookeeper': 'Epoch',
  'log.termShort@zookeeper': 'E{term}',
  'log.isCommitted@zookeeper': 'Committed. In the log files of {holders} of {voters} voters.',
  'log.isNotCommitted@zookeeper':
    'No server has reported applying it. In the log files of {holders} of {voters} voters; a commit requires {majority}.',
  'log.entryUnknown@zookeeper': 'This zxid is not in any loaded log.',
  'log.resultDoneLong@zookeeper': 'The leader accepted the request.',
  'log.marker.applied@zookeeper': 'Last zxid that the server reported',
  'log.marker.snapshot@zookeeper': 'A snapshot starts here',
  'log.noMatchesDetail@zookeeper': 'Purged log files cannot be searched.',
  'log.helpTitle@zookeeper': 'How the transaction log works',
  'log.help.entry@zookeeper': '1. Transactions',
  'log.help.entryText@zookeeper':
    'The leader turns each write into a transaction and proposes it to the followers. The log files of every server are read, even if it is down. Each row is one zxid. It has a column for each server only where their logs differ.',
  'log.help.term@zookeeper': '2. Epochs',
  'log.help.termText@zookeeper':
    'The upper 32 bits of a zxid are the epoch of the leader, and the lower 32 bits are a counter. Each new leader starts a new epoch and restarts the counter.',
  'log.help.commitText@zookeeper':
    'A transaction is committed once a quorum has written it to disk. The files do not record commits, so a logged transaction may never have been acknowledged.',
  'log.help.applyText@zookeeper':
    'Each server applies committed transactions in zxid order. A request that the leader rejects is logged with only its error code.',
  'log.help.matching@zookeeper': '5. Synchronization',
  'log.help.matchingText@zookeeper':
    'A server that joins a leader receives the missing transactions (DIFF), discards those that the leader lacks (TRUNC), or receives a snapshot (SNAP).',
  'log.help.snapshot@zookeeper': '6. Snapshots',
  'log.help.snapshotText@zookeeper':
    'Each server periodically saves its tree as a snapshot and starts a new log file. Older files can then be purged. A snapshot from the leader leaves a gap in the log.',
  'log.help.signTerm@zookeeper': 'Proposed by the leader of epoch 4',
  'log.help.signUncommitted@zookeeper': 'In the log file, but not reported as applied',
  'log.help.signApply@zookeeper': 'A: last zxid that the server reported',
  'log.help.signSnapshot@zookeeper': 'S: the zxid in the name of a snapshot file',
  'sessions.search@zookeeper': 'Search by name, ID or address',
  'sessions.watches@zookeeper': 'Data watches',
  'sessions.watchesOf@zookeeper': { one: '{count} data watch', other: '{count} data watches' },
  'sessions.watchTotal@zookeeper': {
    one: '{count} data watch in total',
    other: '{count} data watches in total',
  },
  'backups.noneHelp@zookeeper':
    'A backup contains the entire tree, read from the files of one server. Clients are not interrupted.',
  'backups.gaps@zookeeper': {
    one: '{count} gap not covered by any transaction log',
    other: '{count} gaps not covered by any transaction log',
  },
  'restore.noQuorum@zookeeper':
    'The ensemble has no leader. A subtree restore requires a quorum, but you can replace the entire tree.',
  'restore.rule.wholeHelp@zookeeper':
    'Stops all servers, replaces their data files and starts them in a new epoch. All sessions expire.',
  'restore.destroysWhole@zookeeper':
    'Restarts all servers and closes all sessions. Znodes to overwrite: {changed}; to delete: {removed}. The old data files are archived.',
  'archive.help@zookeeper': 'Data files replaced by a restore stay here until you delete them.',
} as const;
