/** Opens the terminal at the alert of a person's drill on Apache ZooKeeper. It stays hidden once the user hides it. */
import { useEffect } from 'react';
import type { DrillRunView } from '#api/drills/drills.ts';
import { selectEngine, selectMembers } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useLastTerminalTab, useOpenTerminal } from '../../frame/terminal/use-open-terminal.ts';
import { isTimerRunning } from './is-timer-running.ts';

export function useDrillTerminal(run: DrillRunView): void {
  const open = useOpenTerminal();
  const first = useLastTerminalTab();
  // The questions are about the server that is down, if there is one.
  const down = useSelect((state) => selectMembers(state).find(({ process }) => !('pid' in process))?.id);
  const named = run.walkthrough?.find(({ member }) => member !== undefined)?.member;
  const tab = typeof first === 'number' ? (named ?? down ?? first) : first;
  const isZooKeeper = useSelect(selectEngine) === 'zookeeper';
  const isUnused = useSelect(({ frame }) => frame.terminal === null && frame.lastTerminal === null);
  // A tutorial keeps the keyboard focus on its own controls.
  const needsTerminal =
    isZooKeeper &&
    run.operator === 'person' &&
    run.nextStep === undefined &&
    (run.alert !== null || run.isPlannedWork === true) &&
    isTimerRunning(run);
  useEffect(() => {
    if (needsTerminal && isUnused) open(tab);
  }, [needsTerminal, isUnused, open, tab]);
}
