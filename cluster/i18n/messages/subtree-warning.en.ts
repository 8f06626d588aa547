/** English messages for the warnings of subtree operations, one for each kind of `TreeWarning`. */
import { defineMessages } from '../message.ts';

export const subtreeWarningMessages = defineMessages('subtreeWarning', {
  counterWrites:
    'Advancing sequence counters takes {count} additional writes, which trigger child watches ({paths}).',
  versionWrites: 'Restoring the versions under {paths} takes {count} additional writes.',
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
    'Znodes that get the open ACL from the source, although they or their parents are protected here: {count} ({paths}).',
  temporarilyOpen:
    'This session is not logged in, so these new parents are open to everyone until their children exist: {count} ({paths}).',
  maskedValues: 'Values that zkui has masked, and that are not imported: {count} ({paths}).',
  chrootNotRecorded: 'The file does not record a chroot, so its paths below {paths} are taken as absolute.',
  parentNotRecorded: 'The file does not record the parent of its znodes, so they are placed below {paths}.',
  outsideChroot: 'Only the part of the source in the chroot {paths} is used.',
  compressedValues:
    'Compressed values that could not be searched: {count} ({paths}). Only valid gzip and zlib data of up to 32 MiB is decompressed.',
  largeValues:
    'Values above the default `jute.maxbuffer`: {count} ({paths}). Every server, and every client that reads them, needs a higher limit.',
  largeListings: 'Clients with the default `jute.maxbuffer` cannot list the children of {paths}.',
  unknownTypes:
    'Versions restart at 0, and any container and TTL znodes in {paths} are copied as persistent znodes.',
  typesNotExported:
    'Any container and TTL znodes in {paths} become persistent znodes, because a client cannot identify them.',
  valuesOmitted:
    'Znodes copied without their values, which are too large for the default `jute.maxbuffer`: {count} ({paths}).',
  quotasLeft: 'Quotas stay on their paths and are neither copied nor deleted: {paths}.',
  quotasExceeded:
    'The destination exceeds the quota on {paths}. If the server enforces it, the writes stop at the limit.',
  quotasUnknown: 'A chroot or an ACL hides the quotas. Any quota on {paths} stays on that path.',
  sourceKept: 'The source is not deleted, because the destination keeps different znodes: {count} ({paths}).',
  ephemeralsLeft: 'Ephemeral znodes that stay in the source with their ancestors: {count} ({paths}).',
  replacingMove:
    'Znodes deleted from the destination: {count} ({paths}). To finish an interrupted move, use "overwrite" instead, which keeps the znodes that were already moved.',
});
