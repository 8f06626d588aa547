/** Probes of znodes and backups. Their data is read only for drills that use them. */
import { z } from 'zod';
import { znodePath } from '#api/tree/znode.ts';
import { defineProbe } from './probe.ts';

const pathArgument = z.strictObject({ path: znodePath.describe('The path of the znode.') });

export const storeProbes = {
  znode: defineProbe({
    description: 'the value of a znode as text, read after `sync`; null if it does not exist',
    value: 'text',
    arguments: pathArgument,
    read: ({ znodes }, { path: target }) => znodes.get(target),
    requires: ({ path: target }) => ({ znodes: [target] }),
  }),
  subtree: defineProbe({
    description:
      'a subtree compared with its state just before the injection, apart from ephemeral znodes and the writes of other clients',
    value: ['same', 'changed', 'deleted'],
    arguments: pathArgument,
    read: ({ subtrees }, { path: target }) => subtrees.get(target),
    requires: ({ path: target }) => ({ subtrees: [target] }),
  }),
  backupAge: defineProbe({
    description: 'age of the newest backup that has not failed verification; null if there is none',
    value: 'number',
    unit: 's',
    arguments: z.strictObject({
      verified: z.boolean().default(false).describe('Count only backups that were verified.'),
    }),
    read: ({ backups, wallMs }, { verified }) => {
      const usable = backups.filter((backup) =>
        backup.verified === null ? !verified : backup.verified.problem === null,
      );
      if (usable.length === 0) return null;
      return Math.max(0, wallMs - Math.max(...usable.map(({ takenAtMs }) => takenAtMs))) / 1_000;
    },
    requires: () => ({ backups: true }),
  }),
} as const;
