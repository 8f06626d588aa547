/** English messages for the check before a restart, and for a rolling restart. */
import { defineMessages } from '../message.ts';

export const restartMessages = defineMessages('restart', {
  unsafe: 'A restart is not safe. {reason}',
  notNamed: 'It is in the server list, but was not checked. Add its source.',
  notServing: 'It is not serving. Repair it with `muster recover`.',
  noAnswer:
    'It does not answer `srvr` at the client address in its configuration. Check whether that address was edited, or run `muster diagnose`.',
  processUnread: 'Muster could not inspect its process. That needs Linux, and the server’s user or `--sudo`.',
  invalidSetting: 'ZooKeeper will reject `{line}`. Correct that line of the configuration.',
  commentAfterValue:
    'ZooKeeper will reject `{line}`. Correct that line of the configuration. A comment needs a line of its own.',
  conflictingSettings: '`{line}` conflicts with `{other}`. Correct one of them.',
  missingSetting: 'The configuration lacks `{name}`, or cannot be read. Restore it.',
  invalidMyid: '`myid` is missing or holds more than a number. Write only the server’s id into it.',
  changedMyid: '`myid` holds {written}, but the process runs as server {running}. Write {running} into it.',
  wrongMyid:
    'The id {written} in `myid` is not in its server list, or belongs to another server. Correct the file or the list.',
  changedFolder:
    'The process keeps its data in {running}, but the next start would use {next}. Undo that change, or move the files while the server is stopped.',
  portInUse: 'Another process listens on port {port}, which `{name}` needs. Choose a free port.',
  unresolved:
    'These names in its server list do not resolve on its host: {hosts}. Correct the names or their DNS records.',
  wildcard:
    'Its own server line has `0.0.0.0`, so this release may not rejoin (ZOOKEEPER-2164). Use its host name and `quorumListenOnAllIPs=true`.',
  untestedSetting:
    'Muster cannot tell whether the server rejoins and accepts its clients with `{line}`. Check that setting.',
  untestedFiles:
    'These files changed after the start, and Muster cannot tell the effect: {files}. `muster restart` can try them on one follower first, and ends if that server does not return as it was.',
  smallHeap:
    'The next start would have a heap of {heap}, but needs at least {needed} for its tree and `-Xms`. Raise `-Xmx`.',
  largeHeap: 'The next start would have a heap of {heap}, but the host has {memory} of memory. Lower `-Xmx`.',
  dataUnknown: 'Its data files could not be checked. {reason}',
  dataUnusable:
    'Its files do not give the tree that it serves ({detail}). Keep it running, and run `muster recover`.',
  emptyLog:
    'The transaction log {file} has no header, so the data will not load. Move that file out of the data folder.',
  wrongEpochs:
    'Its epoch files do not match the epoch {epoch} in which it serves. Write {epoch} into `currentEpoch` and `acceptedEpoch`.',
  oversized:
    'A stored record has {bytes} bytes, which the next start may reject. Set `-Djute.maxbuffer` above that size.',
  otherEnsemble:
    'The named servers do not follow one leader. Name the servers of one ensemble, or run `muster diagnose`.',
  interruption:
    'The ensemble has no quorum without it, so a restart interrupts the service. Plan for that, or use at least three voters.',
  noQuorum:
    'The other voters would have no quorum. First repair these servers, or correct the server list: {ids}.',
  quorumUnknown:
    'The quorum would depend on servers whose state is unknown: {ids}. Check all servers together.',
  secondQuorum:
    'Its next start has the voters {next}, while {running} are in use. Each list could form its own quorum. Edit the lists so that they add or remove only one voter. If the removed servers are gone for good, you can instead stop all servers, and start them with `muster recover`.',
  leaderUnlisted:
    'Its server list lacks the leader, {server}, as a voter, so it could not rejoin. To remove {server}, first stop it, wait for a new leader, and restart the others without its source. Otherwise restore that line.',
  listUnknown:
    'The configuration was edited after the start, and the process does not report its server list. Check that the list is unchanged.',
  pendingSetting: '`{name}` changes from {running} to {next}.',
  pendingFiles: 'Changed after the start: {files}.',
  diskSpace:
    'The volume {mount} is {percent} % full, with {free} free. Enlarge it, or purge old snapshots and logs.',
  heap: 'The tree needs about {needed} of a heap of {heap}. Raise `-Xmx`, or find what has grown with `muster du`.',
  certificateExpires: 'The certificate {subject} has the expiry date {time}.',
  certificateExpired: 'The certificate {subject} expired at {time}.',
  renewCertificate: 'Renew it, and then restart the server.',
  loadCertificate: 'The process still presents it. A restart loads the one in the key store.',
  certificateUnread: 'The certificates in {files} were not checked. That needs `keytool` on the host.',
  largeSession:
    'Session {session} has {size} of ephemeral paths, and `jute.maxbuffer` is {limit}. Closing a session above that limit can stop every server. Delete some of its znodes, or raise the limit.',
  largeChildList:
    'The child list of {path} has {size}, and `jute.maxbuffer` is {limit}. A client cannot read a list above its own limit. Delete some children, or raise the limit.',
  corruptSnapshot:
    'The snapshot {file} is corrupt, so a start depends on an older one and its logs. Check the disk, and keep those files until there is a new snapshot.',
  release:
    'Release {version} lacks the fix for lost or inconsistent data in {issues}. Upgrade to 3.8.5, 3.9.4 or a later release of those series.',
  noBackup: 'Muster has no backup of these servers. Take one with `muster backup take`.',
  oldBackup: 'The last backup is {days} days old. Take one with `muster backup take`.',
  title: 'Rolling restart',
  journal: 'The journal is in {folder}.',
  checking: 'Checking the servers',
  checkingData: 'Checking the snapshots and transaction logs',
  plan: 'Restart one at a time, in this order: {servers}.',
  resume: 'Start {server}, which an earlier restart has left stopped.',
  restarting: 'Restarting {server} ({number} of {total}).',
  caughtUp: '{server} has caught up, and the ensemble commits.',
  alreadyDone: 'Restarted so far: {servers}.',
  refused: 'A restart is not shown to be safe on {servers}.',
  restarted: 'Restarted {servers}.',
  noneStopped: 'No server was stopped.',
  needsConfirmation: 'To accept the reasons above, repeat the command with `--confirm {id}`.',
  riskOfChange:
    'If you confirm, Muster tries this on {server} first. That server may not return, or may lock clients out. Keep the previous files, so that you can undo the change.',
  riskOfList:
    'If the server list has changed, the first stop can end the quorum. Compare the list with its previous version first, and check that enough of its voters are running.',
  riskOfInterruption:
    'Clients have no service until the server returns, and may lose their sessions. Stop the applications that cannot wait before you confirm.',
  resumeRunning: 'Restart {server}, which has not joined since an earlier restart.',
  lastServer:
    'Muster has not stopped {server}, the last server that is known to serve the clients of port {port}. No client has stayed connected to that port of {others}, and Muster cannot use it there.',
  testPort:
    'To test that port, connect one of your clients to a restarted server, or add `--connection` with a saved connection that has their credentials. To go on untested, add `--accept-losses`.',
  testPortInConsole:
    'To test that port, connect one of your clients to a restarted server, or save their credentials in this connection. To go on untested, accept these losses.',
  withoutEffect: 'The following is still without effect on {servers}. {reason}',
  notInForce:
    'Correct that, and restart again. If it is intended, or is older than your edit, add `--accept-losses`.',
  notInForceInConsole:
    'Correct that, and restart again. If it is intended, or is older than your edit, accept these losses.',
  ineffectiveSetting: '`{name}` is {next} in the configuration, but the new process runs with {running}.',
  overriddenLine: 'A later line replaces `{line}` with the value {value}.',
  accept: 'Accept the reasons above, and continue?',
  notApproved: 'The restart was not approved.',
  changedMeanwhile:
    'The settings of a server changed after the approval. Begin the restart again to review them.',
  noCommit: 'A new session on {server} was not committed. {reason}',
  sameProcess: '{server} still has its old process. Check how it is stopped and started.',
  mayBeStopped:
    '{server} may be stopped. Begin the restart again to continue, or repair it with `muster recover`.',
  takeBack: 'To go back, undo the following on {servers}.',
  takeBackPending: 'Undo it in the files of {servers} too, where any start would apply it.',
  ifUntestedFails:
    'If your clients cannot use that port, undo the change on {servers}, and in the files of {server}.',
  stillPending: 'The changes on {servers} are still pending, and not in force.',
  interrupted: 'The restart was interrupted. It continues when you begin it again.',
  done: 'The ensemble commits.',
  leftOut: 'Left out and not serving: {servers}.',
  offerWithout: 'The others keep a quorum. To restart only them, repeat the command with `--without {ids}`.',
  noBackupInConsole: 'Muster has no backup of these servers. Choose "Take a backup".',
  oldBackupInConsole: 'The last backup is {days} days old. Choose "Take a backup".',
  offerWithoutInConsole: 'The others keep a quorum, so you can restart only them.',
  unknownServers: 'No server has the name or id {names}. Choose from {servers}.',
  noneSelected: 'Every chosen server is also left out. Choose another one.',
  nothingPending: 'No chosen server has a pending change, so none was restarted.',
  finishing:
    'Interrupted. Muster first starts any server that it has stopped for a restart. Press Ctrl-C again to end at once.',
  finishingInConsole: 'Muster first starts any server that it has stopped for a restart.',
  endedAtOnce: 'Ended at once. A command on a host may still be running. Repeat this command to continue.',
  platformRemains: 'A restart policy or an operator may still be paused, and a helper container may remain.',
  versions: 'ZooKeeper {release}, Java {java}.',
  newVersion: '{before} → {after}',
  unknownVersion: 'unknown',
  otherVersion:
    '{server} runs {program} {actual}, but the check predicted {expected}. Check which script or unit starts it.',
  stalled: 'Its requests make no progress. Run `muster recover`.',
  lostAddress: '{server} no longer listens on {address}.',
  lostAccess: 'The other servers can no longer reach the client port of {server}.',
  clientLost: 'On port {port} of {server}, a client without credentials can no longer {stage}.',
  savedClientLost: 'On port {port} of {server}, a client with the saved connection can no longer {stage}.',
  clientsCannotStay:
    'Clients on {address} were connected before the restart. They now try port {port} of {server}, and cannot stay connected.',
  clientsRejected: 'Since its restart, {server} rejects clients: {message}',
  sameChange: 'The same change is in force on {servers}.',
  earlierChange:
    'An earlier version of the change is in force on {servers}. Whether it locks the clients out is unknown.',
  portOpened:
    'Port {port} of {server} now accepts requests without a login, which it rejected before. Check whether the edit has removed a setting.',
  clientLossRemains:
    'Nothing has changed on {server} since it rejected clients. Correct it first. If you have corrected the clients instead, accept the loss (`--accept-losses`).',
  stageTls: 'negotiate TLS {version}',
  stageAnonymousTls: 'get a response over TLS',
  stageConnection: 'get a response',
  stageSession: 'open a session',
  stageRequest: 'have a request accepted',
  stageRead: 'read `/`',
  readUntested:
    'Port {ports} is untested: Muster cannot read there, and no client has stayed connected to a restarted server. To test it, name a saved connection with the credentials.',
  onlyClientsTested:
    'Muster cannot read through port {ports}, but its clients stay connected to a restarted server.',
  restoreAccess:
    'The restart has applied a change that locks those clients out. Undo it on every server, and restart the one named above.',
  lostFlag: '{server} now runs without the flag `{flag}`.',
  lostSecurity: '{server} may now admit clients that it rejected, because the flag `{flag}` has changed.',
  lostHeap: '{server} now has a heap of {actual}, and not of {expected}.',
  olderVersion: '{server} now runs {program} {actual}, which is older than {expected}.',
  afterLoss:
    'Correct the cause. The next run then restarts {servers} first. If this result is intended, add `--accept-losses`.',
  afterLossInConsole:
    'Correct the cause. The next restart then begins with {servers}. If this result is intended, accept these losses.',
});
