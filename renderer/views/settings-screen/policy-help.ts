/** Help texts for the autopilot policies, in display order. */
import type { AutopilotPolicy } from '#api/ensemble/autopilot.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export const policyHelp: Readonly<Record<AutopilotPolicy, LabelKey>> = {
  restartCrashed: 'policy.restartCrashed.help',
  restartStalled: 'policy.restartStalled.help',
  resumePaused: 'policy.resumePaused.help',
  replaceLost: 'policy.replaceLost.help',
  replaceDiverged: 'policy.replaceDiverged.help',
  drainSlowDisk: 'policy.drainSlowDisk.help',
  readOnlyWhenFull: 'policy.readOnlyWhenFull.help',
  backups: 'policy.backups.help',
  applySettings: 'policy.applySettings.help',
};
