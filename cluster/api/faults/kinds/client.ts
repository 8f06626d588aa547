/** The fault `client`: affects one client on every member. The target names the client. */

import { z } from 'zod';
import { znodePath } from '../../tree/znode.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('client', {
  title: 'Fault of one client',
  what: 'one client loses its connection, its session or the reply to a write',
  undo: 'restores the client connections',
  disconnect: 'Drop its connection',
  cut: 'disconnect',
  expire: 'Expire its session',
  loseReply: 'Lose the reply to its next write',
  path: 'Znode',
  accountLoseReplyIn: 'a fault was set to discard the reply to the next write of {client} in {path}',
  accountDisconnect: 'the connection of {client} was dropped',
  accountCut: '{client} was cut off from every member',
  accountExpire: 'an expiry was forced on {client}',
  accountLoseReply: 'a fault was set to discard the reply to the next write of {client}',
  previewDisconnect: 'The client can reconnect at once, and keeps its session.',
  previewCutClient:
    'The session reaches no member until you repair the fault, and expires after its timeout.',
  previewExpire: 'The client loses its session, ephemeral znodes and watches at once.',
  previewLoseReply: 'The next write of the client is applied, but the client gets ConnectionLoss.',
});

const accounts = {
  disconnect: texts.accountDisconnect,
  cut: texts.accountCut,
  expire: texts.accountExpire,
  loseReply: texts.accountLoseReply,
};

export const clientPreviews = {
  disconnect: texts.previewDisconnect,
  cut: texts.previewCutClient,
  expire: texts.previewExpire,
  loseReply: texts.previewLoseReply,
};

export const client = defineKind({
  schema: z.strictObject({
    kind: z.literal('client'),
    mode: z
      .enum(['disconnect', 'cut', 'expire', 'loseReply'])
      .default('disconnect')
      .describe('What happens to the client. A drill cannot inject this fault.'),
    path: znodePath.default('/').describe('The subtree in which a write loses its reply.'),
  }),
  texts,
  layer: 'links',
  lifetime: 'persistent',
  component: 'clientLinks',
  anchor: 'Curator, KillSession',
  hasAction: true,
  onSession: ({ mode, path }) => ({ losesReplyIn: mode === 'loseReply' ? path : null }),
  account: ({ mode, path }, { who: client }) =>
    path === '/' ? accounts[mode]({ client }) : texts.accountLoseReplyIn({ client, path }),
  preview: ({ mode }) => clientPreviews[mode],
});
