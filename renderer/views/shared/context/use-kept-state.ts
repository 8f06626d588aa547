/** Like `useState`, but the value outlives the component, so that a form keeps its input during a visit to another screen. */
import { type Dispatch, type SetStateAction, useCallback, useState } from 'react';
import type { Store } from '#renderer/store/store.ts';
import { useStore } from '#renderer/store/store-context.tsx';

const valuesByStore = new WeakMap<Store, Map<string, unknown>>();

/** Only one mounted component may use a name. The value lasts until the page is closed. */
export function useKeptState<Value>(
  name: string,
  initial: () => Value,
): readonly [Value, Dispatch<SetStateAction<Value>>] {
  const store = useStore();
  const [values] = useState(() => {
    const kept = valuesByStore.get(store) ?? new Map<string, unknown>();
    if (!kept.has(name)) kept.set(name, initial());
    valuesByStore.set(store, kept);
    return kept as Map<string, Value>;
  });
  const [value, setValue] = useState(() => values.get(name) as Value);
  const update = useCallback(
    (next: SetStateAction<Value>) => {
      const updated = next instanceof Function ? next(values.get(name) as Value) : next;
      values.set(name, updated);
      setValue(updated);
    },
    [values, name],
  );
  return [value, update];
}
