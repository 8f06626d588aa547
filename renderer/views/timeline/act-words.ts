/** Localized descriptions of autopilot actions. */
import type { MessageKey, Translate } from '../../i18n/translate.ts';

type ActKey = Extract<MessageKey, `event.autopilot.${string}`>;

const sentences = new Map<unknown, ActKey>([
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

export function actSentence(t: Translate, act: unknown, member: number | null): string {
  return t(sentences.get(act) ?? 'event.autopilotActed', { member: member ?? 0 });
}
