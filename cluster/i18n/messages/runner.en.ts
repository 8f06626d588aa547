/** English messages for the checks and waits of a running plan. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const runnerMessages = defineMessages('runner', {
  checkFailed: 'This check has failed: {check}.',
  resultMissing: 'The result of this earlier step is missing: {step}',
  waitingToServe: 'Waiting for {server} to serve ({seconds} of {limit} s)',
  waitingForResponse: 'Waiting for {server} to respond ({seconds} of {limit} s)',
  synchronizing: 'Waiting for {server} to synchronize with the leader ({seconds} s)',
  serviceStopped: {
    one: 'The service is down, because {servers} has stopped serving too. If it does not return, it needs `muster recover`.',
    other:
      'The service is down, because {servers} have stopped serving too. If it does not return, it needs `muster recover`.',
  },
  serviceStillStopped: {
    one: 'Muster has ended its wait, because {servers} is no longer serving either.',
    other: 'Muster has ended its wait, because {servers} are no longer serving either.',
  },
  waitExpired: 'After {seconds} s, {server} is still not serving.',
  keepsFailing: 'After {seconds} s, {server} runs, but has not joined.',
  transferRepeated: 'After {seconds} s, the transfer of a snapshot to {server} has begun a second time.',
  evidence: 'Evidence: {lines}',
  fix: 'Fix: {fix}',
  leaderLogs: {
    one: 'The leader, {server}, logs: {message}',
    other: 'The leader, {server}, logs, at least {count} times: {message}',
  },
  logs: { one: '{server} logs: {message}', other: '{server} logs, at least {count} times: {message}' },
  exited: 'The process of {server} has exited.',
  noTlsResponse: 'The process of {server} is running, but does not answer `srvr` over TLS. {reason}',
  lastError: 'Its last error: {error}',
  lastOutput: 'Its log has no error. The last output of its start was: {output}',
  noError: 'No warning or error was found in its log since its start.',
});

export const runnerErrors = defineErrors('runner', {
  needsTls: {
    code: 'refused',
    what: '{server} accepts clients only over TLS.',
    todo: 'Save a connection with its TLS files, and name it with `--connection`.',
  },
  connectionRemoved: {
    code: 'refused',
    what: 'The saved connection {name} no longer exists.',
    todo: 'Save it again, and repeat the recovery.',
  },
});
