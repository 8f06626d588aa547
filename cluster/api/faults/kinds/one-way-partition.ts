/** The fault `oneWayPartition`: drops the frames that are sent to the targets, or those that they send. */

import { z } from 'zod';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { leadsToPeer } from '../definition/links.ts';
import { peers } from '../definition/settings.ts';

const texts = defineTexts('oneWayPartition', {
  title: 'One-way partition',
  what: 'messages to or from the targets are dropped in one direction',
  undo: 'restores the links',
  direction: 'Traffic to drop',
  to: 'inbound',
  from: 'outbound',
  accountCannotReceive: '{who} stopped receiving messages from some or all peers',
  accountCannotSend: 'the messages of {who} stopped reaching some or all peers',
  previewCutTo: 'Drops messages to {members}. Outbound messages are still delivered.',
  previewCutFrom: 'Drops messages from {members}. Inbound messages are still delivered.',
});

export const oneWayPartition = defineKind({
  schema: z.strictObject({
    kind: z.literal('oneWayPartition'),
    direction: z
      .enum(['to', 'from'])
      .default('to')
      .describe('`to`: drops messages to the targets; `from`: drops messages from them.'),
    peers,
  }),
  texts,
  layer: 'links',
  lifetime: 'persistent',
  component: 'links',
  anchor: "simplex partitions, OSDI'18",
  onLinks: {
    affects: ({ direction }, { from, to }, targets) =>
      direction === 'to' ? leadsToPeer({ from: to, to: from }, targets) : leadsToPeer({ from, to }, targets),
    effect: () => ({ cut: true }),
  },
  account: ({ direction }, { who }) =>
    (direction === 'to' ? texts.accountCannotReceive : texts.accountCannotSend)({ who }),
  preview: ({ direction }, { members }) =>
    (direction === 'to' ? texts.previewCutTo : texts.previewCutFrom)({ members }),
});
