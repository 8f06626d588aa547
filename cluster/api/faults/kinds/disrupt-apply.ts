/** The fault `disruptApply`: stops applying entries until the process exits, or drops the next znode writes. */

import { z } from 'zod';
import { zookeeperFaultsMessages } from '#i18n/messages/zookeeper-faults.en.ts';
import { defineKind, defineTexts } from '../definition/define-kind.ts';

const texts = defineTexts('disruptApply', {
  title: 'Unapplied entries',
  what: 'the member stops applying committed entries or skips some',
  undo: 'resumes applying entries; a member that skipped writes needs `muster member replace`',
  stall: 'stop applying',
  skip: 'skip writes',
  entries: 'Writes to skip',
  path: 'Znode',
  accountApplyStalled: '{who} stopped applying entries',
  accountApplySkipped: '{who} skipped committed writes',
  previewStallApply: 'Stops {members} from applying committed entries.',
  previewSkipApply: {
    one: 'Makes {members} skip the next write at or below {path}.',
    other: 'Makes {members} skip the next {count} writes at or below {path}.',
  },
});

export const disruptApply = defineKind({
  schema: z.strictObject({
    kind: z.literal('disruptApply'),
    mode: z
      .enum(['stall', 'skip'])
      .default('stall')
      .describe('`stall`: stops applying entries; `skip`: skips the next writes of other members’ clients.'),
    entries: z.number().int().min(1).max(1_000).default(1).describe('Number of writes to skip.'),
    path: z.string().startsWith('/').default('/').describe('Skips only writes to this subtree.'),
  }),
  texts,
  layer: 'store',
  lifetime: 'per-process',
  component: null,
  anchor: 'etcd #13766',
  unavailable: { zookeeper: zookeeperFaultsMessages.needsInstrumentation },
  onMember: ({ mode, entries, path }) => ({
    apply: mode === 'stall' ? { kind: 'stalled' } : { kind: 'skipping', writes: entries, path },
  }),
  account: ({ mode }, { who }) =>
    (mode === 'stall' ? texts.accountApplyStalled : texts.accountApplySkipped)({ who }),
  preview: ({ mode, entries, path }, { members, number }) =>
    mode === 'stall'
      ? texts.previewStallApply({ members })
      : texts.previewSkipApply({ members, count: number(entries), path }),
});
