/** The fault `load`: misbehaving clients that connect to the targets. */

import { z } from 'zod';
import { sizeText } from '#base/size-text.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('load', {
  title: 'Disruptive load',
  what: 'clients overload the ensemble or delete data',
  undo: 'stops the clients and deletes their znodes, but does not restore deleted data',
  retryStorm: 'retry storm',
  watchStorm: 'watch storm',
  deleteTree: 'subtree deletion',
  largeZnodes: 'very large znodes',
  holdConnections: 'idle connections',
  growTree: 'growing tree',
  publish: 'one large request',
  path: 'Znode',
  clients: 'Clients',
  perSecond: 'Requests per second',
  rampUp: 'Ramp up until overloaded',
  flag: 'Only while this znode is "on"',
  sizeBytes: 'Znode size',
  accountRetries: 'clients of {who} retried their writes without any backoff',
  accountWatches: 'many clients of {who} watched one znode, and read it again after every change',
  accountLarge: 'clients of {who} kept writing values of {size}',
  accountConnections: '{clients} idle clients held connections to {who}',
  accountGrowth: 'a client of {who} filled {path} with znodes of {size}',
  accountPublish: 'a client published a value of {size} in {path} through {who}',
  accountDeletion: 'a client was started to delete {path} recursively',
  previewGrowTree: 'Fills {path} with znodes of {size} each through {members}.',
  previewPublish: 'Writes {size} to a znode under {path} through {members}, and retries until it succeeds.',
  previewHoldConnections: {
    one: 'Keeps {count} idle connection to {members} open.',
    other: 'Keeps {count} idle connections to {members} open.',
  },
  preview: {
    one: 'Runs {count} client against {members}: {what}, {rate} requests per second on {path}.',
    other: 'Runs {count} clients against {members}: {what}, {rate} requests per second on {path}.',
  },
  znodeTooLarge: 'sizeBytes can exceed {max} only with mode=publish.',
});

export const loadFault = z.strictObject({
  kind: z.literal('load'),
  mode: z
    .enum(['retryStorm', 'watchStorm', 'deleteTree', 'largeZnodes', 'holdConnections', 'growTree', 'publish'])
    .default('retryStorm')
    .describe('The type of harmful load.'),
  path: z
    .string()
    .startsWith('/')
    .default('/muster-load')
    .describe('The target znode; `deleteTree` deletes it.'),
  clients: z.number().int().min(1).max(200).default(20).describe('Number of clients.'),
  perSecond: z.number().int().min(1).max(100_000).default(2_000).describe('Total requests per second.'),
  rampUp: z
    .boolean()
    .default(false)
    .describe('Raises the rate until most responses are late, so that any machine becomes overloaded.'),
  /** While the flag is not `on`, `publish` writes 1 KB. */
  flag: z
    .string()
    .startsWith('/')
    .nullable()
    .default(null)
    .describe('Path of a znode; the load runs only while its value is `on`.'),
  sizeBytes: z
    .number()
    .int()
    .min(1)
    .max(2_000_000)
    .default(921_600)
    .describe('The data size that `largeZnodes`, `growTree` and `publish` write.'),
});
export type LoadFault = z.infer<typeof loadFault>;

/** Just below the default `jute.maxbuffer`. */
const znodeBytesMax = 1_000_000;

const accounts = {
  retryStorm: texts.accountRetries,
  watchStorm: texts.accountWatches,
  largeZnodes: texts.accountLarge,
  holdConnections: texts.accountConnections,
  growTree: texts.accountGrowth,
  publish: texts.accountPublish,
  deleteTree: texts.accountDeletion,
};

export const load = defineKind({
  schema: loadFault,
  texts,
  layer: 'store',
  lifetime: 'one-time',
  component: 'load',
  anchor: 'Roblox, 2021-10-28',
  refusal: ({ mode, sizeBytes }) =>
    mode !== 'publish' && sizeBytes > znodeBytesMax ? texts.znodeTooLarge({ max: znodeBytesMax }) : null,
  hasAction: true,
  account: ({ mode, path, clients, sizeBytes }, { who }) =>
    accounts[mode]({ who, path, clients, size: sizeText(sizeBytes) }),
  preview({ mode, clients, perSecond, path, sizeBytes }, { members, number, label }) {
    const size = sizeText(sizeBytes);
    if (mode === 'growTree') return texts.previewGrowTree({ members, path, size });
    if (mode === 'publish') return texts.previewPublish({ members, path, size });
    return mode === 'holdConnections'
      ? texts.previewHoldConnections({ members, count: clients })
      : texts.preview({ members, count: clients, what: label(mode), rate: number(perSecond), path });
  },
});
