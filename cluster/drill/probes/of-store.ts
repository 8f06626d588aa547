/** Probes of znodes and backups. Their data is read only for drills that use them. */
import { z } from 'zod';
import { znodePath } from '../../api/znode.ts';
import { probe } from './probe.ts';

const path = z.strictObject({ path: znodePath.describe('The path of the znode.') });

export const ofStore = {
  znode: probe({
    words: 'the value of a znode as text, read after `sync`; null if it does not exist',
    value: 'text',
    arguments: path,
    read: ({ znodes }, { path: wanted }) => znodes.get(wanted),
    wants: ({ path: wanted }) => ({ znodes: [wanted] }),
  }),
  subtree: probe({
    words: 'a subtree compared with its state just before the injection',
    value: ['same', 'changed', 'gone'],
    arguments: path,
    read: ({ subtrees }, { path: wanted }) => {
      const digests = subtrees.get(wanted);
      if (digests === undefined) return undefined;
      const { now, before } = digests;
      if (now === before) return 'same';
      return now === null ? 'gone' : 'changed';
    },
    wants: ({ path: wanted }) => ({ subtrees: [wanted] }),
  }),
  backupAge: probe({
    words: 'age of the newest backup that has not failed verification; null if there is none',
    value: 'number',
    unit: 's',
    arguments: z.strictObject({
      verified: z.boolean().default(false).describe('Count only backups that were verified.'),
    }),
    read: ({ backups, wallMs }, { verified }) => {
      const sound = backups.filter((backup) =>
        backup.verified === null ? !verified : backup.verified.problem === null,
      );
      if (sound.length === 0) return null;
      return Math.max(0, wallMs - Math.max(...sound.map(({ takenAtMs }) => takenAtMs))) / 1_000;
    },
    wants: () => ({ backups: true }),
  }),
} as const;
