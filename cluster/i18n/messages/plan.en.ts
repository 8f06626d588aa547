/** English messages for the repair plan of a diagnosis. */
import { defineMessages } from '../message.ts';

export const planMessages = defineMessages('plan', {
  title: 'Plan',
  expected: 'Expect: {text}',
  failed: 'Otherwise: {text}',
  theServer: 'the server',
  eachServer: 'each server',
  onServer: 'On {server}',
  onServerAs: 'On {server}, as {user}',
  onThisComputer: 'On this computer',
  onClient: 'On the client’s host',
  newest: 'The newest data, up to zxid {zxid}, is on {servers}.',
  newestSoFar: 'Of the data in the evidence, the newest, up to zxid {zxid}, is on {servers}.',
  newestOfServers:
    'An earlier copy has writes that the servers lack. Their own newest data, up to zxid {zxid}, is on {servers}.',
  newestSplit: 'No server has all the data, because the servers have accepted different writes.',
  newestUnknown: 'The evidence does not show where the newest data is.',
  newestInCopy: 'No server has any data, so the newest is in an earlier copy.',
  isDamaged: 'The files of {server} are damaged or incomplete.',
  isEmpty:
    'There is no data on {server}. If its volume is only not mounted, mount it and collect again before you continue.',
  isStale: { one: 'One write is missing on {server}.', other: '{count} writes are missing on {server}.' },
  doNotStart: 'Until a step says so, do not start or restart {servers}.',
  needsData:
    'A start can overwrite the only copy of a write, and roles, epochs and log times do not show where that copy is. The repair needs the data files and the configuration of {servers}, so this plan ends by collecting them.',
  notCollected:
    'The plan stops here, because the data of {servers} could not be collected. Restore access to the host or volume, and collect again.',
  giveUp:
    'To go on without that data, add `--without {ids}`. This loses nothing if a majority of the voters have intact data that was not restored from an older copy.',
  replaceHosts:
    'The other servers are too few for a quorum. If those hosts are lost for good, install ZooKeeper on replacement hosts with the same names and configuration, and do not start it. Writes that only the lost hosts had are then lost.',
  needsList:
    'The evidence does not show which servers belong to the ensemble. Add the configuration of each server.',
  needsState:
    'The evidence does not show which servers are serving now, so their files may have changed. Collect again. If `srvr` needs TLS, add `--connection`. If every server was stopped before its files were copied, use `muster diagnose --stopped`.',
  needsFiles: 'The copies must be combined, which needs them as files and not on standard input.',
  leaderCopyOlder:
    'The leader’s files were copied before those of a follower, so they cannot show that the quorum has that follower’s transactions.',
  stillSynchronizing:
    'Every server is serving, but their files do not yet show the same transactions. A server may have been synchronizing.',
  hierarchical:
    'The plan stops here, because with these weights the servers that lack transactions can form a quorum of their own. To install the newest data on every server, add `--survivor A`.',
  foreignStandalone:
    '{server} does not belong to an ensemble with {other}: both run standalone, without a server list, and each has its own data. Nothing was changed. Leave it out and name one server at a time.',
  foreignServer:
    '{server} does not belong to the ensemble of {other}: neither the server lists nor the transactions show it to be a member. Nothing was changed. Leave it out and try again.',
  foreignDisk:
    'The data of {server} belongs to another ensemble: it shares no transaction with that of {other}. Nothing was changed. Check the name of the host and its volume.',
  unrelatedDisk:
    'The disk of {server} is foreign to this ensemble: it shares no transaction with that of {other}. It may be from another ensemble, or one side may have started empty. Nothing was changed.',
  leaveDiskOut:
    'Leave it out: add `--without {ids}`, and keep it stopped. To let it join later, move `version-2` out of its data folders.',
  moveDiskAside:
    'The other servers are too few for a quorum. To let it join them without that data, move `version-2` out of its data folders.',
  stopForeignServer: 'First stop {servers}, because its data could win an election.',
  acceptForeignDisk:
    'Only if that data does belong to this ensemble, confirm that. Muster then shows what each side has, and asks again before it changes a znode.',
  confirmDisk: 'For that, add `--confirm {id}`.',
  noCommonHistory:
    'The histories share no transaction. Either servers have started with an empty tree, or a disk is foreign to this ensemble. Leave a server with a foreign disk out with `--without ID`.',
  foreignBackup:
    'The backup {file} does not belong to this ensemble: it shares no transaction with the servers. Nothing was changed. Leave it out and try again. To replace their data with it, first stop them and move `version-2` out of their data folders.',
  foreignCopy:
    'The earlier copy {file} does not belong to this ensemble: it shares no transaction with the servers. Nothing was changed. Leave it out, or start a new incident if it is part of an earlier one (`muster recover --new`).',
  origin: 'The data on the servers cannot show that {file} belongs to this ensemble. It came from {source}.',
  originUnknown:
    'The data on the servers cannot show that {file} belongs to this ensemble, and it does not record where it came from.',
  leaderUnresolved:
    'The host of {server} cannot resolve the name of the leader, {leader}. A restart alone would not help. Correct that name in DNS, in `/etc/hosts` or in the server list.',
  portBlocked:
    'The host of {server} cannot connect to the leader, {leader}, on these ports: {ports}. A restart would not help. Allow the quorum and election ports in the firewall, and check the route and the address. The server then joins by itself.',
  electionPortBlocked: 'The host of {server} cannot connect to the election port of {other}, {port}.',
  openElectionPorts:
    'No leader can be elected, so waiting would not help. Allow the quorum and election ports in the firewall, and check the routes and the host names.',
  stopsService: 'This stops the service of {servers} until the repair ends.',
  choice: '{text} For this, add `--confirm {id}`.',
  recommended: 'Recommended: {text}',
  chooseImport:
    'Import these changes into the serving tree. The znodes get new versions and zxids, and ephemeral ones are left out.',
  chooseDiscard:
    'Continue without these writes. The serving tree stays as it is, and they remain in the evidence.',
  chooseRestore: 'Stop the service, and restore these writes with their versions and zxids.',
  clientsRefused: 'Otherwise, clients that have seen them are refused until you restart those clients.',
  keepOtherHistory:
    'Keeping history {history} instead needs a stop of all servers. To see that plan, add `--survivor {history}`.',
  isStalled: 'A test transaction through {server} was not committed, although the server reports its role.',
  commitNotInFiles:
    'Whether the ensemble commits, and which server list it gives to clients, was not tested, because files cannot show that.',
  idsUnknown:
    'The plan stops here, because two servers have the same id and their host names do not show which is wrong. Collect each with `muster collect --name server-ID`, with the id that it should have.',
  notInList:
    'The leader’s server list does not include {servers}. To remove a server, stop it and add `--without ID`. To add one, give every server its line, restart the serving ones in turn with the leader last, and collect again.',
  tooFewServers:
    'The plan stops here, because a quorum needs {count} voters. Install ZooKeeper on replacement hosts with the same names and configuration, do not start it, and collect from them too.',
  noTransactions:
    'The plan stops here, because no server has a readable transaction. Look for volumes that are not mounted, or add a backup with `--verify BACKUP`. Start the servers only if this is a new installation.',
  noLogs:
    'The plan stops here, because no server has a transaction log. Mount the volume of `dataLogDir` and collect again. To accept the loss of all writes after the newest snapshot, add `--survivor A`.',
  chooseHistory:
    'The plan stops here, because both histories have changed the same znodes. Compare them with `muster diff / --dir COPY --dir COPY`, and add `--survivor {history}` or another letter to choose whose values stay. The others are exported.',
  unsafe:
    'The plan stops here, because the evidence does not show that the action `{action}` on {server} keeps every transaction. Collect all servers again, the leader last.',
  twoLeaders: 'These servers each accept writes: {servers}.',
  stopStandalone:
    'This stops {servers}, which accepts writes of its own. The quorum keeps serving, and you then choose whether to import those writes.',
  tooFewIntact: 'Too few servers are serving with intact data to repair the others while they run.',
  quorumBehind:
    'The quorum lacks transactions that another copy has, and every further write makes them harder to combine.',
  stopWritersFirst:
    'Before you choose the restore, stop the applications that write, and keep them stopped until the data is verified.',
  cannotContinue:
    'The repair needs a stop of all servers, and could not start them again. Muster therefore stops none.',
  notInDynamicList:
    'The leader’s server list does not include {servers}. To remove a server, stop it and add `--without ID`. To add one, give it a list with its own line, start it, and add it with `reconfig -add` in `zkCli.sh`. The serving ones need no restart.',
  noSpareForRestart: 'Any such restart now ends the quorum, so first bring back an absent voter.',
  stopWriters:
    'Stop the applications that write, and keep them stopped until the data is verified. This plan stops all servers and collects their final files; the next one restores the service.',
  standaloneKeepsData: 'The server is standalone and starts on its own data.',
  quorumHolds:
    'The files of {source} show that the quorum has every committed transaction of {servers}. It keeps serving during the repair.',
  electAnother:
    'The files of {source} have every transaction. Once the leader has stopped, the others elect a new one.',
  keepsServing: 'The quorum of {source} keeps serving.',
  startFirst:
    'The quorum is formed around {source}, which has every transaction. The others then join one at a time.',
  combine: 'No voter has all the data intact.',
  history: 'History {history} ({copies}) has writes of its own after zxid {zxid}: {count}.',
  lost: {
    one: 'The result lacks one transaction ({from} to {to}).',
    other: 'The result lacks {count} transactions ({from} to {to}).',
  },
  isOnlyServer: 'The server is standalone: {advice}',
  ifOnlyServer: 'If this is the only server, {advice}',
  startAlone: 'start it after the fix.',
  copyFirst:
    'copy its data folders before the fix, and start it afterwards if it is stopped. On its host, `muster recover local://` checks and repairs the files for you.',
  startInEnsemble:
    'In an ensemble that is new, or whose servers all still have their own data, start them after the fix, one at a time. If any data was lost, replaced or unmounted, do not start or restart a server before `muster recover ssh://HOST ...` has compared it.',
  startUnlessLost:
    'Start the server after the fix. If any server has lost data, run `muster recover ssh://HOST ...` first.',
  compareInEnsemble:
    'In an ensemble, do not start or restart a server before `muster recover ssh://HOST ...` has compared the data of all.',
  restartAfterChange: 'Restart the server if you change its settings.',
  restartInTurn:
    'Restart a server if you change its settings: in an ensemble one at a time, and the leader last.',
  newInstallation:
    'If this is a new installation that has never held data, there is nothing to lose: correct the cause and start the servers.',
  omitted:
    'Keep {servers} stopped. Before such a server returns, collect it with the others and diagnose again.',
  keepEvidence: 'Keep the evidence until the data is verified: it is your copy of the stopped servers’ data.',
  unknownDeployment:
    'The evidence does not show how the servers are started. `--deployment` and `--supervisor` give the commands for a known way, including Docker and Kubernetes.',
  saveTree:
    'Export the tree that {server} has in memory. The verification compares the result of the repair with it.',
  stop: 'Stop {server}.',
  stopManual: 'Use whatever started it, and keep any supervisor from restarting it.',
  stopWindows:
    'Stop its Windows service, or press Ctrl-C in its window. `zkServer.cmd` has no command for this.',
  stopScript: 'If a supervisor runs this script, stop it there instead.',
  stopSystemd: 'This also ends systemd’s restarts.',
  stopDocker:
    'This also disables its restart policy. The start restores it from a file in the working directory.',
  stopKubernetes:
    'An image that cannot be pulled keeps the pod stopped, and the pod `{copy}` holds its volumes. Do not delete either.',
  copy: 'Copy both data folders of {server} to this computer.',
  setAside: 'Move the files that hold nothing usable out of `version-2`: {files}.',
  purge:
    'Delete the snapshots before `{snapshot}`, which is valid, and the logs that it does not need. Your copy has them all.',
  checkSpace: 'Check the free space in `dataDir` and `dataLogDir`.',
  writeEpochs:
    'Write {current} to `currentEpoch` and {accepted} to `acceptedEpoch`. These follow from this server’s own files; a higher `currentEpoch` could make it the leader.',
  writeMyid: 'Write the id {id} to `myid` in `dataDir`.',
  setId: 'This image rewrites `myid` at each start. Correct {setting}, so that the id is {id}.',
  writeServerList: 'Keep a copy of {setting}, and give it this server list: {lines}.',
  clear: 'Rename `version-2` in `dataDir` and `dataLogDir`, so that {server} receives the leader’s data.',
  recover: 'Combine the copies into a new data directory. No transaction is missing.',
  recoverConfirmed:
    'Combine the copies into a new data directory, with the confirmation that you have given.',
  export: 'Export the znodes that only the other history has.',
  transfer: 'Copy the folder `{folder}` into the `dataDir` of {server}.',
  install:
    'Rename `version-2` in the `dataDir` and `dataLogDir` of {server}, and put the one from `{folder}` into `dataDir`.',
  start: 'Start {server}.',
  startManual: 'Start {server} in the way that it is usually started.',
  wait: 'Wait until {server} answers `srvr` with its role.',
  import:
    'Import the changes and deletions of the other history. A znode that has changed since the evidence keeps its value.',
  createFolder: 'Create a folder for new evidence.',
  collectData: 'Collect the data, logs, configuration and status of {server}.',
  collectByHand:
    'Copy the configuration, the logs, `dataDir` and `dataLogDir` of {server} to `{folder}`. Last, save its response to `srvr` there.',
  diagnose: 'Diagnose the new evidence.',
  verify: 'Verify the data: compare the transactions and the responses of all servers.',
  expectSuccess: 'Exit code 0.',
  expectStopped: 'No process of this server remains.',
  expectSpace: 'At least {mebibytes} MiB to start, and room for further logs.',
  expectRole: 'A line with `Mode` within {seconds} s.',
  oldValue: '`{file}` now holds {value}.',
  noOldValue: 'The evidence has no valid `{file}`.',
  oldList: 'It now lists {lines}.',
  noOldList: 'It now lists no server.',
  expectFile: '`{path}` exists.',
  expectPlan: 'The next plan.',
  expectVerified: 'No active cause, and exit code 0.',
  newestInMemory: 'The newest data is only in the memory of {servers}.',
  isUnsaved: 'The files of {server} cannot produce the tree in its memory.',
  isUnknown: 'The data of {server} is unknown.',
  isNotServing: 'There is no response that shows {server} serving.',
  isBehind: {
    one: 'The data of {server} is one write behind and will catch up.',
    other: 'The data of {server} is {count} writes behind and will catch up.',
  },
  differsFromLeader:
    'The files of {server} end at zxid {zxid}, and do not have the same transactions as those of the leader, which end at zxid {other}.',
  noSingleLeader: 'The servers do not have exactly one leader.',
  verified: 'Verified: one quorum holds everything in the earlier evidence.',
  verifiedExcept: 'Verified: one quorum has the earlier data, except for the following.',
  causeRemains: 'The servers form one quorum with intact files, but a problem remains.',
  notVerified: 'Not verified.',
  givenUpRanges: 'These transactions were given up, apart from any znodes that were imported: {ranges}.',
  givenUpServers:
    'The data of {servers} was given up. To replace such a server, install it with the same name and id and an empty `dataDir`, collect it with the others, and diagnose again.',
  noSpareVoter: 'Until then, one more failure ends the quorum.',
  transactionsMissing: 'The quorum lacks writes that {file} has: {count}.',
  znodesMissing: 'Znodes of an earlier copy are missing or stale ({count}): {paths}.',
  ephemeralsMissing:
    'Ephemeral znodes of an earlier copy are missing, and only their clients can create them again ({count}): {paths}.',
  deletionsUndone: 'Znodes that had been deleted exist again ({count}): {paths}.',
  conflictsKept: 'Znodes that two histories changed lack the change of the other history ({count}): {paths}.',
  superseded:
    'Clients have since changed znodes for which another history had its own changes ({count}): {paths}.',
  servedLost: 'According to {file}, a server had reached zxid {zxid}, which no file has.',
  exportedMissing:
    'Znodes of {file} are missing or stale ({count}): {paths}. Once a quorum is serving, `muster import` can restore them from that file.',
  earlierUnread: 'Some earlier evidence could not be compared. {reason}',
  nothingToCompare: 'No server has a readable snapshot or transaction.',
  memoryLoss:
    'A restart of {servers} loses the writes that are only in memory. To keep them, restore the quorum without that restart, and collect again.',
  mountVolumes:
    'If the data volumes of {servers} still exist, stop those servers and mount them. Otherwise add any backup or other copy that you have.',
  emptyMajority:
    'A majority of the voters has no data: {servers}. Any writes that only they had, after zxid {zxid}, would be lost. Check that their volumes are mounted.',
  confirm:
    'The plan stops here for your decision. If you have a backup or another copy, add it with `--verify PATH`. To accept the above, diagnose again with `--confirm {id}`.',
  conflictsDropped:
    'History {history} loses its changes to znodes that the kept history also changed ({count}): {paths}.',
  deletionsRepeated: 'An import of history {history} deletes these znodes ({count}): {paths}.',
  znodesOverwritten: 'An import of history {history} overwrites these znodes ({count}): {paths}.',
  znodesImported: 'An import of history {history} creates these znodes ({count}): {paths}.',
  versionsLower:
    'An import of history {history} cannot reach the data versions of these znodes, so a client could later overwrite a value that it has not read ({count}): {paths}.',
  samePlan:
    'The previous plan had the same steps and did not succeed. Before you repeat it, find the step that failed or was left out. The evidence still shows the following.',
  correctFolders:
    'This plan corrects the data folders of {servers} and reads them again. The next one starts the servers.',
  resynchronizeFollowers:
    'The quorum keeps serving. Each follower in turn receives the tree from {source} and writes it to disk. The next plan checks those disks before it repairs the leader.',
  forceSnapshots:
    'No follower can be restarted to receive the tree, so this plan makes {servers} write snapshots without a restart.',
  formQuorumAroundMemory:
    'Empty servers form a quorum with {servers} and write the tree to their disks. The next plan repairs the rest.',
  snapshot:
    'Send transactions that change no znode, until each server has started a new log and written a snapshot.',
  prepareSnapshot:
    'Create any missing `version-2` folder of {server}, and check the free space. A server that cannot write its snapshot exits.',
  check: 'Check that the next step is still safe.',
  swapFoldersIn:
    'Swap the two settings in `{file}`, so that `dataDir` is `{dataDir}` and `dataLogDir` is `{dataLogDir}`. No data file changes.',
  moveLogs: 'Move the transaction logs from `dataDir` to `dataLogDir`.',
  moveSnapshots: 'Move the snapshots and the epoch files from `dataLogDir` to `dataDir`.',
  collectAll: 'Collect every server into a new folder.',
  savePhase: 'Save the data',
  stopPhase: 'Stop',
  repairPhase: 'Repair',
  startPhase: 'Start',
  rejoinPhase: 'Bring back the rest',
  verifyPhase: 'Check the result',
  otherwiseSkip: 'Run any earlier step that you left out, or skip to step {step}.',
  otherwiseRepeat: 'Correct the error and repeat this step. Do not continue without it.',
  otherwiseCopy:
    'Correct what the script lists as missing, and repeat this step. Change nothing without the copy.',
  otherwiseSpace:
    'Enlarge the volume or remove files outside `version-2`, then repeat this step. Do not run `zkCleanup.sh`, which can keep invalid snapshots and delete the valid ones.',
  otherwiseRecover: 'Do not continue. No server’s data has changed; the error says what to do.',
  otherwiseImport:
    'Repeat this step with a saved connection that reaches the server and has the rights. Keep the file, which has the only usable copy of these znodes.',
  otherwiseSaveTree:
    'Repeat this step with a saved connection that reaches the server and may read every znode.',
  otherwiseFolder: 'Rename the existing folder and repeat this step.',
  otherwiseCollect: 'Correct the name or the access if you can. Continue in any case.',
  otherwiseNewPlan: 'Follow the plan that it prints.',
});

export const checkNames = defineMessages('planCheck', {
  list: 'Checks: {checks}.',
  host: 'host name',
  needed: 'not yet done',
  processStopped: 'the server is stopped',
  logPresent: 'its open log was not deleted',
  epoch: 'no later epoch',
  myid: '`myid`',
  folders: 'configured folders',
  dataFiles: 'data files as planned',
  sameAsCopy: 'data files unchanged since the copy',
  succeeded: 'earlier steps done',
  stopped: '{server} is stopped',
  running: '{server} is running',
  notServing: '{server} is running without a quorum',
  down: '{server} is not serving',
  serving: '{server} is serving in the same quorum',
});
