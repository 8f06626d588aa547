/** The root component. Shows the console, or sign-in instructions if the token is missing or invalid. */

import { lazy } from 'react';
import { desktopBridge } from '#renderer/bridge/desktop.ts';
import type { Operations } from '#renderer/bridge/operations.ts';
import { LanguageProvider, useTranslate } from '#renderer/i18n/language-context.tsx';
import {
  selectConnection,
  selectEngine,
  selectIsLive,
  selectPreferences,
  selectShowsFiles,
} from '#renderer/store/selectors.ts';
import type { Store } from '#renderer/store/store.ts';
import { StoreProvider, useSelect } from '#renderer/store/store-context.tsx';
import { BlockedProvider } from '#renderer/ui/blocked.tsx';
import { ErrorBoundary } from '#renderer/ui/error-boundary.tsx';
import { TooltipProvider } from '#renderer/ui/tooltip.tsx';
import { useHost } from '../shared/context/host-context.tsx';
import { OperationsProvider } from '../shared/context/operations-context.tsx';
import { Frame } from './frame.tsx';

const DesktopIntegration = lazy(async () => ({
  default: (await import('./desktop-integration.tsx')).DesktopIntegration,
}));

const AccessPage = lazy(async () => ({ default: (await import('./access-page.tsx')).AccessPage }));

export function App(props: { readonly store: Store; readonly operations: Operations }) {
  return (
    <StoreProvider store={props.store}>
      <OperationsProvider operations={props.operations}>
        <Screen />
      </OperationsProvider>
    </StoreProvider>
  );
}

function Screen() {
  const { language } = useSelect(selectPreferences);
  const connection = useSelect(selectConnection);
  const engine = useSelect(selectEngine);
  const { command } = useHost();
  return (
    <LanguageProvider language={language} engine={engine} command={command}>
      <TooltipProvider>
        <ErrorBoundary>
          {connection.kind === 'tokenMissing' || connection.kind === 'refused' ? (
            <AccessPage why={connection.kind} />
          ) : (
            <FrameWithAccess />
          )}
        </ErrorBoundary>
      </TooltipProvider>
    </LanguageProvider>
  );
}

/** Blocks changes while the console is read-only or offline. */
function FrameWithAccess() {
  const t = useTranslate();
  const live = useSelect(selectIsLive);
  const { readOnly } = useSelect(selectPreferences);
  const isProtected = useSelect((state) => state.remote?.protection === 'readOnly');
  const readOnlyReason = readOnly ? t('blocked.readOnly') : isProtected ? t('protection.blocked') : null;
  const reason = useSelect(selectShowsFiles)
    ? t('copies.readOnly')
    : (readOnlyReason ?? (live ? null : t('blocked.offline')));
  return (
    <BlockedProvider reason={reason}>
      <ErrorBoundary>{desktopBridge() !== null && <DesktopIntegration />}</ErrorBoundary>
      <Frame />
    </BlockedProvider>
  );
}
