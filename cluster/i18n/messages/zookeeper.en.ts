/** English messages for finding and running Apache ZooKeeper. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const zookeeperMessages = defineMessages('zookeeper', {
  notFound: 'Apache ZooKeeper was not found.',
  notInHome: '"{home}" contains no ZooKeeper jar.',
  tooOld: '"{home}" contains ZooKeeper {version}, but 3.8 or newer is required.',
  install:
    'Install it (`apt install zookeeper` or `brew install zookeeper`), name an unpacked binary release with --zookeeper-home, or add --fetch to download {version} with Maven.',
  exited: 'ZooKeeper exited: {problem}',
  exitedAdvice: 'Read the stack trace with `muster logs {member}`.',

  // Settings that Muster cannot supervise.
  cannotStart: 'Muster cannot run server {member} because of "{name}" in its conf/zoo.cfg.',
  correctSetting:
    'Correct the setting with `muster server set {member} {name} VALUE`, or omit VALUE to remove it. Then start the server.',
  noReconfiguration:
    "With dynamic reconfiguration, every server adopts the leader's server list and rewrites its zoo.cfg. Each server needs its own list here, because it reaches its peers through its own proxies.",
  noDynamicFile:
    'Muster reads and updates the server list only in zoo.cfg. Move the server.N lines back there, with the ports that this server had.',
  noQuorumTls:
    "Muster's proxies must replace the address at the start of each election connection, which TLS prevents.",
  onlyMajority:
    'Muster judges quorum by a majority of the voters, so it does not support groups, weights or an oracle.',
  onlyOneAddress: "A second address for a server would bypass Muster's proxies.",
  emptyFolder: 'With an empty value, ZooKeeper would use a folder in the root of the file system.',
  needsClientPort:
    "Muster needs a fixed client port without TLS, either in clientPort or after a semicolon in the server's own server.N line.",
  needsLoopback: 'Muster connects to the server at 127.0.0.1, and the server would not listen there.',
  sharedPort: 'Server {member} is already using the client port {port}.',
  sharedFolder:
    "Server {member} is using the same folder, so the servers would overwrite each other's files.",
});

export const zookeeperErrors = defineErrors('zookeeper', {
  engineDiffers: {
    code: 'engineDiffers',
    what: 'The data folder {folder} belongs to the {stored} engine, not to {requested}.',
    meaning: 'The engines store data in different formats. Nothing was changed.',
    todo: 'Omit --engine, or choose another folder with --data.',
  },
  proxiesNotStarted: {
    code: 'operationFailed',
    what: 'The proxy process for the ZooKeeper servers could not be started: {problem}',
    todo: 'Check the free memory and disk space and the limit on processes, then start Muster again.',
  },
  proxiesUnresponsive: {
    code: 'operationFailed',
    what: 'The proxy process for the ZooKeeper servers exited or did not respond.',
    todo: 'Read its output in {file}, then start Muster again.',
  },
  portsUnreadable: {
    code: 'folderUnusable',
    what: '{reason} It lists the ports of the servers and their proxies.',
    todo: "Repair the file. To use new ports and default settings instead, move it and each server's conf/zoo.cfg aside.",
  },
  noPorts: {
    code: 'noPorts',
    what: 'No free ports were found for the ZooKeeper servers.',
    todo: 'Stop other ensembles, or start fewer servers.',
  },
});
