// Divides the unit, DOM and smoke tests between `npm test` and the slow run. Any other run has all of them.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { sourceFile } from './layers.js';
import { repositoryRoot } from './make.js';

/** The process tests that need only Node and run on every system. `npm test` has those that are not slow. */
export const smokeFiles = [
  'verify/e2e/drill.process.test.ts',
  'verify/e2e/member.process.test.ts',
  'verify/e2e/znodes.process.test.ts',
];

/** `npm test` loads these only after a change in a module that they import. Most take 1.5 s or more. */
const slowFiles = [
  'build/canary.test.ts',
  'build/tidy.test.ts',
  'cluster/app/orphans.test.ts',
  'cluster/cli/documented-commands.test.ts',
  'cluster/cli/ensemble/runbook.test.ts',
  'cluster/cli/recovery/refusals.test.ts',
  'cluster/cli/reference.test.ts',
  'cluster/control/drivers/zookeeper/network/server-network.test.ts',
  'cluster/drills/catalogue.test.ts',
  'cluster/drills/service/catalogue.test.ts',
  'cluster/drills/service/surprises.test.ts',
  'cluster/drills/validation/spelling.test.ts',
  'cluster/engine/consensus/chaos.test.ts',
  'cluster/engine/member/idle-mode.test.ts',
  'cluster/engine/raft/slow-disks.test.ts',
  'cluster/engine/replica/admin/four-letter-words.test.ts',
  'cluster/engine/replica/admin/restore-command.test.ts',
  'cluster/engine/replica/admin/snapshot-command.test.ts',
  'cluster/engine/replica/requests/client-limits.test.ts',
  'cluster/engine/replica/snapshots/snapshots.test.ts',
  'cluster/engine/runtime/client-server.test.ts',
  'cluster/engine/runtime/peer-acceptor.test.ts',
  'cluster/engine/runtime/peer-network.test.ts',
  'cluster/engine/runtime/starvation.test.ts',
  'cluster/engine/store/snapshot-file/file-reader.test.ts',
  'cluster/engine/store/store-image.property.test.ts',
  'cluster/engine/store/store-loader.test.ts',
  'cluster/engine/store/tree.property.test.ts',
  'cluster/engine/wal/bit-rot.test.ts',
  'cluster/features/practice/backups/worker/replace-job.test.ts',
  'cluster/features/shared/checkers/**',
  'cluster/features/practice/lab/**',
  'cluster/features/production/outage/collection/collect.test.ts',
  'cluster/features/production/outage/collection/credentials.test.ts',
  'cluster/features/production/outage/collection/discovery.test.ts',
  'cluster/features/shared/copies/compare-copies.test.ts',
  'cluster/features/production/outage/diagnosis/containers/containers.test.ts',
  'cluster/features/production/outage/diagnosis/input/forms.test.ts',
  'cluster/features/production/outage/diagnosis/next-start/security.test.ts',
  'cluster/features/production/outage/diagnosis/rules/refusals.test.ts',
  'cluster/features/production/outage/diagnosis/rules/rules.test.ts',
  'cluster/features/production/outage/diagnosis/servers/membership.test.ts',
  'cluster/features/production/outage/diagnosis/worker/diagnose.test.ts',
  'cluster/features/production/outage/diagnosis/worker/differences.test.ts',
  'cluster/features/production/outage/hosts/hosts.test.ts',
  'cluster/features/production/outage/incident/admit-hosts.test.ts',
  'cluster/features/production/outage/incident/incident-service.test.ts',
  'cluster/features/production/outage/incident/judge-leftovers.test.ts',
  'cluster/features/production/outage/incident/recovery-run.test.ts',
  'cluster/features/production/outage/incident/restart/rolling-restart.test.ts',
  'cluster/features/production/outage/incident/worker/check-hosts.test.ts',
  'cluster/features/production/outage/repair-plan/plan.test.ts',
  'cluster/features/production/outage/repair-plan/steps/write-steps.test.ts',
  'cluster/features/production/outage/runner/run-phases.test.ts',
  'cluster/features/production/outage/runner/server-probe.test.ts',
  'cluster/features/production/outage/start-inspection/inspect-start.test.ts',
  'cluster/features/shared/process-logs/read-logs.test.ts',
  'cluster/features/practice/recording/**',
  'cluster/features/practice/recovery/worker/partial-multi.test.ts',
  'cluster/features/production/outage/backups/worker/read-server.test.ts',
  'cluster/features/production/remote/monitoring/monitor.test.ts',
  'cluster/features/production/remote/tree/interruptions.test.ts',
  'cluster/features/production/remote/tree/previews.test.ts',
  'cluster/features/shared/workload/**',
  'cluster/i18n/catalogues.test.ts',
  'verify/bench/**',
  'verify/e2e/destructive-commands.test.ts',
  'verify/e2e/member.process.test.ts',
  'verify/e2e/znodes.process.test.ts',
  'verify/simulator/**',
  'renderer/views/frame/terminal/client-tools/connect.test.tsx',
  'renderer/views/drills-screen/drills.test.tsx',
  'renderer/views/drills-screen/catalogue.test.tsx',
  'renderer/views/frame/ensembles.test.tsx',
  'renderer/views/overview-screen/experiments/experiments.test.tsx',
  'renderer/views/faults-screen/faults.test.tsx',
  'renderer/views/frame/desktop-integration.test.tsx',
  'renderer/views/frame/frame.test.tsx',
  'renderer/views/logs-screen/raft-log/log-search.test.tsx',
  'renderer/views/metrics-screen/metrics.test.tsx',
  'renderer/views/overview-screen/overview.test.tsx',
  'renderer/views/recovery-screen/unassisted.test.tsx',
  'renderer/views/shared/replay/replay.test.tsx',
  'renderer/views/shared/runbook/runbook.test.tsx',
  'renderer/views/znodes-screen/sessions/sessions.test.tsx',
  'renderer/views/settings-screen/settings.test.tsx',
  'renderer/views/shared/shortcuts/shortcuts.test.tsx',
  'renderer/views/logs-screen/raft-log/transaction-log.test.tsx',
  'renderer/views/znodes-screen/znode-value.test.tsx',
  'renderer/views/znodes-screen/znodes-and-log.test.tsx',
  'renderer/views/znodes-screen/remote/remote-tree.test.tsx',
  'renderer/views/frame/zookeeper-engine.test.tsx',
];

/** @param {string} file */
const isListed = (file) => slowFiles.some((entry) => file.startsWith(entry.replace('**', '')));

/**
 * Which of the file's tests the slow run needs, because `npm test` leaves out them or some of their seeds.
 * @param {string} file @returns {'all' | 'tagged' | 'none'}
 */
function slowPartOf(file) {
  const source = readFileSync(join(repositoryRoot, file), 'utf8');
  if (isListed(file) || /sampleSize\(|'fast-check'/.test(source)) return 'all';
  return source.includes("'slow'") ? 'tagged' : 'none';
}

/** The files that this run leaves out. `build/test.js` sets the variables. @param {NodeJS.ProcessEnv} env */
export function omittedFiles(env) {
  // A seeded bug names its own test files, which may be slow ones.
  if (env['SEEDED_EDITS'] !== undefined) return [];
  return env['TEST_SAMPLE'] === 'true' && env['TEST_SLOW'] !== 'true'
    ? slowFiles
    : filesWithSlowPart('none', env);
}

/** Empty outside the slow run. @param {ReturnType<typeof slowPartOf>} part @param {NodeJS.ProcessEnv} env */
export function filesWithSlowPart(part, env) {
  if (env['TEST_SLOW'] !== 'true') return [];
  return ['build', 'cluster', 'electron', 'renderer', 'verify']
    .flatMap((folder) =>
      readdirSync(join(repositoryRoot, folder), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${folder}/${name.replaceAll('\\', '/')}`,
      ),
    )
    .filter((file) => /\.test\.tsx?$/.test(file) && slowPartOf(file) === part);
}

/** The files that are uncommitted or not yet on the upstream branch. Without Git, there are none. */
export function changedFiles(cwd = repositoryRoot) {
  const names = (/** @type {string[]} */ ...args) =>
    spawnSync('git', [...args, '-z'], { cwd, encoding: 'utf8' }).stdout?.split('\0') ?? [];
  const files = [
    ...names('diff', '--name-only', 'HEAD'),
    ...names('diff', '--name-only', '@{upstream}...HEAD'),
    ...names('ls-files', '--others', '--exclude-standard'),
  ];
  return [...new Set(files.filter(Boolean))];
}

/**
 * The modules whose importers must be tested after a change. Vitest follows only imports of modules, so a script or
 * a data file stands for the modules in its folder, or in the nearest folder above it that has any.
 * @param {readonly string[]} changed
 */
export function changedModules(changed) {
  /** @param {string} folder @returns {string[]} */
  const modulesNear = (folder) => {
    if (folder === '.') return [];
    const names = existsSync(join(repositoryRoot, folder)) ? readdirSync(join(repositoryRoot, folder)) : [];
    const modules = names.filter((name) => sourceFile.test(name)).map((name) => `${folder}/${name}`);
    return modules.length > 0 ? modules : modulesNear(posix.dirname(folder));
  };
  return [
    ...new Set(changed.flatMap((file) => (sourceFile.test(file) ? file : modulesNear(posix.dirname(file))))),
  ];
}
