/** Tells components that they are showing a recording, so that they hide their actions. */
import { createContext, type ReactNode, useContext } from 'react';

const ReplayContext = createContext(false);

export function ReplayModeProvider(props: { readonly isPast: boolean; readonly children: ReactNode }) {
  return <ReplayContext value={props.isPast}>{props.children}</ReplayContext>;
}

export function useIsReplay(): boolean {
  return useContext(ReplayContext);
}
