/**
 * Restores deleted subtrees of a local ensemble from the log, as of the preview of the deletion. Znodes that were
 * created again since are kept.
 */
import { useState } from 'react';
import type { RestorePlan } from '#api/recovery/backups.ts';
import type { TreeWriteRequest } from '#api/tree/tree-operations.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { CommandError } from '../../shared/commands/command-error.tsx';
import { useCommand } from '../../shared/commands/use-command.ts';
import { useOperations } from '../../shared/context/operations-context.tsx';
import { DifferenceWarnings } from '../../shared/text/tree-warnings.tsx';

export function RestoreButton({
  job,
}: {
  readonly job: Extract<TreeWriteRequest, { readonly kind: 'delete' }>;
}) {
  const t = useTranslate();
  const { sendCommand } = useOperations();
  const { state, send } = useCommand('backup.restore');
  const [restored, setRestored] = useState(0);
  /** The plan of the next subtree, if it needs confirmation. */
  const [pending, setPending] = useState<RestorePlan | null>(null);
  async function restore(): Promise<void> {
    setPending(null);
    for (const [index, path] of job.paths.slice(restored).entries()) {
      const confirm = index === 0 ? (pending?.id ?? null) : null;
      const request = { backup: null, upTo: job.seen, path, existing: 'keep', confirm } as const;
      const result = await send(request);
      if (!result.ok) {
        const plan = await sendCommand('backup.plan', request);
        return setPending(plan.ok && plan.value.destroys ? plan.value : null);
      }
      setRestored((count) => count + 1);
    }
  }
  if (restored === job.paths.length) return <p className="text-ok">{t('bulk.restored')}</p>;
  const isRunning = state.kind === 'running';
  return (
    <>
      {pending !== null && <DifferenceWarnings difference={pending.difference} />}
      <Button changes disabled={isRunning} className="self-start" onClick={() => void restore()}>
        {t(isRunning ? 'bulk.restoring' : pending === null ? 'bulk.restore' : 'bulk.restoreAnyway')}
      </Button>
      {pending === null && <CommandError state={state} />}
    </>
  );
}
