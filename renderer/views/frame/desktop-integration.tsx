/** Connects the console to the desktop app: menu commands, the quit warning and system notifications. */
import { useEffect, useEffectEvent, useRef } from 'react';
import { headlineOf } from '#api/drills/drill-report.ts';
import {
  desktopBridge,
  type MenuCommand,
  notifyOfDrillEnd,
  type PageState,
} from '#renderer/bridge/desktop.ts';
import { hasUnsavedEdits } from '#renderer/bridge/draft-storage.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEnsemble, selectName, selectPreferences } from '#renderer/store/selectors.ts';
import type { AppState } from '#renderer/store/state.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { resultLabels } from '../drills-screen/run-labels.ts';
import { selectOwnRun } from '../drills-screen/run-selectors.ts';
import { useOperations } from '../shared/context/operations-context.tsx';
import { formatRemoteHealth, formatShortHealth } from './health-headline.ts';
import { useSidebarEntries } from './use-navigation.ts';

/** A health level must last this long, so that an election or a restart causes no notification. */
const healthStableMs = 1_500;

export function DesktopIntegration() {
  const t = useTranslate();
  const { dispatch, runShortcut } = useOperations();
  const { language, theme } = useSelect(selectPreferences);
  const hasEdits = useSelect(hasUnsavedEdits);
  const entries = useSidebarEntries();
  const screens = entries.map(({ parent, label, open }) => ({
    id: parent,
    label: t(label),
    isEnabled: open !== null,
  }));
  const pageState = JSON.stringify({
    language,
    theme,
    hasUnsavedEdits: hasEdits,
    screens,
  } satisfies PageState);
  useEffect(() => {
    void desktopBridge()
      ?.setPageState(JSON.parse(pageState))
      .then((result) => {
        if (!result.ok) throw new Error(`The app refused the state of the page: ${result.error}`);
      });
  }, [pageState]);
  const runCommand = useEffectEvent((command: MenuCommand) => {
    if (command === 'glossary') dispatch({ kind: 'frame.changed', change: { help: '' } });
    else if (command === 'tour') dispatch({ kind: 'frame.changed', change: { tour: 0 } });
    else if (command === 'shortcuts') runShortcut('everywhere.shortcuts');
    else entries.find(({ parent }) => command === `screen:${parent}`)?.open?.();
  });
  useEffect(() => {
    const stop = desktopBridge()?.onMenuCommand((command) => runCommand(command));
    return stop;
  }, []);
  useHealthNotification();
  useDrillNotification();
  return null;
}

/** The main process notifies of a connection that is down, has lost data or can lose no more servers, whichever console is shown. */
function selectHealthLevel(state: AppState): string {
  const level = (state.remote ?? selectEnsemble(state))?.health.level ?? 'unknown';
  const isNotifiedHere =
    level === 'healthy' || (level === 'degraded' && state.remote?.health.tolerance !== 0);
  if (state.remote?.health.dataLoss !== undefined) return 'unknown';
  return state.remote === null || isNotifiedHere ? level : 'unknown';
}

function useHealthNotification(): void {
  const t = useTranslate();
  const title = useSelect(selectName) ?? 'Muster';
  const level = useSelect(selectHealthLevel);
  const body = useSelect((state) => {
    if (state.remote !== null) return formatRemoteHealth(t, state.remote.health);
    const health = selectEnsemble(state)?.health;
    return health === undefined ? '' : formatShortHealth(t, health);
  });
  const notified = useRef('healthy');
  const notify = useEffectEvent(() => {
    notified.current = level;
    void desktopBridge()?.notify({ title, body });
  });
  useEffect(() => {
    if (level === 'unknown' || level === notified.current) return;
    const timer = setTimeout(() => notify(), healthStableMs);
    return () => clearTimeout(timer);
  }, [level]);
}

/**
 * The console that started a drill notifies of its end. The drill's own console shuts down at that moment, and the
 * main process refuses requests from a console that is no longer running.
 */
function useDrillNotification(): void {
  const t = useTranslate();
  const { home } = useOperations();
  const run = useSelect((state) => (home !== null && selectOwnRun(state) !== null ? null : state.drill));
  useEffect(() => {
    if (run === null || run.outcome === null) return;
    const result = t(resultLabels[headlineOf(run.outcome)]);
    const body =
      run.outcome.result === 'aborted'
        ? result
        : t('desktop.drillScore', { result, score: run.outcome.total });
    notifyOfDrillEnd(run.run, { title: t('desktop.drillEnded', { drill: run.drill }), body });
  }, [run, t]);
}
