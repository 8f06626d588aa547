/** Checks whether a member may start. A missing data directory is never treated as a new one. */
import { unreachable } from '#base/assert.ts';
import type { FatalReason } from '#engine/member/protocol/member-messages.ts';
import type { DisplayText } from '#i18n/message.ts';
import { supervisorMessages } from '#i18n/messages/supervisor.en.ts';
import { dataDirectoryState, memberFolders } from './data-folder.ts';
import type { EnsembleStore } from './ensemble-store.ts';
import type { DrillOptions } from './supervisor-options.ts';

/** Returns null if the member may start. `mayCreate` permits it to create its data directory. */
export function startRefusal(
  ensembleStore: EnsembleStore,
  {
    id,
    mayCreate,
    drill,
  }: { readonly id: number; readonly mayCreate: boolean; readonly drill: DrillOptions | null },
): FatalReason | null {
  const status = ensembleStore.member(id)?.membership ?? 'lost';
  if (status === 'creating') return mayCreate ? null : directoryIncomplete(id);
  if (status === 'lost') return directoryRemoved(id);
  if (drill?.safeguards.emptyVoters === 'off') return null;
  const folder = memberFolders(ensembleStore.path, id).data;
  const state = dataDirectoryState(ensembleStore.path, id);
  switch (state) {
    case 'present':
      return null;
    case 'absent':
      return directoryLost(supervisorMessages.directoryMissing({ folder }), id);
    case 'empty':
      return directoryLost(supervisorMessages.directoryEmpty({ folder }), id);
    case 'unreadable':
      return directoryUnreadable(folder, id);
    default:
      return unreachable(state);
  }
}

/** A temporary error that prevents concurrent access to a data directory. */
export function filesInUse(id: number): FatalReason {
  return {
    code: 'filesInUse',
    what: supervisorMessages.filesInUse({ member: id }),
    meaning: supervisorMessages.filesInUseDetail,
    todo: supervisorMessages.filesInUseAdvice,
  };
}

function directoryLost(what: DisplayText, id: number): FatalReason {
  return {
    code: 'directoryVanished',
    what,
    meaning: supervisorMessages.directoryLostDetail,
    todo: supervisorMessages.directoryLostAdvice({ member: id }),
  };
}

function directoryUnreadable(folder: string, id: number): FatalReason {
  return {
    code: 'directoryUnreadable',
    what: supervisorMessages.directoryUnreadable({ folder }),
    meaning: supervisorMessages.directoryUnreadableDetail,
    todo: supervisorMessages.directoryUnreadableAdvice({ member: id }),
  };
}

function directoryRemoved(id: number): FatalReason {
  return {
    code: 'removedMember',
    what: supervisorMessages.directoryRemoved({ member: id }),
    meaning: supervisorMessages.directoryRemovedDetail,
    todo: supervisorMessages.directoryRemovedAdvice({ member: id }),
  };
}

function directoryIncomplete(id: number): FatalReason {
  return {
    code: 'neverMade',
    what: supervisorMessages.directoryIncomplete({ member: id }),
    meaning: supervisorMessages.directoryIncompleteDetail,
    todo: supervisorMessages.directoryIncompleteAdvice,
  };
}
