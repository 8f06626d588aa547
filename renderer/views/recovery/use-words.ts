/** Operator confirmations. The server stores them, so they survive a reload and appear in every console. */
import type { GivenWord } from '../../../cluster/api/recovery.ts';
import { useOperations } from '../operations-context.tsx';
import { useReading } from '../use-reading.ts';

export interface Words {
  readonly given: readonly GivenWord[];
  readonly has: (about: string) => boolean;
  readonly give: (about: string, given: boolean) => void;
}

export function useWords(): Words {
  const { ask } = useOperations();
  const { reading, again } = useReading('recovery.read', {}, { everyMs: 3_000 });
  const given = reading.last?.value ?? [];
  return {
    given,
    has: (about) => given.some((word) => word.about === about),
    give: async (about, isGiven) => {
      await ask('recovery.vouch', { about, given: isGiven });
      again();
    },
  };
}

/** Includes the incarnation, so that the confirmation does not carry over to a replacement directory. */
export function goneForGood({
  member,
  recordedIncarnation,
}: {
  readonly member: number;
  readonly recordedIncarnation: string;
}): string {
  return `gone ${member} ${recordedIncarnation}`;
}
