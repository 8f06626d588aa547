/** React context for the bridge's operations. */
import { createContext, type ReactNode, useContext } from 'react';
import type { Operations } from '#renderer/bridge/operations.ts';

const OperationsContext = createContext<Operations | null>(null);

export function OperationsProvider(props: { readonly operations: Operations; readonly children: ReactNode }) {
  return <OperationsContext value={props.operations}>{props.children}</OperationsContext>;
}

export function useOperations(): Operations {
  const operations = useContext(OperationsContext);
  if (operations === null) throw new Error('Missing OperationsProvider');
  return operations;
}
