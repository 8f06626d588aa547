/** English messages for znode and subtree operations. */

import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';
import { serverMessages } from './server.en.ts';

export const znodesMessages = defineMessages('znodes', {
  noOwnerCredential: 'Owner authentication is available only for ensembles that Muster runs.',
  tooManyIdentities: 'The console session already has the maximum of {limit} identities.',
  authenticationFailed: 'Authentication failed.',
  noNode: 'Znode {path} does not exist.',
  noQuorum: 'The ensemble has no quorum.',
  noParent: 'The parent of {path} does not exist.',
  nodeExists: 'Znode {path} already exists.',
  badVersion: 'The version of znode {path} does not match.',
  notEmpty: 'Znode {path} has children.',
  worldId: 'The only id of the world scheme is "anyone".',
  digestId:
    'A digest id is the user name, a colon and the Base64 hash of "user:password", not the password itself.',
  maskedDigest: 'The server masked its password hash, because the ACL was read without ADMIN permission.',
  ipId: 'An ip id is the address of a client, or a network such as 10.0.0.0/8.',
  saslId: 'A sasl id is one user name, without a password or a wildcard.',
  x509Id:
    'An x509 id is the subject in RFC 2253 form, such as CN=app,O=Example: keys in capitals, and no spaces around the separators.',
  losesRead: 'The ACL does not grant READ to any known identity of this session.',
  losesAdmin:
    'The ACL does not grant ADMIN to any known identity of this session, so you cannot change it again.',
  noAdmin: 'The ACL grants ADMIN to nobody, so only a super user can change it again.',
  moveLosesCounter:
    'The move needs confirmation: the sequence counter of {path} is too high to copy, and would be lost with the source.',
  repeatMove: 'Repeat the move with "overwrite": "replace" would delete the znodes that were already moved.',
});

export const znodesErrors = defineErrors('znodes', {
  invalidPattern: {
    code: 'badArguments',
    what: '"{pattern}" is not a valid regular expression: {problem}.',
    todo: 'Correct it, or search for it as plain text.',
  },
  unmatchableAcl: {
    code: 'refused',
    reason: 'unmatchableAcl',
    what: 'No client could match the entry for {entry} in the ACL of {path}. {problem}',
    meaning: serverMessages.nothingChanged,
    todo: 'Correct or remove the entry. If its hash is masked, read the source again with ADMIN permission.',
  },
  tooDeep: {
    code: 'refused',
    reason: 'tooDeep',
    what: 'The subtree at {path} would have paths of more than {max} levels.',
    meaning: 'Apache ZooKeeper can fail to write or load a snapshot of such a tree. Nothing was changed.',
    todo: 'Remove the deepest znodes from the source.',
  },
  aboveLocalLimit: {
    code: 'badArguments',
    reason: 'requestTooLarge',
    what: 'The {size} bytes for {path} exceed the default packet size limit, `jute.maxbuffer`.',
    meaning:
      'Muster writes at most 1,048,575 bytes to a local ensemble, even if its members accept more. Nothing was changed.',
    todo: 'Store less data in the znode, or raise the limit of the ensemble and write the value with your own client.',
  },
  aboveMaxBuffer: {
    code: 'badArguments',
    reason: 'requestTooLarge',
    what: "The {size} bytes for {path} exceed the server's packet size limit, `jute.maxbuffer`.",
    meaning: 'The default is 1,048,575 bytes. Nothing was changed.',
    todo: 'Store less data in the znode. On a remote cluster, you can raise the limit on every server and client.',
  },
  valueTooLarge: {
    code: 'refused',
    reason: 'valueTooLarge',
    what: 'Writing the {size} bytes of {path} with its path and ACL exceeds the default `jute.maxbuffer` of {limit} bytes.',
    meaning: serverMessages.nothingChanged,
    todo: 'Choose subtrees that exclude this znode, or remove its value from the export file. On a remote cluster, you can raise `jute.maxbuffer` on every server. If the source is a backup, a local ensemble can restore its full tree.',
  },
  unknownTransfer: {
    code: 'refused',
    reason: 'noSuchFile',
    what: '{file} is not an active upload or download.',
    meaning: 'The console can access only its own transfer files, which expire after an hour.',
    todo: 'Restart the upload or download.',
  },
  uploadTooLarge: {
    code: 'refused',
    reason: 'fileTooLarge',
    what: 'The file exceeds the upload limit of {mebibytes} MiB.',
    todo: 'Copy the file to the machine that runs Muster and use `muster import`.',
  },
  wrongOffset: {
    code: 'refused',
    what: 'Received a chunk at offset {offset}, but expected offset {expected}.',
    todo: 'Restart the upload.',
  },
  unknownTask: {
    code: 'refused',
    reason: 'noSuchWork',
    what: 'Task {id} does not exist.',
    meaning: 'Its result has expired, or Muster was restarted.',
    todo: 'Start the task again.',
  },
  taskFailed: {
    code: 'internal',
    what: 'The task failed: {error}',
    meaning: 'This is a bug in Muster.',
    todo: 'Report it with this error message.',
  },
});
