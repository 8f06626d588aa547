/** English messages for errors that originate in the console's client code (renderer/bridge). */
import { defineMessages } from '../message.ts';

export const bridgeMessages = defineMessages('bridge', {
  keptTheirAcl: 'Could not set the ACL on {failed} of {total} znodes. {path}: {reason}',
  notConfirmedSo: 'The write was not confirmed, so it was not sent.',
  consoleNotConnected: 'The console is not connected to the server.',
  connectionServerBroke: 'The connection to the server was lost.',
  preferencesApplyThis:
    'Preferences apply to this page only. Check that Muster is running and that its home folder is writable.',
  bytesMoreThan: 'The value is {size} bytes; the request limit is {limit} bytes.',
  noAnswerWithin: 'No response to {name} within {seconds} s.',
  answerNotForm: 'The response to {name} has an invalid format.',
});
