/** The clients of a local ensemble, and the record of their requests. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const requestsMessages = defineMessages('requests', {
  program: '{program} (pid {pid})',
  furtherClient: '{program} #{number} (pid {pid})',
  shortSessions: 'Short sessions of unknown programs',
  earlierClients: 'Earlier clients',
  withoutSession: 'Connections without a session',
  endedWorkload: 'Ended workload clients',
  endedLoad: 'Ended load clients',
  endedConsole: 'Console or CLI (ended)',

  memberExited: 'Member {member} exited. Its last requests may be missing.',
  memberUnresponsive: 'Member {member} is not reporting. Its latest requests may be missing.',
  unobserved: "Muster does not see the sessions that use TLS or a ZooKeeper server's own port.",

  setAgain: 'set again',
  notSetAgain: 'not set again',
  missed: {
    one: 'not set again, has missed 1 change',
    other: 'not set again, has missed {count} changes',
  },
  missedAtLeast: {
    one: 'not set again, has missed at least 1 change',
    other: 'not set again, has missed at least {count} changes',
  },
  missedUnknown: 'not set again, may have missed changes',

  zookeeperStages: 'Apache ZooKeeper does not tell when each server has stored and committed a write.',
  failedWrite: 'The write has failed, so it has changed nothing.',
  unansweredWrite: 'The client has got no reply, so the write may or may not have been applied.',
  unlistedDeliveries: 'Some notifications of that time are only counted, or cannot be assigned to a write.',
});

export const requestsErrors = defineErrors('requests', {
  unknownClient: {
    code: 'refused',
    what: 'No client matches "{client}".',
    todo: 'Give a name, a pid or a session id from `muster session list` or `muster requests --group`.',
  },
  unknownWrite: {
    code: 'refused',
    what: 'The record does not list that write.',
    meaning: 'It may be a read, or have been counted without a row, or its row may have been dropped.',
    todo: 'Choose a write from `muster requests`.',
  },
});
