/** English messages for operations on the tree of a remote ensemble. */

export const en = {
  'remoteTree.rate': 'Requests per second, at most',
  'remoteTree.starting': 'Starting the ensemble…',
  'remoteTree.unreadable': { one: '{count} unreadable znode', other: '{count} unreadable znodes' },
  'remoteTree.noRead': 'no READ permission; descendants unknown',
  'remoteTree.maskedAcl': 'no ADMIN permission; password hashes in its ACL are masked',
  'remoteTree.noAdmin': 'no ADMIN permission',
  'remoteTree.deleteHelp':
    'Children are deleted first. Znodes created or changed after this preview are kept, as are those whose parent denies DELETE permission.',
  'remoteTree.exportFormat':
    'The file has one JSON line per znode, with its data, ACL and versions. It is not a snapshot: clients can write during the export.',
  'remoteTree.newChildren': 'has new children, which may have another ACL',
  'remoteTree.aclHelp': 'Children are changed first. Znodes that fail are listed and keep their ACL.',
  'remoteTree.aclChanged': { one: '{count} ACL changed', other: '{count} ACLs changed' },
  'remoteTree.aclFailed': { one: '{count} ACL not changed', other: '{count} ACLs not changed' },
  'remoteTree.compareMenu': 'Compare with another connection…',
  'remoteTree.compareTitle': 'Compare {path} with another connection',
  'remoteTree.noOtherConnection': 'Save a second connection first.',
  'remoteTree.source': 'Source connection',
  'remoteTree.sourcePath': 'Source path',
  'remoteTree.compare': 'Compare',
  'remoteTree.comparedWith': 'Source: {path} on {name}. Select a znode to compare its data.',
  'remoteTree.difference': 'Difference',
  'remoteTree.onlyThere': 'Only in source',
  'remoteTree.different': 'Different',
  'remoteTree.onlyHere': 'Only here',
  'remoteTree.notCompared': 'Not compared',
  'remoteTree.copyHere': 'Copy from source…',
  'remoteTree.rehearseMenu': 'Rehearse on a copy…',
  'remoteTree.rehearseTitle': 'Rehearse on a copy of {path}',
  'remoteTree.rehearseHelp':
    'Starts a new local ensemble with a copy of this subtree, and stops the previous copy of this connection. The source is only read. Ephemeral znodes and /zookeeper are not copied.',
  'remoteTree.engine': 'Engine',
  'remoteTree.keepAcls': 'Keep the ACLs',
  'remoteTree.keepAclsHelp':
    'Otherwise every znode gets the open ACL, so any user of this machine can read it.',
  'remoteTree.createEnsemble': 'Create ensemble',
  'remoteTree.connectString': 'Connection string',
  'remoteTree.dataFolder': 'Data folder',
  'remoteTree.rehearsalReady':
    'The ensemble runs until Muster exits. Each drill that you start from its console loads the copy under /rehearsal.',
  'remoteTree.browseCopy': 'Browse the copy',
  'remoteTree.openDrills': 'Open drills',
} as const;
