/** English messages for comparing and combining copies of ZooKeeper's data directories. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const copiesMessages = defineMessages('copies', {
  notRead: '{file} could not be read: {problem}',
  renamedLog: 'It is a transaction log with another name. Copy it to `version-2/log.ZXID`.',
  renamedSnapshot: 'It is a backup, or a snapshot with another name. Specify it as a path of its own.',
  patchedLog: '`zkTxnLogToolkit --recover` wrote it, so its checksums prove nothing. Add the original log.',
  emptyArchive: 'The file is empty, as after a failed `ssh` command. Collect it again.',
  encodedArchive:
    'The file was converted to text, for example by `base64` or by a redirection in PowerShell before 7.4. Transfer it again as a binary file.',
  textArchive:
    'The file starts with text instead of an archive. Check it for an error message, and collect it again.',
  unknownFormat: 'The format is unknown. Unpack the file, or remove it from the input if it is unrelated.',
  noServerFiles:
    "It has no snapshot, transaction log or `myid`. Copy the server's `dataDir` again, or leave it out if the server has no data.",
  repeatedEntry:
    'The archive has several files with this name, and only the last was read. Use one archive for each server.',
  checkingFiles: 'Checking the data files: {percent} %',
  checkingTree: 'Rebuilding the tree: {percent} %',
  oversized: 'It exceeds the limit of {limit} for a file of its kind.',
  onlyConfiguration: "{folder} has a configuration file but no data directory. Add the server's `dataDir`.",
  moreUnread: 'Further files of {copy} that could not be read: {total}.',
  digestCharset:
    'Some paths are not ASCII, so the cause may also be a server whose `file.encoding` is not UTF-8, US-ASCII or ISO-8859-1.',
  omittedLogFolder:
    '{folder} has no transaction logs, and its configuration sets a separate `dataLogDir`. Add that folder.',
  incompleteBackup: 'The backup {file} lacks writes: {problem}.',
  emptyTree: 'an empty tree',
  fileOfCopy: '{file} of {copy}',
  treesDiffer:
    'The result starts from {used}. Starting from {other} gives another tree, for example at {paths}, and the files do not show which is right. To use the snapshot of another copy, make that copy the survivor.',
  wrongSnapshot: 'the checksum is valid, but the tree differs from the result of the logged transactions',
  emptyLog: 'the file has no complete header',
  tornRecord: 'the last record is incomplete',
  altered:
    'A record has a valid checksum, but the digest shows that its content is wrong. `zkTxnLogToolkit --recover` produces such records. The record of another copy is used.',
  alteredUnknown:
    'The copies have the same transaction with different content, and no digest shows which is right. Choose a copy whose log was never repaired with `zkTxnLogToolkit --recover`.',
  reusedZxids:
    'The same zxids stand for different transactions, so servers have started without some of their data, or the copies come from different ensembles.',
  wasApplied: 'Its own transactions were applied: a snapshot or a later epoch includes them.',
  wasAnswered:
    'Some of its own transactions were committed: a client opened a session and then wrote with it.',
  superseded:
    'No server loads its own transactions, because a snapshot from a later leader has replaced them. They include no write.',
  onMajority: 'A majority of the servers logged its own transactions.',
  noMajorityWithout:
    'The files do not show whether its own transactions were committed, because a majority of the servers may have logged them.',
  unreadableTail:
    'The files do not show whether its own transactions were committed, because some of them are missing or unreadable. A majority lacks them, but may have started from older files.',
  longTail:
    'The files do not show whether its own transactions were committed. A majority lacks them, but their leader kept proposing for longer than `syncLimit` allows without a quorum. That majority may have started from older files.',
  idleEpoch:
    'Its servers have entered a later epoch without the last transactions of the other history, and have logged nothing since.',
  purgedLogs:
    'Its last transactions may be uncommitted proposals. The logs that would show where the histories part have been purged.',
  uncommitted:
    'A majority entered epoch {epoch} without its own transactions, as after a leader’s crash. Clients may still have seen them committed if those servers had lost data, as with `forceSync=no` or a restored disk image. The files do not show that.',
  noOwnWrites: 'No copy holds a write that the others lack.',
  ownWrites: {
    one: 'Only in {copies}: 1 write that the other copies lack.',
    other: 'Only in {copies}: {count} writes that the other copies lack.',
  },
  ownSnapshot: {
    one: 'Only in a snapshot of {copies}: 1 transaction, which may be a write.',
    other: 'Only in a snapshot of {copies}: {count} transactions, which may be writes.',
  },
  nothingOwn: {
    one: 'Copy {copies} holds no write that the others lack.',
    other: 'The {count} copies {copies} hold no write that the others lack.',
  },
  ownWritesUnknown: 'It is unknown which writes are in {copies}.',
  missingUnreadable: 'No copy has a valid record.',
  missingEnd: 'No copy has a valid record. More transactions may have followed.',
  missingTorn:
    'The record is incomplete. If a crash or a full disk interrupted the write, the server did not acknowledge it. If the file was cut later, more transactions may have followed.',
  missingInapplicable:
    'These writes cannot be applied, because the creation of their znode or of its parent is missing.',
  missingAfterLimit: 'Left out as requested.',
  missingOtherHistory: 'Only in history {history}.',
  aclUnknown: {
    one: 'The ACL of {path} is in a missing transaction. The znode gets the open ACL.',
    other:
      'The ACLs of {count} znodes, such as {path}, are in missing transactions. These znodes get the open ACL.',
  },
  digestDiffers:
    'The tree does not match the digest that the leader logged. A transaction is missing, or a record or snapshot has a wrong value.',
  epochEndUnknown:
    'The files do not show which transaction was the last before epoch {epoch}, and no digest confirms the result. A log may be missing, or that epoch may belong to another history.',
  unconnectedLog:
    'No copy has transactions from both sides of the gap at {zxid}. If the ensemble was started without its data, the later ones may belong to another history.',
  compareBeforeEpoch:
    'Another history would overwrite or delete committed data. Compare this result with one that stops before {zxid} (`--before` on the command line).',
  partialMulti:
    'No log has a readable record of transaction {zxid}, and no digest confirms the result. If that transaction was a `multi`, {file} may contain only some of its operations.',
  noLogs:
    '{copy} has no transaction logs, so any writes after its last snapshot are missing. If the server has a separate `dataLogDir`, add that folder.',
  noPadding:
    '{file} of {copy} ends without the preallocated space, so the file was truncated and later transactions may be missing.',
  otherHistory:
    'These files also hold another history. This is the tree that ZooKeeper loads; `muster recover --from` compares the two.',
  treeLacks:
    'The tree lacks the transactions from {from} to {to}, which these files do not hold in a readable form. Add the files of another server.',
  olderThanSeen: 'The servers had applied transactions up to {zxid}, which these files do not hold.',
  fewerCopies:
    'The ensemble has {servers} servers, but the input has the files of {copies}. The others may have newer transactions.',
  sessionsKept:
    'Sessions ({sessions}) and their ephemeral znodes ({ephemerals}) are kept. A session expires as usual if its client does not reconnect.',
  sessionsClosed:
    'Sessions ({sessions}) are closed and their ephemeral znodes ({ephemerals}) are deleted, because clients may have seen a later state. Clients learn that their sessions have expired.',
  sessionsLeft:
    'Sessions ({sessions}) are closed and their ephemeral znodes ({ephemerals}) are deleted, because their clients use other servers or may have seen another history.',
  addressAcls:
    'Znodes with an ACL of the scheme `ip` ({count}) still admit only the same addresses, which the clients of other servers may not have.',
  membershipListed:
    'The servers keep their own membership. The result does not carry over the list of servers {ids} in `/zookeeper/config`.',
  needsTtl: 'The tree has TTL znodes, so `extendedTypesEnabled` must be true on every server.',
  needsBuffer: 'A value has {size} bytes, so `jute.maxbuffer` must be larger than that on every server.',
  stepStop:
    'Stop every server, including observers, and keep systemd or Kubernetes from restarting it. If a server has served clients since its files were copied, copy them again and repeat the recovery.',
  stepTransfer:
    "Copy {folder} to every server. In a shell there, set `RECOVERED` to that copy of `version-2`, `DATA_DIR` to the server's `dataDir`, and `DATA_LOG_DIR` to its `dataLogDir`, or to its `dataDir` if it has none. On a blank volume, create these directories with the server's user as their owner.",
  stepInstall:
    'On every server, install the recovered files. The command copies them, checks their size and then moves the old files aside. Do not start a server until the command has succeeded there, including a server that is unreachable now.',
  stepMyid:
    'On every server of an ensemble, check that `myid` holds the number of its `server.N` line. Create the file on a blank volume.',
  stepStart:
    'Start the servers. `srvr` must show a zxid of at least {zxid} and the same node count on each. Keep the old files until the applications work.',
});

export const copiesErrors = defineErrors('copies', {
  notFound: {
    code: 'refused',
    reason: 'notFound',
    what: '{path} does not exist.',
    todo: "Specify a server's folder, an archive or a backup file.",
  },
  notServerData: {
    code: 'refused',
    reason: 'notServerData',
    what: '{path} is not a ZooKeeper data file, an archive or a Muster backup.',
    todo: 'Specify the folder that contains `version-2`, or a tar or zip archive of it.',
  },
  unknownData: {
    code: 'refused',
    reason: 'unknownData',
    what: 'A part of {path} could not be read, so transactions may be missing.',
    todo: 'Correct the input. To accept the readable part, write it with `muster recover --from` and use the recovered directory.',
  },
  severalServers: {
    code: 'refused',
    reason: 'severalServers',
    what: '{path} has the files of several servers.',
    todo: 'Specify one server, or combine them with `muster recover --from` and use the recovered directory.',
  },
  beforeFirstEpoch: {
    code: 'invalidInput',
    reason: 'beforeFirstEpoch',
    what: 'Zxid {zxid} precedes the first epoch of this history, which starts at {first}.',
    todo: 'Check the zxid. A number is not read as a Unix time, so write a time as in 2026-03-01T14:05Z.',
  },
  noData: {
    code: 'refused',
    reason: 'noData',
    what: 'The input has no readable snapshot or transaction.',
    todo: "Specify each server's `dataDir` and `dataLogDir`, which contain a folder `version-2`, or a backup file.",
  },
  tooLarge: {
    code: 'refused',
    reason: 'tooLarge',
    what: 'The input exceeds a limit: {copies} copies, {files} files or {totalGiB} GiB in total.',
    todo: 'Specify only the data directories. Of each server, the last three snapshots and the logs since the oldest of them are usually enough.',
  },
  cancelled: { code: 'refused', what: 'The check of the data was cancelled.', todo: 'Start it again.' },
  treeTooLarge: {
    code: 'refused',
    reason: 'tooLarge',
    what: 'The tree of {file} needs {size} of memory or more, and the limit is {limit}.',
    meaning: 'By default, the limit is half of the available memory.',
    todo: 'Free memory, use a larger computer, or set MUSTER_TREE_MEMORY_MIB to a higher limit.',
  },
  invalidMemoryLimit: {
    code: 'refused',
    what: 'MUSTER_TREE_MEMORY_MIB is not a positive whole number.',
    todo: 'Set it to a size in MiB, such as 8192, or unset it.',
  },
  tooDifferent: {
    code: 'refused',
    reason: 'tooDifferent',
    what: 'The copies differ in too many places to be compared.',
    todo: 'Specify the copies of one ensemble, and leave out its oldest logs.',
  },
  changed: {
    code: 'refused',
    reason: 'changed',
    what: '{path} changed while it was being read.',
    todo: 'Stop the server or copy its files, and repeat.',
  },
  unknownSurvivor: {
    code: 'invalidInput',
    reason: 'unknownSurvivor',
    what: '"{survivor}" does not name exactly one copy or history.',
    todo: 'Specify the letter of a history, or one of these copies: {names}.',
  },
  undecidedSurvivor: {
    code: 'refused',
    reason: 'undecidedSurvivor',
    what: 'The copy {survivor} has no transaction that belongs to only one history.',
    todo: 'Specify another copy, or the letter of a history.',
  },
  afterEnd: {
    code: 'refused',
    reason: 'afterEnd',
    what: 'The history ends at zxid {last}, before the requested transaction.',
    todo: 'Check the zxid, or add the copies of the other servers.',
  },
  beforeStart: {
    code: 'refused',
    reason: 'beforeStart',
    what: 'The earliest state in the copies is at zxid {first}, after the requested point.',
    todo: 'Add a backup, or a copy with older snapshots and logs.',
  },
  survivorRequired: {
    code: 'refused',
    reason: 'survivorRequired',
    what: 'The copies have more than one history.',
    todo: 'Choose one with `--survivor`. `muster recover --from` shows how they differ.',
  },
  unconfirmed: {
    code: 'refused',
    reason: 'unconfirmed',
    what: 'The result is not known to be complete, so nothing was written.',
    todo: 'Review what is missing, and repeat with `--confirm {plan}`.',
  },
  planChanged: {
    code: 'refused',
    reason: 'planChanged',
    what: 'Plan {id} does not match these copies and options, so nothing was written.',
    todo: 'Repeat without `--confirm` to review the current plan.',
  },
  oneHistory: {
    code: 'refused',
    reason: 'oneHistory',
    what: 'The copies have only one history, so there is nothing else to export.',
    todo: 'To export a subtree of it, use `muster export` with `--dir`.',
  },
  outputExists: {
    code: 'refused',
    reason: 'outputExists',
    what: '{path} already exists and is not an empty folder.',
    todo: 'Choose a new path. Muster does not overwrite files.',
  },
  outputInInput: {
    code: 'refused',
    reason: 'outputInInput',
    what: '{path} is inside the input {input}.',
    todo: 'Choose a path outside it. Muster does not change its input.',
  },
  relativePath: {
    code: 'invalidInput',
    reason: 'relativePath',
    what: '{path} is not an absolute path.',
    todo: 'Enter the full path on the machine that runs Muster.',
  },
  noZnode: {
    code: 'noNode',
    reason: 'noZnode',
    what: '{path} does not exist at zxid {zxid}.',
    todo: 'Check the path, or select another point in time.',
  },
  readOnly: {
    code: 'refused',
    reason: 'readOnly',
    what: 'This operation needs a running ensemble.',
    todo: 'Files can only be read. Export a subtree, or save a recovered directory.',
  },
  notOpen: {
    code: 'refused',
    reason: 'notOpen',
    what: 'This console does not show data directories.',
    todo: 'Open them from the Recovery screen.',
  },
  stillServing: {
    code: 'refused',
    reason: 'stillServing',
    what: 'The ensemble has a leader, so clients could write after the plan was made.',
    todo: 'If the data must be replaced, stop the servers with `muster stop` and review the plan again.',
  },
  stillReadable: {
    code: 'refused',
    reason: 'stillReadable',
    what: 'Member {member} has a readable tree, which may be newer than the backup.',
    todo: 'Run `muster recover --survivor {member}`, or replace that tree with `muster backup restore`.',
  },
  readBack: {
    code: 'operationFailed',
    reason: 'readBack',
    what: '{path} did not contain the recovered tree when it was read back, and was removed.',
    todo: 'Repeat with a folder on another disk.',
  },
});
