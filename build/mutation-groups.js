// The folders that guard production and the tests that protect them, for `npm run mutations`.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { testFile, testSupportFile } from './layers.js';
import { repositoryRoot } from './make.js';

const outage = 'cluster/features/production/outage';

/** The tests that drive `recover` and `restart` from the CLI and the console. */
const entryTests = 'cluster/cli/recovery/refusals.test.ts';

/** @typedef {{ folders: string[], tests: string[] }} Group */

/**
 * Each group mutates all source in its folders, and loads their tests and the further files or folders in `tests`.
 * @type {Record<string, Group>}
 */
export const groups = {
  commands: { folders: ['cluster/cli/recovery'], tests: [] },
  incident: { folders: [`${outage}/incident`], tests: [entryTests] },
  hosts: {
    folders: [`${outage}/hosts`],
    tests: [
      entryTests,
      `${outage}/incident/admit-hosts.test.ts`,
      `${outage}/incident/judge-leftovers.test.ts`,
    ],
  },
  runner: { folders: [`${outage}/runner`], tests: [`${outage}/incident/recovery-run.test.ts`] },
  plan: { folders: [`${outage}/repair-plan`], tests: [`${outage}/runner`] },
  check: {
    folders: [`${outage}/diagnosis/next-start`],
    tests: [`${outage}/incident/worker/check-hosts.test.ts`],
  },
  // It decides which inputs are foreign.
  inputs: { folders: [`${outage}/diagnosis/worker`], tests: [entryTests] },
  start: { folders: [`${outage}/start-inspection`], tests: [] },
  backups: { folders: ['cluster/features/production/outage/backups'], tests: [] },
  undo: {
    folders: ['cluster/features/shared/znodes/undo'],
    tests: ['cluster/features/production/remote/tree/safe-defaults.test.ts'],
  },
  steps: { folders: ['cluster/features/practice/next-step'], tests: [] },
  // It decides which evidence shows older data, and which servers are retired.
  evidence: {
    folders: [`${outage}/diagnosis/situation`, `${outage}/diagnosis/servers`],
    tests: [`${outage}/incident/final-verdict.test.ts`],
  },
  observation: { folders: ['cluster/engine/observation'], tests: [] },
  clients: {
    folders: ['cluster/features/practice/client-history'],
    tests: ['cluster/features/practice/account/recovery-outcome.test.ts'],
  },
  applications: { folders: ['cluster/features/practice/application-test'], tests: [] },
  faults: { folders: ['cluster/engine/fault-injection', 'cluster/api/faults'], tests: [] },
  harm: { folders: ['cluster/drills/service/end-state'], tests: [] },
};

/** @param {string} folder */
export const filesBelow = (folder) =>
  readdirSync(join(repositoryRoot, folder), { recursive: true, encoding: 'utf8' })
    .map((name) => `${folder}/${name.replaceAll('\\', '/')}`)
    .filter((file) => file.endsWith('.ts') && !testSupportFile.test(file));

/** The unit test files of a group. Other kinds have a further suffix, as in `x.process.test.ts`. @param {Group} group */
export const testsOf = ({ folders, tests }) =>
  [...folders, ...tests]
    .flatMap((path) => (testFile.test(path) ? path : filesBelow(path)))
    .filter((file) => /\/[\w-]+\.test\.ts$/.test(file));
