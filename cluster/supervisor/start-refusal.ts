/** Why a member must not be started: "nothing on disk" is never taken for "new". */
import { unreachable } from '../base/assert.ts';
import type { FatalReason } from '../member/protocol/member-messages.ts';
import { dataDirectoryState, memberFolders } from './data-folder.ts';
import type { EnsembleStore } from './ensemble-store.ts';
import type { DrillOptions } from './supervisor-options.ts';

/** Null: it may be started. `making`: its data directory is being made right now. */
export function startRefusal(
  ensembleStore: EnsembleStore,
  {
    id,
    making,
    drill,
  }: { readonly id: number; readonly making: boolean; readonly drill: DrillOptions | null },
): FatalReason | null {
  const standing = ensembleStore.member(id)?.standing ?? 'lost';
  if (standing === 'making') return making ? null : neverMade(id);
  if (standing === 'lost') return givenUp(id);
  if (drill?.safeguards.emptyVoters === 'off') return null;
  const folder = memberFolders(ensembleStore.path, id).data;
  const state = dataDirectoryState(ensembleStore.path, id);
  switch (state) {
    case 'present':
      return null;
    case 'absent':
      return directoryLost(`The data directory ${folder} is gone.`, id);
    case 'empty':
      return directoryLost(`The data directory ${folder} is empty.`, id);
    case 'unreadable':
      return directoryUnreadable(folder, id);
    default:
      return unreachable(state);
  }
}

/** For a moment; two at a time on one directory would ruin it. */
export function filesInUse(id: number): FatalReason {
  return {
    code: 'filesInUse',
    what: `Somebody is at work on the files of member ${id}.`,
    meaning: 'Until that is over its process must not run; nothing was done.',
    todo: 'Repeat it in a moment.',
  };
}

function directoryLost(what: string, id: number): FatalReason {
  return {
    code: 'directoryVanished',
    what,
    meaning: 'The member would come back without what it voted and acknowledged, so it was not started.',
    todo: `Put the directory back as it was, or take the member in anew with \`muster member replace ${id}\`.`,
  };
}

function directoryUnreadable(folder: string, id: number): FatalReason {
  return {
    code: 'directoryUnreadable',
    what: `The data directory ${folder} cannot be read.`,
    meaning: 'Everything may still be in it; it was not touched, and the member was not started.',
    todo: `Look at its permissions, and whether its disk is there and works; then \`muster start ${id}\`.`,
  };
}

function givenUp(id: number): FatalReason {
  return {
    code: 'removedSeat',
    what: `The data directory of member ${id} was given up.`,
    meaning: 'The ensemble has gone on without it; what is in it must not take part again.',
    todo: `Take the member in anew with \`muster member replace ${id}\`: the old directory is archived, not deleted.`,
  };
}

function neverMade(id: number): FatalReason {
  return {
    code: 'neverMade',
    what: `The data directory of member ${id} was never completed.`,
    meaning: 'The change that was to take the member in broke off; the member belongs to nothing yet.',
    todo: 'Go on with it: `muster member continue`. Or give it up: `muster member abandon`.',
  };
}
