// Seeded bugs in what the writing commands do by default to access, to versions and to deleted znodes.

const znodes = 'cluster/features/shared/znodes';
const defaultsTests = ['cluster/features/production/remote/tree/safe-defaults.test.ts'];
const importTests = ['cluster/features/production/remote/tree/imports.test.ts'];
const localTests = ['cluster/features/practice/tree/worker/merge-job.test.ts'];
const undoTests = [`${znodes}/undo/undo.test.ts`];

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'missing-parent-is-open',
    breaks: "a new znode without an ACL gets its parent's",
    edits: [
      {
        file: `${znodes}/subtree/missing-acls.ts`,
        original: "isProtected && newAcl !== 'open'",
        replacement: "isProtected && newAcl === 'parent'",
      },
    ],
    tests: importTests,
  },
  {
    name: 'inherited-acl-locks-out',
    breaks: 'no default ACL locks its creator out',
    edits: [
      { file: 'cluster/api/tree/acl.ts', original: 'return isLockedOut ?', replacement: 'return false ?' },
    ],
    tests: defaultsTests,
  },
  {
    name: 'open-znode-without-confirmation',
    breaks: 'an open znode below a protected one needs confirmation',
    edits: [
      {
        file: `${znodes}/subtree/decisions.ts`,
        original: "'openSourceAcls' && widensAccess",
        replacement: "'openSourceAcls' && false",
      },
    ],
    tests: importTests,
  },
  {
    name: 'value-before-its-acl',
    breaks: 'a protected value is never in an open znode',
    edits: [
      {
        file: `${znodes}/subtree/temporary-acl.ts`,
        original: 'if (!hidesValue && ',
        replacement: 'if (true || !hidesValue && ',
      },
    ],
    tests: defaultsTests,
  },
  {
    name: 'interim-acl-shows-old-value',
    breaks: 'the users of a new ACL never read the old value',
    edits: [
      {
        file: `${znodes}/subtree/temporary-acl.ts`,
        original: '!reads(entry) || letsRead(from, entry)',
        replacement: 'true',
      },
    ],
    tests: defaultsTests,
  },
  {
    name: 'undo-exposes-old-value',
    breaks: 'an undo puts no protected value into an opened znode',
    edits: [{ file: `${znodes}/undo/select-znodes.ts`, original: ' || wouldExpose', replacement: '' }],
    tests: defaultsTests,
  },
  {
    name: 'version-below-undo-file',
    breaks: 'a restored version exceeds those in the undo files',
    edits: [
      {
        file: `${znodes}/subtree/versions.ts`,
        original: 'Math.max(ofSource, ofPath ?? 0)',
        replacement: 'ofSource',
      },
    ],
    tests: defaultsTests,
  },
  {
    name: 'lost-version-without-confirmation',
    breaks: 'a version that cannot be kept needs confirmation',
    edits: [
      {
        file: `${znodes}/subtree/decisions.ts`,
        original: "kind === 'versionsTooHigh'",
        replacement: 'false',
      },
    ],
    tests: defaultsTests,
  },
  {
    name: 'undo-of-move-brings-back-job',
    breaks: 'the undo of a move leaves a deleted copy deleted',
    edits: [
      { file: `${znodes}/undo/select-znodes.ts`, original: ' || hasLostCopy(path, state)', replacement: '' },
    ],
    tests: defaultsTests,
  },
  {
    name: 'undo-of-move-doubles-job',
    breaks: 'a moved leaf returns in one transaction',
    edits: [
      {
        file: `${znodes}/undo/plan-undo.ts`,
        original: 'joinsPrevious: true',
        replacement: 'joinsPrevious: false',
      },
    ],
    tests: defaultsTests,
  },
  {
    name: 'second-undo-brings-back-job',
    breaks: 'a second undo leaves what a client has deleted',
    edits: [
      {
        file: `${znodes}/undo/select-znodes.ts`,
        original: 'state.deletedAgain.has(path) || ',
        replacement: '',
      },
    ],
    tests: defaultsTests,
  },
  {
    name: 'second-import-brings-back-job',
    breaks: 'a repeated import leaves what a client has deleted',
    edits: [{ file: `${znodes}/subtree/plan-merge.ts`, original: '...earlier.deleted,', replacement: '' }],
    tests: defaultsTests,
  },
  {
    name: 'unanswered-import-brings-back-job',
    breaks: 'a transaction without a response is recognized in the tree',
    edits: [
      {
        file: `${znodes}/undo/deleted-by-clients.ts`,
        original: 'mayBeApplied ? unanswered : []',
        replacement: '[]',
      },
    ],
    tests: defaultsTests,
  },
  {
    name: 'delete-of-unnamed-hidden-znode',
    breaks: 'only a preview can accept a deletion without an undo',
    edits: [
      {
        file: `${znodes}/subtree/delete-subtrees.ts`,
        original: 'hidden.count > notSaved',
        replacement: 'false',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'set-of-replaced-znode',
    breaks: 'the undo file has the value that a write replaces',
    edits: [
      {
        file: `${znodes}/undo/single-writes.ts`,
        original: 'read.value.stat.czxid === czxid',
        replacement: 'true',
      },
    ],
    tests: undoTests,
  },
  {
    name: 'repeated-import-recreates-older-znodes',
    breaks: 'a repeated import leaves out every znode that a client has deleted',
    edits: [
      {
        file: `${znodes}/undo/deleted-by-clients.ts`,
        original: 'if (saved.isComplete)',
        replacement: 'if (false)',
      },
    ],
    tests: defaultsTests,
  },
  {
    name: 'lost-import-counts-as-deletion',
    breaks: 'a znode that a recovery has lost is imported again',
    edits: [
      { file: `${znodes}/subtree/missing-since.ts`, original: 'nearest.pzxid > zxid', replacement: 'true' },
    ],
    tests: defaultsTests,
  },
  {
    name: 'local-restore-ignores-the-log',
    breaks: 'a local restore reaches the highest version in the log',
    edits: [
      {
        file: `${znodes}/subtree/versions.ts`,
        original: 'if (!known.has(step.path) ||',
        replacement: 'if (true ||',
      },
    ],
    tests: localTests,
  },
  {
    name: 'local-repetition-recreates',
    breaks: 'a repeated local restore leaves out what a client has deleted',
    edits: [
      {
        file: 'cluster/features/practice/tree/worker/merge-job.ts',
        original: 'const earlierImport = found.value;',
        replacement: 'const earlierImport = undefined;',
      },
    ],
    tests: localTests,
  },
  {
    name: 'unanswered-creation-is-repeated',
    breaks: 'a repetition leaves out a znode that may have been created and deleted',
    edits: [
      {
        file: `${znodes}/undo/deleted-by-clients.ts`,
        original: 'return !allowed.includes(false);',
        replacement: 'return false;',
      },
    ],
    tests: defaultsTests,
  },
];
