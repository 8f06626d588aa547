/** Reads the value that a plan would give a znode from the plan's file, which is on the console's server. */
import { useCallback } from 'react';
import type { RestorePlan } from '#api/recovery/backups.ts';
import { absolutePath, isWithin, relativePath } from '#base/path.ts';
import { decodeBytes, strictUtf8 } from '#renderer/format/bytes.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

/** The function resolves to null if the value is missing or is not text. */
export function useFileValue(
  file: string,
  plan: RestorePlan | null,
): (path: string) => Promise<string | null> {
  const { sendCommand } = useOperations();
  const { from, to } = plan?.placement ?? {};
  return useCallback(
    async (target) => {
      if (from === undefined || to === undefined || !isWithin(target, to)) return null;
      const path = absolutePath(relativePath(target, to), from);
      const read = await sendCommand('tree.fileValue', { file, path });
      return read.ok && read.value !== null ? strictUtf8(decodeBytes(read.value.data)) : null;
    },
    [sendCommand, file, from, to],
  );
}
