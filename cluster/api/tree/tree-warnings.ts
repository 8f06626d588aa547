/** The consequences of a subtree operation that its counts do not show. */
import { z } from 'zod';
import { displayText } from '../display-text.ts';

export const treeWarning = z.object({
  kind: z.enum([
    /** `count` is the number of additional writes. */
    'counterWrites',
    'versionWrites',
    /** Written znodes whose data version is then not that of the source. */
    'versionsReset',
    'versionsTooHigh',
    'versionsAhead',
    /** Znodes whose data version is lower after a full restore. */
    'versionsRolledBack',
    /** Undo files cannot be read, so their versions and deletions are not considered. */
    'undoFilesUnread',
    /** Znodes that are not created again, because a client has deleted them since an earlier run. */
    'deletedSince',
    /** An interrupted run left a temporary ACL entry, which this one removes. */
    'temporaryAcls',
    /** Persistent znodes that cannot be written, because the destination is ephemeral. */
    'ephemeralDestination',
    /** The ACL of an existing znode denies the caller a planned write. */
    'denied',
    /** A new ACL denies the caller READ or ADMIN. */
    'lostAccess',
    'unmatchableAcls',
    /** New znodes below a protected one, for which the source has no ACL. */
    'openedAcls',
    'inheritedAcls',
    'openSourceAcls',
    'openedToEveryone',
    /** What a file does not say, and what is not used of it. */
    'maskedValues',
    'chrootNotRecorded',
    'parentNotRecorded',
    'outsideChroot',
    'largeValues',
    'largeListings',
    /** Values that a search could not decompress. */
    'compressedValues',
    /** Values that a copy for a rehearsal leaves empty. */
    'valuesOmitted',
    'quotasLeft',
    'quotasExceeded',
    /** What a move does with its source. */
    'sourceKept',
    'ephemeralsLeft',
    'replacingMove',
    'copiesOfDeleted',
    /** The undo file, or some znodes in it, cannot be saved. */
    'undoNotSaved',
    'notSaved',
    'ephemeralsDeleted',
    /** A new ACL denies this session the undo. */
    'undoNeedsLogin',
    /** Older undo files exceed the size limit. The text names them, and `paths` is empty. */
    'undoFilesToDelete',
    'undoFilesDeleted',
    'undoFilesNotDeleted',
    /** What an undo leaves as it is, and what it cannot know. */
    'changedSince',
    'undoDenied',
    'undoNotEnded',
    'undoOtherHistory',
    'undoUnknownCluster',
    'undoNewerWrites',
    'lastCopies',
    /** A tree that was read from files lacks writes. It has no `paths`. */
    'incompleteTree',
  ]),
  count: z.number(),
  /** The first of the affected paths. */
  paths: z.array(z.string()),
  text: displayText,
});
export type TreeWarning = z.infer<typeof treeWarning>;

/** Absent: none. */
export const treeWarnings = z.array(treeWarning).optional();
