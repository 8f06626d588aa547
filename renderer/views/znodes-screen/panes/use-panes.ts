/** Opens, closes and swaps panes. Panes are stored in the URL, so each change adds a history entry. */
import { pathOf, sidePanePaths, withSidePane } from '#renderer/store/selection.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { useOperations } from '../../shared/context/operations-context.tsx';

export interface PaneActions {
  /** Opens a new pane, or activates the side pane that already shows the path. */
  readonly open: (path: string) => void;
  /** Closing pane 0 promotes the next pane. */
  readonly close: (index: number) => void;
  /** Swaps the pane with pane 0, which follows the tree. */
  readonly toFront: (index: number) => void;
}

export function usePanes(): PaneActions {
  const { navigate, dispatch } = useOperations();
  const selection = useSelect((state) => state.selection);
  const first = pathOf(selection.panes[0].znode) ?? '/';
  const beside = sidePanePaths(selection);
  const show = ([path = '/', ...others]: readonly string[]) =>
    navigate({
      screen: 'znodes',
      path,
      beside: others.filter((other, index) => others.indexOf(other) === index),
    });
  return {
    open(path) {
      const index = beside.indexOf(path);
      if (index < 0) navigate(withSidePane(selection, path));
      else dispatch({ kind: 'pane.entered', pane: index + 1 });
    },
    close: (index) => show([first, ...beside].toSpliced(index, 1)),
    toFront: (index) => show([beside[index - 1] ?? first, ...beside.with(index - 1, first)]),
  };
}
