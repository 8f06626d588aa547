/** Why a data directory was not opened: named, located, and with what to do. */

import { errorText } from '../base/i18n/error.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import { walMessages } from '../base/i18n/messages/wal.en.ts';
import { fail } from '../base/result.ts';
import { DiskFailure } from '../ports/disk.ts';

export type WalErrorCode =
  /** No identity: never initialised, or lost. Not the same as new. */
  | 'notInitialised'
  | 'alreadyInitialised'
  /** Another cluster's or another member's. */
  | 'foreign'
  /** Written by another version of Muster, in a format this one does not read. */
  | 'otherFormat'
  /** Identity without a log, or a log with a missing file. */
  | 'missing'
  /**
   * Bytes that were once durable do not read back. One case is not told from a write that was cut
   * short, and is cut instead: damage to the last append of a member that was killed (recovery.ts).
   */
  | 'corrupt'
  /** The disk is full. */
  | 'noSpace'
  /** The operating system refused to read or write. */
  | 'disk';

export interface WalError {
  readonly code: WalErrorCode;
  /** Relative to the member's data directory. */
  readonly file: string;
  /** Where in the file, in bytes; null when it is about the whole file. */
  readonly offset: number | null;
  readonly what: DisplayText;
  readonly meaning: DisplayText;
  readonly todo: DisplayText;
}

export const replaceMember = walMessages.leaveFilesAs;

export function corrupt(at: {
  readonly file: string;
  readonly offset: number;
  readonly what: DisplayText;
}): WalError {
  return {
    code: 'corrupt',
    ...at,
    meaning: walMessages.whatThisMember,
    todo: replaceMember,
  };
}

export function missing(file: string, what: DisplayText): WalError {
  return {
    code: 'missing',
    file,
    offset: null,
    what,
    meaning: walMessages.partWhatThis,
    todo: walMessages.putFileBack({ replaceMember }),
  };
}

/** No identity where one must be. */
export function lost(file: string): WalError {
  return {
    code: 'notInitialised',
    file,
    offset: null,
    what: walMessages.dataDirectoryHas,
    meaning: walMessages.neverInitialisedOr,
    todo: walMessages.ifDirectoryMoved({ replaceMember }),
  };
}

export function foreign(file: string, what: DisplayText): WalError {
  return {
    code: 'foreign',
    file,
    offset: null,
    what,
    meaning: walMessages.thisMemorySomebody,
    todo: walMessages.startThisMember,
  };
}

export function otherFormat(file: string): WalError {
  return {
    code: 'otherFormat',
    file,
    offset: 0,
    what: walMessages.fileWrittenIn,
    meaning: walMessages.anotherVersionMuster,
    todo: walMessages.startVersionMuster,
  };
}

/** What the disk refused, as a value; anything else is a defect and goes on. */
export function failedDisk(failure: unknown): { readonly ok: false; readonly error: WalError } {
  if (!(failure instanceof DiskFailure)) throw failure;
  if (failure.code === 'noSpace') return fail(noSpace(failure));
  return fail({
    code: 'disk',
    file: failure.path,
    offset: null,
    what: walMessages.diskRefused({ message: errorText(failure) }),
    meaning: walMessages.memberCannotRead,
    todo: walMessages.checkDirectoryExists,
  });
}

function noSpace({ path, message }: DiskFailure): WalError {
  return {
    code: 'noSpace',
    file: path,
    offset: null,
    what: walMessages.diskFull({ message }),
    meaning: walMessages.whatMemberVotes,
    todo: walMessages.freeSpaceOn,
  };
}
