/** Opens, closes and swaps panes. Panes are stored in the URL, so each change adds a history entry. */
import { besides, pathOf, withBeside } from '../../../store/selection.ts';
import { useSelect } from '../../../store/store-context.tsx';
import { useOperations } from '../../operations-context.tsx';

export interface PaneMoves {
  /** Opens a new pane, or activates the side pane that already shows the path. */
  readonly open: (path: string) => void;
  /** Closing pane 0 promotes the next pane. */
  readonly close: (at: number) => void;
  /** Swaps the pane with pane 0, which follows the tree. */
  readonly toFront: (at: number) => void;
}

export function usePanes(): PaneMoves {
  const { go, tell } = useOperations();
  const selection = useSelect((state) => state.selection);
  const first = pathOf(selection.panes[0].znode) ?? '/';
  const beside = besides(selection);
  const show = ([path = '/', ...others]: readonly string[]) =>
    go({ screen: 'znodes', path, beside: others.filter((other, at) => others.indexOf(other) === at) });
  return {
    open(path) {
      const at = beside.indexOf(path);
      if (at < 0) go(withBeside(selection, path));
      else tell({ kind: 'pane.entered', pane: at + 1 });
    },
    close: (at) => show([first, ...beside].toSpliced(at, 1)),
    toFront: (at) => show([beside[at - 1] ?? first, ...beside.with(at - 1, first)]),
  };
}
