/** The fault `crashAt`: crashes the process when it next reaches a point in the code. */

import { z } from 'zod';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { crashPoint } from '../definition/settings.ts';

const texts = defineTexts('crashAt', {
  title: 'Crash point',
  what: 'the process crashes when it next reaches a chosen crash point',
  undo: 'disables the crash point and starts the members that crashed',
  point: 'Crash point',
  beforeSave: 'before persisting entries',
  afterSave: 'after persisting entries',
  beforeApply: 'before applying entries',
  afterApply: 'after applying entries',
  duringSnapshot: 'during a snapshot',
  account: 'the process of {who} was set to crash in the middle of an operation',
  preview: 'Crashes {members} {place}.',
});

export const crashAt = defineKind({
  schema: z.strictObject({
    kind: z.literal('crashAt'),
    point: crashPoint.default('afterSave').describe('The point in the code at which the process crashes.'),
  }),
  texts,
  layer: 'process',
  lifetime: 'per-process',
  component: null,
  anchor: 'etcd, gofail',
  unavailable: { zookeeper: zookeeperFaultsMessages.needsInstrumentation },
  onMember: ({ point }) => ({ crashAt: point }),
  account: (_fault, { who }) => texts.account({ who }),
  preview: ({ point }, { members, label }) => texts.preview({ members, place: label(point) }),
});
