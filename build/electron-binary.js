// Finds the Electron binary without `require('electron')`, which would start a download with no timeout.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * @typedef {object} HostContext
 * @property {string} packageFolder where the package `electron` is installed
 * @property {Readonly<Record<string, string | undefined>>} env
 * @property {NodeJS.Platform} platform
 * @property {number | null} userId null where the system has no user ids
 */

/** @typedef {{ readonly kind: 'found', readonly file: string } | { readonly kind: 'missing', readonly why: string, readonly canDownload?: true }} ElectronLookup */

/**
 * The binary's path within Electron's dist folder.
 * @param {NodeJS.Platform} platform
 */
function defaultName(platform) {
  switch (platform) {
    case 'darwin':
      return 'Electron.app/Contents/MacOS/Electron';
    case 'win32':
      return 'electron.exe';
    default:
      return 'electron';
  }
}

/** @param {HostContext} context */
function binaryName({ packageFolder, platform }) {
  const recorded = join(packageFolder, 'path.txt');
  return existsSync(recorded) ? readFileSync(recorded, 'utf8').trim() : defaultName(platform);
}

/** @param {HostContext} context */
export function electronFile(context) {
  const folder = context.env['ELECTRON_OVERRIDE_DIST_PATH'] || join(context.packageFolder, 'dist');
  return join(folder, binaryName(context));
}

/** @param {HostContext} context */
function hasDisplay({ env, platform }) {
  return platform !== 'linux' || Boolean(env['DISPLAY'] || env['WAYLAND_DISPLAY']);
}

/**
 * The Electron binary, or why the console opens in the browser instead.
 * @param {HostContext} context @returns {ElectronLookup}
 */
export function findElectron(context) {
  if (!hasDisplay(context)) return { kind: 'missing', why: 'no display is available' };
  if (context.platform === 'linux' && context.userId === 0)
    return { kind: 'missing', why: "Electron's sandbox cannot run as root" };
  const file = electronFile(context);
  const isOverridden = Boolean(context.env['ELECTRON_OVERRIDE_DIST_PATH']);
  // The installer writes path.txt last; without it the binary may be incomplete.
  if (existsSync(file) && (isOverridden || existsSync(join(context.packageFolder, 'path.txt'))))
    return { kind: 'found', file };
  return isOverridden
    ? { kind: 'missing', why: `${file} does not exist (check ELECTRON_OVERRIDE_DIST_PATH)` }
    : { kind: 'missing', why: 'Electron is not downloaded (run npx install-electron)', canDownload: true };
}

/** @param {string} repositoryRoot @returns {HostContext} */
export function hostContext(repositoryRoot) {
  return {
    packageFolder: join(repositoryRoot, 'node_modules/electron'),
    env: process.env,
    platform: process.platform,
    userId: process.getuid?.() ?? null,
  };
}
