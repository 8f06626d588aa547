/** React bindings for the store. A component renders only when its selected value changes. */
import { createContext, type ReactNode, useContext, useSyncExternalStore } from 'react';
import type { AppState } from './state.ts';
import type { Store } from './store.ts';

const StoreContext = createContext<Store | null>(null);

export function StoreProvider(props: { readonly store: Store; readonly children: ReactNode }) {
  return <StoreContext value={props.store}>{props.children}</StoreContext>;
}

/** For providers that wrap the store. Other components should use `useSelect`. */
export function useStore(): Store {
  const store = useContext(StoreContext);
  if (store === null) throw new Error('Missing StoreProvider');
  return store;
}

/** The selector must return a stored reference or a primitive. */
export function useSelect<Value>(selector: (state: AppState) => Value): Value {
  const store = useStore();
  return useSyncExternalStore(store.subscribe, () => selector(store.getState()));
}
