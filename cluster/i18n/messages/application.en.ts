/** English messages for the Kafka and HDFS workloads. */
import { defineErrors } from '../define-errors.ts';
import { defineMessages } from '../message.ts';

export const applicationMessages = defineMessages('application', {
  znodeExists: '{path} already exists and must be moved or deleted first',
  noPorts: 'no ports are free',
  cancelled: 'it was cancelled',
  exited: '{name} exited; see "{file}"',
  startTimeout: 'the processes were not ready within {seconds} s; see the logs in "{folder}"',
  toolTimeout: '{name} did not finish within {seconds} s',
  alreadyRunning: '{name} is already running.',
  notRunning: '{name} is not running.',
  statusAdvice: 'Check the processes with `muster workload status`.',
  startAction: 'start {name}',
  stopAction: 'stop {name}',
  killAction: 'kill {name}',
  stoppedWithoutQuorum:
    'A Kafka or HDFS server was stopped while ZooKeeper had no quorum. Nothing can take over its role, and it cannot register again.',
  allReady: 'All Kafka or HDFS processes are ready, and their client is writing',
  records: 'Kafka records',
  files: 'HDFS files',
  noneLost: '{acknowledged} {items} were acknowledged; none were lost.',
  lost: 'Lost {count} of {acknowledged} acknowledged {items}.',
  unverified: '{acknowledged} {items} were acknowledged but could not be verified: {problem}',
});

export const applicationErrors = defineErrors('application', {
  notOnWindows: {
    code: 'refused',
    reason: 'platform',
    what: 'The {title} workload does not run on Windows.',
    todo: 'Run Muster on Linux, macOS or WSL.',
  },
  alreadyDownloading: {
    code: 'refused',
    reason: 'downloading',
    what: 'The download is already in progress.',
    todo: 'Wait for it to finish.',
  },
  noApplication: {
    code: 'refused',
    reason: 'noApplication',
    what: 'No Kafka or HDFS workload is running.',
    todo: 'Start one with `muster workload start --profile kafka` or `--profile hdfs`, and wait until it is running.',
  },
  jarsMissing: {
    code: 'refused',
    reason: 'jarsMissing',
    what: '{title} has not been downloaded.',
    todo: 'Run `muster workload download {name}`, or choose Download in the console. Try again when the download has finished.',
  },
  unknownProcess: {
    code: 'refused',
    reason: 'unknownProcess',
    what: 'This workload has no process named {name}.',
    todo: 'Choose one of: {names}.',
  },
  processFailed: {
    code: 'operationFailed',
    what: 'Cannot start {name}: {problem}',
    todo: 'Check that the data folder is writable and has free space, then retry.',
  },
});
