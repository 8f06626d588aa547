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
  wouldNotRestart: 'Member {member} would not restart with its data. {reason}',
  noDataFiles: 'Its data directory has no snapshot and no log.',
  foreignDirectory: 'Its data directory belongs to another member.',
  filesEndEarly: 'A start would load the transactions up to {zxid}, but it has applied {applied}.',
  membershipChanged: 'The ensemble should have {intended} voters, but has {voters} among {members} members.',
  serverListChanged:
    'The `zoo.cfg` of member {member} lists other servers or ports than the ensemble should have.',
  noBaseline: 'The znodes were not compared, because the run ended during its preparation.',
  treeUnknown: 'The znodes could not be compared with their state before the incident. {reason}',
  treeTooLarge: 'The tree has more than {limit} znodes.',
  restartsUnknown: 'It is unknown whether the members would restart with their data. {reason}',
  restartUnknown: 'It is unknown whether member {member} would restart, because it did not respond.',
  untriedJvmOptions:
    'It is unknown whether member {member} would restart, because its `java.env` has changed.',
  loggedOutOfOrder:
    'Member {member} logged transactions out of order when it rejoined, so its next start may load older values. This is a defect of ZooKeeper (ZOOKEEPER-4394), and does not count as harm.',
  needsShell: 'The check of their configuration needs a POSIX shell.',
});
