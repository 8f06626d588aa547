/** Why a connection was refused or has ended, or why a session has ended, in the record of requests. */
import { defineMessages } from '../message.ts';

export const endReasonMessages = defineMessages('endReasons', {
  words: 'Closed by the member: {words}.',
  closedByClient: 'Closed by the client.',
  closedByServer: 'Closed by the member.',
  closedAll: 'The member closed all its connections.',
  fault: 'Closed by an injected fault.',
  tls: 'The client began a TLS handshake and got no answer.',
  clientTooSlow: 'The client left too many responses unread.',
  leaseLapsed: 'No leader confirmed the session within its timeout.',
  tooManyWatches: "The member's watches exceeded their limit.",
  sessionEnded: 'The session had ended.',
  sessionMoved: 'The session had moved to another connection.',
  memberExited: 'The member exited.',
  programExited: 'The program had exited.',
  invalidated: 'The ensemble no longer had the session.',
});
