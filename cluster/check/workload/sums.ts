/** Transfers move what accounts hold, and never change what they hold together. */

import type { DisplayText } from '../../base/i18n/message.ts';
import { checkMessages } from '../../base/i18n/messages/check.en.ts';
import type { FoundZnode } from './durability.ts';
import { notesOf, type WorkloadHistory } from './records.ts';
import { numberIn } from './values.ts';

/** What is broken, a sentence each. `found`: what one member holds at the end. */
export function judgeSums({ notes }: WorkloadHistory, found: readonly FoundZnode[]): readonly DisplayText[] {
  const audits = notesOf(notes, 'audited').map(({ observed }) => observed);
  const wrong = audits.filter(({ sum, due }) => sum !== due);
  const [{ folder, due } = { folder: null, due: 0 }] = audits;
  const accounts = found.filter(({ path }) => path.slice(0, path.lastIndexOf('/')) === folder);
  const left = accounts.reduce((sum, { data }) => sum + numberIn(data, 'balance'), 0);
  return [
    ...wrong.map((audit) =>
      checkMessages.accountsInHeld({ folder: audit.folder, sum: audit.sum, due: audit.due }),
    ),
    ...(accounts.length > 0 && left !== due ? [checkMessages.accountsInHold({ folder, left, due })] : []),
  ];
}
