/** How every destructive action is confirmed: its consequence, then Cancel, which has the focus, and a red button. */
import { type ReactNode, useRef } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from './button.tsx';
import { Dialog, DialogButtons } from './dialog.tsx';

interface ConfirmProps {
  readonly action: string;
  readonly disabled?: boolean;
  /** False if the action changes only this computer's settings, which a read-only console allows. */
  readonly changes?: boolean;
  readonly onConfirm: () => void;
  readonly onCancel: () => void;
}

/** For a dialog that builds its own preview. */
export function ConfirmButtons({ action, disabled, changes = true, onConfirm, onCancel }: ConfirmProps) {
  const t = useTranslate();
  return (
    <DialogButtons>
      <Button autoFocus onClick={onCancel}>
        {t('common.cancel')}
      </Button>
      <Button tone="danger" changes={changes} disabled={disabled} onClick={onConfirm}>
        {action}
      </Button>
    </DialogButtons>
  );
}

export function ConfirmDialog({
  title,
  children,
  ...buttons
}: ConfirmProps & { readonly title: string; readonly children: ReactNode }) {
  const t = useTranslate();
  const opener = useRef(document.activeElement instanceof HTMLElement ? document.activeElement : null);
  return (
    <Dialog returnTo={opener} title={title} closeLabel={t('common.close')} open onClose={buttons.onCancel}>
      <div className="flex flex-col gap-2 break-words">{children}</div>
      <ConfirmButtons {...buttons} />
    </Dialog>
  );
}
