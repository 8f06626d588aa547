/** Whether this console can put a part of a backup back. One that shows copies of files cannot. */
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useIsRemote } from '../remote/use-is-remote.ts';

export function useHasBackups(): boolean {
  const isRemote = useIsRemote();
  return useCan('copies') || isRemote;
}
