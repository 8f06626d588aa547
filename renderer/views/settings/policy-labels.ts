/** Labels for the autopilot policies, in display order. */
import type { AutopilotPolicy } from '../../../cluster/api/autopilot.ts';
import type { LabelKey } from '../../i18n/translate.ts';

export const policyLabels: Readonly<
  Record<AutopilotPolicy, { readonly label: LabelKey; readonly help: LabelKey }>
> = {
  restartCrashed: { label: 'policy.restartCrashed', help: 'policy.restartCrashed.help' },
  restartStalled: { label: 'policy.restartStalled', help: 'policy.restartStalled.help' },
  resumePaused: { label: 'policy.resumePaused', help: 'policy.resumePaused.help' },
  replaceLost: { label: 'policy.replaceLost', help: 'policy.replaceLost.help' },
  mendDiverged: { label: 'policy.mendDiverged', help: 'policy.mendDiverged.help' },
  leaveSickDisk: { label: 'policy.leaveSickDisk', help: 'policy.leaveSickDisk.help' },
  readOnlyWhenFull: { label: 'policy.readOnlyWhenFull', help: 'policy.readOnlyWhenFull.help' },
  backups: { label: 'policy.backups', help: 'policy.backups.help' },
  applySettings: { label: 'policy.applySettings', help: 'policy.applySettings.help' },
};
