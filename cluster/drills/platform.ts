/** Whether a drill can run on an operating system. */

import { standardFaultKind } from '../api/aliases.ts';
import type { FaultKind } from '../api/faults/faults.ts';
import { isFaultSupported } from '../engine/fault-injection/catalogue.ts';
import type { DisplayText } from '../i18n/message.ts';
import { drillMessages } from '../i18n/messages/drill.en.ts';
import type { Drill } from './drill-file.ts';
import { deleteLogsCommand } from './drill-steps.ts';

/** Null if the drill can run on this `process.platform`. */
export function unavailableReason(drill: Drill, platform: string): DisplayText | null {
  const missing = [...drill.preparation, ...drill.method, ...drill.decoys]
    .flatMap((step): FaultKind[] => {
      if ('fault' in step) return [step.fault.kind];
      return 'command' in step && step.command === 'member.pause' ? ['pause'] : [];
    })
    .find((kind) => !isFaultSupported(kind, platform));
  // Windows has no file modes.
  if (platform === 'win32' && drill.method.some(changesPermissions))
    return drillMessages.unsupportedPlatform({
      system: 'Windows',
      fault: 'misconfigure setting=dataPermissions',
    });
  // Windows cannot delete a file that a server has open.
  if (
    platform === 'win32' &&
    drill.method.some((step) => 'command' in step && step.command === deleteLogsCommand.name)
  )
    return drillMessages.unsupportedPlatform({ system: 'Windows', fault: deleteLogsCommand.name });
  if (missing === undefined) return null;
  const system = platform === 'win32' ? 'Windows' : platform;
  return drillMessages.unsupportedPlatform({ system, fault: standardFaultKind(missing) });
}

function changesPermissions(step: Drill['method'][number]): boolean {
  return 'fault' in step && step.fault.kind === 'misconfigure' && step.fault.what === 'dataPermissions';
}
