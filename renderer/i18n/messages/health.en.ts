/** English messages for cluster health. */
export const en = {
  'health.healthy': 'Healthy: {working} of {total}, can lose {tolerance}',
  'health.degraded': 'Degraded: {working} of {total}, can lose {tolerance}',
  'health.notResponding': 'Not responding: {unresponsive} of {total}',
  'health.noQuorum': 'No quorum: {working} of {total}, writes rejected for {span}',
  'health.noLeader': 'No leader: writes blocked for {span}',
  'health.short.noLeader': 'No leader',
  'health.short.noQuorum': 'No quorum: {working} of {total}',
  'health.short.healthy': 'Healthy: {working} of {total}',
  'health.short.degraded': 'Degraded: {working} of {total}',
  'health.short.stopped': 'Stopped',
  'health.stopped': 'Stopped: 0 of {total} members running',
  'health.unknown': 'Health unknown',
  'health.asOf': 'as of {age}',
  'health.reasons': 'Cluster health',
  'health.clientsFailing': 'Clients failing: {working} of {total} members up',
  'health.clientsFailingDetail':
    'Requests of the workload are failing or timing out. Check Metrics, Sessions and Process logs.',
  'health.noReasons': 'All members and links are healthy.',
  'health.withheld':
    'An unassisted drill shows no findings. Clients may be affected even while the status is healthy.',
  'health.since': 'For {span}',
  'health.tolerance': 'Failure tolerance',
  'problem.repairing': 'Repairing',
  'problem.fenced': 'Fenced',
  'problem.diskFull': 'Disk full',
  'problem.diskFailing': 'Disk failing',
  'level.info': 'Info',
  'level.warn': 'Warning',
  'level.error': 'Error',

  'health.explain': 'Runbook',
} as const;
