/** Looks up how drills treat a command. */
import {
  type CommandName,
  type DrillProperties,
  declaredDrillProperties,
  isCommandName,
  isWriteCommand,
} from '../api/commands.ts';
import { deleteLogsCommand } from './drill-steps.ts';

const faultCommandProperties: Partial<Record<CommandName, DrillProperties>> = {
  partition: { isScriptable: true, isForbiddenToOperators: true },
  heal: { isScriptable: true, isForbiddenToOperators: true, changesServerFiles: true },
  'fault.list': { isScriptable: true, isForbiddenToOperators: true },
  'fault.inject': { isScriptable: true, isForbiddenToOperators: true, changesServerFiles: true },
  'fault.plan': { isScriptable: true, isForbiddenToOperators: true },
  'fault.cutLinks': { isScriptable: true, isForbiddenToOperators: true },
  'fault.heal': { isScriptable: true, isForbiddenToOperators: true, changesServerFiles: true },
  'znode.createOn': { isScriptable: true },
  'znode.setOn': { isScriptable: true },
  'site.repair': { isScriptable: true, changesServerFiles: true },
  'faultSchedule.start': { isForbiddenToOperators: true },
  'faultSchedule.stop': { isForbiddenToOperators: true },
  'faultSchedule.read': { isForbiddenToOperators: true },
};

export function drillPropertiesOf(name: string): DrillProperties {
  if (name === deleteLogsCommand.name) return deleteLogsCommand.drill;
  return isCommandName(name) ? (faultCommandProperties[name] ?? declaredDrillProperties(name) ?? {}) : {};
}

/** An action that was detected in a shell has no API command, and is always scored. */
export function isScoredCommand(name: string): boolean {
  return !isCommandName(name) || (drillPropertiesOf(name).isScored ?? isWriteCommand(name));
}
