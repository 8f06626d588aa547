/** Docks the drill panel next to every screen while a drill runs. */
import { lazy, useEffect } from 'react';
import type { DrillRunView } from '#api/drills/drills.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectEngine } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { ErrorBoundary } from '#renderer/ui/error-boundary.tsx';
import { drillNameOfRun } from '../frame/use-local-instances.ts';
import { ServerShellCommands } from '../shared/context/host-context.tsx';
import { useOperations } from '../shared/context/operations-context.tsx';
import { useShortcut } from '../shared/shortcuts/use-shortcut.ts';
import { reportRoute, selectOwnRun } from './run-selectors.ts';

const DrillPanel = lazy(async () => ({ default: (await import('./panel/drill-panel.tsx')).DrillPanel }));

export function DrillDock() {
  const run = useSelect(selectOwnRun);
  return run === null ? null : <Dock run={run} />;
}

function Dock({ run }: { readonly run: DrillRunView }) {
  const t = useTranslate();
  const { dispatch, home, goHome, navigate } = useOperations();
  const drillOpen = useSelect((state) => state.frame.drillOpen);
  const isZooKeeper = useSelect(selectEngine) === 'zookeeper';
  useShortcut('everywhere.drill', () =>
    dispatch({ kind: 'frame.changed', change: { drillOpen: !drillOpen } }),
  );

  // This console stops with the drill ensemble, so the report opens in the console that started the drill, if any.
  const isOver = run.outcome !== null;
  const hasDebrief = isOver || run.checked !== undefined;
  useEffect(() => {
    if (hasDebrief) (home === null ? navigate : goHome)(reportRoute(run.run));
  }, [hasDebrief, home, navigate, goHome, run.run]);

  if (!drillOpen && !isOver) return null;
  const hide = () => dispatch({ kind: 'frame.changed', change: { drillOpen: false } });
  return (
    // The screen reflows beside the panel; only in a very narrow window does the panel overlap it.
    <div className="relative w-0 shrink-0 min-[44rem]:w-[18rem] min-[80rem]:w-[21rem]">
      <aside
        aria-label={drillNameOfRun(t, run.run)}
        className="absolute inset-y-0 left-0 z-30 flex w-[18rem] min-[80rem]:w-[21rem] flex-col border-r border-line bg-surface max-[44rem]:shadow-overlay"
      >
        <ErrorBoundary resetKey={run.phase} onClose={hide}>
          <ServerShellCommands applies={isZooKeeper && !isOver}>
            <DrillPanel run={run} onHide={hide} />
          </ServerShellCommands>
        </ErrorBoundary>
      </aside>
    </div>
  );
}
