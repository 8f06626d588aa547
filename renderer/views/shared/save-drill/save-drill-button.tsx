/** Opens the dialog that saves a repaired failure as a drill. */

import { lazy, useState } from 'react';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { selectIsOwnEnsemble } from '#renderer/store/abilities.ts';
import { useSelect } from '#renderer/store/store-context.tsx';
import { Button } from '#renderer/ui/button.tsx';
import { DialogBoundary } from '#renderer/ui/dialog.tsx';

const SaveDrillDialog = lazy(async () => ({
  default: (await import('./save-drill-dialog.tsx')).SaveDrillDialog,
}));

/** Without a `failure`, it saves the latest one. Only a local ensemble outside a drill has the button. */
export function SaveDrillButton({ failure }: { readonly failure: number | null }) {
  const t = useTranslate();
  const [opened, setOpened] = useState<{ readonly failure: number | null } | null>(null);
  const close = () => setOpened(null);
  if (!useSelect(selectIsOwnEnsemble)) return null;
  return (
    <>
      <Button changes onClick={() => setOpened({ failure })}>
        {t('saveDrill.title')}
      </Button>
      {opened !== null && (
        <DialogBoundary onClose={close}>
          <SaveDrillDialog failure={opened.failure} onClose={close} />
        </DialogBoundary>
      )}
    </>
  );
}
