/** Opens the list of the acknowledged writes that a failure has lost. */

import { lazy, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';

const LostWritesDialog = lazy(async () => ({
  default: (await import('./lost-writes-dialog.tsx')).LostWritesDialog,
}));

export function LostWritesButton({ failure }: { readonly failure: number }) {
  const t = useTranslate();
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{t('lostWrites.title')}</Button>
      {isOpen && (
        <DialogBoundary onClose={close}>
          <LostWritesDialog failure={failure} onClose={close} />
        </DialogBoundary>
      )}
    </>
  );
}
