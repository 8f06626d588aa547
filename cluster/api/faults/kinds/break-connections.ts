/** The fault `breakConnections`: resets the peer connections repeatedly, or keeps them open and delivers nothing. */

import { z } from 'zod';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { connectsTargetAndPeer } from '../definition/links.ts';
import { milliseconds, peers } from '../definition/settings.ts';

const texts = defineTexts('breakConnections', {
  title: 'Broken connections',
  what: 'peer connections are reset repeatedly or left half-open',
  undo: 'restores the links',
  reset: 'repeated resets',
  halfOpen: 'half-open',
  everyMs: 'Interval',
  accountConnectionsReset: 'the peer connections of {who} were reset again and again',
  accountConnectionsHalfOpen: 'the connections of {who} stayed open but delivered nothing',
  previewHalfOpen: 'Keeps the peer connections of {members} open but drops all traffic.',
  previewReset: 'Resets the peer connections of {members} every {time}.',
});

export const breakConnections = defineKind({
  schema: z.strictObject({
    kind: z.literal('breakConnections'),
    mode: z
      .enum(['reset', 'halfOpen'])
      .default('reset')
      .describe('`reset`: connections are reset; `halfOpen`: they stay open but deliver nothing.'),
    everyMs: milliseconds.min(50).default(500).describe('The interval.'),
    peers,
  }),
  texts,
  layer: 'links',
  lifetime: 'persistent',
  component: 'links',
  anchor: 'toxiproxy, reset_peer',
  onLinks: {
    affects: (_fault, link, targets) => connectsTargetAndPeer(link, targets),
    effect: ({ mode, everyMs }) => (mode === 'halfOpen' ? { cut: true } : { resetEveryMs: everyMs }),
  },
  account: ({ mode }, { who }) =>
    (mode === 'reset' ? texts.accountConnectionsReset : texts.accountConnectionsHalfOpen)({ who }),
  preview: ({ mode, everyMs }, { members, duration }) =>
    mode === 'halfOpen'
      ? texts.previewHalfOpen({ members })
      : texts.previewReset({ members, time: duration(everyMs) }),
});
