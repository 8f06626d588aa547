/** Prints one runbook page without the rest of the console. */

import { Printer } from 'lucide-react';
import { Portal } from 'radix-ui';
import { useEffect, useState } from 'react';
import type { PageName } from '#api/runbook/runbook.ts';
import { useTranslate } from '#renderer/i18n/language-context.tsx';
import { IconButton } from '#renderer/ui/button.tsx';
import { PageView } from './page-view.tsx';
import { useRunbook } from './use-runbook.ts';

export function PrintButton(props: { readonly name: PageName; readonly onOpen: (page: PageName) => void }) {
  const t = useTranslate();
  const [isPrinting, setPrinting] = useState(false);
  const [sheet, setSheet] = useState<HTMLElement | null>(null);
  const page = useRunbook()?.find(({ name }) => name === props.name);
  useEffect(() => {
    if (sheet === null) return;
    const finish = () => setPrinting(false);
    addEventListener('afterprint', finish);
    globalThis.print();
    return () => removeEventListener('afterprint', finish);
  }, [sheet]);
  return (
    <>
      <IconButton label={t('drillReport.printOnly')} onClick={() => setPrinting(true)}>
        <Printer size="1rem" aria-hidden />
      </IconButton>
      {isPrinting && page !== undefined && (
        <Portal.Root ref={setSheet} className="printed printed-runbook">
          <PageView page={page} onOpen={props.onOpen} />
        </Portal.Root>
      )}
    </>
  );
}
