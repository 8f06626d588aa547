/** Context with the platform and CLI command of the machine that runs Muster. */
import { createContext, type ReactNode, useContext, useMemo } from 'react';
import type { HostInfo } from '#api/preferences.ts';
import { LanguageProvider, useEngine, useLanguage } from '#renderer/i18n/language-context.tsx';
import { defaultCommand } from '#renderer/i18n/translate.ts';

export const defaultHost: HostInfo = { command: defaultCommand, platform: 'linux' };
export const HostContext = createContext(defaultHost);

export function useHost(): HostInfo {
  return useContext(HostContext);
}

/** The installed command, followed by these arguments. */
export function MusterCommand({ args }: { readonly args: string }) {
  return `${useHost().command} ${args}`;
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
  const value = useMemo(() => (applies ? { ...host, command: defaultCommand } : host), [applies, host]);
  const language = useLanguage();
  const engine = useEngine();
  return (
    <HostContext value={value}>
      <LanguageProvider language={language} engine={engine} command={value.command}>
        {children}
      </LanguageProvider>
    </HostContext>
  );
}

/** Windows has no SIGSTOP. */
export function useCanPause(): boolean {
  return useHost().platform !== 'win32';
}
