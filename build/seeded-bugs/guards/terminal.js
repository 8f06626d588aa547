// Seeded bugs in the access to the console's terminal.

const tests = ['cluster/features/shared/terminal/terminal-service.test.ts'];

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'terminal-accepts-any-key',
    breaks: 'a shell needs the terminal key',
    edits: [
      {
        file: 'cluster/features/shared/terminal/terminal-service.ts',
        original: ' && sameToken(key, access.key)',
        replacement: '',
      },
    ],
    tests,
  },
  {
    name: 'terminal-in-read-only-console',
    breaks: 'a read-only console has no access to a shell',
    edits: [
      {
        file: 'cluster/api/ensemble/terminal.ts',
        original: "access: 'write'",
        replacement: "access: 'read'",
      },
    ],
    tests,
  },
];
