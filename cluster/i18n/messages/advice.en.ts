/** Advice for health findings. It names no command, because the CLI and the console both show it. */
import { defineMessages } from '../message.ts';

export const adviceMessages = defineMessages('advice', {
  checkLoad:
    'The processes are running, and writes may still succeed. This computer may be overloaded: check its CPU and memory before you restart a member.',
  restoreQuorum: 'Bring the unavailable members back one at a time. Leave the running members as they are.',
  recover: 'Restore any data directories you can. If a majority is permanently lost, force quorum recovery.',
  rebuild:
    'Restore any data directories you can. If all are permanently lost, rebuild from the latest backup.',
  awaitElection: 'Wait for the election to finish.',
  startElection: 'Elections are set to manual. Start one on a member.',
  stopElectionStorm:
    'Find the member that cannot reach the leader and repair its link. Pre-vote stops such a member from triggering elections.',
  repairNetwork:
    'Repair the network between the groups. Until then, only a group with a quorum serves requests.',
  repairLink: 'Repair the link. Until then, keep leadership on a member that all others can reach.',
  checkListenAddress:
    'Member {member} can send but not receive. Check that it listens on the address that its peers use.',
  checkPeerAddresses: 'Member {member} can receive but not send. Check its peer addresses.',
  startOrRemove: 'Start the member at its configured address, or remove it while the ensemble has a quorum.',
  stopRemovedMember:
    'Stop the process that uses the archived directory, and point its clients at the current members.',
  reduceLoad: 'Throttle or stop the busiest clients. Restarting members adds load.',
  checkClients: 'Check that the clients are running, and then their network and their session timeouts.',
  restoreZnodes: 'If this was unintended, find the first deletion in the log and restore the missing znodes.',
  addVoter: 'Add a voter to tolerate one more failure.',
  start: 'Start the member.',
  awaitProcess: 'Wait for the member to finish starting or stopping.',
  fixCrash: "Fix the error in the member's log file, then start the member.",
  checkConfiguration:
    'Check the member id and the data directory path. Do not replace the member: its data may be intact.',
  restoreOrReplace: 'Restore the data directory, or replace the member while the ensemble has a quorum.',
  resume: 'Resume the member.',
  restart: 'Restart the affected members one at a time.',
  checkJoin:
    "Read its process log and the leader's. Check its myid, the server lines in zoo.cfg, and initLimit.",
  checkResources:
    "Find what is consuming the member's CPU or memory. If it is the leader, transfer leadership.",
  awaitCatchUp: 'Wait for the member to catch up.',
  compareWithThirdVoter:
    'Bring back another voter before replacing any member. Identifying the correct data takes three voters.',
  replace: 'Replace the member while the ensemble has a quorum. It resynchronizes from the leader.',
  freeDiskSpace: 'Free disk space. The member resumes automatically.',
  checkDisk:
    'Check the disk. If the errors persist, move the data folder to another disk or replace the member.',
  checkSlowDisk: 'If the member is the leader, transfer leadership. Then check for other I/O on that disk.',
  correctClock: "Correct the host's clock. Znode timestamps depend on it while this member is the leader.",
  finishChange: 'Continue or abort the membership change.',
  promote: 'Promote the learner if it should vote.',
  rollingRestart: 'Restart the members one at a time, the leader last.',

  // Apache ZooKeeper has no recovery or membership commands.
  copySurvivor:
    'Restore any data directories you can, and start no empty server: a majority of them can elect an empty leader. `muster recover` compares the files, and shows which survivor has every transaction.',
  restoreBackup:
    'Restore any data directories you can. If all are permanently lost, start the servers and restore the latest backup.',
  readElectionLogs:
    'Wait for the election. If it does not finish, read the process logs and compare the server lines in each zoo.cfg.',
  checkLimits:
    'Find out from the process logs why followers leave the leader. Check the links, initLimit and syncLimit.',
  checkServerLines: 'Repair the link, and check the server lines in zoo.cfg on both members.',
  checkServerLists:
    'List the same odd number of voters in every zoo.cfg, then restart the changed servers one at a time.',
  promoteObserver:
    'To make it a voter, remove `:observer` from server.{member} in every zoo.cfg and restart the servers one at a time.',
  resynchronize:
    'If the others have a quorum, stop the member if it is running, move any data in {folders} aside, and start the member. Keep myid. The server then synchronizes from the leader.',
  compareBeforeMovingData:
    'Bring back another voter before moving any data aside. Identifying the correct data takes three voters.',
  compareTrees:
    'Copy the `version-2` directories of every server before you change anything: a minority may hold the only copy of some znodes. Export the tree from each server and compare the exports. Then resynchronize the servers that have the wrong data.',
  rejoinEnsemble:
    'Its clients make writes that the ensemble never sees. Stop the member, and save those writes as `muster runbook zookeeper-split-brain` describes. Then restore the server lines and `standaloneEnabled=false` in its zoo.cfg, and resynchronize it.',
  checkClientSettings:
    'Check the authentication and connection throttling settings in its zoo.cfg and `java.env`. Muster does not use SASL with the servers that it runs.',
  correctDataDir:
    'Correct dataDir in line {line} of `{file}`, then start the member. A `#` after the value is part of the path. Do not move any data aside: it may be intact.',
  checkHeap: "Find what is consuming the member's CPU or memory, and check its heap size.",
  freeSpaceAndStart: 'Free disk space, then start the member if it has exited.',
  moveDataDir: 'Check the disk. If the errors persist, set dataDir to another disk.',
  moveDataLogDir: 'Check for other I/O on that disk, or set dataLogDir to a dedicated disk.',

  // The CLI appends the commands to the advice.
  nextStep: 'Next step: {step}.',
  command: '`muster {command}`',
  commands: { one: 'Command: {commands}.', other: 'Commands: {commands}.' },
  repairCommands: 'For an injected fault, run {commands}.',
});
