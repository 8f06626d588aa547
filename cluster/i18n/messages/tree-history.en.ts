/** Why the past of the tree cannot be shown. */
import { defineErrors } from '../define-errors.ts';

export const treeHistoryErrors = defineErrors('treeHistory', {
  empty: {
    code: 'refused',
    what: 'No history of the tree can be read.',
    meaning: 'It needs a snapshot and the transaction logs that follow it.',
    todo: 'Start a member, or add the missing files.',
  },
  beforeStart: {
    code: 'refused',
    what: 'The history begins later, at zxid {zxid}.',
    todo: 'Choose a later moment, or look in a backup.',
  },
  afterEnd: {
    code: 'refused',
    what: 'The history ends earlier, at zxid {zxid}.',
    todo: 'Choose an earlier moment.',
  },
  inGap: {
    code: 'refused',
    what: 'The tree of that moment is unknown, because the history has a gap between zxid {after} and zxid {zxid}.',
    todo: 'Choose one of these two moments.',
  },
  notSession: {
    code: 'invalidInput',
    what: 'The files name no clients, and "{client}" is not a session id.',
    todo: 'Enter a session id, such as 0x100003e8a2f0001.',
  },
  runNotKept: {
    code: 'refused',
    what: 'The tree of the run {run} is not kept.',
    meaning: 'Muster keeps it for the latest runs, unless their files are too large.',
    todo: 'Play the drill again.',
  },
});
