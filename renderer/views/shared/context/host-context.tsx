/** Context with the platform and CLI command of the machine that runs Muster. */
import { createContext, type ReactNode, useContext, useMemo } from 'react';
import type { HostInfo } from '#api/preferences.ts';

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

/** Shows commands as `muster`, which a server's shell has on its PATH. `npm run` works only in the checkout. */
export function ServerShellCommands({
  applies = true,
  children,
}: {
  readonly applies?: boolean;
  readonly children: ReactNode;
}) {
  const host = useHost();
  const value = useMemo(() => (applies ? { ...host, command: defaultHost.command } : host), [applies, host]);
  return <HostContext value={value}>{children}</HostContext>;
}

/** Windows has no SIGSTOP. */
export function useCanPause(): boolean {
  return useHost().platform !== 'win32';
}
