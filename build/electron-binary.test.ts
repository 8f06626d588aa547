import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { findElectron, type HostContext } from './electron-binary.js';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'muster-electron-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function createFile(path: string, content = ''): string {
  const file = join(folder, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
  return file;
}

const desktop = (changes: Partial<HostContext> = {}): HostContext => ({
  packageFolder: folder,
  env: { DISPLAY: ':0' },
  platform: 'linux',
  userId: 1000,
  ...changes,
});

describe('findElectron', () => {
  it('suggests a download if the installation is incomplete', () => {
    createFile('dist/electron');
    expect(findElectron(desktop())).toEqual({
      kind: 'missing',
      why: 'Electron is not downloaded (run npx install-electron)',
      canDownload: true,
    });
  });

  it.each([
    ['linux', 'dist/electron'],
    ['darwin', 'dist/Electron.app/Contents/MacOS/Electron'],
    ['win32', 'dist/electron.exe'],
  ] as const)('finds the default binary on %s', (platform, path) => {
    const file = createFile(path);
    expect(
      findElectron(
        desktop({ platform, env: { DISPLAY: ':0', ELECTRON_OVERRIDE_DIST_PATH: join(folder, 'dist') } }),
      ),
    ).toEqual({ kind: 'found', file });
  });

  it('uses the name in path.txt', () => {
    createFile('path.txt', 'electron-nightly\n');
    const file = createFile('dist/electron-nightly');
    expect(findElectron(desktop())).toEqual({ kind: 'found', file });
  });

  it('prefers ELECTRON_OVERRIDE_DIST_PATH', () => {
    createFile('dist/electron');
    const file = createFile('mine/electron');
    const env = { DISPLAY: ':0', ELECTRON_OVERRIDE_DIST_PATH: join(folder, 'mine') };
    expect(findElectron(desktop({ env }))).toEqual({ kind: 'found', file });
  });

  it('requires an X11 or Wayland display only on Linux', () => {
    createFile('path.txt', 'electron');
    const file = createFile('dist/electron');
    expect(findElectron(desktop({ env: {} }))).toEqual({ kind: 'missing', why: 'no display is available' });
    expect(findElectron(desktop({ env: { WAYLAND_DISPLAY: 'wayland-0' } }))).toEqual({ kind: 'found', file });
    expect(findElectron(desktop({ env: {}, platform: 'darwin' }))).toEqual({ kind: 'found', file });
  });

  it('rejects root, for which the sandbox is unavailable', () => {
    createFile('path.txt', 'electron');
    createFile('dist/electron');
    expect(findElectron(desktop({ userId: 0 })).kind).toBe('missing');
  });
});
