/** The fault `stop`: a clean shutdown. The member restarts after `restartAfterMs`, or when the fault is undone. */

import { z } from 'zod';
import { accountCausesMessages } from '#i18n/messages/account-causes.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';
import { milliseconds } from '../definition/settings.ts';

const texts = defineTexts('stop', {
  title: 'Stop',
  what: 'the process shuts down cleanly and stays down for a while',
  undo: 'starts the members that the fault stopped',
  restartAfterMs: 'Restart after',
  preview: 'Stops {members} gracefully.',
});

export const stop = defineKind({
  schema: z.strictObject({
    kind: z.literal('stop'),
    restartAfterMs: milliseconds
      .nullable()
      .default(null)
      .describe('Delay before the restart; null: restart when the fault is healed.'),
  }),
  texts,
  layer: 'process',
  lifetime: 'one-time',
  component: null,
  anchor: 'Pumba, stop',
  hasAction: true,
  account: (_fault, { who, count }) => accountCausesMessages.stopped({ who, count }),
  preview: (_fault, { members }) => texts.preview({ members }),
});
