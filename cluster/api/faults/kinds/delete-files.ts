/** The fault `deleteFiles`: deletes a stopped member's files, and keeps a copy for the undo. */

import { z } from 'zod';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { stateAfter } from '../definition/settings.ts';

const texts = defineTexts('deleteFiles', {
  title: 'Deleted files',
  what: 'data files or the entire data directory are deleted',
  undo: 'restores the files unless the member has run since, and starts it if it is down',
  files: 'Files',
  directory: 'the data directory',
  snapshots: 'all snapshots',
  newestLog: 'the newest log segment',
  database: 'version-2, but not myid',
  accountLostDirectory: '{who} lost all data',
  accountLostSnapshots: '{who} lost all snapshots',
  accountLostNewestLog: '{who} lost the newest log file',
  preview: 'Stops {members} and removes {what}. The files are kept so that the injection can be undone.',
  raftHasNoMyid: 'Embedded members have no separate myid file; use directory.',
});

const accounts = {
  directory: texts.accountLostDirectory,
  database: texts.accountLostDirectory,
  snapshots: texts.accountLostSnapshots,
  newestLog: texts.accountLostNewestLog,
};

export const deleteFiles = defineKind({
  schema: z.strictObject({
    kind: z.literal('deleteFiles'),
    files: z
      .enum(['directory', 'snapshots', 'newestLog', 'database'])
      .default('directory')
      .describe('The files to delete; `database`: ZooKeeper’s `version-2` without `myid`.'),
    stateAfter,
  }),
  texts,
  layer: 'disk',
  lifetime: 'one-time',
  component: null,
  anchor: 'TigerBeetle VOPR, reformat',
  unavailableSettings: { embedded: [{ name: 'files', choices: ['database'], reason: texts.raftHasNoMyid }] },
  hasAction: true,
  account: ({ files }, { who }) => accounts[files]({ who }),
  preview: ({ files }, { members, label }) => texts.preview({ members, what: label(files) }),
});
