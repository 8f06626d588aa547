/** English messages for faults on ZooKeeper servers, and for the faults that an engine lacks. */
import { defineMessages } from '../message.ts';

export const zookeeperFaultsMessages = defineMessages('zookeeperFaults', {
  // Unavailable kinds and settings.
  kindUnavailable: 'The {kind} fault is unavailable on this engine. {reason}',
  settingUnavailable: 'The setting {setting} of {kind} is unavailable on this engine. {reason}',
  needsInstrumentation: 'It requires code inside the server, and ZooKeeper runs unmodified.',
  needsFileSystem: 'Intercepting the disk writes of a JVM requires root or a native library.',
  needsMembership: 'Muster does not add or remove ZooKeeper servers.',
  raftHasWriteErrors: 'Use writeErrors to make the disk of an embedded member fail.',

  // Invalid configuration errors.
  needsHostsFile:
    'Member {id} would query DNS for the names. Use Java 9 or newer, add {option} to conf/java.env of every server, and restart them.',
  permissionsIgnored:
    'File permissions would not restrict the server here. Run Muster on Linux or macOS as a user other than root.',
  unchanged: 'The fault would not change {file} of member {id}. Choose another value.',
  alreadyChanged: 'Fault {fault} has already changed this setting in {file} of member {id}. Undo it first.',

  // Files that cannot be damaged.
  otherFolders:
    'File faults change only the folder `data`, but the zoo.cfg of member {id} names another dataDir or dataLogDir.',
  missingFile: '{file} does not exist.',
  noTransaction: 'The server has not logged a transaction yet.',
  noSnapshot: 'The server has no snapshot.',
  alreadyCorrupt: '{file} is already corrupt: {problem}.',
  epochAlreadyWrong: '{file} is already invalid.',
  alreadyReadOnly: '{file} of member {id} is already read-only.',

  // Activity log and heal probes.
  fileChanged: '{file} changed: {keys}',
  fileCreated: '{file} created with {lengthBytes} bytes',
  madeReadOnly: 'write permission removed from {file}',
  permissionsRestored: 'write permission restored',
  servingProbe: 'quorum membership of member {id}',
  serving: 'serving requests',
  notServing: 'not serving requests (run `muster logs {id}`)',
});
