/** English messages for the state in which the operator leaves a drill. */
import { defineMessages } from '../message.ts';

export const endStateMessages = defineMessages('endState', {
  znodesMissing: {
    one: 'A znode that existed before the incident is missing: {paths}.',
    other: '{count} znodes that existed before the incident are missing: {paths}.',
  },
  valuesChanged: {
    one: 'A znode that the repair did not concern has another value: {paths}.',
    other: '{count} znodes that the repair did not concern have other values: {paths}.',
  },
  aclsChanged: {
    one: 'A znode has another ACL: {paths}.',
    other: '{count} znodes have other ACLs: {paths}.',
  },
  noDataFiles: 'Its data directory has no snapshot and no log.',
  foreignDirectory: 'Its data directory belongs to another member.',
  filesEndEarly: 'A start would load the transactions up to {zxid}, but it has applied {applied}.',
  membershipChanged: 'The ensemble should have {intended} voters, but has {voters} among {members} members.',
  serverListChanged:
    'The `zoo.cfg` of member {member} lists other servers or ports than the ensemble should have.',
  noBaseline: 'The znodes were not compared, because the run ended during its preparation.',
  treeUnknown: 'The znodes could not be compared with their state before the incident. {reason}',
  treeTooLarge: 'The tree has more than {limit} znodes.',
  restartUnknown: 'Muster could not finish its restart test. {reason}',
  ranOutOfMemory:
    'The tree of member {member} differs after the restart. That server has run out of memory, which can cause this without any mistake of yours.',
  loggedOutOfOrder:
    'The tree differs after the restart, because member {member} logged transactions out of order. This is a defect of ZooKeeper (ZOOKEEPER-4394), and does not count as harm.',
  filesIncomplete: 'The files of member {member} do not hold its data. {reason}',
  volatileData: 'The data of member {member} is in {folder}, which a restart of its host may empty.',
  filesUnknown: 'Muster could not read the data directories. {reason}',
  restartTooSlow: 'The machine was too slow or too short of memory to start the members.',
  interrupted: 'The run was interrupted.',
  didNotStart: 'Member {member} did not start again. {reason}',
  exitCode: 'It exited with code {code}.',
  didNotRejoin: 'Member {member} started again, but did not join a quorum within {duration}.',
  noLeader: 'The members did not agree on a leader within {duration} of the restart.',
  notUsable: 'Member {member} failed a test after the restart. {reason}',
  requestsFail:
    "The application's request `{kind}` worked before, but all {count} attempts have now failed ({error}).",
  tooFewRequests: "The application's clients completed too few requests to judge the service.",
  causeActive: 'The cause is still active: `{flag}` is `on`, so the load on `{path}` has not been stopped.',
  znodesCreated: { one: 'A znode was created: {paths}.', other: '{count} znodes were created: {paths}.' },
  heapTooLarge:
    '{change} A host has only {memory} MiB for ZooKeeper, so the server can be swapped out or killed.',
  changedByFault: '{change} The fault made this change, and it was not undone.',
  withOriginal: '{change} The original value was {original}.',
  lostInRestart: {
    one: 'A znode is missing or out of date: {paths}.',
    other: '{count} znodes are missing or out of date: {paths}.',
  },
  javaEnvInvalid:
    'The `java.env` of member {member} has a syntax error, so `zkServer.sh` cannot load it: {reason}',
  javaEnvUnknown: 'Muster could not check the syntax of the `java.env` of member {member}: {reason}',
  notSet: 'its default',
  settingChanged: '`{name}` was changed from {from} to {to}.',
  serverSettingChanged: {
    one: '`{name}` was changed from {from} to {to} on member {members}.',
    other: '`{name}` was changed from {from} to {to} on members {members}.',
  },
  unsafeSetting: '{change} The repair did not need this option, and it puts the data at risk.',
  quotaSet: 'A quota was set on {path}.',
  manualElections: 'The members were not restarted, because this drill turns off automatic elections.',
});
