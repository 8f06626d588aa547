/** English messages for four-letter words and session inspection. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const inspectMessages = defineMessages('inspect', {
  responseTimeout: 'no response within {timeoutMs} ms',
  expiryTimeout: 'The session did not expire',
  unknownMember: 'Member {member} does not exist.',
  wordTimeout: 'Member {member} did not respond to {word} within {timeoutMs} ms.',
  queryFailed: 'Cannot query member {member}: {problem}.',
  noLeaderAdvice: 'Start or resume members, or repair the network, then retry.',
  kafkaBroker: 'Kafka broker {id}',
  kafkaController: 'Kafka broker {id}, controller',
  activeZkfc: 'HDFS {nameservice}, ZKFC of the active NameNode',
  lockHolder: 'Holder of {lock}',
  queuedBehindItself: 'Queued behind its own znode in {lock}',
  electionLeader: 'Leader of {lock}',
  contender: 'Contender for {lock}',
});

export const inspectErrors = defineErrors('inspect', {
  noLeader: {
    code: 'noQuorum',
    what: 'Cannot expire the session: there is no leader.',
    meaning: 'Session expiry must be committed by a quorum.',
    todo: inspectMessages.noLeaderAdvice,
  },
  sessionNotFound: {
    code: 'refused',
    what: 'Session 0x{sessionId} no longer exists.',
    meaning: 'It was closed or has expired, and its ephemeral znodes were deleted.',
    todo: 'Refresh the session list.',
  },
  processLogUnreadable: {
    code: 'operationFailed',
    what: 'Cannot read the process logs: {problem}.',
    todo: 'Check the file and its permissions, or select another member.',
  },
});
