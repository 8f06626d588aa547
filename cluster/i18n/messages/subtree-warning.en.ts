/** English messages for the warnings of subtree operations, one for each kind of `TreeWarning`. */
import { defineMessages } from '../message.ts';

export const subtreeWarningMessages = defineMessages('subtreeWarning', {
  counterWrites:
    'Advancing sequence counters takes {count} additional writes, which trigger child watches ({paths}).',
  versionWrites: 'Restoring the versions under {paths} takes {count} additional writes.',
  versionsReset:
    'Znodes that get a lower data version than in the source: {count} ({paths}). This affects applications that store or compare versions.',
  versionsTooHigh:
    'Znodes whose data version takes too many writes to restore, and stays lower: {count} ({paths}). A client that remembers an older version could then overwrite them.',
  versionsRolledBack:
    'Znodes whose data version goes back: {count} ({paths}). A client that remembers a version could then overwrite a value that it has not read. The restore of a subtree keeps the versions.',
  versionsAhead:
    'Znodes that get a higher data version than in the source, because a version cannot decrease: {count} ({paths}).',
  temporaryAcls: 'Temporary ACL entries of an interrupted run to remove: {count} ({paths}).',
  ephemeralDestination:
    'Persistent znodes skipped because their destination is ephemeral: {count} ({paths}).',
  denied: 'ACLs appear to deny this session some of the writes ({paths}).',
  lostAccess: 'Znodes whose new ACL denies this session READ or ADMIN: {count} ({paths}).',
  unmatchableAcls: 'Znodes with an ACL entry that no client can match: {count} ({paths}).',
  openedAcls:
    'New znodes that get the open ACL (world:anyone:cdrwa) below a protected znode: {count} ({paths}). Any client can read and change them.',
  inheritedAcls: "New znodes that have no ACL in the source and get their parent's: {count} ({paths}).",
  openSourceAcls:
    'Znodes whose ACL in the source gives everyone access, although they or their parents are protected here: {count} ({paths}).',
  openedToEveryone: 'Protected znodes on which the new ACL gives everyone more access: {count} ({paths}).',
  notSaved:
    'Znodes that an undo cannot put back, because their value or ACL is hidden without READ and ADMIN permission: {count} ({paths}).',
  ephemeralsDeleted: 'Ephemeral znodes, which an undo cannot put back: {count} ({paths}).',
  changedSince:
    'Znodes that are not put back, because they, their parents or their children have changed since: {count} ({paths}).',
  deletedSince:
    'Znodes that are not created again, because a client has, or may have, deleted them since they were last written: {count} ({paths}).',
  undoFilesUnread:
    'Undo files cannot be read, so the versions and deletions that they record are not considered: {paths}.',
  undoDenied: 'Znodes that are not put back, because an ACL denies it to this session: {count} ({paths}).',
  undoNotEnded:
    'The write to {paths} is still running or has crashed. Znodes that it was about to delete are put back even if another client deleted them.',
  undoOtherHistory:
    'This is another cluster than the one on which {paths} was written, or it has been rebuilt since. Check which connection saved the file.',
  undoUnknownCluster:
    'This cluster cannot be recognized as the one on which {paths} was written, because the undo file names no znode that has existed here since. Check which connection saved the file.',
  lastCopies:
    'Znodes that are kept as the only copies, because their originals are no longer in the tree: {count} ({paths}).',
  maskedValues: 'Values that zkui has masked, and that are not imported: {count} ({paths}).',
  chrootNotRecorded: 'The file does not record a chroot, so its paths below {paths} are taken as absolute.',
  parentNotRecorded: 'The file does not record the parent of its znodes, so they are placed below {paths}.',
  outsideChroot: 'Only the part of the source in the chroot {paths} is used.',
  compressedValues:
    'Compressed values that could not be searched: {count} ({paths}). Only valid gzip and zlib data of up to 32 MiB is decompressed.',
  largeValues:
    'Values above the default `jute.maxbuffer`: {count} ({paths}). Every server, and every client that reads them, needs a higher limit.',
  largeListings: 'Clients with the default `jute.maxbuffer` cannot list the children of {paths}.',
  valuesOmitted:
    'Znodes copied without their values, which are too large for the default `jute.maxbuffer`: {count} ({paths}).',
  quotasLeft: 'Quotas stay on their paths and are neither copied nor deleted: {paths}.',
  quotasExceeded:
    'The destination exceeds the quota on {paths}. If the server enforces it, the writes stop at the limit.',
  sourceKept: 'The source is not deleted, because the destination keeps different znodes: {count} ({paths}).',
  ephemeralsLeft: 'Ephemeral znodes that stay in the source with their ancestors: {count} ({paths}).',
  copiesOfDeleted:
    'Znodes that another client deleted during the move, and whose copies remain: {count} ({paths}).',
  replacingMove:
    'Znodes deleted from the destination: {count} ({paths}). To finish an interrupted move, use "overwrite" instead, which keeps the znodes that were already moved.',
});
