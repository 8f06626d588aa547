/** Command handlers for backups, restores and imports. */

import type { Handlers } from '#control/console-server/handlers.ts';
import type { BackupService } from './backup-service.ts';
import { backupJobs } from './jobs.ts';

export function backupHandlers(backups: BackupService) {
  return {
    'backup.list': () => backups.list(),
    'backup.take': (input) => backups.take({ ...input, why: 'asked' }),
    'backup.verify': ({ backup }) => backups.verify(backup),
    'backup.copy': (input) => backups.copy(input),
    'backup.delete': ({ backup }) => backups.remove(backup),
    'backup.compare': (input) => backups.compare(input),
    'backup.plan': (input) => backups.restorer.plan(input),
    'backup.restore': (input) => backups.restorer.restore(input),
    'backup.schedule': ({ schedule }) => backups.schedule(schedule),
    'backup.import': (input) => backups.import(input),
    'moment.get': (input) => backups.compareZnode(input),
    'tree.plan': (input) => backups.restorer.planImport(input),
    'tree.fileValue': ({ file, path }) =>
      backups.sources.run(backupJobs.readPast, { source: backups.sources.fileSource(file), path }),
    'tree.import': (input) => backups.restorer.import(input),
  } satisfies Handlers;
}
