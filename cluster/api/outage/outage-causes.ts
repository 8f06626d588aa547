/** The causes of a ZooKeeper outage that Muster recognizes in logs and other files. */

export const outageCauses = [
  'deletedFiles',
  'diskFull',
  'permissionDenied',
  'outOfMemory',
  'missingMyid',
  'idNotInPeerList',
  'duplicateId',
  'invalidConfiguration',
  'emptyTransactionLog',
  'corruptLog',
  'corruptSnapshot',
  'missingSnapshot',
  'inconsistentEpochs',
  'incompatibleClient',
  'unresolvableHost',
  'addressInUse',
  'launchFailed',
  'serverListsDiffer',
  'splitBrain',
  'quorumLacksTransactions',
  'incompleteTree',
  'tlsHandshake',
  'authenticationFailed',
  'requestTooLarge',
  'responseTooLarge',
  'zxidBehindClients',
  'tooManyConnections',
  'diskSlow',
  'peerUnreachable',
  'syncTimeout',
  'serverDown',
  'noQuorum',
  'contradictoryEvidence',
  'applicationStateMissing',
  'accessDenied',
  'ephemeralNodeExists',
  'clientCannotConnect',
  'sessionExpired',
  'commandNotAllowed',
  'unexplainedError',
] as const;
export type OutageCause = (typeof outageCauses)[number];

/** The runbook page of `diskFull` is `zookeeper-disk-full`. */
export const pageOfCause = (cause: OutageCause): `zookeeper-${string}` =>
  `zookeeper-${cause.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
