/** Runs a `tree.read` operation for a dialog. Closing the dialog cancels it. */
import { useCallback, useEffect, useRef, useState } from 'react';
import type { TreeOperationOutcome, TreeOperationView } from '#api/tree/tree-operations.ts';
import type { TreeReadRequest } from '#api/tree/tree-remote-commands.ts';
import { fail, ok, type Result } from '#base/result.ts';
import { bridgeMessages } from '#i18n/messages/bridge.en.ts';
import type { Failure } from '#renderer/store/failure.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

const pollIntervalMs = 200;

export type OutcomeOf<Kind> = Extract<TreeOperationOutcome, { readonly kind: Kind }>;

export function useTreeRead<Kind extends TreeOperationOutcome['kind']>(kind: Kind) {
  const { sendCommand } = useOperations();
  const [view, setView] = useState<TreeOperationView | null>(null);
  /** Identifies the latest call; earlier ones cancel their operation. */
  const latest = useRef(0);
  useEffect(() => {
    return () => {
      latest.current += 1;
    };
  }, []);
  const read = useCallback(
    async (request: TreeReadRequest): Promise<Result<OutcomeOf<Kind>, Failure>> => {
      latest.current += 1;
      const call = latest.current;
      setView(null);
      const started = await sendCommand('tree.read', request);
      if (!started.ok) return started;
      while (call === latest.current) {
        const polled = await sendCommand('tree.progress', { ...started.value, after: 0 });
        if (!polled.ok) {
          void sendCommand('tree.giveUp', started.value);
          return polled;
        }
        const { state, outcome, error } = polled.value;
        if (call !== latest.current) break;
        if (outcome?.kind === kind) return ok(outcome as OutcomeOf<Kind>);
        if (error !== null) return fail(error);
        if (state !== 'running') break;
        setView(polled.value);
        await new Promise((resolve) => setTimeout(resolve, pollIntervalMs));
      }
      void sendCommand('tree.giveUp', started.value);
      return fail({ code: 'refused', what: bridgeMessages.cancelled });
    },
    [sendCommand, kind],
  );
  return { read, view };
}
