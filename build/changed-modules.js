// Finds the changed modules for `vitest related`. Vitest's `--changed` would miss a script or a data file that a module
// reads, and fails without Git or an upstream branch.
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { sourceFile } from './layers.js';
import { repositoryRoot } from './make.js';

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
