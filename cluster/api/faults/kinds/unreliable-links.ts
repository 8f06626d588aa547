/** The fault `unreliableLinks`: drops, duplicates or reorders frames. The probabilities apply to each frame. */

import { z } from 'zod';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { connectsTargetAndPeer } from '../definition/links.ts';
import { fraction, peers } from '../definition/settings.ts';

const texts = defineTexts('unreliableLinks', {
  title: 'Lossy links',
  what: 'messages are dropped, duplicated or reordered',
  undo: 'restores the links',
  loss: 'Loss rate',
  duplicate: 'Duplication rate',
  reorder: 'Reordering rate',
  account: 'the links of {who} lost {percent} % of the messages',
  previewPacketLoss: 'Drops {loss}% of the traffic to and from {members}.',
  preview:
    'Drops {loss}%, duplicates {duplicate}% and reorders {reorder}% of messages to and from {members}.',
  tcpKeepsOrder: 'TCP discards duplicates and restores the order before ZooKeeper reads the data.',
});

export const unreliableLinks = defineKind({
  schema: z.strictObject({
    kind: z.literal('unreliableLinks'),
    loss: fraction.default(0.1).describe('Probability of dropping a message, 0 to 1.'),
    duplicate: fraction.default(0).describe('Probability of duplicating a message.'),
    reorder: fraction.default(0).describe('Probability of reordering a message.'),
    peers,
  }),
  texts,
  layer: 'links',
  lifetime: 'persistent',
  component: 'links',
  anchor: 'netem',
  unavailableSettings: {
    zookeeper: [
      { name: 'duplicate', reason: texts.tcpKeepsOrder },
      { name: 'reorder', reason: texts.tcpKeepsOrder },
    ],
  },
  onLinks: {
    affects: (_fault, link, targets) => connectsTargetAndPeer(link, targets),
    effect: ({ loss, duplicate, reorder }) => ({ loss, duplicate, reorder }),
  },
  account: ({ loss }, { who }) => texts.account({ who, percent: Math.round(100 * loss) }),
  preview: ({ loss, duplicate, reorder }, { members, percent }) =>
    duplicate === 0 && reorder === 0
      ? texts.previewPacketLoss({ members, loss: percent(loss) })
      : texts.preview({
          members,
          loss: percent(loss),
          duplicate: percent(duplicate),
          reorder: percent(reorder),
        }),
});
