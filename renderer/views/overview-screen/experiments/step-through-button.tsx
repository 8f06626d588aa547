/** Opens the recorded messages of the failures of this ensemble, or of a finished drill. */
import { ListOrdered } from 'lucide-react';
import { lazy, useRef, useState } from 'react';
import type { FailureAccount } from '#api/history/accounts.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';

const StepThroughDialog = lazy(async () => ({
  default: (await import('./step-through-dialog.tsx')).StepThroughDialog,
}));

export function StepThroughButton(props: {
  readonly run: string | null;
  readonly failures: readonly FailureAccount[];
  /** The id of the failure to show first. By default, it is the earliest. */
  readonly first?: number;
}) {
  const t = useTranslate();
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  if (props.failures.length === 0) return null;
  return (
    <>
      <Button ref={button} icon={<ListOrdered size="0.875rem" aria-hidden />} onClick={() => setOpen(true)}>
        {t('outcome.stepThrough')}
      </Button>
      {isOpen && (
        <DialogBoundary onClose={close}>
          <StepThroughDialog {...props} returnTo={button} onClose={close} />
        </DialogBoundary>
      )}
    </>
  );
}
