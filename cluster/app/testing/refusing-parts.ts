/** Parts of an ensemble that have nothing and do nothing: for tests that are not about them. */
import { fail } from '../../base/result.ts';
import { apiFailure } from '../../server/failures.ts';

const noBackups = async () => fail(apiFailure('refused', 'The stand-in has no backups.'));
const noWork = () => fail(apiFailure('refused', 'The stand-in does no work.'));

export const refusingBackups = {
  list: noBackups,
  take: noBackups,
  verify: noBackups,
  copy: noBackups,
  actsIn: noBackups,
  znodeThen: noBackups,
  remove: noBackups,
  compare: noBackups,
  schedule: noBackups,
  import: noBackups,
  export: noBackups,
  pack: noBackups,
  history: noBackups,
  past: noBackups,
  tree: {
    search: noBackups,
    survey: noBackups,
    planCopy: noBackups,
    begin: noWork,
    works: { read: noWork, stop: noWork },
    files: { open: noBackups, write: noBackups, read: noBackups },
  },
  restorer: { plan: noBackups, restore: noBackups, planImport: noBackups, import: noBackups },
} as const;
