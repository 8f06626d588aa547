/** Keyboard selection in a list box. The list keeps the focus, so removing an option never loses it. */
import { type KeyboardEvent, useEffect, useId } from 'react';

export function useListbox(options: {
  readonly count: number;
  readonly selected: number;
  readonly onSelect: (index: number) => void;
  /** Further keys, by `KeyboardEvent.key`. */
  readonly keys: Readonly<Record<string, () => void>>;
}) {
  const { count, selected, onSelect, keys } = options;
  const prefix = useId();
  const activeId = count === 0 ? undefined : `${prefix}-${selected}`;
  useEffect(() => {
    if (activeId !== undefined) document.getElementById(activeId)?.scrollIntoView({ block: 'nearest' });
  }, [activeId]);

  const onKeyDown = (event: KeyboardEvent) => {
    const targets: Readonly<Record<string, number>> = {
      ArrowUp: selected - 1,
      ArrowDown: selected + 1,
      Home: 0,
      End: count - 1,
    };
    const target = targets[event.key];
    const run = keys[event.key];
    if (count === 0 || (target ?? run) === undefined) return;
    event.preventDefault();
    if (target !== undefined) onSelect(Math.max(0, Math.min(count - 1, target)));
    run?.();
  };
  return {
    listProps: { tabIndex: 0, 'aria-activedescendant': activeId, onKeyDown },
    optionProps: (index: number) => ({
      id: `${prefix}-${index}`,
      'aria-selected': index === selected,
      onClick: () => onSelect(index),
    }),
  };
}
