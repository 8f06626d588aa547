/**
 * The fault `startRemovedMember`: starts a process on a removed member's data directory. The target is its former id.
 */

import { z } from 'zod';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('startRemovedMember', {
  title: 'Run removed member',
  what: 'a removed member is started from its old data directory',
  undo: 'stops that process and leaves the archive unchanged',
  account: 'a process started on the data that {who} had before its removal',
  preview: 'Starts a process on an archived data directory of {members}.',
});

export const startRemovedMember = defineKind({
  schema: z.strictObject({ kind: z.literal('startRemovedMember') }),
  texts,
  layer: 'control',
  lifetime: 'one-time',
  component: 'removedMembers',
  anchor: 'etcd, zombie members',
  unavailable: { zookeeper: zookeeperFaultsMessages.needsMembership },
  hasAction: true,
  account: (_fault, { who }) => texts.account({ who }),
  preview: (_fault, { members }) => texts.preview({ members }),
});
