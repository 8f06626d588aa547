/** Sandboxed preload script that exposes `DesktopBridge` to the page. */
import { contextBridge, ipcRenderer } from 'electron';
import {
  bridgeName,
  type DesktopBridge,
  type DesktopRequestName,
  type DesktopRequests,
  type MenuCommand,
  menuChannel,
  requestChannel,
} from './contract.ts';

function ask<Name extends DesktopRequestName>(
  name: Name,
): (input: DesktopRequests[Name]['in']) => Promise<DesktopRequests[Name]['out']> {
  return (input) => ipcRenderer.invoke(requestChannel, name, input);
}

const bridge: DesktopBridge = {
  openDataFolder: ask('openDataFolder'),
  notify: ask('notify'),
  setPageState: ask('setPageState'),
  choosePath: ask('choosePath'),
  savePdf: ask('savePdf'),
  readPassword: ask('readPassword'),
  savePassword: ask('savePassword'),
  onMenuCommand(listener) {
    const receive = (_event: unknown, command: MenuCommand) => listener(command);
    ipcRenderer.on(menuChannel, receive);
    return () => void ipcRenderer.removeListener(menuChannel, receive);
  },
  platform: process.platform,
  electronVersion: process.versions['electron'] ?? '',
};

contextBridge.exposeInMainWorld(bridgeName, bridge);
