/** The rows that the sequence diagram draws. The Lab's events and the members' recorded steps share their form. */

import type { DiagramRow, MessageStatus } from '#api/history/accounts.ts';
import type { ObservedMessage, ObservedStep } from '#engine/observation/observed-step.ts';
import { messageFields, messageLabel } from './message-format.ts';
import type { AlgorithmName } from './model.ts';

/** The parts of a row that describe a message. */
export function messageParts(
  algorithm: AlgorithmName,
  {
    from,
    message,
    sentAt,
  }: { readonly from: number; readonly message: ObservedMessage; readonly sentAt: number | null },
  status: MessageStatus,
): Pick<DiagramRow, 'title' | 'message'> {
  return {
    title: messageLabel(algorithm, message),
    message: { from, status, sentAt, fields: messageFields(algorithm, message) },
  };
}

/** For example `RequestVote(3) → 1, 2`. */
export function sentLabels(algorithm: AlgorithmName, sent: ObservedStep['sent']): readonly string[] {
  const recipients = new Map<string, readonly number[]>();
  for (const { to, message } of sent) {
    const label = messageLabel(algorithm, message);
    recipients.set(label, [...(recipients.get(label) ?? []), to]);
  }
  return [...recipients].map(([label, members]) => `${label} → ${members.join(', ')}`);
}
