// Seeded bugs in the use of what Muster has observed before an outage.

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'emptied-ensemble-is-verified',
    breaks: 'files that lack what a connection has observed are not verified',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/served-history.ts',
        original:
          'return sign.served.isLost || sign.zxid > endZxid || copies.some((it) => isOtherHistory(it, sign));',
        replacement: 'return false;',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/served-history.test.ts'],
  },
  {
    name: 'observed-zxid-is-left-out',
    breaks: 'a transaction that a connection has seen is left out only after a decision',
    edits: [
      {
        file: 'cluster/features/production/outage/diagnosis/worker/protocol-facts.ts',
        original: '...servedZxids(options.observed ?? [], servers),',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/outage/diagnosis/worker/protocol-facts.test.ts'],
  },
  {
    name: 'loss-ends-with-the-process',
    breaks: 'a loss of data stays reported after a restart of Muster',
    edits: [
      {
        file: 'cluster/features/production/remote/remote-instance.ts',
        original: "if (connection.id !== '') await rememberObservations",
        replacement: 'if (false) await rememberObservations',
      },
    ],
    tests: ['cluster/features/production/remote/connection-service.test.ts'],
  },
  {
    name: 'edit-keeps-old-protection',
    breaks: 'an edited connection opens the new servers with the new protection',
    edits: [
      {
        file: 'cluster/features/production/remote/connection-service.ts',
        original:
          'return open !== undefined && !isDeepStrictEqual(settingsInUse(open), settingsInUse(saved));',
        replacement: 'return false;',
      },
    ],
    tests: ['cluster/features/production/remote/connection-service.test.ts'],
  },
  {
    name: 'later-loss-replaces-first',
    breaks: 'the first loss of data stays until it is accepted',
    edits: [
      {
        file: 'cluster/features/production/outage/observed-data/observation-record.ts',
        original: 'const open = this.read().loss;',
        replacement: 'const open = null;',
      },
    ],
    tests: ['cluster/features/production/outage/observed-data/observation-record.test.ts'],
  },
  {
    name: 'unreadable-observations-are-replaced',
    breaks: 'a file that may hold a loss of data is not overwritten',
    edits: [
      {
        file: 'cluster/features/production/outage/observed-data/observation-record.ts',
        original: ' || this.#readProblem !== null) return;',
        replacement: ') return;',
      },
    ],
    tests: ['cluster/features/production/outage/observed-data/observation-record.test.ts'],
  },
  {
    name: 'dry-run-accepts-loss',
    breaks: 'a dry run accepts no loss of data',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/connection-observations.ts',
        original: 'older.isAccepted && !isDryRun',
        replacement: 'older.isAccepted',
      },
    ],
    tests: ['cluster/features/production/outage/incident/connection-observations.test.ts'],
  },
  {
    name: 'removed-connection-ends-loss',
    breaks: 'a loss of data outlasts the connection that has found it',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/connection-observations.ts',
        original: 'observersOfLosses(home).map(',
        replacement: '[].map(',
      },
    ],
    tests: ['cluster/features/production/outage/incident/connection-observations.test.ts'],
  },
  {
    name: 'decision-forgets-earlier-check',
    breaks: 'evidence that is examined again is still compared with the earlier checks',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/worker/examine-files.ts',
        original: 'hosts.length === 0 ? read : remembering()',
        replacement: 'read',
      },
    ],
    tests: ['cluster/features/production/outage/incident/worker/examine-files.test.ts'],
  },
  {
    name: 'empty-evidence-ends-plan',
    breaks: 'empty evidence changes no conclusion',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/empty-evidence.ts',
        original: 'if (heard.length > 0 && !(endsPlan && silent.length > 0)) return null;',
        replacement: 'return null;',
      },
    ],
    tests: ['cluster/features/production/outage/incident/incident-service.test.ts'],
  },
  {
    name: 'other-history-continues-sample',
    breaks: 'a history that has reached the same zxid again is recognized',
    edits: [
      {
        file: 'cluster/features/production/remote/monitoring/znode-sample.ts',
        original: 'now.ctimeMs === before.ctimeMs &&\n    hasLaterData &&',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/remote/monitoring/znode-sample.test.ts'],
  },
  {
    name: 'other-ensemble-ends-loss',
    breaks: "another ensemble's files neither show nor end a loss of data",
    edits: [
      {
        file: 'cluster/features/production/outage/diagnosis/situation/observed-signs.ts',
        original:
          'return serverList.length === 0 || listed.length === 0 || serverList.some((it) => listed.includes(it));',
        replacement: 'return true;',
      },
    ],
    tests: ['cluster/features/production/outage/incident/connection-observations.test.ts'],
  },
];
