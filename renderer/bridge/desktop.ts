/** What the desktop window can do beyond a browser. */
import { bridgeName, type DesktopBridge } from '../../electron/preload/contract.ts';

declare global {
  interface Window {
    readonly [bridgeName]?: DesktopBridge;
  }
}

/** Null in a browser. */
export function desktopBridge(): DesktopBridge | null {
  return window[bridgeName] ?? null;
}

/** Shows a member's folder in the system's file manager, and tells whether it opened. Null: this is a browser. */
export function folderOpener(): ((member: number) => Promise<boolean>) | null {
  const desktop = desktopBridge();
  if (desktop === null) return null;
  return async (member) => (await desktop.openDataFolder({ member })).ok;
}
