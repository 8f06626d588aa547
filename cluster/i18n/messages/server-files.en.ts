/** English messages for the files of a ZooKeeper server. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const serverFilesMessages = defineMessages('serverFiles', {
  outside: '"{path}" is not a configuration, data or log path of this server.',
  notFound: '"{path}" does not exist.',
  listAdvice: 'List the files with `muster server files {member}`.',
  notText: '"{path}" is not a text file of at most {kibibytes} KiB.',
  notTextAdvice: 'Use `muster logs` for process logs and `muster log` for transaction logs.',
  notEditable: '"{path}" cannot be edited here; only zoo.cfg, java.env, hosts, myid and the epoch files can.',
  shellAdvice:
    "Nothing was changed. The server's shell has no such restriction: `muster server shell {member}`.",
  changed: '"{path}" has changed since it was read.',
  changedAdvice: 'Reload the file and repeat the edit.',
  notNumber: 'The file must contain one whole number.',
  invalidLine: 'Line {line} is not of the form name=value.',
  restrictedValue: 'Line {line}: "{name}" can be set here only to a number, true, false, yes or no.',
  restrictedFolder: 'Line {line}: "{name}" must be a relative path that starts with ./data.',
  restrictedAddress: '"{name}" must keep the server on 127.0.0.1.',
  restrictedHost: 'Line {line} must be 127.0.0.1 followed by host names.',
  restrictedFlags:
    'Line {line}: only JVMFLAGS and SERVER_JVMFLAGS can be set here, to -Xms, -Xmx and numeric or Boolean -Djute.* and -Dzookeeper.* options.',
  restrictedOption:
    'Cannot set "{name}": only jute.* and zookeeper.* properties can be set here, to a number or a Boolean.',
  unsupported: 'Muster does not support this setting of "{name}". {reason}',
  unchanged: 'Nothing was changed.',
  systemPropertyOnly: 'ZooKeeper ignores "{name}" in zoo.cfg, because it is a Java system property.',
  systemPropertyAdvice: 'Set it in java.env: `muster server set {member} {name} VALUE --jvm`.',
  notAside: '"{path}" is not an item that was moved aside.',
  alreadyAside: '"{path}" is already aside.',
  occupied: '"{path}" exists.',
  occupiedAdvice: 'Move it aside first.',
  noShell: "ZooKeeper's scripts need a POSIX shell.",
  noShellAdvice: "Use the console's file editor, or run Muster in WSL.",
  notDatabase: 'Only version-2 and the files in it can be copied from another server.',
});

export const serverFilesErrors = defineErrors('serverFiles', {
  failed: {
    code: 'operationFailed',
    what: 'Cannot access the files of server {member}: {problem}',
    todo: 'Check the permissions and free space of {directory}.',
  },
});
