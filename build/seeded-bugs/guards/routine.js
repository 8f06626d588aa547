// Seeded bugs in the guards of the routine's script.

/** @type {readonly (readonly [string, string, string, string, string])[]} */
const rows = [
  [
    'routine-counts-any-peer',
    'only an identified peer counts for the quorum',
    'service',
    'if zkr_identify "$peer" "$host" "$peer_port"; then',
    'if true; then',
  ],
  [
    'routine-runs-shared-stop',
    'STOP does not run beside other servers',
    'service',
    '[ -n "$others" ] && ! zkr_stops_only_own_unit',
    'false',
  ],
  [
    'routine-starts-on-gap',
    'no server starts on logs with a gap',
    'service',
    'if zkr_has_gap; then',
    'if false; then',
  ],
  [
    'routine-ignores-znode-count',
    'trees of different sizes are not verified',
    'verify',
    '[ "$own" = "$other" ]',
    'true',
  ],
];

/** @type {readonly import('../mutation.js').GuardBug[]} */
export const bugs = rows.map(([name, breaks, part, original, replacement]) => ({
  name,
  breaks,
  edits: [{ file: `cluster/api/runbook/routine/${part}.sh`, original, replacement }],
  tests: ['verify/drill-runs/course/guards.test.ts'],
}));
