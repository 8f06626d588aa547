/** The fault `throttleLinks`: limits the bandwidth between the targets and their peers. */

import { z } from 'zod';
import { sizeText } from '#base/size-text.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { connectsTargetAndPeer } from '../definition/links.ts';
import { peers } from '../definition/settings.ts';

const texts = defineTexts('throttleLinks', {
  title: 'Limited bandwidth',
  what: 'link bandwidth is limited',
  undo: 'removes the limit',
  bytesPerSecond: 'Bandwidth limit',
  account: 'the links of {who} carried only {size} per second',
  preview: 'Limits the links of {members} to {bytes} per second.',
});

export const throttleLinks = defineKind({
  schema: z.strictObject({
    kind: z.literal('throttleLinks'),
    bytesPerSecond: z.number().int().positive().default(10_000).describe('Bandwidth limit.'),
    peers,
  }),
  texts,
  layer: 'links',
  lifetime: 'persistent',
  component: 'links',
  anchor: 'toxiproxy, bandwidth',
  onLinks: {
    affects: (_fault, link, targets) => connectsTargetAndPeer(link, targets),
    effect: ({ bytesPerSecond }) => ({ bytesPerSecond }),
  },
  account: ({ bytesPerSecond }, { who }) => texts.account({ who, size: sizeText(bytesPerSecond) }),
  preview: ({ bytesPerSecond }, { members }) => texts.preview({ members, bytes: sizeText(bytesPerSecond) }),
});
