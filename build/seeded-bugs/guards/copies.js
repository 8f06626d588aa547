// Seeded bugs in the reading and comparison of ZooKeeper's files.

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'history-ignores-proof-of-commit',
    breaks: 'a branch with an answered request was committed',
    edits: [
      {
        file: 'cluster/features/shared/copies/relate-histories.ts',
        original: '() => answered > 0',
        replacement: '() => false',
      },
    ],
    tests: ['cluster/features/shared/copies/history-rules.test.ts'],
  },
  {
    name: 'history-trusts-truncated-logs',
    breaks: 'a truncated log does not show that its server lacked a transaction',
    edits: [
      {
        file: 'cluster/features/shared/copies/relate-histories.ts',
        original: '.filter(({ hasPadding }) => hasPadding)',
        replacement: '',
      },
    ],
    tests: ['cluster/features/shared/copies/history-rules.test.ts'],
  },
  {
    name: 'history-lowers-majority',
    breaks: 'only a majority decides whether a branch was committed',
    edits: [
      {
        file: 'cluster/features/shared/copies/relate-histories.ts',
        original: '>= majorityOf(size)',
        replacement: '>= majorityOf(size) - 1',
      },
    ],
    tests: ['cluster/features/shared/copies/history-rules.test.ts'],
  },
  {
    name: 'history-keeps-superseded-state',
    breaks: 'a server is judged by the snapshot that it loads',
    edits: [
      {
        file: 'cluster/features/shared/copies/last-part.ts',
        original: 'Number(a.isSuperseded) - Number(b.isSuperseded)',
        replacement: '0',
      },
    ],
    tests: ['cluster/features/shared/copies/history-rules.test.ts'],
  },
  {
    name: 'confirmation-ignores-unread-input',
    breaks: 'a confirmation holds only for the same unread input',
    edits: [
      {
        file: 'cluster/features/shared/copies/compare-copies.ts',
        original: 'unknownReasons(data).map(String)',
        replacement: '[]',
      },
    ],
    tests: ['cluster/zookeeper-files/input/resolve-paths.test.ts'],
  },
  {
    name: 'recovery-ignores-unread-input',
    breaks: 'a result is not complete while input is unread',
    edits: [
      {
        file: 'cluster/features/shared/copies/list-missing.ts',
        original: 'of listUnread(scan.copies)',
        replacement: 'of []',
      },
    ],
    tests: ['cluster/zookeeper-files/input/resolve-paths.test.ts'],
  },
  {
    name: 'reader-skips-renamed-snapshot',
    breaks: 'a renamed snapshot makes the data unknown',
    edits: [
      {
        file: 'cluster/zookeeper-files/input/classify-file.ts',
        original: 'return messages.renamedSnapshot',
        replacement: 'return null',
      },
    ],
    tests: ['cluster/zookeeper-files/input/resolve-paths.test.ts'],
  },
  {
    name: 'reader-trusts-collection',
    breaks: 'a collection of the wrong folder is named',
    edits: [
      {
        file: 'cluster/zookeeper-files/input/collect-files.ts',
        original: "data.kind === 'unknown'",
        replacement: 'false',
      },
    ],
    tests: ['cluster/zookeeper-files/input/resolve-paths.test.ts'],
  },
  {
    name: 'import-accepts-unread-input',
    breaks: 'a backup is not made from a part of the files',
    edits: [
      {
        file: 'cluster/zookeeper-files/tree/open-server.ts',
        original: 'unread.length > 0',
        replacement: 'false',
      },
    ],
    tests: ['cluster/zookeeper-files/input/resolve-paths.test.ts'],
  },
  {
    name: 'replay-skips-partial-multi',
    breaks: 'a partially applied multi is completed',
    edits: [
      {
        file: 'cluster/zookeeper-files/tree/tree-replay.ts',
        original: " || txn.change.kind === 'multi'",
        replacement: '',
      },
    ],
    tests: ['cluster/features/practice/recovery/worker/partial-multi.test.ts'],
  },
  {
    name: 'recovery-attributes-mismatches-to-gap',
    breaks: 'the loss of the end of an epoch is reported beside other losses',
    edits: [
      {
        file: 'cluster/features/shared/copies/list-missing.ts',
        original: 'hasGaps && end.isCertain',
        replacement: 'hasGaps',
      },
    ],
    tests: ['cluster/features/shared/copies/compare-copies.test.ts'],
  },
  {
    name: 'recovery-joins-histories-at-gap',
    breaks: 'a log that may belong to another history is applied only with a warning',
    edits: [
      {
        file: 'cluster/features/shared/copies/list-missing.ts',
        original: '!isConnected(history, from)',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/shared/copies/list-missing.test.ts'],
  },
];
