/** The fault `clientLinks`: cuts or delays the links between the targets and a fraction of their clients. */

import { z } from 'zod';
import { durationText } from '#base/duration-text.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { fraction, milliseconds } from '../definition/settings.ts';

const texts = defineTexts('clientLinks', {
  title: 'Client network fault',
  what: 'some client connections to the targets are cut or delayed',
  undo: 'restores the client connections',
  cut: 'disconnect',
  delay: 'delay',
  delayMs: 'Delay',
  clients: 'Clients',
  accountClientsCut: 'some clients could no longer reach {who}',
  accountClientsDelayed: 'the requests of some clients reached {who} {delay} late',
  previewCutClients: 'Disconnects {share}% of the clients of {members}.',
  previewDelayClients: 'Adds {time} of latency for {share}% of the clients of {members}.',
});

export const clientLinks = defineKind({
  schema: z.strictObject({
    kind: z.literal('clientLinks'),
    mode: z.enum(['cut', 'delay']).default('delay').describe('Whether clients are disconnected or delayed.'),
    delayMs: milliseconds.default(5_000).describe('Added latency.'),
    clients: fraction
      .default(0.5)
      .describe('Fraction of clients affected, 0 to 1. A client that reconnects is always affected.'),
  }),
  texts,
  layer: 'links',
  lifetime: 'persistent',
  component: 'clientLinks',
  anchor: 'KAFKA-14845',
  onMember: ({ mode, delayMs, clients }) => ({
    clients: { share: clients, delayMs: mode === 'cut' ? null : delayMs },
  }),
  account: ({ mode, delayMs }, { who }) =>
    mode === 'cut'
      ? texts.accountClientsCut({ who })
      : texts.accountClientsDelayed({ who, delay: durationText(delayMs) }),
  preview: ({ mode, delayMs, clients }, { members, percent, duration }) =>
    mode === 'cut'
      ? texts.previewCutClients({ members, share: percent(clients) })
      : texts.previewDelayClients({ members, share: percent(clients), time: duration(delayMs) }),
});
