/** Whether the tree belongs to a remote ensemble, which is read and written with ordinary client requests. */
import { useSelect } from '#renderer/store/store-context.tsx';

export function useIsRemote(): boolean {
  return useSelect((state) => state.run.facts?.purpose === 'foreign');
}
