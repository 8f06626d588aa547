/** Bugs that leave a secret in a report or in collected evidence. */
const collection = 'cluster/features/production/outage/collection';
const tests = [`${collection}/collect.test.ts`];

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'keep-super-digest',
    breaks: 'a report does not contain superDigest',
    edits: [{ file: 'cluster/base/secrets.ts', original: '|super[._-]?digest', replacement: '' }],
    tests,
  },
  {
    name: 'collect-passwords',
    breaks: 'a collected configuration does not contain passwords',
    edits: [{ file: `${collection}/collect.sh`, original: '/=[removed]/', replacement: '/&/' }],
    tests,
  },
  {
    name: 'collect-unfiltered-logs',
    breaks: 'a collected log does not contain passwords',
    edits: [
      {
        file: 'cluster/features/production/outage/collection/secret-filter.sh',
        original: 's/:.*/bline/p',
        replacement: 's/:.*/b/p',
      },
    ],
    tests: ['cluster/features/production/outage/collection/secret-filter.test.ts'],
  },
  {
    name: 'share-secret-fields',
    breaks: 'a report does not contain the value of a field such as password',
    edits: [
      {
        file: 'cluster/base/without-secrets.ts',
        original: 'return [name, removed];',
        replacement: 'return [name, field];',
      },
    ],
    tests: ['cluster/base/without-secrets.test.ts'],
  },
  {
    name: 'login-recorded',
    breaks: 'the record of requests has no credential',
    edits: [
      {
        file: 'cluster/engine/observation/exchange.ts',
        original: ' && knownSchemes.includes(request.scheme)',
        replacement: '',
      },
    ],
    tests: ['cluster/engine/observation/request-recorder.test.ts'],
  },
  {
    name: 'program-arguments-shown',
    breaks: 'the name of a program has none of its arguments',
    edits: [
      {
        file: 'cluster/features/practice/client-processes/program-name.ts',
        original: '(index === 0 || script.test(argument))',
        replacement: 'true',
      },
    ],
    tests: ['cluster/features/practice/client-processes/find-owners.test.ts'],
  },
  {
    name: 'carry-protected-values',
    breaks: 'a saved drill does not contain protected values',
    edits: [
      {
        file: 'cluster/drills/capture/carried-tree.ts',
        original: 'znode.isProtected ? empty : znode',
        replacement: 'znode',
      },
    ],
    tests: ['cluster/drills/capture/write-drill.test.ts'],
  },
];
