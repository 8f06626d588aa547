/** Describes the events that show damage to the data or its repair, and the verdict of the workload. */

import type { EngineName } from '#api/engine/engines.ts';
import type { EnsembleEvent } from '#api/history/ensemble-event.ts';
import { eventText } from '#api/history/events.ts';
import { hexId } from '#base/ids.ts';
import { asSentence, type DisplayText } from '#i18n/message.ts';
import { accountCausesMessages as messages } from '#i18n/messages/account-causes.en.ts';
import { directoryCause } from './causes.ts';

const dataEvents: readonly EnsembleEvent['kind'][] = [
  ...(['logTruncated', 'repaired', 'fenced', 'treeRestored'] as const),
  ...(['changeFailed', 'changeAbandoned', 'recoveryFailed', 'rebuildFailed', 'restoreStopped'] as const),
];

/** Null for any other event. */
export function repairText(event: EnsembleEvent, engine: EngineName): DisplayText | null {
  const { kind, member, facts } = event;
  // The directory that a replacement gives up is no damage.
  const isDamage =
    kind === 'alertRaised' && event.finding !== undefined && directoryCause(event.finding, 0) !== null;
  if (dataEvents.includes(kind) || isDamage) return asSentence(eventText(event, engine));
  if (kind === 'changeFinished' && facts['change'] === 'replace') return messages.replaced({ member });
  if (kind === 'rebuildFinished') return messages.rebuilt({ zxid: hexId(String(facts['zxid'])) });
  if (kind !== 'recoveryFinished') return null;
  return engine === 'zookeeper'
    ? messages.combined({ zxid: hexId(String(facts['zxid'])) })
    : messages.forced({ member });
}

export function verdictText({ acknowledged, lost, unverified }: EnsembleEvent['facts']): DisplayText {
  const total = Number(acknowledged);
  if (Number(lost ?? 0) > 0) return messages.writesLost({ total, count: Number(lost) });
  return unverified === undefined
    ? messages.writesKept({ total })
    : messages.writesUnverified({ total, unverified: Number(unverified) });
}
