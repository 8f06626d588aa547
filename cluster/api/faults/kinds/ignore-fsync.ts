/**
 * The fault `ignoreFsync`: fsync succeeds without persisting data. The power fails after `powerCutAfterMs`, unless
 * that is null.
 */

import { z } from 'zod';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { noDiskFaults } from '../definition/member-faults.ts';
import { milliseconds, stateAfter } from '../definition/settings.ts';

const texts = defineTexts('ignoreFsync', {
  title: 'Ignored fsync',
  what: 'the disk acknowledges writes without syncing them, then the power fails',
  undo: 'restores fsync and starts the members that the fault stopped',
  powerCutAfterMs: 'Power loss after',
  account: 'the disk of {who} ignored fsync',
  preview: 'Makes fsync on {members} succeed without persisting data.',
  previewIgnoredFsyncWithPowerLoss:
    'Makes fsync on {members} succeed without persisting data. A power loss after {time} discards those writes.',
});

export const ignoreFsync = defineKind({
  schema: z.strictObject({
    kind: z.literal('ignoreFsync'),
    powerCutAfterMs: milliseconds
      .nullable()
      .default(2_000)
      .describe('Delay before a simulated power failure; null: none.'),
    stateAfter,
  }),
  texts,
  layer: 'disk',
  lifetime: 'persistent',
  component: 'disk',
  anchor: 'lazyfs, etcd #14140',
  unavailable: { zookeeper: zookeeperFaultsMessages.needsFileSystem },
  onMember: () => ({ disk: { ...noDiskFaults, sync: 'lying' } }),
  account: (_fault, { who }) => texts.account({ who }),
  preview: ({ powerCutAfterMs }, { members, duration }) =>
    powerCutAfterMs === null
      ? texts.preview({ members })
      : texts.previewIgnoredFsyncWithPowerLoss({ members, time: duration(powerCutAfterMs) }),
});
