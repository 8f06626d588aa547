/** Help texts for the autopilot policies, in display order. */
import type { AutopilotPolicy } from '#api/ensemble/autopilot.ts';
import { released } from '#base/released-names.ts';
import type { LabelKey } from '#renderer/i18n/translate.ts';

export const policyHelp: Readonly<Record<AutopilotPolicy, LabelKey>> = {
  restartCrashed: 'policy.restartCrashed.help',
  restartStalled: 'policy.restartStalled.help',
  resumePaused: 'policy.resumePaused.help',
  replaceLost: 'policy.replaceLost.help',
  [released.policy.replaceDiverged]: 'policy.replaceDiverged.help',
  [released.policy.drainSlowDisk]: 'policy.drainSlowDisk.help',
  readOnlyWhenFull: 'policy.readOnlyWhenFull.help',
  backups: 'policy.backups.help',
  applySettings: 'policy.applySettings.help',
};
