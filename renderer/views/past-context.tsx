/** Tells components that they are showing a recording, so that they hide their actions. */
import { createContext, type ReactNode, useContext } from 'react';

const PastContext = createContext(false);

export function PastProvider(props: { readonly isPast: boolean; readonly children: ReactNode }) {
  return <PastContext value={props.isPast}>{props.children}</PastContext>;
}

export function useIsPast(): boolean {
  return useContext(PastContext);
}
