/** English labels of a diagnosis on the screen and in its report, and the errors of the upload. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const diagnosisReportMessages = defineMessages('diagnosisReport', {
  title: 'ZooKeeper outage diagnosis',
  secretsRemoved: 'Recognized secrets were removed. Read the report before you share it.',
  hostsReplaced: 'Host names and addresses were replaced, also in the commands.',
  active: 'Active',
  resolved: 'Resolved',
  server: 'Server {member}',
  consequenceOf: 'Consequence of: {title}',
  period: '{from} to {to}',
  evidence: 'Evidence',
  runbook: 'Runbook: `muster runbook {page}`',
  drill: 'Practice: `muster drill run {drill}`',
  servers: 'Servers over time',
  chartHelp:
    'Times are UTC, or as logged if the log has no time zone. Long periods without a change are shortened.',
  chartTruncated: 'Earlier changes are omitted.',
  withEpoch: '{role}, epoch {epoch}',
  started: 'Process started',
  starts: { one: '{count} start', other: '{count} starts' },
  firstEvidence: 'First evidence of the cause',
  leader: 'Leader',
  follower: 'Follower',
  observer: 'Observer',
  standalone: 'Standalone',
  looking: 'Looking',
  down: 'Down',
  unknown: 'Role unknown',
  log: 'Merged log',
  logOmitted: {
    one: '{count} other entry is not included.',
    other: '{count} other entries are not included.',
  },
  activity: 'Summary of the logs',
  scriptOutput: 'output of a start script',
  risks: 'Configuration risks',
  missing: 'Missing evidence',
  inputs: 'Recognized files',
  unrecognized: 'Unrecognized files',
  manifest: 'description of the server',
  serverLog: 'server log',
  clientLog: 'client log',
  configuration: 'configuration',
  dynamicConfiguration: 'dynamic configuration',
  myid: 'server id',
  fourLetterWord: 'four-letter-word output',
  listing: 'directory listing',
  dataFile: 'data file',
  lengthMismatch: 'Content-Length differs from the sizes in the list of files',
  useCli: 'Run `muster doctor --from PATH`, which reads the files without copying them.',
});

export const diagnosisReportErrors = defineErrors('diagnosisReport', {
  unassisted: {
    code: 'refused',
    reason: 'unassisted',
    what: 'Diagnose is not available in an unassisted drill.',
    todo: 'Find the cause in the process logs, or finish the drill first.',
  },
  tooManyFiles: {
    code: 'refused',
    what: 'The console accepts at most {filesMax} files at a time.',
    todo: 'Pack the files into an archive, or run `muster doctor --from PATH`.',
  },
  tooLarge: {
    code: 'refused',
    what: 'The console accepts at most {gibibytesMax} GiB at a time.',
    todo: diagnosisReportMessages.useCli,
  },
  busy: {
    code: 'refused',
    what: '{concurrentMax} diagnoses are already running.',
    todo: 'Wait for one to finish, then try again.',
  },
  noSpace: {
    code: 'refused',
    what: 'A temporary copy of the files needs {neededMiB} MiB of free space in {folder}.',
    todo: diagnosisReportMessages.useCli,
  },
  notStored: {
    code: 'operationFailed',
    what: 'Could not make a temporary copy ({name}): {problem}',
    todo: diagnosisReportMessages.useCli,
  },
  notRead: {
    code: 'operationFailed',
    what: 'The browser could not read the files: {problem}',
    todo: diagnosisReportMessages.useCli,
  },
  notSent: {
    code: 'operationFailed',
    what: 'The files could not be sent, or the connection was lost.',
    meaning: 'The browser cannot send a file that was changed or removed after you chose it.',
    todo: 'Check that Muster is running. Then start over, with a copy of any log that is still being written.',
  },
  invalidUpload: {
    code: 'invalidInput',
    what: 'Invalid upload: {problem}',
    todo: 'Send one line of JSON that lists the files, followed by their contents.',
  },
});
