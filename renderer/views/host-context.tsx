/** Context with the platform and CLI command of the machine that runs Muster. */
import { createContext, useContext } from 'react';
import type { HostInfo } from '../../cluster/api/preferences.ts';

export const defaultHost: HostInfo = { command: 'muster', platform: 'linux' };
export const HostContext = createContext(defaultHost);

export function useHost(): HostInfo {
  return useContext(HostContext);
}

/** Replaces a leading `muster` with the command for this installation. */
export function CommandText({ text }: { readonly text: string }) {
  const { command } = useHost();
  return text.replace(/^muster(?= )/, () => command);
}

/** Windows has no SIGSTOP. */
export function useCanPause(): boolean {
  return useHost().platform !== 'win32';
}
