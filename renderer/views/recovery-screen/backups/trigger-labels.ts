/** Labels for the reason a backup was taken. */
import type { BackupView } from '#api/recovery/backups.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export const triggerLabels = {
  asked: 'backups.trigger.manual',
  scheduled: 'backups.trigger.scheduled',
  beforeRestore: 'backups.trigger.beforeRestore',
  beforeRecovery: 'backups.trigger.beforeRecovery',
  imported: 'backups.trigger.imported',
} as const satisfies Record<BackupView['why'], LabelKey>;
