/** The fault `addInvalidMember`: adds a voter at an unused address, or an existing member a second time. */

import { z } from 'zod';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('addInvalidMember', {
  title: 'Invalid member added',
  what: 'an unreachable or duplicate member is added',
  undo: 'removes the added member',
  unreachable: 'unreachable member',
  duplicate: 'duplicate member',
  accountAddedTwice: 'the leader was asked to add {who} a second time',
  accountAddedUnreachable: '{who} became a voter at an unreachable address',
  previewAddTwice: 'Tries to add {members} a second time.',
  previewAddUnreachable: 'Adds a voter with an unreachable address.',
});

export const addInvalidMember = defineKind({
  schema: z.strictObject({
    kind: z.literal('addInvalidMember'),
    mode: z
      .enum(['unreachable', 'duplicate'])
      .default('unreachable')
      .describe(
        '`unreachable`: adds a voter at an unreachable address; `duplicate`: adds an existing member again.',
      ),
  }),
  texts,
  layer: 'control',
  lifetime: 'one-time',
  component: 'configuration',
  anchor: 'etcd #3477',
  unavailable: { zookeeper: zookeeperFaultsMessages.needsMembership },
  hasAction: true,
  account: ({ mode }, { who }) =>
    (mode === 'duplicate' ? texts.accountAddedTwice : texts.accountAddedUnreachable)({ who }),
  preview: ({ mode }, { members }) =>
    mode === 'duplicate' ? texts.previewAddTwice({ members }) : texts.previewAddUnreachable,
});
