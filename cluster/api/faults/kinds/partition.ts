/** The fault `partition`: partitions the targets from all other members. */

import { z } from 'zod';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('partition', {
  title: 'Partition',
  what: 'the targets can reach only each other',
  undo: 'restores the links',
  account: {
    one: '{who} was cut off from the other members',
    other: '{who} were cut off from the other members',
  },
  preview: 'Partitions {members} from all other members in both directions.',
});

export const partition = defineKind({
  schema: z.strictObject({ kind: z.literal('partition') }),
  texts,
  layer: 'links',
  lifetime: 'persistent',
  component: 'links',
  anchor: 'etcd, BlackholePeerNetwork',
  onLinks: {
    affects: (_fault, { from, to }, { members }) => members.includes(from) !== members.includes(to),
    effect: () => ({ cut: true }),
  },
  account: (_fault, { who, count }) => texts.account({ who, count }),
  preview: (_fault, { members }) => texts.preview({ members }),
});
