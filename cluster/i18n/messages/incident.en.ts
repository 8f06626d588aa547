/** English messages for a recovery that Muster carries out. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const incidentMessages = defineMessages('incident', {
  opened: 'The evidence, the safety copies and the journal are in {folder}. They hold production data.',
  continuing: 'Continuing the incident in {folder}.',
  context: 'Context: {context}',
  verify: 'Collect again and verify the data.',
  collectAgain: 'Collect again and plan the rest.',
  observe: 'Check the state of the servers.',
  readBack: 'Read the imported znodes back from the quorum.',
  freeSpace:
    'Enlarge the data volume of {server}, or remove files outside `version-2`, until {mebibytes} MiB are free. Do not run `zkCleanup.sh`.',
  prepareEdits:
    'Muster will ask for the following changes once it has stopped their servers. Prepare them now, and apply each only when it is asked for.',
  editFirst: 'Muster changes no server before these files are edited. Do not restart a server for them.',
  enlargeVolumes:
    'Enlarge the data volume of {servers}, or remove files outside `version-2`. Do not run `zkCleanup.sh`.',
  stopByHand: 'Stop {server} with whatever started it, and keep any supervisor from restarting it.',
  orUseSudo: 'With `--sudo`, Muster does this itself.',
  unnamedServers:
    'The configuration also lists {servers}. Add a source for each, or give it up with `--without ID`.',
  lossNotAccepted:
    'If you have a backup or another copy, add it with `--verify PATH`. To accept the above, repeat this command with `--confirm {id}`.',
  acceptInstead: 'Only to accept the loss instead, add `--confirm {id}`.',
  commits: 'A test transaction was committed.',
  commitUntested: 'Muster could not test whether transactions are committed through {server}. {reason}',
  commitRefused:
    'The client port gave no session. If it needs TLS or a login, name a saved connection with `--connection`.',
  commitRejected:
    'The server granted a session, but rejected its request. To test with a login, name a saved connection with `--connection`.',
  commitSlow: 'The test transaction timed out, but others were committed meanwhile.',
  testingCommit: 'Testing whether the ensemble commits',
  notVerifiedAdvice: 'Restore access to the servers named above, or wait until they have caught up.',
  remainStopped: 'These servers remain stopped: {servers}.',
  remainEmpty:
    'The data of {servers} has been moved aside, so no start is safe until the recovery makes it or asks for it.',
  restartFailed: 'This repair has started {servers}, and another restart would not help.',
  followPlan:
    'Follow the plan. It compares the data of all servers, keeps the newest, and names any loss before it changes anything.',
  applyFix: 'Apply the fix.',
  onlyServer: 'the server',
  reading: 'Reading the evidence',
  comparing: 'Comparing the data',
  startingCopies: 'Copying the files and starting local servers',
  checkingCopies: 'Reading the znodes of every server',
  evidenceEmpty: 'The new evidence says nothing about any server, so nothing in this incident has changed.',
  evidenceLacks: 'The new evidence says nothing about {servers}, so nothing in this incident has changed.',
  unusedFiles: 'Muster could not use {files}.',
  collectOnceMore: 'Collect all servers again, and read the output of each command.',
  evidenceSetAside: 'These files are now in {folder}.',
  undiagnosed: 'Not yet diagnosed',
  noCause: 'No cause found',
  sampleTitle: 'Sample outage',
  sampleIntroduction: 'This sample outage has generated data and temporary servers.',
  diagnosed: 'Diagnosis: {summary}',
  phaseDone: 'Done by Muster: {phase}',
  phaseShared: 'Done partly by Muster and partly by hand: {phase}',
  phaseTicked: 'Done by hand: {phase}',
  phaseUnticked: 'No longer marked as done: {phase}',
  phaseFailed: 'Not completed: {phase}',
  lossAccepted: 'This loss was accepted: {summary}',
  historyChosen: 'History {history} was chosen.',
  savedWithout: 'These servers were given up in the console: {ids}.',
  notReproduced:
    'The copies formed a healthy ensemble without a repair, so the plan was not tested. The cause is among the things that a rehearsal does not reproduce.',
  otherPlan:
    'The copies needed other steps than your servers do. Compare the phases with those of the real plan.',
  inTurn: 'One server at a time:',
  intact: 'Verified: the servers form one quorum, and their files are intact and hold the same transactions.',
  nothingToRepair:
    'Verified: the servers form one quorum, and their files are intact and hold the same transactions. Nothing was changed.',
  servedTree: 'Serving {znodes} znodes at zxid {zxid}: {servers}.',
  onlyLocalClients:
    'No client on another host can connect to {servers}, because the client port has a loopback address. Unless a local proxy forwards the connections, correct `clientPortAddress` or the client address in the server list, and run `muster restart`.',
  formerDataDir:
    'The logs of {servers} show an earlier `dataDir`, {folder}, which Muster has not read. If znodes are missing, set `dataDir` to it again, stop all servers and run `muster recover`.',
  inactiveUnits:
    'On {server}, these enabled units depend on the server, but are not running: {units}. If systemd has stopped them during the outage, start them with `systemctl start`.',
  slowFsync:
    'Its slowest fsync took {ms} ms, against {othersMs} ms on the other servers. If writes are slow now, move other work off its disk, or give `dataLogDir` a device of its own.',
  slowQuorum:
    'As the leader, it has waited up to {ms} ms for a quorum, although no fsync took more than {fsyncMs} ms. If writes are slow now, check the network between the servers, their load and their garbage collection.',
  restartToApply: 'If these changes are intended, apply them with a rolling restart.',
  lookElsewhere:
    'If clients still have a problem, check that their processes are running, and diagnose their logs. Then check the latency of the network and the disks, the request rate and recent changes to their znodes.',
  dryRun: 'This was a dry run. No server was changed.',
  declined: 'The next phase was not run. To continue, repeat this command in a terminal or with `--yes`.',
  interrupted: 'The recovery was interrupted. The same command continues it.',
  noneReached: 'No server could be collected. Restore access and try again; the incident then continues.',
  repeatCommand: 'Then repeat this command.',
  stepRefused: 'The ensemble was not as expected at the step “{step}” {detail}',
  stepFailed: 'A step has failed: “{step}” {detail}',
  planAgain: 'Muster now collects and plans again.',
  evidenceUnchanged: 'The evidence has not changed, so Muster does not repeat the step.',
  planFailed: 'The plan has not had its effect, so Muster does not repeat it.',
  readLogs:
    'Muster knows no further step. Unless the error above names the cause, read the end of the log of {servers} and of the leader; {folder} has copies. Remove the cause before you try again.',
  tooManyPlans: 'The ensemble is not repaired after {limit} plans. The journal shows what each one did.',
});

export const incidentActions = defineMessages('incidentAction', {
  advice: 'Correct the settings or permissions of {servers}.',
  saveTree: 'Export the tree of {servers}.',
  snapshot: 'Force snapshots through {servers}.',
  stop: 'Stop {servers}.',
  copy: 'Copy the data of {servers}.',
  setAside: 'Move the invalid files of {servers} aside.',
  purge: 'Delete old files of {servers}, which the safety copy has.',
  checkSpace: 'Check the free space of {servers}.',
  writeEpochs: 'Correct the epoch files of {servers}.',
  writeMyid: 'Write the `myid` of {servers}.',
  writeServerList: 'Correct the server list of {servers}.',
  swapFolders: 'Swap the folder settings of {servers}.',
  moveFiles: 'Move the files of {servers} to the right folder.',
  clear: 'Move the data of {servers} aside.',
  recover: 'Combine the copies.',
  export: 'Export the other history.',
  transfer: 'Transfer the result to {servers}.',
  install: 'Install the result on {servers}, and keep the old data.',
  start: 'Start {servers}.',
  wait: 'Wait until {servers} is serving.',
  import: 'Import the changes of the other history.',
});

export const incidentErrors = defineErrors('incident', {
  alreadyRunning: {
    code: 'invalidInput',
    what: 'Another recovery of these servers is running, as process {pid}.',
    todo: 'Wait for it, or end it and try again. In the console, Pause ends it.',
  },
  unreadable: {
    code: 'invalidInput',
    what: 'Cannot read the incident {file}: {problem}.',
    todo: 'Move its folder elsewhere or add `--new`, and name its evidence with `--verify`.',
  },
  notFound: {
    code: 'refused',
    what: 'This incident does not exist.',
    todo: 'It may have been deleted. Choose one from the list.',
  },
  outdated: {
    code: 'refused',
    what: 'The incident has changed since this was shown.',
    todo: 'Review its current state, and try again.',
  },
  busy: {
    code: 'refused',
    what: 'Muster is working on this incident.',
    todo: 'Wait until it asks, or pause it first.',
  },
  tooManyRuns: {
    code: 'refused',
    what: '{limit} incidents are already running.',
    todo: 'Pause one of them, and try again.',
  },
  ensembleNotRunning: {
    code: 'refused',
    what: 'The local ensemble in {folder} is not running.',
    todo: 'Start it with `muster up --data {folder}`, and collect again.',
  },
  notOwn: {
    code: 'refused',
    what: 'Muster reaches no hosts for a sample, or for an incident that was created elsewhere.',
    todo: 'Start a new incident, and name the hosts yourself.',
  },
  needsName: {
    code: 'refused',
    what: 'These servers belong to the protected connection {name}.',
    todo: 'Type its name to change them.',
  },
  notCollected: {
    code: 'refused',
    what: 'There is no new evidence in {folder}.',
    todo: 'Run the commands of this phase, or add the new files as evidence from after the repair.',
  },
  emptyFiles: {
    code: 'refused',
    what: 'The added files are empty, so nothing in this incident has changed.',
    todo: 'Collect them again, and read the output of each command.',
  },
  needsData: {
    code: 'refused',
    what: 'The evidence has no data files.',
    todo: 'Collect from the hosts, or add the data directories.',
  },
  needsShell: {
    code: 'refused',
    what: 'The steps of a plan need a POSIX shell, so they cannot run on copies on Windows.',
    todo: 'Use WSL, or repair the copies by hand with `muster rehearse --from PATH`.',
  },
  foreignConnection: {
    code: 'invalidInput',
    what: 'The connection {name} does not belong to these servers: {address} serves another ensemble. Nothing was changed.',
    todo: 'Name the connection of these servers, or correct its hosts.',
  },
  otherServers: {
    code: 'invalidInput',
    what: 'The unfinished incident in {folder} concerns other servers with these names: {hosts}.',
    todo: 'Select its context again, or start another incident with `--new`.',
  },
});

/** These take the place of sentences that name options of the CLI. */
export const incidentConsoleMessages = defineMessages('incidentConsole', {
  leaveDiskOut:
    'Leave it out, and keep it stopped. To let it join later, move `version-2` out of its data folders.',
  noCommonHistory:
    'The histories share no transaction. Either servers have started with an empty tree, or a disk is foreign to this ensemble. Give up a server with a foreign disk under Decisions.',
  giveUp:
    'To go on without that data, give up the server under Decisions. This loses nothing if a majority of the voters have intact data that was not restored from an older copy.',
  needsState:
    'The evidence does not show which servers are serving now, so their files may have changed. Collect again. If every server was stopped before its files were copied, state that under Decisions.',
  notInList:
    'The leader’s server list does not include {servers}. To remove a server, stop it and give it up under Decisions. To add one, give every server its line, restart the serving ones in turn with the leader last, and collect again.',
  notInDynamicList:
    'The leader’s server list does not include {servers}. To remove a server, stop it and give it up under Decisions. To add one, give it a list with its own line, start it, and add it with `reconfig -add` in `zkCli.sh`. The serving ones need no restart.',
  noLogs:
    'The plan stops here, because no server has a transaction log. Mount the volume of `dataLogDir` and collect again. To accept the loss of all writes after the newest snapshot, keep its history on the Data tab.',
  chooseHistory:
    'The plan stops here, because both histories have changed the same znodes. On the Data tab, choose whose values stay. The others are exported.',
  copyFirst: 'copy its data folders before the fix, and start it afterwards if it is stopped.',
  startInEnsemble:
    'In an ensemble that is new, or whose servers all still have their own data, start them after the fix, one at a time. If any data was lost, replaced or unmounted, do not start or restart a server before you have collected from the hosts.',
  startUnlessLost:
    'Start the server after the fix. If any server has lost data, collect from the hosts first.',
  compareInEnsemble:
    'In an ensemble, do not start or restart a server before you have collected from all hosts, so that their data is compared.',
  unknownDeployment:
    'The evidence does not show how the servers are started. Choose that under Decisions to get the commands.',
  confirm:
    'The plan needs your decision about a loss. If you have a backup or another copy, add it as evidence first.',
  unnamedServers:
    'The configuration also lists {servers}. Add each to the hosts, or give it up under Decisions.',
  choose: 'The plan needs your choice.',
  keepOtherHistory:
    'Keeping the other history instead needs a stop of all servers. To see that plan, choose it on the Data tab.',
  useSudo: 'To give Muster that right, turn on sudo under Hosts.',
  allowHelper: 'Collect again, and allow it when asked.',
  paused: 'The run was stopped before its end.',
  otherwiseCollect: 'Complete any step that you left out, or go to the last phase to get a new plan.',
  thenContinue: 'Then collect again to continue.',
});
