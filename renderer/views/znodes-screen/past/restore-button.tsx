/** Opens the preview of a restore of a subtree to a moment. It is absent where nothing can be restored. */
import type { ComponentProps } from 'react';
import { selectShowsRun } from '#renderer/store/selectors.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { useCan } from '../../shared/capabilities/use-can.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';

export function RestoreButton({
  path,
  at,
  ...button
}: ComponentProps<typeof Button> & { readonly path: string; readonly at: string }) {
  const { navigate } = useOperations();
  const showsRun = useSelect(selectShowsRun);
  if (!useCan('copies') || showsRun) return null;
  const restoring = { path, before: String(BigInt(at) + 1n) };
  return <Button {...button} onClick={() => navigate({ screen: 'backups', backup: null, restoring })} />;
}
