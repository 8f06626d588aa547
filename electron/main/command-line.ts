/**
 * The `muster` command of the installed app. It runs in Electron's main process, or on Windows in a copy of Node, so the
 * RunAsNode fuse stays off.
 */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { quoteArgument, searchPath } from '#control/console-server/invocation.ts';

const launcherName = process.platform === 'win32' ? 'muster.cmd' : 'muster';
/** The script from build/installer. */
const bundledLauncher = (): string => join(process.resourcesPath, 'bin', launcherName);
/** A batch file cannot be started without a shell, so on Windows this repeats the line in the launcher. */
export const packagedCommand = (): readonly string[] =>
  process.platform === 'win32'
    ? ['bin/node.exe', 'app.asar.unpacked/dist/node/muster.js'].map((file) =>
        join(process.resourcesPath, file),
      )
    : [bundledLauncher()];
const header = '#!/bin/sh\n# Installed by the Muster app.\n';

/** What the user types to run `muster`. An AppImage is mounted at a new path each time, so its file is named. */
export function installedCommand(): string {
  const isOnPath = searchPath(process.env).some((folder) => existsSync(join(folder, launcherName)));
  return isOnPath ? 'muster' : quoteArgument(process.env['APPIMAGE'] ?? bundledLauncher());
}

/** For packages without an installer (dmg, AppImage, tar.gz). Returns the path; throws if another program has it. */
export function installCommand(): string {
  const file = join(homedir(), '.local', 'bin', launcherName);
  const isOwn = existsSync(file) && readFileSync(file, 'utf8').startsWith(header);
  const executable = quoteArgument(process.env['APPIMAGE'] ?? process.execPath);
  const launcher = readFileSync(bundledLauncher(), 'utf8').replace(/^#!.*\n/, '');
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `${header}MUSTER_APP=${executable}\n${launcher}`, {
    mode: 0o755,
    flag: isOwn ? 'w' : 'wx',
  });
  return file;
}
