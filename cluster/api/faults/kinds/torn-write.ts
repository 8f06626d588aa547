/** The fault `tornWrite`: simulates a write to the log that a power failure or a full disk has interrupted. */

import { z } from 'zod';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { stateAfter } from '../definition/settings.ts';

const texts = defineTexts('tornWrite', {
  title: 'Torn write',
  what: 'a power failure leaves the last log write incomplete',
  undo: 'restores the files unless the member has run since, and starts it if it is down',
  lastRecord: 'last transaction',
  logHeader: 'header of a new log',
  account: '{who} went down in the middle of a write',
  previewLogHeader: 'Kills {members} and leaves a new transaction log without a header, as a full disk does.',
  preview: 'Simulates a power loss on {members} that leaves the last write incomplete.',
});

export const tornWrite = defineKind({
  schema: z.strictObject({
    kind: z.literal('tornWrite'),
    mode: z
      .enum(['lastRecord', 'logHeader'])
      .default('lastRecord')
      .describe('`lastRecord`: the last transaction is incomplete; `logHeader`: a new log lacks its header.'),
    stateAfter,
  }),
  texts,
  layer: 'disk',
  lifetime: 'one-time',
  component: null,
  anchor: 'ZOOKEEPER-2332',
  unavailableSettings: { embedded: [{ name: 'mode', reason: zookeeperFaultsMessages.raftHasWriteErrors }] },
  hasAction: true,
  account: (_fault, { who }) => texts.account({ who }),
  preview: ({ mode }, { members }) =>
    (mode === 'logHeader' ? texts.previewLogHeader : texts.preview)({ members }),
});
