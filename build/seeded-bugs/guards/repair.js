// Seeded bugs in the planner, its safety check and its commands.

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = [
  {
    name: 'restart-unsafe-server',
    breaks: 'a rolling restart stops no server while one is not safe',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/restart/rolling-restart.ts',
        original: '!it.isConfirmable',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/production/outage/incident/restart/rolling-restart.test.ts'],
  },
  {
    name: 'plan-ignores-safety-check',
    breaks: 'an unsafe plan has no steps',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/choose-repair.ts',
        original: 'if (unsafe === undefined) return',
        replacement: 'if (true) return',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/safety.test.ts'],
  },
  {
    name: 'install-while-running',
    breaks: 'an installation needs all servers stopped',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/safety.ts',
        original: ' && !this.#servers.some(hasProcess)',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/safety.test.ts'],
  },
  {
    name: 'stale-majority-allowed',
    breaks: 'stale servers never form a majority',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/safety.ts',
        original: '!this.#isQuorum(stale.filter(',
        replacement: '!this.#isQuorum(stale.slice(1).filter(',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/safety.test.ts'],
  },
  {
    name: 'damaged-copy-trusted',
    breaks: 'only intact files show that a transaction survives',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/safety.ts',
        original: 'if (!member.isIntact || own',
        replacement: 'if (own',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/safety.test.ts'],
  },
  {
    name: 'purge-deletes-needed-snapshot',
    breaks: 'a purge keeps the files that a start needs',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/steps/data-files.sh',
        original: '%%.*} >= ',
        replacement: '%%.*} > ',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/steps/write-steps.test.ts'],
  },
  {
    name: 'unknown-action-allowed',
    breaks: 'the safety check rejects an unknown action',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/safety.ts',
        original: "kind satisfies 'recover' | 'export';",
        replacement: 'return true;',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/safety.test.ts'],
  },
  {
    name: 'loss-needs-no-confirmation',
    breaks: 'only a person accepts a loss',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/choose-repair.ts',
        original: ' && ids.includes(it.id)',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/decision-table.test.ts'],
  },
  {
    name: 'memory-ignored',
    breaks: 'a tree in memory is a copy',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/facts.ts',
        original: 'members.filter(({ hasUnsavedTree }) => hasUnsavedTree)',
        replacement: '[]',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/decision-table.test.ts'],
  },
  {
    name: 'step-ignores-changed-files',
    breaks: 'a step refuses files that differ from the evidence',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/checks.ts',
        original: 'isServing(member) ? null : data.files.listing',
        replacement: 'null',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/steps/write-steps.test.ts'],
  },
  {
    name: 'step-ignores-process',
    breaks: 'files change only while their server is stopped',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/checks.ts',
        original: "[needed, { kind: 'processStopped' } as const]",
        replacement: '[needed]',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/steps/write-steps.test.ts'],
  },
  {
    name: 'verification-ignores-earlier-evidence',
    breaks: 'a verification covers everything that was known',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/verification.ts',
        original: 'openDiscrepancies(situation).map',
        replacement: '[].map',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/decision-table.test.ts'],
  },
  {
    name: 'step-ignores-restored-log',
    breaks: 'a step notices that a damaged log was replaced',
    edits: [
      {
        file: 'cluster/features/production/outage/diagnosis/worker/describe-data.ts',
        original: '...epochs, ...damaged,',
        replacement: '...epochs,',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/plan.test.ts'],
  },
  {
    name: 'stop-ignores-later-epoch',
    breaks: 'an accepted loss covers only the memory at the collection',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/checks.ts',
        original: 'hasUnsavedTree && isDown(member) ?',
        replacement: 'false ?',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/steps/write-steps.test.ts'],
  },
  {
    name: 'proposals-count-as-writes',
    breaks: 'a repair does not apply uncommitted proposals',
    edits: [
      {
        file: 'cluster/features/shared/copies/commit-doubt.ts',
        original: 'outlasts(proposals, leaderTimeoutMs(holders, scan, facts))',
        replacement: 'true',
      },
    ],
    tests: ['cluster/features/production/outage/diagnosis/worker/differences.test.ts'],
  },
  {
    name: 'lost-log-ignored',
    breaks: 'a quorum that lost its logs proves nothing about a transaction',
    edits: [
      {
        file: 'cluster/features/shared/copies/commit-doubt.ts',
        original: '(sign === null ? copy : [])',
        replacement: 'copy',
      },
    ],
    tests: ['cluster/features/production/outage/diagnosis/worker/differences.test.ts'],
  },
  {
    name: 'seen-zxid-ignored',
    breaks: 'a transaction that a client has seen needs a decision',
    edits: [
      {
        file: 'cluster/features/shared/copies/commit-doubt.ts',
        original: 'zxid >= from &&',
        replacement: 'false &&',
      },
    ],
    tests: ['cluster/features/production/outage/diagnosis/worker/protocol-facts.test.ts'],
  },
  {
    name: 'long-series-ignored',
    breaks: 'writes that outlast syncLimit need a decision',
    edits: [
      {
        file: 'cluster/features/shared/copies/commit-doubt.ts',
        original: 'timeMs - firstMs > (',
        replacement: '-1 > (',
      },
    ],
    tests: ['cluster/features/production/outage/diagnosis/worker/protocol-facts.test.ts'],
  },
  {
    name: 'doubt-forgotten',
    breaks: 'a doubt lasts until a person has decided',
    edits: [
      {
        file: 'cluster/features/shared/copies/commit-doubt.ts',
        original: 'facts.doubted.includes(id)',
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/production/outage/incident/saved-doubts.test.ts'],
  },
  {
    name: 'foreign-input-used',
    breaks: 'a repair uses no input of another ensemble',
    edits: [
      {
        file: 'cluster/features/production/outage/diagnosis/worker/compare-data.ts',
        original: 'comparison === null || isOneEnsemble',
        replacement: 'true',
      },
    ],
    tests: ['cluster/features/production/outage/diagnosis/worker/foreign-inputs.test.ts'],
  },
  {
    name: 'stop-needs-no-consent',
    breaks: 'only a person stops a serving quorum',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/procedures/gather-evidence.ts',
        original: 'loss: stopLoss,',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/decision-table.test.ts'],
  },
  {
    name: 'unloaded-log-accepted',
    breaks: 'nothing is written while a server is behind the committed transactions of its own files',
    edits: [
      {
        file: 'cluster/features/production/outage/diagnosis/worker/find-shortfall.ts',
        original: 'isBehind || lacksZnodes',
        replacement: 'lacksZnodes',
      },
    ],
    tests: ['cluster/features/production/outage/diagnosis/worker/find-shortfall.test.ts'],
  },
  {
    name: 'secure-port-not-probed',
    breaks: 'a restart ends at the first server on which a client port no longer works',
    edits: [
      {
        file: 'cluster/features/production/outage/runner/client-access.ts',
        original: '{ port: secureClient, probe: probeHandshakes },',
        replacement: '',
      },
    ],
    tests: ['cluster/features/production/outage/runner/client-access.test.ts'],
  },
  {
    name: 'stop-before-blocked-plan',
    breaks: 'no server is stopped if the plan after that stop is blocked',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/choose-repair.ts',
        original: "if (next.kind !== 'blocked') {",
        replacement: 'if (true) {',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/choose-repair.test.ts'],
  },
  {
    name: 'stop-before-edit-by-hand',
    breaks: 'the edits by hand come before the first stop',
    edits: [
      {
        file: 'cluster/features/production/outage/incident/recovery-run.ts',
        original: 'if (edits.length > 0)',
        replacement: 'if (false)',
      },
    ],
    tests: ['cluster/features/production/outage/incident/recovery-run.test.ts'],
  },
  {
    name: 'stop-with-unknown-list',
    breaks: 'a stop needs a decision if the list of the leader is unknown',
    edits: [
      {
        file: 'cluster/features/production/outage/repair-plan/list-consent.ts',
        original: "isLeader && processVoters === 'unknown'",
        replacement: 'false',
      },
    ],
    tests: ['cluster/features/production/outage/repair-plan/choose-repair.test.ts'],
  },
];
