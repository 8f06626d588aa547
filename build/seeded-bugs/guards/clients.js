// Seeded bugs in the faults of clients, and in the check of their recovery.

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'session-fault-hits-every-session',
    breaks: 'a fault for one session affects no other',
    edits: [
      {
        file: 'cluster/engine/fault-injection/session-faults.ts',
        original: '.filter(({ session }) => session === reader.sessionId)',
        replacement: '',
      },
    ],
    tests: ['cluster/engine/fault-injection/session-faults.test.ts'],
  },
  {
    name: 'recovery-ignores-health',
    breaks: 'the check of a recovery fails on an unhealthy ensemble',
    edits: [
      {
        file: 'cluster/features/practice/client-history/application-recovery.ts',
        original: "health.level === 'healthy' ?",
        replacement: 'true ?',
      },
    ],
    tests: ['cluster/features/practice/client-history/recovery-health.test.ts'],
  },
];
