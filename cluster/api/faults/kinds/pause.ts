/** The fault `pause`: suspends the process with SIGSTOP, which does not exist on Windows. */

import { z } from 'zod';
import { accountCausesMessages } from '#i18n/messages/account-causes.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('pause', {
  title: 'Pause',
  what: 'the process is paused: its ports stay open, but it does not respond',
  undo: 'resumes the paused processes',
  preview: 'Pauses {members}. Ports stay open, but requests get no response.',
});

export const pause = defineKind({
  schema: z.strictObject({ kind: z.literal('pause') }),
  texts,
  layer: 'process',
  lifetime: 'one-time',
  component: null,
  anchor: 'Jepsen, pause',
  systems: ['linux', 'darwin'],
  hasAction: true,
  account: (_fault, { who, count }) => accountCausesMessages.paused({ who, count }),
  preview: (_fault, { members }) => texts.preview({ members }),
});
