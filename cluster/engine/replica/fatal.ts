/** Errors that stop a member. Each gives the cause (`what`), impact (`meaning`) and next step (`todo`). */

import type { MemberIdentity } from '#base/membership.ts';
import type { DiskFailure } from '#engine/ports/disk.ts';
import { errorText } from '#i18n/error.ts';
import type { DisplayText } from '#i18n/message.ts';
import { replicaMessages } from '#i18n/messages/replica.en.ts';

export interface Fatal {
  /** The API reports this code. `removedMember` means that the member was removed from the ensemble. */
  readonly code: 'disk' | 'removedMember';
  readonly what: DisplayText;
  readonly meaning: DisplayText;
  readonly todo: DisplayText;
}

export function diskFatal(failure: DiskFailure): Fatal {
  return {
    code: 'disk',
    what: replicaMessages.logWriteFailed({ message: errorText(failure), path: failure.path }),
    meaning: replicaMessages.logWriteFailedImpact,
    todo: replicaMessages.logWriteFailedAction,
  };
}

export function memberRemovedFatal({ id, incarnation }: MemberIdentity): Fatal {
  return {
    code: 'removedMember',
    what: replicaMessages.memberRemoved({ id, incarnation: incarnation.toString(16) }),
    meaning: replicaMessages.memberRemovedImpact,
    todo: replicaMessages.memberRemovedAction({ id }),
  };
}
