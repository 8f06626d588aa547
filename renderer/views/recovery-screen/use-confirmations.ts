/** Operator confirmations. The server stores them, so they survive a reload and appear in every console. */
import type { ManualConfirmation } from '#api/recovery/recovery.ts';
import { useQuery } from '../shared/commands/use-query.ts';
import { useOperations } from '../shared/context/operations-context.tsx';

export interface Confirmations {
  readonly entries: readonly ManualConfirmation[];
  readonly has: (key: string) => boolean;
  readonly set: (key: string, isConfirmed: boolean) => void;
}

export function useConfirmations(): Confirmations {
  const { sendCommand } = useOperations();
  const { query, refetch } = useQuery('recovery.read', {}, { everyMs: 3_000 });
  const entries = query.last?.value ?? [];
  return {
    entries,
    has: (key) => entries.some((entry) => entry.about === key),
    set: async (key, isConfirmed) => {
      await sendCommand('recovery.vouch', { about: key, given: isConfirmed });
      refetch();
    },
  };
}

/** Includes the incarnation, so that the confirmation does not carry over to a replacement directory. */
export function permanentLossKey({
  member,
  recordedIncarnation,
}: {
  readonly member: number;
  readonly recordedIncarnation: string;
}): string {
  return `gone ${member} ${recordedIncarnation}`;
}
