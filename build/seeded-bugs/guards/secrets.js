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
];
