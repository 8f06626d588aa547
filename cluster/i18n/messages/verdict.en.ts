/** English messages about what a recovery has changed, and about the state that it leaves. */
import { defineMessages } from '../message.ts';

export const verdictMessages = defineMessages('verdict', {
  shortfall:
    'The process of {server} has not loaded its files: it reports {served} znodes at zxid {servedZxid}, but they hold {stored} znodes at zxid {storedZxid}.',
  shortfallFix:
    'Copy its data folders and stop it now, because even a new session can overwrite those transactions. Then run `muster recover`.',
  stopUnloaded:
    'Stop {servers} now, because any client’s session can overwrite the transactions that were not loaded.',
  exportUnloaded:
    'The memory of {servers} may also hold writes that are in no file. Stop the clients, copy the data folders, and save the served tree with `muster export`. Then stop {servers}.',
  stoppedUnloaded:
    'Muster has stopped {servers} again, because any client’s session could overwrite those transactions.',
  safeCopy: 'A copy of these files is safe in {paths}.',
  correctLoading:
    'Keep the clients away, and read in the server’s log what it loaded. Correct the release, the settings or the start script so that it reads these files.',
  loggedLater:
    'The data is older than the log of {server}. According to {source}, that server had reached zxid {zxid}, but the files of all servers end at {end}.',
  clientSawLater:
    'The data is older than what a client has seen. According to {source}, {server} refused a client that had seen zxid {zxid}, but the files of all servers end at {end}.',
  collectedLater:
    'The data is older than an earlier collection. At {source}, {server} had reached zxid {zxid}, but the files of all servers end at {end}.',
  foreignDiskTitle: 'Foreign disk',
  olderDataTitle: 'Data went back',
  servedLater:
    'The ensemble has lost data. At {time}, the connection {name} saw {count} znodes at zxid {zxid}.',
  filesLackIt: 'The collected files lack that transaction, and hold {count} znodes.',
  olderSinceThen: 'It has seen older data since then.',
  orAddBackup: 'If there are no newer files, add a backup with `--verify PATH`.',
  orAddBackupInConsole: 'If there are no newer files, add a backup as evidence.',
  findNewerData:
    'Look for the newer files: a volume in `/etc/fstab` that is not mounted at {folders}, or an earlier `dataDir` or `dataLogDir`. Stop any running server, and then mount the volume or correct the setting.',
  servesOlderData: 'Clients of {servers} now get older data than before.',
  unmounted:
    'The volume {volume} is not mounted on {servers}, although `/etc/fstab` or a mount unit lists it.',
  servesBelowMount: 'Clients of {servers} now get the data that lies below the mount point.',
  mount: 'Mount the volume. If it is lost or no longer used, remove its entry.',
  stopAndMount:
    'Stop those servers, copy their data folders, which hold any writes since the start, and then mount the volume. If it is lost or no longer used, remove its entry instead.',
  wouldStart: 'Every server would start again.',
  wrongList:
    'The znode `/zookeeper/config` on {server} names servers that are not members: {hosts}. A client that follows it, such as Curator, can write to them.',
  outdatedList:
    'The znode `/zookeeper/config` on {server} still names former servers, without a client port: {hosts}.',
  listUnread: 'Muster could not read the server list that {servers} gives to clients. {reason}',
  noSessionForList: 'The server gave no session, or rejected the request.',
  restartForCertificate: 'No repair is needed. A rolling restart of {servers} loads the renewed certificate.',
  restartForList:
    'A leader keeps the list of its snapshot. Restart it, so that it stores its own as a follower. Then restart the clients that have read the wrong list.',
  rewriteForList:
    'A standalone server keeps the list of its snapshot. Stop it, write its data again with `muster recover --from DATA_DIR --out recovered`, and install that.',
  startedWithChanges:
    'This repair has started {servers} with the files that it has now. If those have the same change, it is already in effect there, so check that its clients still have access.',
  servingWouldStart: 'Every serving member would start again.',
  notSafeToRestart: 'In service, but not safe to restart.',
  startUnknown: 'Muster could not judge the next start of {servers}. {reason}',
  startNotInFiles: 'The evidence does not show that. Check it with `muster doctor`.',
  checkingStarts: 'Checking whether each server would start again',
  repeated:
    'A completed repair has led to the same decision again, so another attempt would not help. Muster stops here and changes nothing more. Keep the incident’s folder, and check the cause below. If it is a new outage, begin a new incident with `--new`.',
  repeatedInConsole:
    'A completed repair has led to the same decision again, so another attempt would not help. Muster stops here and changes nothing more. Keep this incident, and check the cause below. If it is a new outage, start a new incident.',
  edit: 'On {server}, `{name}` changes from {before} to {after}.',
  unset: 'no value',
  temporary:
    'This repair has added `{setting}` on {servers}. Remove it once each has written a snapshot, because with it a server that has lost its snapshots starts with an incomplete tree.',
});
