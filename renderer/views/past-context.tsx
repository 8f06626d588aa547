/** Tells components that they are showing a recording, so that they hide their actions. */
import { createContext, type ReactNode, useContext } from 'react';

const ReplayContext = createContext(false);

export function PastProvider(props: { readonly isPast: boolean; readonly children: ReactNode }) {
  return <ReplayContext value={props.isPast}>{props.children}</ReplayContext>;
}

export function useIsPast(): boolean {
  return useContext(ReplayContext);
}
