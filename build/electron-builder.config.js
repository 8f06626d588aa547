// electron-builder configuration. All code is bundled into dist/, except the optional pseudoterminal library.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const electronVersion = require('electron/package.json').version;
const manifest = JSON.parse(readFileSync(new URL('../package.json', import.meta.url), 'utf8'));
/** @type {string[]} */
const exclusions = manifest.files.filter((/** @type {string} */ pattern) => pattern.startsWith('!'));
const launcher = { from: 'build/installer/muster', to: 'bin/muster' };
const commandOnPath = `${launcher.from}=/usr/bin/muster`;

/** @type {import('electron-builder').Configuration} */
export default {
  appId: 'org.muster.console',
  productName: 'Muster',
  copyright: 'Copyright © The Muster authors',
  electronVersion,
  directories: { output: 'release', buildResources: 'build' },
  files: ['dist/**', '!dist/.*', ...exclusions, 'package.json', 'LICENSE'],
  extraResources: ['LICENSE', { from: 'dist/THIRD-PARTY-LICENSES.txt', to: 'THIRD-PARTY-LICENSES.txt' }],
  // deb and rpm require a homepage field, which may be empty. The release workflow sets the repository's address.
  extraMetadata: { main: 'dist/electron/main.js', homepage: process.env['MUSTER_HOMEPAGE'] ?? '' },
  electronDist: process.env['ELECTRON_OVERRIDE_DIST_PATH'] || null,
  publish: null,
  // This runtime needs no libfuse2, and its desktop entry keeps the sandbox.
  toolsets: { appimage: '1.0.3' },
  // biome-ignore lint/suspicious/noTemplateCurlyInString: electron-builder fills in these names.
  artifactName: '${productName}-${version}-${os}-${arch}.${ext}',
  asar: true,
  // A native module and its helper programs cannot run from the archive.
  asarUnpack: ['node_modules/@lydell/**'],
  npmRebuild: false,
  electronLanguages: ['en-US', 'zh-CN', 'en', 'zh_CN'],
  electronFuses: {
    runAsNode: false,
    // Muster has no cookies, and on macOS this fuse asks for Keychain access at startup.
    enableCookieEncryption: false,
    enableNodeOptionsEnvironmentVariable: false,
    enableNodeCliInspectArguments: false,
    enableEmbeddedAsarIntegrityValidation: true,
    onlyLoadAppFromAsar: true,
    grantFileProtocolExtraPrivileges: false,
    resetAdHocDarwinSignature: true,
  },
  linux: {
    target: ['AppImage', 'deb', 'rpm', 'tar.gz'],
    icon: 'build/icons',
    executableName: 'muster-desktop',
    syncDesktopName: true,
    extraResources: [launcher],
    category: 'Development',
    synopsis: 'ZooKeeper console for drills, application tests and cluster repairs',
    maintainer: 'The Muster authors',
    vendor: 'The Muster authors',
  },
  // electron-builder's default dependencies lack two libraries that Electron links against.
  deb: {
    packageName: 'muster',
    fpm: ['--depends=libasound2t64 | libasound2', '--depends=libgbm1', commandOnPath],
  },
  // Build-id links would conflict with other Electron apps.
  rpm: {
    packageName: 'muster',
    fpm: [
      '--rpm-rpmbuild-define=_build_id_links none',
      '--depends=libasound.so.2()(64bit)',
      '--depends=libgbm.so.1()(64bit)',
      commandOnPath,
    ],
  },
  mac: {
    extraResources: [launcher],
    target: ['dmg'],
    icon: 'build/icon.icns',
    category: 'public.app-category.developer-tools',
    hardenedRuntime: true,
    extendInfo: {
      // App Nap would delay the supervisor's timers while the window is covered.
      NSAppSleepDisabled: true,
      // Without this key, macOS 15 can refuse connections without asking the user.
      NSLocalNetworkUsageDescription: 'Muster connects to the ZooKeeper servers and hosts that you name.',
    },
  },
  win: {
    target: ['nsis'],
    icon: 'build/icon.ico',
    // The `muster` command needs a console program. It runs in the Node of the build, which cannot read the archive.
    extraResources: [
      { from: 'build/installer/muster.cmd', to: 'bin/muster.cmd' },
      { from: process.execPath, to: 'bin/node.exe' },
    ],
    asarUnpack: ['dist/node/**', 'dist/renderer/**', 'package.json'],
    // It keeps the signature of the Node project.
    signExts: ['!node.exe'],
  },
  nsis: {
    include: 'build/installer/command.nsh',
    oneClick: false,
    allowToChangeInstallationDirectory: true,
    deleteAppDataOnUninstall: false,
  },
};
