/** The fault `slowDisk`: delays every durable write. */

import { z } from 'zod';
import { durationText } from '#base/duration-text.ts';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { noDiskFaults } from '../definition/member-faults.ts';
import { milliseconds } from '../definition/settings.ts';

const texts = defineTexts('slowDisk', {
  title: 'Slow disk',
  what: 'every fsync is delayed',
  undo: 'restores normal disk speed',
  delayMs: 'Delay',
  account: 'every disk write of {who} was delayed by {delay}',
  preview: 'Adds {time} to every fsync on {members}.',
});

export const slowDisk = defineKind({
  schema: z.strictObject({
    kind: z.literal('slowDisk'),
    delayMs: milliseconds.default(500).describe('Added latency.'),
  }),
  texts,
  layer: 'disk',
  lifetime: 'persistent',
  component: 'disk',
  anchor: 'Chaos Mesh, IOChaos',
  unavailable: { zookeeper: zookeeperFaultsMessages.needsFileSystem },
  onMember: ({ delayMs }) => ({ disk: { ...noDiskFaults, syncDelayMs: delayMs } }),
  account: ({ delayMs }, { who }) => texts.account({ who, delay: durationText(delayMs) }),
  preview: ({ delayMs }, { members, duration }) => texts.preview({ members, time: duration(delayMs) }),
});
