/** The fault `writeErrors`: the disk runs out of space after `freeBytes`, or returns I/O errors. */

import { z } from 'zod';
import { sizeText } from '#base/size-text.ts';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { noDiskFaults } from '../definition/member-faults.ts';

const texts = defineTexts('writeErrors', {
  title: 'Full or failing disk',
  what: 'the disk is full or returns write errors',
  undo: 'makes the disk writable again',
  full: 'disk full',
  failing: 'I/O errors',
  freeBytes: 'Free space',
  accountDiskFull: 'the disk of {who} ran out of space',
  accountDiskFailing: 'the disk of {who} returned I/O errors',
  previewDiskFull: 'Leaves only {bytes} of free disk space on {members}.',
  previewDiskFails: 'Fails every disk write on {members} with an I/O error.',
});

export const writeErrors = defineKind({
  schema: z.strictObject({
    kind: z.literal('writeErrors'),
    mode: z
      .enum(['full', 'failing'])
      .default('full')
      .describe('`full`: no space is left; `failing`: the disk returns I/O errors.'),
    freeBytes: z
      .number()
      .int()
      .nonnegative()
      .default(0)
      .describe('Bytes that can be written before errors start.'),
  }),
  texts,
  layer: 'disk',
  lifetime: 'persistent',
  component: 'disk',
  anchor: 'ZOOKEEPER-3701',
  unavailable: { zookeeper: zookeeperFaultsMessages.needsFileSystem },
  onMember: ({ mode, freeBytes }) => ({
    disk: mode === 'full' ? { ...noDiskFaults, freeBytes } : { ...noDiskFaults, writes: 'failing' },
  }),
  account: ({ mode }, { who }) =>
    (mode === 'full' ? texts.accountDiskFull : texts.accountDiskFailing)({ who }),
  preview: ({ mode, freeBytes }, { members }) =>
    mode === 'full'
      ? texts.previewDiskFull({ members, bytes: sizeText(freeBytes) })
      : texts.previewDiskFails({ members }),
});
