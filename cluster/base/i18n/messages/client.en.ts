/** English messages: client. */
import { defineMessages } from '../message.ts';

export const clientMessages = defineMessages('client', {
  noAnswerWithin: 'no answer within its deadline',
  notSentWithin: 'not sent within its deadline',
  notConnected: 'not connected: {lastLoss}',
  notUnderstood: 'not understood: {message}',
  serverRefusedSetwatches: 'the server refused setWatches: {errorOfCode}',
  answerRequestExpected: 'answer to request {xid}, expected one to {call}',
  credentialRefused: 'a credential was refused',
  didNotAnswer: '{server} did not answer the handshake within {Math} ms',
  answeredHandshakeWith: '{server} answered the handshake with something else: {error}',
  answeredLoginWith: '{server} answered the login with something else: {error}',
  closedConnection: '{server} closed the connection',
  sentNoZookeeper: '{server} sent no ZooKeeper packets: {error}',
  serverDoesNot: 'the server does not accept the login of {user}',
  serverDoesNot2: 'the server does not know the password itself',
  serverAsksFor: 'the server asks for another login than DIGEST-MD5',
  identitiesForgotten: 'its identities are to be forgotten',
  answered: '{server} answered: {problem}',
  serverSaysSession: 'the server says that the session has expired',
  clientClosed: 'the client was closed',
  hasBeenSilent: '{formatServer} has been silent for {Math} ms',
});
