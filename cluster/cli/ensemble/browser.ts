/** Opens a URL in the default browser. */
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import open from 'open';

/** An opener that is still running after this time counts as successful. */
const launchTimeoutMs = 1_500;

/** Returns false if no browser could be launched. */
export async function openInBrowser(address: string): Promise<boolean> {
  if (!mayHaveBrowser()) return false;
  try {
    const opener = await open(address);
    return await new Promise((resolve) => {
      const timer = setTimeout(() => resolve(true), launchTimeoutMs);
      const finish = (opened: boolean): void => {
        clearTimeout(timer);
        resolve(opened);
      };
      opener.once('error', () => finish(false));
      opener.once('exit', (code) => finish(code === 0));
    });
  } catch {
    return false;
  }
}

/** On Linux, xdg-open is often installed without a display. */
function mayHaveBrowser(): boolean {
  if (process.platform !== 'linux') return true;
  const { DISPLAY: x11, WAYLAND_DISPLAY: wayland, WSL_DISTRO_NAME: wsl, PATH: path } = process.env;
  if (wsl !== undefined) return true;
  if ((x11 ?? '') === '' && (wayland ?? '') === '') return false;
  return (path ?? '').split(delimiter).some((folder) => existsSync(join(folder, 'xdg-open')));
}
