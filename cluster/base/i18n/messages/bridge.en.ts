/** English messages: bridge. */
import { defineMessages } from '../message.ts';

export const bridgeMessages = defineMessages('bridge', {
  keptTheirAcl: '{length} of {paths} kept their ACL. {path}: {what}',
  notConfirmedSo: 'It was not confirmed, so nothing was sent.',
  consoleNotConnected: 'The console is not connected to the server.',
  connectionServerBroke: 'The connection to the server broke.',
  preferencesApplyThis:
    'Preferences apply to this page only. Check that Muster is running and that its home folder is writable.',
  bytesMoreThan: '{length} bytes are more than the {clientFrameBytesMax} of a request.',
  noAnswerWithin: 'No answer to {name} within {commandMs} s.',
  answerNotForm: 'The answer to {name} is not of its form.',
});
