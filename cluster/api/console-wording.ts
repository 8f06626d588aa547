/** For each message that names an option of the CLI, the one that names the console's control, by its key. */

import { type DisplayText, type Parameter, substituteMessages } from '#i18n/message.ts';
import { dataRepairMessages } from '#i18n/messages/data-repair.en.ts';
import { incidentConsoleMessages as messages } from '#i18n/messages/incident.en.ts';
import { membershipPlanMessages } from '#i18n/messages/membership-plan.en.ts';
import { restartMessages } from '#i18n/messages/restart.en.ts';
import { verdictMessages } from '#i18n/messages/verdict.en.ts';

export const consoleWording = new Map<
  string,
  DisplayText | ((values: Readonly<Record<'servers' | 'days', Parameter>>) => DisplayText)
>([
  ['plan.giveUp', messages.giveUp],
  ['plan.leaveDiskOut', messages.leaveDiskOut],
  ['plan.confirmDisk', messages.choose],
  ['plan.noCommonHistory', messages.noCommonHistory],
  ['plan.needsState', messages.needsState],
  ['plan.notInList', messages.notInList],
  ['plan.notInDynamicList', messages.notInDynamicList],
  ['plan.noLogs', messages.noLogs],
  ['plan.chooseHistory', messages.chooseHistory],
  ['plan.copyFirst', messages.copyFirst],
  ['plan.startInEnsemble', messages.startInEnsemble],
  ['plan.startUnlessLost', messages.startUnlessLost],
  ['plan.compareInEnsemble', messages.compareInEnsemble],
  ['plan.unknownDeployment', messages.unknownDeployment],
  ['plan.otherwiseSkip', messages.otherwiseCollect],
  ['plan.confirm', messages.confirm],
  ['incident.lossNotAccepted', messages.confirm],
  ['incident.acceptInstead', messages.choose],
  ['incident.unnamedServers', messages.unnamedServers],
  ['incident.orUseSudo', messages.useSudo],
  ['dataRepair.giveLogin', dataRepairMessages.giveLoginInConsole],
  ['plan.choice', messages.choose],
  ['plan.keepOtherHistory', messages.keepOtherHistory],
  ['incident.declined', messages.paused],
  ['incident.interrupted', messages.paused],
  ['incident.repeatCommand', messages.thenContinue],
  ['membershipPlan.confirm', membershipPlanMessages.confirmInConsole],
  ['verdict.repeated', verdictMessages.repeatedInConsole],
  ['verdict.orAddBackup', verdictMessages.orAddBackupInConsole],
  ['restart.afterLoss', restartMessages.afterLossInConsole],
  ['restart.notInForce', restartMessages.notInForceInConsole],
  ['restart.testPort', restartMessages.testPortInConsole],
  ['restart.offerWithout', restartMessages.offerWithoutInConsole],
  ['restart.finishing', restartMessages.finishingInConsole],
  ['restart.noBackup', restartMessages.noBackupInConsole],
  ['restart.oldBackup', restartMessages.oldBackupInConsole],
  ['hosts.needsSudoAdvice', messages.useSudo],
  ['hosts.trySudo', messages.useSudo],
  ['hosts.helperDeclinedAdvice', messages.allowHelper],
]);

export function forConsole(text: DisplayText): DisplayText {
  return substituteMessages(text, ({ key, params: { servers, days } }) => {
    const replacement = consoleWording.get(key);
    return typeof replacement === 'function' ? replacement({ servers, days }) : replacement;
  });
}
