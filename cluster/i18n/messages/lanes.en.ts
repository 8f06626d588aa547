/** The names of the lanes of a timeline, and the labels of its marks. */
import { defineMessages } from '../message.ts';

export const laneMessages = defineMessages('lanes', {
  others: { one: '1 other client', other: '{count} other clients' },
  muster: { one: "Muster's client", other: "Muster's {count} clients" },

  killed: '{who} killed',
  down: '{who} down',
  stopped: '{who} shut down',
  paused: '{who} suspended',
  cutOff: '{who} cut off',
  fault: '{fault}: {who}',
  failure: 'Failure',
  elected: 'Member {member} elected',
  operator: 'Operator {action}',
  autopilot: 'Autopilot {action}',
  timer: 'Timer {action}',
  outside: 'Another process {action}',
  expiry: { one: 'Session expired', other: '{count} sessions expired' },
  expired: {
    one: 'The session of {clients} expired.',
    other: 'The sessions of {clients} expired.',
  },
  truncation: 'Log truncated',
});
