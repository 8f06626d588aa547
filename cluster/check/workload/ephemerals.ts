/** Ephemeral znodes go with their session: nobody sees one after its owner was told that the session is over. */

import type { DisplayText } from '../../base/i18n/message.ts';
import { checkMessages } from '../../base/i18n/messages/check.en.ts';
import type { FoundZnode } from './durability.ts';
import { notesOf, type WorkloadHistory } from './records.ts';

/** What is broken, a sentence each. `found`: what the members hold at the end. */
export function judgeEphemerals(
  { notes }: WorkloadHistory,
  found: readonly FoundZnode[],
): readonly DisplayText[] {
  const endedAt = new Map(notesOf(notes, 'ended').map(({ at, observed }) => [observed.session, at]));
  const seen = notesOf(notes, 'owned').filter(
    ({ calledAt, observed }) => calledAt > (endedAt.get(observed.owner) ?? Number.POSITIVE_INFINITY),
  );
  return [
    ...seen.map(({ observed: { key, owner } }) => checkMessages.thereAfterSession({ key, owner })),
    ...found
      .filter(({ owner }) => endedAt.has(owner))
      .map(({ path, owner }) => checkMessages.stillThereAnd({ path, owner })),
  ];
}
