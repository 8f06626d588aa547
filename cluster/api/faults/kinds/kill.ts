/** The fault `kill`: ends the process with SIGKILL, or with TerminateProcess on Windows. */

import { z } from 'zod';
import { accountCausesMessages } from '#i18n/messages/account-causes.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('kill', {
  title: 'Kill',
  what: 'the process is killed without warning',
  undo: 'starts the members that the fault stopped',
  preview: 'Kills {members} with SIGKILL, without a clean shutdown.',
});

export const kill = defineKind({
  schema: z.strictObject({ kind: z.literal('kill') }),
  texts,
  layer: 'process',
  lifetime: 'one-time',
  component: null,
  anchor: 'etcd, KillFailpoint',
  hasAction: true,
  account: (_fault, { who, count }) => accountCausesMessages.killed({ who, count }),
  preview: (_fault, { members }) => texts.preview({ members }),
});
