/** Sends a command and tracks its state for inline display. */
import { useCallback, useRef, useState } from 'react';
import type { CommandInput, CommandName, CommandOutput } from '#api/commands.ts';
import type { Result } from '#base/result.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { useOperations } from '../context/operations-context.tsx';

export type CommandState<Value> =
  | { readonly kind: 'idle' }
  | { readonly kind: 'running' }
  | { readonly kind: 'done'; readonly value: Value }
  | { readonly kind: 'failed'; readonly failure: Failure };

export interface CommandHandle<Name extends CommandName> {
  readonly state: CommandState<CommandOutput<Name>>;
  readonly send: (input: CommandInput<Name>) => Promise<Result<CommandOutput<Name>, Failure>>;
  /** Shows a failure that was found before the command could be sent. */
  readonly reject: (failure: Failure) => void;
  readonly clear: () => void;
}

export function useCommand<Name extends CommandName>(name: Name): CommandHandle<Name> {
  const { sendCommand } = useOperations();
  const [state, setState] = useState<CommandState<CommandOutput<Name>>>({ kind: 'idle' });
  // Identifies the latest call, so that superseded or cleared results are ignored.
  const latest = useRef(0);
  const send = useCallback(
    async (input: CommandInput<Name>) => {
      latest.current += 1;
      const callId = latest.current;
      setState({ kind: 'running' });
      const outcome = await sendCommand(name, input);
      if (callId !== latest.current) return outcome;
      setState(
        outcome.ok ? { kind: 'done', value: outcome.value } : { kind: 'failed', failure: outcome.error },
      );
      return outcome;
    },
    [sendCommand, name],
  );
  const clear = useCallback(() => {
    latest.current += 1;
    setState({ kind: 'idle' });
  }, []);
  return { state, send, clear, reject: (failure) => setState({ kind: 'failed', failure }) };
}
