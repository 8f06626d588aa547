/** Localized descriptions of autopilot actions. */
import type { MessageKey, Translate } from '../../i18n/translate.ts';

type ActionKey = Extract<MessageKey, `event.autopilot.${string}`>;

const messageKeys = new Map<unknown, ActionKey>([
  ['start', 'event.autopilot.start'],
  ['resume', 'event.autopilot.resume'],
  ['restart', 'event.autopilot.restart'],
  ['transfer', 'event.autopilot.transfer'],
  ['replace', 'event.autopilot.replace'],
  ['continue', 'event.autopilot.continue'],
  ['readOnly', 'event.autopilot.readOnly'],
  ['sendClientsAway', 'event.autopilot.sendClientsAway'],
  ['letClientsBack', 'event.autopilot.letClientsBack'],
  ['scheduleBackups', 'event.autopilot.scheduleBackups'],
  ['takeBackup', 'event.autopilot.takeBackup'],
  ['verifyBackup', 'event.autopilot.verifyBackup'],
]);

export function formatAutopilotAction(t: Translate, action: unknown, member: number | null): string {
  return t(messageKeys.get(action) ?? 'event.autopilotActed', { member: member ?? 0 });
}
