/** Application layout: top bar, navigation rail, current screen, events and overlays. */

import { lazy, useRef } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectAbilities } from '#renderer/store/abilities.ts';
import { selectRoute, selectShowsFiles } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ErrorBoundary, SidePanelBoundary } from '#renderer/ui/error-boundary.tsx';
import { Message } from '#renderer/ui/message.tsx';
import { DrillDock } from '../drills-screen/drill-dock.tsx';
import { selectEndedRun } from '../drills-screen/run-selectors.ts';
import { useCan } from '../shared/capabilities/use-can.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { ConnectionBanner } from './connection-state.tsx';
import { EnsembleStripe } from './ensemble-badge.tsx';
import { EventsDrawer } from './events/events-drawer.tsx';
import { FrameShortcuts } from './frame-shortcuts.tsx';
import { LazyOverlays } from './lazy-overlays.tsx';
import { Notices } from './notices.tsx';
import { PendingOperationDialog } from './pending-operation-dialog.tsx';
import { Rail } from './rail.tsx';
import { screenViews } from './screen-views.ts';
import { ScreenTabs } from './section-links.tsx';
import { TopBar } from './top-bar.tsx';

const RunbookPanel = lazy(async () => ({ default: (await import('./runbook-panel.tsx')).RunbookPanel }));
const TerminalPanel = lazy(async () => ({
  default: (await import('./terminal/terminal-panel.tsx')).TerminalPanel,
}));
const RehearsalPanel = lazy(async () => ({
  default: (await import('../incidents-screen/rehearsal/rehearsal-panel.tsx')).RehearsalPanel,
}));
const AbsentScreen = lazy(async () => ({
  default: (await import('../clusters-screen/connections/unavailable-screen.tsx')).UnavailableScreen,
}));
const RemoteOverview = lazy(async () => ({
  default: (await import('../overview-screen/remote/remote-overview.tsx')).RemoteOverview,
}));
const HostLogsScreen = lazy(async () => ({
  default: (await import('../logs-screen/process-logs/host-logs-screen.tsx')).HostLogsScreen,
}));
const CopiesScreen = lazy(async () => ({
  default: (await import('../recovery-screen/copies/copies-screen.tsx')).CopiesScreen,
}));
const ReadOnlyServerBanner = lazy(async () => ({
  default: (await import('../clusters-screen/connections/remote-read-only-banner.tsx')).ReadOnlyServerBanner,
}));
const EndedDrillBanner = lazy(async () => ({
  default: (await import('../drills-screen/active-drill-banner.tsx')).EndedDrillBanner,
}));

const selectIsRehearsal = ({ run }: AppState) => run.facts?.purpose === 'rehearsal';

export function Frame() {
  const t = useTranslate();
  const main = useRef<HTMLElement>(null);
  const { dispatch } = useOperations();
  const session = useSelect((state) => state.remote?.session);
  const showsFiles = useSelect(selectShowsFiles);
  const terminal = useSelect((state) => state.frame.terminal);
  const isRehearsal = useSelect(selectIsRehearsal);
  const hasEndedDrill = useSelect((state) => selectEndedRun(state) !== null);
  const runbook = useSelect((state) => state.frame.runbook);
  return (
    <div className="flex h-dvh flex-col">
      <button
        type="button"
        onClick={() => main.current?.focus()}
        className="fixed top-2 left-2 z-50 -translate-y-16 rounded-md bg-accent px-3 py-1.5 font-medium text-on-accent focus:translate-y-0"
      >
        {t('app.skipToMain')}
      </button>
      <ErrorBoundary className="shrink-0 border-b border-line">
        <EnsembleStripe />
        <TopBar />
      </ErrorBoundary>
      <div className="flex min-h-0 grow">
        <ErrorBoundary className="w-48 shrink-0 border-r border-line">
          <Rail />
        </ErrorBoundary>
        <SidePanelBoundary>
          <DrillDock />
        </SidePanelBoundary>
        <div className="flex min-w-0 grow flex-col">
          <ErrorBoundary className="shrink-0 border-b border-line">
            <ConnectionBanner />
            {hasEndedDrill && <EndedDrillBanner />}
            {session?.kind === 'connected' && session.isReadOnly && (
              <ReadOnlyServerBanner server={session.server} />
            )}
            <ScreenTabs />
          </ErrorBoundary>
          {/* `relative` keeps absolutely positioned screen reader text from overflowing the window. */}
          <main
            ref={main}
            id="main"
            tabIndex={-1}
            className="relative min-h-0 grow overflow-auto focus:outline-none"
          >
            <CurrentScreen />
          </main>
          <ErrorBoundary className="shrink-0 border-t border-line">
            {terminal !== null ? <TerminalPanel tab={terminal} /> : !showsFiles && <EventsDrawer />}
          </ErrorBoundary>
        </div>
        <SidePanelBoundary
          resetKey={runbook}
          onClose={() => dispatch({ kind: 'frame.changed', change: { runbook: null } })}
        >
          {runbook !== null && <RunbookPanel />}
        </SidePanelBoundary>
        <SidePanelBoundary>{isRehearsal && <RehearsalPanel />}</SidePanelBoundary>
      </div>
      <FrameShortcuts />
      <ErrorBoundary className="shrink-0 border-t border-line">
        <Notices />
      </ErrorBoundary>
      <ErrorBoundary className="shrink-0 border-t border-line">
        <PendingOperationDialog />
        <LazyOverlays />
      </ErrorBoundary>
    </div>
  );
}

function CurrentScreen() {
  const t = useTranslate();
  const route = useSelect(selectRoute);
  const { screen } = route;
  const available = useSelect(selectAbilities).screens;
  const isRemote = !useCan('members');
  const { component: LocalScreen } = screenViews[screen];
  const showsFiles = useSelect(selectShowsFiles);
  const OtherOverview = showsFiles ? CopiesScreen : RemoteOverview;
  const OtherScreen =
    screen === 'overview' ? OtherOverview : screen === 'logs' ? HostLogsScreen : LocalScreen;
  const Screen = isRemote ? OtherScreen : LocalScreen;
  return (
    <ErrorBoundary resetKey={route} loading={<Message kind="waiting" title={t('app.opening')} />}>
      {/* The Diagnose screen explains why it is unavailable in a drill. */}
      {Screen && (available.includes(screen) || (screen === 'diagnose' && !showsFiles)) ? (
        <Screen />
      ) : (
        <AbsentScreen screen={screen} />
      )}
    </ErrorBoundary>
  );
}
