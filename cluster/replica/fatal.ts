/** Why a member cannot go on, in the three sentences of promise 10. */

import { errorText } from '../base/i18n/error.ts';
import type { DisplayText } from '../base/i18n/message.ts';
import { replicaMessages } from '../base/i18n/messages/replica.en.ts';
import type { Seat } from '../base/membership.ts';
import type { DiskFailure } from '../ports/disk.ts';

export interface Fatal {
  readonly code: 'disk' | 'removedSeat';
  readonly what: DisplayText;
  readonly meaning: DisplayText;
  readonly todo: DisplayText;
}

/** The log could not be written, for longer than anybody waits. */
export function diskFatal(failure: DiskFailure): Fatal {
  return {
    code: 'disk',
    what: replicaMessages.writingLogFailed({ message: errorText(failure), path: failure.path }),
    meaning: replicaMessages.thisMemberCannot,
    todo: replicaMessages.makeRoomOn,
  };
}

/** The ensemble goes on without this directory. */
export function removedSeatFatal({ id, incarnation }: Seat): Fatal {
  return {
    code: 'removedSeat',
    what: replicaMessages.memberThisData({ id, incarnation: incarnation.toString(16) }),
    meaning: replicaMessages.othersDoNot,
    todo: replicaMessages.haveMemberBack({ id }),
  };
}
