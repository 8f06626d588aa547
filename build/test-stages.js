// Divides the test files among the stages of `.ci/run`. As a program, it prints each stage with the packages that it
// needs, and fails if a test file belongs to no stage. It imports only Node's modules, so it runs before `npm install`.
import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const repositoryRoot = dirname(dirname(fileURLToPath(import.meta.url)));

/** The files of each kind of test. CONTRIBUTING.md describes the kinds. */
export const kinds = {
  unit: /^(?:(?:build|cluster|electron|renderer|verify)\/(?:.*\/)?[^/.]+(?:\.property)?\.test\.ts|renderer\/(?:.*\/)?[^/.]+\.test\.tsx)$/,
  process: /\.process\.test\.ts$/,
  interop: /\.interop\.test\.ts$/,
  browser: /\.browser\.test\.ts$/,
};
const projects = {
  unit: ['unit', 'dom'],
  process: ['smoke', 'process'],
  interop: ['interop', 'paxos'],
  browser: ['browser', 'warnings'],
};
/** These need an idle machine or a named target. */
const outsideCi = /\.(?:bench|deployment)\.test\.ts$/;

/**
 * A file belongs to the first stage that has its kind and whose `paths`, if any, it matches. Each stage must take less
 * than ten minutes on two cores, including the installation.
 * @type {readonly { name: string, kind: keyof typeof kinds, paths?: RegExp }[]}
 */
const stages = [
  { name: 'electron', kind: 'browser', paths: /^electron\// },
  { name: 'units', kind: 'unit' },
  {
    name: 'verification',
    kind: 'process',
    paths: /^build\/|drill|\/(?:sim|regression|chaos|bench|compatibility)/,
  },
  { name: 'processes', kind: 'process' },
  {
    name: 'production',
    kind: 'interop',
    paths: /\/production\/|\/cli\/|outage|remote|recover|game-day|sasl/,
  },
  { name: 'zookeeper', kind: 'interop', paths: /\/zookeeper-|drill|accounts|client-faults|compatibility/ },
  { name: 'clients', kind: 'interop' },
  {
    name: 'screens',
    kind: 'browser',
    paths: /\/(?:screens|random-walk|console|gallery|firefox|large-lists)\./,
  },
  { name: 'browser', kind: 'browser' },
];

/** @param {string} file */
export const stageOf = (file) =>
  stages.find(({ kind, paths }) => kinds[kind].test(file) && (paths?.test(file) ?? true))?.name;

/** The canaries violate the rules on purpose. */
const skippedFolders = /^(?:\.git|\.cache|\.stryker-tmp|dist|release|build\/canary)$|(?:^|\/)node_modules$/;

/** Every file that is named like a test, in any folder and language. @returns {string[]} */
export function listTestFiles(root = repositoryRoot, folder = '') {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = folder === '' ? entry.name : `${folder}/${entry.name}`;
    if (entry.isDirectory()) return skippedFolders.test(path) ? [] : listTestFiles(root, path);
    return /\.(?:test|spec)\.\w+$/.test(path) ? [path] : [];
  });
}

/** @param {readonly string[]} files */
export const filesWithoutStage = (files) =>
  files.filter((file) => stageOf(file) === undefined && !outsideCi.test(file));

export const stageNames = stages.map(({ name }) => name);

/**
 * The projects of Vitest that run a stage, and its files. The unit tests have their projects to themselves, so they need
 * no list.
 * @param {string} name
 */
export function selectStage(name) {
  const stage = stages.find((it) => it.name === name);
  if (stage === undefined) return null;
  const files = stage.kind === 'unit' ? [] : listTestFiles().filter((file) => stageOf(file) === name);
  return { projects: projects[stage.kind], files };
}

function main() {
  const unassigned = filesWithoutStage(listTestFiles());
  for (const file of unassigned)
    console.error(
      `${file} belongs to no stage. Rename or move it as "Add a test" in CONTRIBUTING.md describes.`,
    );
  if (unassigned.length > 0) process.exit(1);
  for (const { name, kind } of stages) console.log(name, kind);
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) main();
