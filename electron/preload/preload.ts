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

function createInvoker<Name extends DesktopRequestName>(
  name: Name,
): (input: DesktopRequests[Name]['in']) => Promise<DesktopRequests[Name]['out']> {
  return (input) => ipcRenderer.invoke(requestChannel, name, input);
}

const menuListeners = new Set<(command: MenuCommand) => void>();
/** Menu commands that arrive while the page is loading are queued until a listener is registered. */
const pendingCommands: MenuCommand[] = [];

ipcRenderer.on(menuChannel, (_event, command: MenuCommand) => {
  if (menuListeners.size === 0) pendingCommands.push(command);
  for (const listener of menuListeners) listener(command);
});

const bridge: DesktopBridge = {
  openDataFolder: createInvoker('openDataFolder'),
  openTerminal: createInvoker('openTerminal'),
  switchEngine: createInvoker('switchEngine'),
  notify: createInvoker('notify'),
  setPageState: createInvoker('setPageState'),
  choosePath: createInvoker('choosePath'),
  savePdf: createInvoker('savePdf'),
  readPassword: createInvoker('readPassword'),
  savePassword: createInvoker('savePassword'),
  onMenuCommand(listener) {
    menuListeners.add(listener);
    for (const command of pendingCommands.splice(0)) listener(command);
    return () => void menuListeners.delete(listener);
  },
  platform: process.platform,
  electronVersion: process.versions['electron'] ?? '',
};

contextBridge.exposeInMainWorld(bridgeName, bridge);
