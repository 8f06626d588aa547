/** English reasons why a feature is unavailable on an engine. */
import { defineMessages } from '../message.ts';

export const capabilityMessages = defineMessages('capability', {
  unavailable: 'This operation is unavailable on the {engine} engine.',
  raftServerFiles: 'Embedded members have no configuration files or scripts. Use `muster settings`.',
  zookeeperMembership:
    "These ZooKeeper servers use a static server list. To replace a server's data, follow `muster runbook zookeeper-resync`.",
  zookeeperMemberActions:
    'ZooKeeper has no command to transfer leadership, start an election or roll a snapshot. Restart the leader to elect another.',
  zookeeperSettings: 'Each ZooKeeper server has its own settings. Edit its `conf/zoo.cfg` and restart it.',
  zookeeperForcedRecovery:
    'Repair the server directories with `muster server`, combine their files with `muster recover --survivor N`, or start from a backup with `muster rebuild`.',
  zookeeperWatchDetails:
    'ZooKeeper does not list child watches or the type of a watch. Any watch on an ancestor of a path may be recursive.',
  zookeeperSessionExpiry: 'ZooKeeper closes a session only for a client that knows its password.',
});
